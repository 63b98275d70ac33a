import { type RefObject, useCallback, useEffect, useRef } from 'react'
import { registerPictureSource } from '../../draw/picture-source.ts'
import { useCanvasHost } from '../../draw/use-stage.ts'
import type { Run } from '../../run/run.ts'
import { usePainter, useVisible } from '../../ui/visible.ts'
import { createMatrixRenderer, type MatrixRenderer } from './matrix.ts'
import type { MatrixOptions } from './read-matrix.ts'

export interface MatrixElements {
  readonly stage: RefObject<HTMLDivElement | null>
  readonly cells: RefObject<HTMLCanvasElement | null>
  readonly marks: RefObject<HTMLCanvasElement | null>
}

/** Mounts a matrix renderer on the canvases, paints once per frame and tracks the container's size. */
export function useMatrix(
  run: Run,
  { stage, cells, marks }: MatrixElements,
  options: RefObject<MatrixOptions>,
): RefObject<MatrixRenderer | null> {
  const matrix = useRef<MatrixRenderer | null>(null)
  const visible = useVisible()
  useEffect(() => {
    if (!cells.current || !marks.current) return
    matrix.current = createMatrixRenderer(run, cells.current, marks.current)
    return () => {
      matrix.current = null
    }
  }, [run, cells, marks])
  useCanvasHost(stage, matrix)
  useEffect(() => {
    if (!visible || !cells.current) return
    return registerPictureSource({ painted: () => matrix.current?.painted() ?? null, canvas: cells.current })
  }, [visible, cells])
  const paint = useCallback(() => {
    matrix.current?.paint(options.current)
  }, [options])
  usePainter(paint)
  return matrix
}
