/** What the matrix is drawn from, and which of its rows and columns stand out. */
import type { Messages } from '../../locales/index.ts'
import { type Cluster, markedMember, type ShownStep } from '../../model/cluster.ts'
import type { Pairs } from '../../model/pairs.ts'
import type { Pair } from '../../session/view-state.ts'
import type { Axes } from './axes.ts'
import type { CellPosition, MatrixLayout } from './geometry.ts'

export interface MatrixInput {
  readonly cluster: Cluster
  readonly pairs: Pairs
  readonly axes: Axes
  readonly layout: MatrixLayout
  readonly t: Messages
  /** The cell under the pointer or the keyboard's focus. */
  readonly active: CellPosition | null
  /** Whether it is the keyboard's. */
  readonly isFocused: boolean
}

/** The member whose column stands out, as its row does in the graph's lists. */
export function focusOf(cluster: Cluster): number | null {
  return cluster.hasStamps ? cluster.focus : markedMember(cluster)
}

/** The nodes that act in a step: each message's sender and receiver, and the owner of each timer. */
export function actorsOf({ calls, timeouts, nodes }: ShownStep): readonly number[] {
  const actors = [...calls.flatMap(({ from, to }) => [from, to]), ...timeouts.map(({ observer }) => observer)]
  return actors.length > 0 ? [...new Set(actors)] : nodes
}

/** The nodes whose rows stay bright while the others are dimmed; null if none are dimmed. */
export function litRows({ cluster: { step }, pairs }: MatrixInput): readonly number[] | null {
  const observer = pairs.entries?.observer ?? null
  const lit = [...(step ? actorsOf(step) : []), ...(observer === null ? [] : [observer])]
  return lit.length > 0 ? lit : null
}

/** The cell that the lens shows until the user picks one: where the step happens, or in the focus member's column. */
export function topicCell({ step, focus }: Cluster): Pair {
  const timeout = step?.timeouts[0]
  if (timeout) return { observer: timeout.observer, subject: timeout.member }
  return { observer: step?.calls[0]?.to ?? focus, subject: focus }
}
