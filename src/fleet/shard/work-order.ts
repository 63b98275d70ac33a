import type { NodeState } from '../../core/protocol.ts'
import type { NodeOpening, StartOrder, TickWindow } from '../tick-window.ts'

/**
 * Windows are numbered consecutively, regardless of their ticks, so that messages from different windows are
 * never confused.
 */
export interface WindowBarrier {
  readonly window: number
  /** The blocks sent to the shard before this window, since its worker started or was restored. */
  readonly expect: number
}

/** What the nodes of a shard have to do in a window. */
export interface ShardWork extends WindowBarrier, Pick<TickWindow, 'from' | 'until' | 'opens'> {
  readonly starts: readonly { readonly start: StartOrder; readonly memory: NodeState | null }[]
}

/**
 * A shard's work for one window. One is sent per shard and round, and usually the nodes just continue, so
 * that case is packed as an array of numbers.
 */
export type WorkOrder = PlainOrder | ({ readonly type: 'open' } & ShardWork)

type PlainOrder = readonly [
  window: number,
  expect: number,
  from: number,
  until: number,
  nodes: number,
  ...nodesAndCallers: readonly number[],
]

const ORDER_HEAD = 5

/** Packs the work as an array of numbers if possible. */
export function packWork(work: ShardWork): WorkOrder {
  const { window, expect, from, until, starts, opens } = work
  if (starts.length > 0 || !opens.every(isPlain)) return { type: 'open', ...work }
  return [window, expect, from, until, opens.length, ...opens.map(({ node }) => node)]
}

/** Unpacks an array made by `packWork`. */
export function unpackWork(order: PlainOrder): ShardWork {
  const opens: NodeOpening[] = []
  for (let at = ORDER_HEAD; at < ORDER_HEAD + order[4]; at++) opens.push({ node: order[at] as number })
  return { window: order[0], expect: order[1], from: order[2], until: order[3], starts: [], opens }
}

/** Appends the shards whose ports are attached to the order. */
export function withCallers(order: PlainOrder, callers: readonly number[]): PlainOrder {
  return [...order, ...callers]
}

/** Returns the shards whose ports are attached to the order, in port order. */
export function callersIn(order: PlainOrder): readonly number[] {
  return order.slice(ORDER_HEAD + order[4])
}

/** Whether an opening holds only the node. */
function isPlain(opening: NodeOpening): boolean {
  return Object.keys(opening).length === 1
}
