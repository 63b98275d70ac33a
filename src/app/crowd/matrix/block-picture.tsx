import { type MouseEvent, useEffect, useRef, useState } from 'react'
import { clearCanvas, paintScene } from '../../../draw/canvas.ts'
import { readPalette } from '../../../draw/palette.ts'
import { type CanvasRenderer, useCanvasHost } from '../../../draw/use-stage.ts'
import type { BlockPosition } from '../../../run/crowd/crowd.ts'
import { type AxisRange, MatrixAxes } from './matrix-axes.tsx'
import { type Cells, paintCells } from './paint-blocks.ts'

interface Props {
  readonly cells: Cells
  /** The node ranges along the axes. */
  readonly rows: AxisRange
  readonly columns: AxisRange
  /** The text alternative. */
  readonly label: string
  /** The highlighted cell. */
  readonly marked?: BlockPosition
  choose?(place: BlockPosition): void
}

/** Draws a belief matrix as a square of cells. The inputs next to it select a cell by keyboard. */
export function BlockPicture({ cells, rows, columns, label, marked, choose }: Props) {
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const [{ side, density, theme }, setStaged] = useState({ side: 1, density: 1, theme: 0 })
  const staged = useRef<CanvasRenderer>({
    resize: ({ width }, density) => setStaged((old) => ({ ...old, side: width, density })),
    repaintTheme: () => setStaged((old) => ({ ...old, theme: old.theme + 1 })),
  })
  useCanvasHost(stage, staged)
  const { across } = cells
  const cell = Math.max(1, Math.floor((side * density) / across))
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colours depend on the theme.
  useEffect(() => {
    const context = canvas.current?.getContext('2d')
    if (!context) return
    context.canvas.width = across * cell
    context.canvas.height = across * cell
    clearCanvas(context)
    const palette = readPalette(context.canvas)
    paintCells(context, cells, palette, density)
    if (!marked) return
    const around = { x: marked.column * cell, y: marked.row * cell, width: cell, height: cell }
    const frame = { shape: 'rect', ...around, fill: null, opacity: 1 } as const
    const marks = [
      { ...frame, ink: 'paper', line: 6 * density } as const,
      { ...frame, ink: 'ink', line: 2.5 * density } as const,
    ]
    paintScene(context, marks, palette, 1)
  }, [cells, marked, across, cell, density, theme])
  const click = ({ nativeEvent }: MouseEvent): void => {
    const at = (offset: number): number =>
      Math.min(across - 1, Math.max(0, Math.floor((offset * density) / cell)))
    choose?.({ row: at(nativeEvent.offsetY), column: at(nativeEvent.offsetX) })
  }
  const width = (across * cell) / density
  return (
    <MatrixAxes rows={rows} columns={columns} width={width}>
      <div className="crowd-blocks" ref={stage}>
        <canvas
          ref={canvas}
          role="img"
          aria-label={label}
          style={{ width }}
          {...(choose && { onClick: click })}
        />
      </div>
    </MatrixAxes>
  )
}
