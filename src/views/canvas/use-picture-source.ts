import { type RefObject, useEffect, useEffectEvent } from 'react'
import { type PaintedScene, registerPictureSource } from '../../ui/draw/picture-source.ts'
import { useVisible } from '../../ui/painters.ts'

/** Offers a view's canvas for export while it is visible. A video keeps one source, so it outlives the renders. */
export function usePictureSource(
  canvas: RefObject<HTMLCanvasElement | null>,
  painted: () => PaintedScene | null,
): void {
  const visible = useVisible()
  const paintedNow = useEffectEvent(painted)
  useEffect(() => {
    if (!visible || !canvas.current) return
    return registerPictureSource({ painted: paintedNow, canvas: canvas.current })
  }, [visible, canvas])
}
