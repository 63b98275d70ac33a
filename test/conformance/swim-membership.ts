/** Adapts the membership update vectors: both dialects' precedence tables, driven by real messages. */

import { ANYWHERE, GOSSIP, PUSH_PULL_REPLY } from '../../src/sim/protocols/swim/messages.ts'
import { resetProbeOrder } from '../../src/sim/protocols/swim/targets.ts'
import { accusationUpdate, aliveUpdate, type Update } from '../../src/sim/protocols/swim/update.ts'
import { swim } from '../../src/sim/protocols/swim.ts'
import { indexOf } from './names.ts'
import { beginCase, compareCase, happening, milliseconds, numberOf, type SwimCase } from './swim-case.ts'
import { SOMEBODY, swimNames } from './swim-names.ts'
import { calledIn, compareAllowed, isCall } from './swim-targets.ts'
import { type Reader, readFields, readInitial, type Vector } from './vector.ts'

/** Runs a vector. Throws if the outcome differs or the vector has an unknown field. */
export function conformMembership({ dialect, initial, event, expected }: Vector): void {
  const names = swimNames(initial, event, expected)
  const fields = readInitial(event.now === undefined ? initial : { now: event.now, ...initial })
  const one = beginCase(fields, dialect, names)
  fields.end()
  happen(one, event, 'event')
  compare(one, expected, 'expected')
}

function compare(one: SwimCase, expected: unknown, what: string): void {
  const wanted = readFields(expected, what)
  compareCase(one, wanted)
  if (one.called) compareAllowed(wanted, one.called)
  wanted.end()
}

function happen(one: SwimCase, event: unknown, what: string): void {
  const fields = readFields(event, what)
  const { member } = one
  if (fields.has('now')) happening(one, () => member.advance(milliseconds(fields.number('now'))))
  const type = fields.string('type')
  one.called = isCall(type) ? calledIn(one, type, fields) : null
  if (one.called === null) act(one, type, fields, what)
  if (fields.has('expected')) compare(one, fields.take('expected'), `${what}.expected`)
  fields.end()
}

function act(one: SwimCase, type: string, fields: Reader, what: string): void {
  const { member } = one
  const { env } = member
  switch (type) {
    case 'sequence': {
      const steps = fields.take('steps')
      if (!Array.isArray(steps)) throw new Error(`${what}.steps is no list`)
      for (const [i, step] of steps.entries()) happen(one, step, `${what}.steps[${i}]`)
      break
    }
    case 'wait':
    case 'advance': {
      const until = member.env.tick + milliseconds(fields.number('seconds'))
      happening(one, () => member.advance(until))
      break
    }
    case 'check':
      break
    case 'leave':
      happening(one, () => swim.onLeave?.(member.state, env))
      break
    case 'reset-nodes':
      happening(one, () => resetProbeOrder(member.state, member.settings, env))
      break
    case 'pushpull-merge': {
      const list = Object.entries(fields.object('remote')).map(([name, given]) => entryOf(one, name, given))
      happening(one, () => deliver(one, PUSH_PULL_REPLY, list))
      break
    }
    default: {
      const update = updateOf(one, type, fields)
      happening(one, () => deliver(one, GOSSIP, [update]))
    }
  }
}

function deliver({ names, member }: SwimCase, kind: number, updates: readonly Update[]): void {
  const body = { address: ANYWHERE, ping: 0, incarnation: 0, sender: 0, target: 0, nack: false, updates }
  member.hear(indexOf(names, SOMEBODY), kind, body)
}

/** An update that the member receives. The address defaults to the known one. */
function updateOf(one: SwimCase, type: string, fields: Reader): Update {
  const { names, member } = one
  // A step that names no member has the same subject as the previous one.
  const node = fields.has('node') ? indexOf(names, fields.string('node')) : one.subject
  if (node === null) throw new Error(`${type} names no member`)
  one.subject = node
  const incarnation = fields.number('inc', member.state.incarnations[node])
  const from = fields.string('from', SOMEBODY)
  switch (type) {
    case 'alive': {
      const { addresses, metas } = member.state
      const address = fields.has('addr') ? numberOf(one, fields.take('addr')) : (addresses[node] as number)
      const meta = fields.has('meta') ? numberOf(one, fields.take('meta')) : (metas[node] as number)
      return aliveUpdate(node, incarnation, address, meta)
    }
    case 'suspect':
      return accusationUpdate('suspect', node, incarnation, indexOf(names, from))
    case 'dead':
    case 'confirm':
      return accusationUpdate('dead', node, incarnation, indexOf(names, from))
    default:
      throw new Error(`no event is called ${type}`)
  }
}

/** An entry of a remote list. Only a member that left reports its own death. */
function entryOf(one: SwimCase, name: string, given: unknown): Update {
  const { names, member } = one
  const fields = readFields(given, `the remote ${name}`)
  const state = fields.string('state')
  const incarnation = fields.number('inc')
  const node = indexOf(names, name)
  const address = fields.has('addr')
    ? numberOf(one, fields.take('addr'))
    : (member.state.addresses[node] as number)
  const meta = fields.has('meta') ? numberOf(one, fields.take('meta')) : (member.state.metas[node] as number)
  fields.end()
  const other = indexOf(names, SOMEBODY)
  switch (state) {
    case 'alive':
      return aliveUpdate(node, incarnation, address, meta)
    case 'suspect':
    case 'dead':
      return accusationUpdate(state, node, incarnation, other)
    case 'left':
      return accusationUpdate('dead', node, incarnation, node)
    default:
      throw new Error(`no member can be ${state}`)
  }
}
