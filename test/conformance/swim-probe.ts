/** Adapts the vectors for probes and local health, using a real member. */

import type { Outgoing } from '../../src/sim/core/protocol.ts'
import { NEVER } from '../../src/sim/core/time/clock.ts'
import { ACK, ANYWHERE, NACK, PING, PING_REQ, type SwimBody } from '../../src/sim/protocols/swim/messages.ts'
import { scaleByHealth, scoreAfter } from '../../src/sim/protocols/swim/refutation.ts'
import { STATUS_DEAD, SUSPECTED } from '../../src/sim/protocols/swim/state.ts'
import { knows, type Member, memberOf } from '../support/member.ts'
import { indexOf } from './names.ts'
import {
  beginCase,
  claim,
  compareCase,
  dialectOf,
  happening,
  milliseconds,
  paramsOf,
  type SwimCase,
} from './swim-case.ts'
import { swimNames } from './swim-names.ts'
import { type Fields, type Reader, readFields, readInitial, type Vector } from './vector.ts'

/** A probe by one member, or among several real ones. */
export function conformProbe(vector: Vector): void {
  if (vector.initial.nodes === undefined) conformProbeByOne(vector)
  else conformProbeAmong(vector)
}

/** The other members are stubs that only reply. */
function conformProbeByOne({ dialect, initial, event, expected }: Vector): void {
  const names = swimNames(initial, event, expected)
  const fields = readInitial(initial)
  const one = beginCase(fields, dialect, names)
  fields.end()
  const request = readFields(event, 'event')
  if (request.string('type') !== 'probe') throw new Error(`no event is called ${event.type}`)
  const target = indexOf(names, request.string('target'))
  const answers = answersOf(request, 'nacks')
  request.end()
  let sent: Outgoing[] = []
  happening(one, () => {
    sent = probe(one.member, target, answers).sent
  })
  const wanted = readFields(expected, 'expected')
  compareSent(wanted, sent, names)
  compareCase(one, wanted)
  wanted.end()
}

interface Answers {
  readonly direct: boolean
  readonly indirect: number
  readonly nacks: number
}

function answersOf(fields: Reader, nacks: string): Answers {
  return {
    direct: fields.take('directAck') === true,
    indirect: fields.number('indirectAcks', 0),
    nacks: fields.number(nacks, 0),
  }
}

/** Probes one member, with the given number of replies. */
function probe(member: Member, target: number, { direct, indirect, nacks }: Answers) {
  const { state, env } = member
  const startTick = env.tick
  aim(member, target)
  const sent = member.beginPeriod()
  state.roundTick = NEVER
  const begun = state.probe
  if (begun === null) return { sent, ticks: 0 }
  const { ping, timeoutTick, endTick } = begun
  if (direct) member.hear(target, ACK, messageBody({ ping }))
  else {
    sent.push(...member.advance(timeoutTick))
    const helpers = sent.filter(({ kind }) => kind === PING_REQ).map(({ to }) => to)
    claim(indirect + nacks <= helpers.length, `only ${helpers.length} help`)
    // A helper forwards any ack that it gets, and otherwise sends a nack at the last moment.
    for (const helper of helpers.slice(0, indirect)) member.hear(helper, ACK, messageBody({ ping }))
    for (const helper of helpers.slice(indirect, indirect + nacks))
      member.hear(helper, NACK, messageBody({ ping }))
    sent.push(...member.advance(endTick))
  }
  return { sent, ticks: member.env.tick - startTick }
}

/** Makes a member the next probe target. */
function aim({ state }: Member, target: number): void {
  const rest = state.order.filter((member) => member !== target)
  state.order.splice(0, state.order.length, target, ...rest)
  state.next = 0
}

/** Uses several real members, delivering the prober's messages to the target and the replies back. */
function conformProbeAmong({ dialect, initial, event, expected }: Vector): void {
  const names = swimNames(initial, event, expected)
  const top = readFields(initial, 'initial')
  const cases = new Map<string, SwimCase>()
  for (const [name, given] of Object.entries(top.object('nodes'))) {
    const fields = readFields(given, `initial.nodes.${name}`)
    cases.set(name, beginCase(fields, dialect, names))
    fields.end()
  }
  top.end()
  const request = readFields(event, 'event')
  if (request.string('type') !== 'probe') throw new Error(`no event is called ${event.type}`)
  const prober = caseOf(cases, request.string('prober'))
  const targetName = request.string('target')
  const { direct } = answersOf(request, 'nacks')
  request.end()
  const target = indexOf(names, targetName)
  aim(prober.member, target)
  const sent = prober.member.beginPeriod()
  const other = caseOf(cases, targetName)
  for (const { kind, body } of direct ? sent.filter(({ to }) => to === target) : []) {
    const replies: Outgoing[] = []
    happening(other, () => replies.push(...other.member.hear(prober.member.env.self, kind, body)))
    happening(prober, () => {
      for (const reply of replies) prober.member.hear(target, reply.kind, reply.body)
    })
  }
  const wanted = readFields(expected, 'expected')
  compareSent(wanted, sent, names)
  for (const [name, given] of Object.entries(wanted.object('at'))) {
    const fields = readFields(given, `expected.at.${name}`)
    compareCase(caseOf(cases, name), fields)
    fields.end()
  }
  wanted.end()
}

function caseOf(cases: ReadonlyMap<string, SwimCase>, name: string): SwimCase {
  const found = cases.get(name)
  if (found === undefined) throw new Error(`no expectation for ${name}`)
  return found
}

/** Formats the sent messages as the vectors do: ping:B, suspect:B@1, ping-req:C. */
function compareSent(fields: Reader, sent: readonly Outgoing[], names: readonly string[]): void {
  const found = sent.flatMap(({ to, kind, body }) => {
    const name = kind === PING ? 'ping' : kind === PING_REQ ? 'ping-req' : 'other'
    const updates = (body as SwimBody).updates.map(
      ({ word, member, incarnation }) => `${word}:${names[member]}@${incarnation}`,
    )
    return [`${name}:${names[to]}`, ...updates]
  })
  if (fields.has('sent')) {
    const wanted = fields.names('sent')
    claim([...wanted].sort().join() === [...found].sort().join(), `sent were ${found.join(', ')}`)
  }
  for (const wanted of fields.has('sentIncludes') ? fields.names('sentIncludes') : [])
    claim(
      found.some((one) => one === wanted || one.startsWith(`${wanted}:`)),
      `${wanted} is not among ${found.join(', ')}`,
    )
}

function messageBody(fields: Partial<SwimBody>): SwimBody {
  const empty = { ping: 0, incarnation: 0, sender: 0, target: 0, nack: false, updates: [] }
  return { address: ANYWHERE, ...empty, ...fields }
}

/** Checks the local health score, through probes or in isolation. */
export function conformLocalHealth({ dialect, initial, event, expected }: Vector): void {
  const fields = readInitial(initial)
  const params = paramsOf(fields)
  const baseTimeout = fields.number('baseTimeout', 1)
  const score = fields.number('lhm', 0)
  fields.end()
  const request = readFields(event, 'event')
  const wanted = readFields(expected, 'expected')
  const all = { ...params, dialect: dialectOf(dialect), awareness: true }
  switch (request.string('type')) {
    case 'deltas':
      compareDeltas(request.take('deltas'), score, baseTimeout, all, wanted)
      break
    case 'probe':
      compareHealth(request, score, all, wanted)
      break
    default:
      throw new Error(`no event is called ${event.type}`)
  }
  request.end()
  wanted.end()
}

function compareDeltas(
  deltas: unknown,
  first: number,
  baseTimeout: number,
  params: Fields,
  wanted: Reader,
): void {
  if (!Array.isArray(deltas)) throw new Error('deltas is no list')
  const { settings } = memberOf({ nodes: 1, params })
  let score = first
  const scores = deltas.map((delta: number) => {
    score = scoreAfter(score, delta, settings)
    return score
  })
  const timeouts = scores.map((one) => scaleByHealth(baseTimeout, one))
  if (wanted.has('lhm')) claim(wanted.number('lhm') === score, `the score is ${score}`)
  for (const [key, found] of [['lhmTrace', scores] as const, ['timeoutTrace', timeouts] as const])
    if (wanted.has(key))
      claim(JSON.stringify(wanted.take(key)) === JSON.stringify(found), `${key} is ${found.join()}`)
}

/** The target is member 1, with one other member per expected nack. */
function compareHealth(request: Reader, score: number, params: Fields, wanted: Reader): void {
  const helpers = request.number('nacksExpected', 0)
  const answers = answersOf(request, 'nacksReceived')
  const indirectChecks = Math.max(helpers, answers.indirect)
  const member = memberOf({ nodes: 2 + indirectChecks, params: { ...params, indirectChecks } })
  for (let other = 1; other < 2 + indirectChecks; other++) knows(member, other, 1)
  member.state.score = score
  const { ticks } = probe(member, 1, answers)
  if (wanted.has('lhm'))
    claim(wanted.number('lhm') === member.state.score, `the score is ${member.state.score}`)
  if (wanted.has('probeDurationAtLeast'))
    claim(ticks >= milliseconds(wanted.number('probeDurationAtLeast')), `the probe took ${ticks} ms`)
  if (wanted.has('probeDurationAtMost'))
    claim(ticks <= milliseconds(wanted.number('probeDurationAtMost')), `the probe took ${ticks} ms`)
  if (!wanted.has('targetState')) return
  const status = member.state.statuses[1]
  const word = status === SUSPECTED ? 'suspect' : status === STATUS_DEAD ? 'dead' : 'alive'
  claim(word === wanted.string('targetState'), `the target is ${word}`)
}
