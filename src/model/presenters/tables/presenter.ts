/**
 * The interface that formats a protocol's node tables for display. The graph, the panels and the Table and
 * Spread views all use it, so a new kind of table needs only a new presenter and no new view.
 */
import type { Messages } from '../../../locales/index.ts'
import type { Run } from '../../../session/session.ts'
import type { Frame } from '../../../sim/trace/frame.ts'
import type { Merge, MessageRow, TableText } from '../../lists/member-lists.ts'
import type { ProtocolChart, SampleRounds } from '../chart.ts'

export interface TableSource {
  readonly run: Run
  readonly frame: Frame
  readonly t: Messages
}

export interface TablePresenter extends TableText {
  /** Summarises a node's table in a few characters. */
  brief(node: number): string
  /**
   * Whether the node's table has converged. This uses global knowledge, which the node itself does not have.
   */
  isSettled(node: number): boolean
  /** How close the node is to convergence, from 0 to 1. The graph uses it as the node's shade. */
  progress(node: number): number
  /**
   * Text for the graph's key: `settled` describes a node that has converged, and `shading` explains the
   * shades.
   */
  readonly settled: string
  readonly shading: string
  /** What the protocol does, in a sentence. */
  readonly about: string
  /** Whether the user can write and delete keys at a node. */
  readonly takesWrites?: true
  /** Converts the table cells that a message carries to display rows. */
  messageRows(receiver: number, cells: readonly number[]): MessageRow[]
  /** The caption of a message that has arrived; null if naming the changed rows says enough. */
  describeMerge(merge: Merge): string | null
  /** The cluster's state as labelled figures. */
  figures(): readonly (readonly [label: string, figure: string])[]
  charts(sample: SampleRounds): readonly ProtocolChart[]
}
