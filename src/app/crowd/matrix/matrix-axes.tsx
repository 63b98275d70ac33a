import type { ReactNode } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useLaterWords } from '../../../ui/words.ts'

/** The first and the last along a side. */
export type Ends = readonly [number, number]

interface Props {
  readonly rows: Ends
  readonly columns: Ends
  /** How wide the square is painted, in its place that may be a little wider. */
  readonly width: number
  /** The square. */
  readonly children: ReactNode
}

/** A square of pairs, and along its sides who believes, and of whom. The picture's name says so, too. */
export function MatrixAxes({ rows, columns, width, children }: Props) {
  const { blocks } = useLaterWords().crowd
  const axis = ([first, last]: Ends, what: string) => (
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
