/** The actions that challenges offer on their cards. The arguments are the starting values. */
import { FOR_TICKS, memberField } from '../../../sim/core/actions/fault.ts'
import { type NumberParameter, number } from '../../../sim/core/parameters/parameter.ts'
import type { Offer } from '../challenge.ts'

/** An offer whose fields are those of its fault. */
function plain(kind: string, ...fields: NumberParameter[]): Offer {
  return { name: kind, fields, action: (values) => ({ ...values, kind }) }
}

const member = (name: string, node: number): NumberParameter => ({ ...memberField(name), default: node })
const duration = (ticks: number): NumberParameter => ({ ...FOR_TICKS, default: ticks })

export const kill = (node: number): Offer => plain('kill', member('node', node))

export const pause = (node: number, ticks: number): Offer =>
  plain('freeze', member('node', node), duration(ticks))

export const slow = (node: number, every: number): Offer =>
  plain(
    'slow',
    member('node', node),
    number('every', { unit: 'ticks', default: every, minimum: 1, maximum: 1000 }),
  )

export const cut = (from: number, to: number): Offer => plain('cut', member('from', from), member('to', to))

export const setClock = (node: number, aheadMs: number): Offer =>
  plain(
    'offset',
    member('node', node),
    number('aheadMs', { unit: 'ms', default: aheadMs, minimum: -3_600_000, maximum: 3_600_000 }),
  )

export const drift = (node: number, ppt: number): Offer =>
  plain(
    'drift',
    member('node', node),
    number('ppt', { unit: 'ppt', default: ppt, minimum: -1000, maximum: 10_000 }),
  )

export const isolate = (node: number, ticks: number): Offer => ({
  name: 'isolate',
  fields: [member('node', node), duration(ticks)],
  action: ({ node, ...rest }) => ({ ...rest, kind: 'partition', members: String(node) }),
})

export const split = (members: string, ticks: number): Offer => ({
  name: 'partition',
  fields: [duration(ticks)],
  action: (values) => ({ ...values, kind: 'partition', members }),
})

/** Gives all messages to a node, or all from it, the same latency. */
export const delay = (end: 'to' | 'from', node: number, ticks: number): Offer => ({
  name: end === 'to' ? 'delayIncoming' : 'delayOutgoing',
  fields: [
    member('node', node),
    number('ticks', { unit: 'ticks', default: ticks, minimum: 1, maximum: 1000 }),
  ],
  action: ({ node, ticks }) => ({
    kind: 'latency',
    [end]: String(node),
    minTicks: Number(ticks),
    maxTicks: Number(ticks),
  }),
})
