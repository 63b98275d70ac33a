/** A small canvas for a scene that rarely changes. */
import { useEffect, useRef, useState } from 'react'
import { clearCanvas, paintScene } from '../../../ui/draw/canvas.ts'
import type { Size } from '../../../ui/draw/geometry.ts'
import { readPalette } from '../../../ui/draw/palette.ts'
import type { Scene } from '../../../ui/draw/shape.ts'
import { type CanvasRenderer, useCanvasHost } from '../../../ui/draw/use-canvas-host.ts'

interface Props {
  readonly className: string
  /** The text alternative. Omit it if the adjacent text says the same. */
  readonly label?: string
  /** Builds the scene for a size. */
  scene(size: Size, textScale: number): Scene
}

/** A canvas that fills its container, for pictures that rarely change. */
export function SmallPicture({ className, label, scene }: Props) {
  const stage = useRef<HTMLSpanElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const [{ size, density }, setStaged] = useState({ size: { width: 1, height: 1 }, density: 1 })
  const staged = useRef<CanvasRenderer>({
    resize: (size, density) => setStaged({ size, density }),
    repaintTheme: () => setStaged((old) => ({ ...old })),
  })
  useCanvasHost(stage, staged)
  useEffect(() => {
    const context = canvas.current?.getContext('2d')
    if (!context) return
    context.canvas.width = Math.round(size.width * density)
    context.canvas.height = Math.round(size.height * density)
    clearCanvas(context)
    const palette = readPalette(context.canvas)
    paintScene(context, scene(size, palette.textScale), palette, density)
  })
  return (
    <span className={`small-picture ${className}`} ref={stage}>
      <canvas
        ref={canvas}
        {...(label === undefined ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label })}
      />
    </span>
  )
}
