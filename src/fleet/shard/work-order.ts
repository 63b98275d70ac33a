import type { NodeState } from '../../core/protocol.ts'
import type { Opening, Start, TickWindow } from '../tick-window.ts'

/** Windows are numbered in their order, whatever ticks they are of, so that nothing is taken for what was said in another. */
export interface Holding {
  readonly window: number
  /** So many blocks were posted to the shard before this window, since its worker began or was put back. */
  readonly expect: number
}

/** What the nodes of a shard have to do in a window. */
export interface Work extends Holding, Pick<TickWindow, 'from' | 'until' | 'opens'> {
  readonly starts: readonly { readonly start: Start; readonly memory: NodeState | null }[]
}

/**
 * How a shard is told what to do in a window. As a rule its nodes just go on, and there is one such order for every shard
 * and round: then it is a row of numbers, which a thread posts and reads sooner than an object.
 */
export type WorkOrder = PlainOrder | ({ readonly type: 'open' } & Work)

type PlainOrder = readonly [
  window: number,
  expect: number,
  from: number,
  until: number,
  nodes: number,
  ...nodesAndCallers: readonly number[],
]

const HEAD = 5

/** Packs what there is to do. */
export function packWork(work: Work): WorkOrder {
  const { window, expect, from, until, starts, opens } = work
  if (starts.length > 0 || !opens.every(isPlain)) return { type: 'open', ...work }
  return [window, expect, from, until, opens.length, ...opens.map(({ node }) => node)]
}

/** Reads a row of numbers. */
export function unpackWork(order: PlainOrder): Work {
  const opens: Opening[] = []
  for (let at = HEAD; at < HEAD + order[4]; at++) opens.push({ node: order[at] as number })
  return { window: order[0], expect: order[1], from: order[2], until: order[3], starts: [], opens }
}

/** The same order, with the shards whose new channels come along. */
export function withCallers(order: PlainOrder, callers: readonly number[]): PlainOrder {
  return [...order, ...callers]
}

/** The shards whose new channels come along with an order, in the order of the ports. */
export function callersIn(order: PlainOrder): readonly number[] {
  return order.slice(HEAD + order[4])
}

/** Whether there is nothing to say of an opening but who is opened. */
function isPlain(opening: Opening): boolean {
  return Object.keys(opening).length === 1
}
