import type { ReactNode } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useMessages } from '../../../ui/words.ts'

/** The first and last node along an axis. */
export type AxisRange = readonly [number, number]

interface MatrixAxesProps {
  readonly rows: AxisRange
  readonly columns: AxisRange
  /** The painted width of the square. Its container may be slightly wider. */
  readonly width: number
  /** The square. */
  readonly children: ReactNode
}

/** Labels the observer and member axes. They are hidden from screen readers, since the picture's label covers them. */
export function MatrixAxes({ rows, columns, width, children }: MatrixAxesProps) {
  const { blocks } = useMessages().crowd
  const axis = ([first, last]: AxisRange, what: string) => (
    <>
      <span>{nodeName(first)}</span>
      <b>{what}</b>
      <span>{nodeName(last)}</span>
    </>
  )
  return (
    <div className="matrix-axes">
      <span className="across" style={{ width }} aria-hidden>
        {axis(columns, blocks.ofWhom)}
      </span>
      <span className="down" aria-hidden>
        {axis(rows, blocks.whoBelieves)}
      </span>
      {children}
    </div>
  )
}
