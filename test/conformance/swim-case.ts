/** Builds a SWIM member from a vector. Seconds become milliseconds, and names indexes. */

import { suspicionBounds } from '../../src/sim/protocols/swim/limits.ts'
import { setStatus } from '../../src/sim/protocols/swim/member-list.ts'
import {
  ALIVE,
  NOT_LISTED,
  type PlainState,
  STATUS_DEAD,
  STATUS_LEFT,
  SUSPECTED,
} from '../../src/sim/protocols/swim/state.ts'
import { confirm, createSuspicion, isNewConfirmation } from '../../src/sim/protocols/swim/suspicion.ts'
import { type Member, memberOf } from '../support/member.ts'
import { indexOf } from './names.ts'
import { type Reader, readFields } from './vector.ts'

/** Maps the vectors' state names to ours. */
const STATUSES: Readonly<Record<string, number>> = {
  alive: ALIVE,
  suspect: SUSPECTED,
  dead: STATUS_DEAD,
  left: STATUS_LEFT,
}

/** Every member that may be contacted, and how many are contacted at once. */
export interface Called {
  readonly names: ReadonlySet<string>
  readonly max: number
}

export interface SwimCase {
  readonly names: readonly string[]
  readonly dialect: string
  readonly member: Member
  /** Interned addresses and metadata: a string's index is its id. */
  readonly texts: string[]
  /** The members that joined, left or changed their metadata since the last check. */
  notified: string[]
  /** The subject of the last update. */
  subject: number | null
  /** The possible targets, if the last event was a contact. */
  called: Called | null
  /** Whether the vector gives the probe order, in which case the member really probes. */
  readonly isOrdered: boolean
}

/** Builds the member in its initial state. The caller handles the remaining fields. */
export function beginCase(fields: Reader, dialect: string, names: readonly string[]): SwimCase {
  const self = indexOf(names, fields.string('self', 'A'))
  const members = fields.object('members')
  const nowMs = milliseconds(fields.number('now', 0))
  const params = paramsOf(fields)
  const member = memberOf({
    nodes: names.length,
    self,
    tick: nowMs,
    params: { ...params, dialect: dialectOf(dialect) },
  })
  const one: SwimCase = {
    names,
    dialect,
    member,
    texts: [''],
    notified: [],
    subject: onlyOther(Object.keys(members), names, self),
    called: null,
    isOrdered: fields.has('order') || fields.has('probeIndex'),
  }
  for (const [name, given] of Object.entries(members)) setMember(one, indexOf(names, name), given, nowMs)
  if (fields.has('order')) putInOrder(one, fields.names('order'))
  member.state.next = fields.number('probeIndex', member.state.next)
  member.state.score = fields.number('lhm', 0)
  member.state.isLeaving = fields.take('leaving') === true
  return one
}

/** These come first in the member's list, in this order, followed by the rest. */
function putInOrder({ names, member }: SwimCase, given: readonly string[]): void {
  const { order } = member.state
  const first = given.map((name) => indexOf(names, name))
  order.splice(0, order.length, ...new Set([...first, ...order]))
}

/** Returns the default subject of an update: the only other member, or the member itself if it is alone. */
function onlyOther(listed: readonly string[], names: readonly string[], self: number): number | null {
  const [other, ...more] = listed.filter((name) => name !== names[self])
  if (more.length > 0) return null
  return other === undefined ? self : indexOf(names, other)
}

/** Reads the parameters from a configuration. The caller handles the remaining fields. */
export function paramsOf(fields: Reader): Record<string, unknown> {
  const params: Record<string, unknown> = {}
  for (const [key, name] of Object.entries(TIMES))
    if (fields.has(key)) params[name] = milliseconds(fields.number(key))
  for (const [key, name] of Object.entries(COUNTS)) if (fields.has(key)) params[name] = fields.number(key)
  // The vector triggers each step explicitly, so the intervals are irrelevant.
  for (const key of ['gossipInterval', 'pushPullInterval']) fields.take(key)
  return params
}

const TIMES: Readonly<Record<string, string>> = {
  probeInterval: 'roundMs',
  probeTimeout: 'probeTimeoutMs',
  deadNodeReclaimTime: 'deadReclaimMs',
  gossipToTheDeadTime: 'gossipToDeadMs',
  gossipToTheDead: 'gossipToDeadMs',
}
const COUNTS: Readonly<Record<string, string>> = {
  suspicionMult: 'suspicionMult',
  suspicionMaxTimeoutMult: 'suspicionMaxMult',
  retransmitMult: 'retransmitMult',
  awarenessMax: 'awarenessMax',
  indirectChecks: 'indirectChecks',
  gossipNodes: 'gossipNodes',
}

/** The parameter for a dialect of the vectors. */
export function dialectOf(dialect: string): 'paper' | 'memberlist' {
  return dialect === 'memberlist' ? 'memberlist' : 'paper'
}

function setMember(one: SwimCase, index: number, given: unknown, nowMs: number): void {
  const { member, names } = one
  const { state, settings, env } = member
  const fields = readFields(given, `the member ${names[index]}`)
  const status = STATUSES[fields.string('state')]
  if (status === undefined) throw new Error(`no member can be ${fields.string('state')}`)
  if (!state.order.includes(index)) state.order.push(index)
  setStatus(state, index, status, fields.number('inc', 0), env)
  state.addresses[index] = numberOf(one, fields.take('addr'))
  state.metas[index] = numberOf(one, fields.take('meta'))
  const changedMs = fields.has('stateChangedAt') ? milliseconds(fields.number('stateChangedAt')) : nowMs
  state.changedTicks[index] = changedMs
  const accusers = fields.has('suspectedBy') ? fields.names('suspectedBy') : []
  const [named, ...rest] = accusers.map((name) => indexOf(names, name))
  fields.end()
  // Every suspect has an accuser, even if the vector names none.
  const first = named ?? (status === SUSPECTED ? env.self : undefined)
  if (first === undefined) return
  const bounds = suspicionBounds(state.order.length, settings)
  // A suspect in the vector must still be one, so a timeout that would already have expired starts now.
  const then = { ...env, tick: changedMs, clockMs: changedMs }
  const isOver = createSuspicion(index, first, bounds, then).deadlineTick <= nowMs
  let suspicion = createSuspicion(index, first, bounds, isOver ? env : then)
  for (const accuser of rest)
    if (isNewConfirmation(suspicion, accuser)) suspicion = confirm(suspicion, accuser, env)
  state.suspicions.set(index, suspicion)
}

/** Returns the id of a string, or 0 for none. */
export function numberOf({ texts }: SwimCase, text: unknown): number {
  if (text === undefined || text === null) return 0
  if (typeof text !== 'string') throw new Error(`${JSON.stringify(text)} is not a string`)
  if (!texts.includes(text)) texts.push(text)
  return texts.indexOf(text)
}

/** Applies an operation to the member, and records the resulting joins and leaves. */
export function happening(one: SwimCase, act: () => void): void {
  const { statuses, metas } = one.member.state
  const before = { statuses: statuses.slice(), metas: metas.slice() }
  act()
  for (const [index, name] of one.names.entries()) {
    const was = isListed(before.statuses[index])
    const is = isListed(statuses[index])
    if (was !== is) one.notified.push(`${is ? 'join' : 'leave'}:${name}`)
    else if (is && before.metas[index] !== metas[index]) one.notified.push(`update:${name}`)
  }
}

function isListed(status: number | undefined): boolean {
  return status === ALIVE || status === SUSPECTED
}

/** Compares the state with the expectations, consuming only the fields that it knows. */
export function compareCase(one: SwimCase, fields: Reader): void {
  const { names, member, dialect } = one
  const { state } = member
  for (const [name, given] of Object.entries(fields.object('members')))
    compareMember(one, indexOf(names, name), given)
  for (const name of fields.has('absent') ? fields.names('absent') : []) {
    const index = indexOf(names, name)
    const isAbsent =
      state.statuses[index] === NOT_LISTED || (dialectOf(dialect) === 'paper' && !state.order.includes(index))
    claim(isAbsent, `${name} is listed as ${wordOf(state, index)}`)
  }
  if (fields.has('lhm')) claim(fields.number('lhm') === state.score, `the score is ${state.score}`)
  if (fields.has('probeIndex'))
    claim(fields.number('probeIndex') === state.next, `the next to be probed is number ${state.next}`)
  if (fields.has('order')) {
    const order = state.order.map((member) => names[member])
    claim(fields.names('order').join() === order.join(), `the order is ${order.join(', ')}`)
  }
  if (fields.has('numNodes'))
    claim(fields.number('numNodes') === state.order.length, `${state.order.length} are in the list`)
  if (fields.has('queued')) compareQueue(one, fields.take('queued'))
  if (fields.has('notify')) compareNotified(one, fields.names('notify'))
  one.notified = []
}

function compareMember(one: SwimCase, index: number, given: unknown): void {
  const { names, member, texts } = one
  const { state } = member
  const name = names[index]
  const fields = readFields(given, `the expected member ${name}`)
  const status = fields.string('state')
  claim(wordOf(state, index) === status, `${name} is ${wordOf(state, index)} and not ${status}`)
  if (fields.has('inc')) {
    const incarnation = state.incarnations[index]
    claim(incarnation === fields.number('inc'), `${name} is in incarnation ${incarnation}`)
  }
  if (fields.has('stateChangedAt')) {
    const changedMs = state.changedTicks[index]
    claim(changedMs === milliseconds(fields.number('stateChangedAt')), `${name} changed at ${changedMs} ms`)
  }
  for (const [key, numbers] of [['addr', state.addresses] as const, ['meta', state.metas] as const])
    if (fields.has(key)) {
      const found = texts[numbers[index] as number] ?? ''
      claim(found === (fields.take(key) ?? ''), `${name} has ${key} "${found}"`)
    }
  fields.end()
}

function wordOf({ statuses }: PlainState, index: number): string {
  const entry = Object.entries(STATUSES).find(([, status]) => status === statuses[index])
  return entry?.[0] ?? 'unknown'
}

/** Checks that the queue holds exactly these, in any order. */
function compareQueue({ names, member }: SwimCase, wanted: unknown): void {
  if (!Array.isArray(wanted)) throw new Error('queued is no list')
  const left = member.state.queue.updates
  for (const item of wanted) {
    const fields = readFields(item, 'a queued message')
    const type = fields.string('type')
    const word = type === 'confirm' ? 'dead' : type
    const node = indexOf(names, fields.string('node'))
    const incarnation = fields.has('inc') ? fields.number('inc') : null
    const from = fields.has('from') ? indexOf(names, fields.string('from')) : null
    fields.end()
    const at = left.findIndex(
      (update) =>
        update.word === word &&
        update.member === node &&
        (incarnation === null || update.incarnation === incarnation) &&
        (from === null || update.from === from),
    )
    claim(at >= 0, `${JSON.stringify(item)} is not queued, but ${JSON.stringify(left)}`)
    left.splice(at, 1)
  }
  claim(left.length === 0, `${JSON.stringify(left)} is queued too`)
}

/** Events for one member come in this order; several members may change at once. */
function compareNotified({ notified }: SwimCase, wanted: readonly string[]): void {
  const byName = (notification: readonly string[]): string =>
    JSON.stringify([...notification].sort((a, b) => nameIn(a).localeCompare(nameIn(b))))
  claim(byName(notified) === byName(wanted), `the notified members were ${notified.join(', ') || 'none'}`)
}

function nameIn(notification: string): string {
  return notification.slice(notification.indexOf(':') + 1)
}

/** Fractional seconds may be inexact in binary, and a clock reads whole milliseconds. */
export function milliseconds(seconds: number): number {
  return Math.round(seconds * 1000)
}

export function claim(holds: boolean, otherwise: string): void {
  if (!holds) throw new Error(otherwise)
}
