import { type RefObject, useCallback, useEffect, useRef } from 'react'
import { offerPicture } from '../../draw/picture-source.ts'
import { useStage } from '../../draw/use-stage.ts'
import type { Run } from '../../run/run.ts'
import { usePainter, useVisible } from '../../ui/visible.ts'
import { createMatrix, type Matrix } from './matrix.ts'
import type { MatrixWish } from './read-matrix.ts'

export interface MatrixElements {
  readonly stage: RefObject<HTMLDivElement | null>
  readonly cells: RefObject<HTMLCanvasElement | null>
  readonly marks: RefObject<HTMLCanvasElement | null>
}

/** Mounts a matrix renderer on the canvases, paints once per frame and tracks the container's size. */
export function useMatrix(
  run: Run,
  { stage, cells, marks }: MatrixElements,
  options: RefObject<MatrixWish>,
): RefObject<Matrix | null> {
  const matrix = useRef<Matrix | null>(null)
  const visible = useVisible()
  useEffect(() => {
    if (!cells.current || !marks.current) return
    matrix.current = createMatrix(run, cells.current, marks.current)
    return () => {
      matrix.current = null
    }
  }, [run, cells, marks])
  useStage(stage, matrix)
  useEffect(() => {
    if (!visible || !cells.current) return
    return offerPicture({ painted: () => matrix.current?.painted() ?? null, canvas: cells.current })
  }, [visible, cells])
  const paint = useCallback(() => {
    matrix.current?.paint(options.current)
  }, [options])
  usePainter(paint)
  return matrix
}
