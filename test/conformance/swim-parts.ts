/** Adapts the vectors for SWIM's components: suspicion, limits, the broadcast queue and member selection. */

import { emptyQueue, enqueue, takeBroadcasts } from '../../src/sim/protocols/swim/broadcast-queue.ts'
import { pushPullScale, retransmitLimit, suspicionBounds } from '../../src/sim/protocols/swim/limits.ts'
import { ACK, ANYWHERE, GOSSIP, PING, type SwimBody } from '../../src/sim/protocols/swim/messages.ts'
import { ALIVE, STATUS_DEAD, STATUS_LEFT, SUSPECTED } from '../../src/sim/protocols/swim/state.ts'
import {
  confirm,
  createSuspicion,
  isNewConfirmation,
  timeoutMs,
} from '../../src/sim/protocols/swim/suspicion.ts'
import { pickHelpers } from '../../src/sim/protocols/swim/targets.ts'
import { accusationUpdate } from '../../src/sim/protocols/swim/update.ts'
import { knows, memberOf } from '../support/member.ts'
import { claim, dialectOf, milliseconds, paramsOf } from './swim-case.ts'
import { type Fields, type Reader, readFields, readInitial, type Vector } from './vector.ts'

const EMPTY: SwimBody = {
  address: ANYWHERE,
  ping: 0,
  incarnation: 0,
  sender: 0,
  target: 0,
  nack: false,
  updates: [],
}

/** Reads a list of numbers, accepting a single number too. */
function numbers(fields: Reader, key: string): readonly number[] {
  const found = fields.take(key)
  const list = Array.isArray(found) ? found : [found]
  if (!list.every((one) => typeof one === 'number')) throw new Error(`${key} is no list of numbers`)
  return list as number[]
}

function close(found: number, wanted: number, tolerance: number, what: string): void {
  claim(Math.abs(found - wanted) <= tolerance + 1e-9, `${what} is ${found} and not ${wanted}`)
}

export function conformSuspicion({ dialect, initial, event, expected }: Vector): void {
  const fields = readInitial(initial)
  const request = readFields(event, 'event')
  const wanted = readFields(expected, 'expected')
  const tolerance = wanted.number('tolerance', 0)
  const type = request.string('type')
  if (type === 'probe-fails-then-confirmations') {
    const dead = deadAfterMs(dialect, fields, request.number('confirmations'))
    close(dead / 1000, wanted.number('deadAfter'), tolerance, 'the time until it is dead')
  } else {
    const bounds = {
      confirmations: fields.number('k'),
      minMs: milliseconds(fields.number('min')),
      maxMs: milliseconds(fields.number('max')),
    }
    const elapsedMs = milliseconds(fields.number('elapsed', 0))
    if (type === 'remaining-time') {
      const left = (timeoutMs(bounds, fields.number('confirmations', 0)) - elapsedMs) / 1000
      close(left, wanted.number('remaining'), tolerance, 'the remaining time')
    } else if (type === 'confirm-sequence') {
      const names = [fields.string('accuser'), ...request.names('from')]
      const [accuser = 0, ...from] = names.map((name) => names.indexOf(name))
      const { env } = memberOf({ nodes: 1, params: { dialect: dialectOf(dialect) } })
      let suspicion = createSuspicion(0, accuser, bounds, { ...env, tick: 0, clockMs: 0 })
      const now = { ...env, tick: elapsedMs, clockMs: elapsedMs }
      const isNew = from.map((one) => {
        if (!isNewConfirmation(suspicion, one)) return false
        suspicion = confirm(suspicion, one, now)
        return true
      })
      compareList(wanted, 'newInformation', isNew)
      if (wanted.has('confirmations'))
        claim(wanted.number('confirmations') === suspicion.accusers.length - 1, 'it has other confirmations')
      const firesMs = Math.max(elapsedMs, suspicion.deadlineTick)
      if (wanted.has('firesAt')) close(firesMs / 1000, wanted.number('firesAt'), tolerance, 'the end')
    } else throw new Error(`no event is called ${type}`)
  }
  for (const one of [fields, request, wanted]) one.end()
}

/**
 * Returns the time from a failed probe to the declaration of death, given this many immediate confirmations.
 */
function deadAfterMs(dialect: string, fields: Reader, confirmations: number): number {
  const nodes = fields.number('clusterSize')
  const params = paramsOf(fields)
  const spare = confirmations + 1
  const member = memberOf({ nodes: nodes + spare, params: { ...params, dialect: dialectOf(dialect) } })
  for (let other = 1; other < nodes; other++) knows(member, other, 1)
  member.state.order.splice(0, nodes, 1, 0, ...Array.from({ length: nodes - 2 }, (_, i) => i + 2))
  member.beginPeriod()
  member.state.roundTick = Number.MAX_SAFE_INTEGER
  member.advance(member.state.probe?.endTick ?? 0)
  claim(member.state.statuses[1] === SUSPECTED, 'a failed probe leaves no suspicion')
  const startTick = member.env.tick
  for (let i = 0; i < confirmations; i++) {
    const updates = [accusationUpdate('suspect', 1, 1, nodes + i)]
    member.hear(nodes + i, GOSSIP, { ...EMPTY, updates })
  }
  while (member.state.statuses[1] !== STATUS_DEAD) member.advance(member.state.wakeTick)
  return member.env.tick - startTick
}

export function conformFormula({ dialect, initial, event, expected }: Vector): void {
  const fields = readInitial(initial)
  const request = readFields(event, 'event')
  const wanted = readFields(expected, 'expected')
  const nodes = numbers(fields, 'n')
  const params = paramsOf(fields)
  const { settings } = memberOf({ nodes: 1, params: { ...params, dialect: dialectOf(dialect) } })
  switch (request.string('type')) {
    case 'suspicion-timeout': {
      const bounds = nodes.map((n) => suspicionBounds(n, settings))
      const minimums = bounds.map(({ minMs }) => minMs / 1000)
      compareNumbers(wanted, 'timeout', minimums)
      compareNumbers(wanted, 'min', minimums)
      compareNumbers(
        wanted,
        'max',
        bounds.map(({ maxMs }) => maxMs / 1000),
      )
      compareNumbers(
        wanted,
        'k',
        bounds.map(({ confirmations }) => confirmations),
      )
      compareNumbers(
        wanted,
        'timeoutDividedByMult',
        minimums.map((one) => one / settings.suspicionMult),
      )
      break
    }
    case 'retransmit-limit':
      compareNumbers(
        wanted,
        'limit',
        nodes.map((n) => retransmitLimit(settings.retransmitMult, n, settings)),
      )
      break
    case 'push-pull-scale':
    case 'pushpull-scale': {
      const interval = fields.number('interval', 1)
      const scales = nodes.map(pushPullScale)
      compareNumbers(wanted, 'scale', scales)
      compareNumbers(
        wanted,
        'interval',
        scales.map((scale) => scale * interval),
      )
      break
    }
    default:
      throw new Error(`no event is called ${event.type}`)
  }
  for (const one of [fields, request, wanted]) one.end()
}

function compareNumbers(fields: Reader, key: string, found: readonly number[]): void {
  if (!fields.has(key)) return
  const wanted = numbers(fields, key)
  claim(wanted.length === found.length, `${key} has ${found.length} values`)
  for (const [i, one] of wanted.entries()) close(found[i] as number, one, 0, `${key}[${i}]`)
}

function compareList(fields: Reader, key: string, found: readonly unknown[]): void {
  if (fields.has(key))
    claim(JSON.stringify(fields.take(key)) === JSON.stringify(found), `${key} are ${JSON.stringify(found)}`)
}

export function conformQueue({ dialect, initial, event, expected }: Vector): void {
  const fields = readInitial(initial)
  const request = readFields(event, 'event')
  const wanted = readFields(expected, 'expected')
  const nodes = fields.number('n', 1)
  const mult = fields.number('retransmitMult', 1)
  const queue = emptyQueue<string>()
  const limit = retransmitLimit(mult, nodes, { dialect: dialectOf(dialect) })
  const given = fields.has('queue') ? fields.names('queue') : []
  for (const name of given) enqueue(queue, topicOf(name), name, 0)
  const lengths = fields.has('messages') ? numbers(fields, 'messages') : []
  for (const [i, bytes] of lengths.entries()) enqueue(queue, i, `message ${i}`, bytes)
  for (const [name, transmits] of Object.entries(fields.object('transmits')))
    enqueue(queue, topicOf(name), name, 0, transmits as number)
  const drain = (given: Reader): number => {
    const allowance = { overhead: given.number('overhead'), bytes: given.number('limit') }
    return takeBroadcasts(queue, { ...allowance, transmits: limit, count: Number.POSITIVE_INFINITY }).length
  }
  switch (request.string('type')) {
    case 'enqueue-names':
      for (const name of request.names('names')) enqueue(queue, topicOf(name), name, 0)
      // The vectors list the queue in reverse sending order.
      compareList(wanted, 'order', queue.updates)
      break
    case 'drain': {
      const times = request.number('times', 1)
      const allowance = { overhead: request.number('overhead'), limit: request.number('limit') }
      const counts = Array.from({ length: times }, () => drain(readFields(allowance, 'event')))
      compareList(wanted, 'counts', counts)
      break
    }
    case 'drain-each': {
      const calls = request.take('calls')
      if (!Array.isArray(calls)) throw new Error('calls is no list')
      const counts = calls.map((call: unknown) => {
        const given = readFields(call, 'a call')
        const count = drain(given)
        given.end()
        return count
      })
      compareList(wanted, 'counts', counts)
      break
    }
    case 'order':
      compareList(wanted, 'sendOrder', queue.updates.toReversed())
      break
    default:
      throw new Error(`no event is called ${event.type}`)
  }
  if (wanted.has('transmitLimit')) claim(wanted.number('transmitLimit') === limit, `the limit is ${limit}`)
  if (wanted.has('left'))
    claim(wanted.number('left') === queue.updates.length, `${queue.updates.length} are left`)
  for (const one of [fields, request, wanted]) one.end()
}

const subjects: string[] = []

/** Messages with the same name have the same subject. */
function topicOf(name: string): number {
  if (!subjects.includes(name)) subjects.push(name)
  return 1000 + subjects.indexOf(name)
}

export function conformTargets({ dialect, initial, event, expected }: Vector): void {
  const fields = readInitial(initial)
  const request = readFields(event, 'event')
  const wanted = readFields(expected, 'expected')
  const type = request.string('type')
  if (type === 'k-random') compareHelpers(dialect, fields, request.number('k'), wanted)
  else if (type === 'run-round-robin') compareGaps(dialect, fields, request.number('rounds'), wanted)
  else throw new Error(`no event is called ${type}`)
  for (const one of [fields, request, wanted]) one.end()
}

const STATUSES: Readonly<Record<string, number>> = {
  alive: ALIVE,
  suspect: SUSPECTED,
  dead: STATUS_DEAD,
  left: STATUS_LEFT,
}

function compareHelpers(dialect: string, fields: Reader, count: number, wanted: Reader): void {
  const states = fields.object('nodes') as Fields
  const names = Object.keys(states)
  const [first = names[0] as string, second] = fields.has('exclude') ? fields.names('exclude') : []
  const onlyState = fields.string('onlyState', 'alive')
  claim(onlyState === 'alive', `no selection picks members that are ${onlyState}`)
  const self = names.indexOf(first)
  const member = memberOf({ nodes: names.length, self, params: { dialect: dialectOf(dialect) } })
  for (const [i, name] of names.entries())
    if (i !== self) knows(member, i, 1, STATUSES[states[name] as string])
  const except = second === undefined ? -1 : names.indexOf(second)
  const { state, settings, env } = member
  const picked = pickHelpers(state, count, except, settings, env).map((i) => names[i] as string)
  const targets = wanted.names('targets')
  for (const name of picked) claim(targets.includes(name), `${name} was picked`)
  claim(new Set(picked).size === picked.length, 'a member was picked twice')
  const size = wanted.number('count', Math.min(count, targets.length))
  claim(picked.length === size, `${picked.join(', ')} were picked`)
}

/** Returns the members that a real member pings in successive periods when all ack at once. */
function compareGaps(dialect: string, fields: Reader, rounds: number, wanted: Reader): void {
  const others = fields.number('members')
  const params = { dialect: dialectOf(dialect), targets: 'round-robin' as const }
  const member = memberOf({ nodes: others + 1, params })
  for (let other = 1; other <= others; other++) knows(member, other, 1)
  const last = new Map<number, number>()
  let max = 0
  for (let round = 0; round < rounds; round++) {
    member.advance(round * member.settings.roundMs)
    for (const { to, body } of member.beginPeriod().filter(({ kind }) => kind === PING)) {
      max = Math.max(max, round - (last.get(to) ?? round))
      last.set(to, round)
      member.hear(to, ACK, { ...EMPTY, ping: (body as SwimBody).ping })
    }
  }
  claim(last.size === others, `only ${last.size} were pinged`)
  const bound = wanted.number('maxGapBetweenSelectionsOfSameTarget')
  claim(max <= bound, `one was pinged again after ${max} periods only`)
}
