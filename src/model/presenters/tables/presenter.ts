/**
 * How a protocol's `table` is put into words and figures. The graph, the panels and the Table and Spread views
 * all read a presenter, so a new kind of table needs one and no view of its own.
 */
import type { OpeningMessages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import type { Frame } from '../../../sim/trace/frame.ts'
import type { Series } from '../../../ui/chart/series.tsx'
import type { MessageRow, TableText } from '../../lists/member-lists.ts'

export interface TableSource {
  readonly run: Run
  readonly frame: Frame
  readonly t: OpeningMessages
}

export interface TablePresenter extends TableText {
  /** The table in a few characters. */
  brief(node: number): string
  /** Whether the node has reached the protocol's goal. No node can know that itself. */
  isSettled(node: number): boolean
  /** How near the node is to that goal, from 0 to 1. It shades the node. */
  progress(node: number): number
  /** What the graph says of such a node, and of the shade. */
  readonly settled: string
  readonly shading: string
  /** What the protocol does, in a sentence. */
  readonly about: string
  /** Whether the user can write and delete keys at a node. */
  readonly takesWrites?: true
  /** The rows of a message with these cells. */
  messageRows(receiver: number, cells: readonly number[]): MessageRow[]
  /** The cluster's state as labelled figures. */
  figures(): readonly (readonly [label: string, figure: string])[]
  readonly chart: TableChart
}

/** The Spread view's chart: some numbers of each round's frame, and the series made of them. */
interface TableChart {
  readonly heading: string
  readonly columns: readonly string[]
  sample(frame: Frame): readonly number[] | null
  series(samples: readonly RoundSample[]): Series[]
}

export interface RoundSample {
  readonly round: number
  readonly values: readonly number[]
}
