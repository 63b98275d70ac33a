/**
 * Adapts Cassandra's endpoint state vectors to a phi node in Cassandra's form. An endpoint has a generation
 * (its process's start time) and a version within it. Here they are one number, so the generation is taken in
 * ms and only the order of the versions matters.
 */
import { ABSENT, LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { ECHO, ECHO_REPLY, REPLY } from '../../src/sim/protocols/phi/messages.ts'
import type { PhiState } from '../../src/sim/protocols/phi/state.ts'
import { phi } from '../../src/sim/protocols/phi.ts'
import { type IsolatedNode, isolatedNode } from '../support/isolated-node.ts'
import { claim, stepsOf } from './compare.ts'
import { isStates, NAMELESS, NAMES, namedIn, removalsIn, statesIn, versionsIn } from './endpoint-names.ts'
import { type Fields, type Reader, readFields, takeAny, type Vector } from './vector.ts'

const MS_PER_S = 1000
/** A clock reading above this is in ms. */
const LATEST_S = 1e11
/** The member that gossips the endpoint states to the node. */
const TELLER = 1

/** The possible outcomes for an endpoint, with their aliases. */
const OUTCOMES: Readonly<Record<string, readonly string[]>> = {
  restart: [
    'accepted',
    'accept',
    'replace',
    'replace-all',
    'replaced',
    'restart',
    'restarted',
    'updated',
    'join',
  ],
  update: ['accepted', 'accept', 'apply', 'applied', 'update', 'updated'],
  nothing: ['ignore', 'ignored', 'reject', 'rejected', 'unchanged', 'drop', 'dropped'],
}

interface Case {
  readonly names: readonly string[]
  readonly versions: readonly number[]
  /** Milliseconds per time unit of the vector. */
  readonly unitMs: number
  readonly node: IsolatedNode<PhiState, typeof phi.parameters>
  outcome: string
  readonly echoed: string[]
}

/** Whether a vector is about endpoints rather than a single detector's intervals. */
export function speaksOfEndpoints({ initial }: Vector): boolean {
  const keys = ['localTime', ...NAMES.endpoint, ...NAMES.generation, ...NAMES.removed]
  return keys.some((key) => Object.hasOwn(initial, key)) || Object.values(initial).some(isStates)
}

/** Runs a vector. Throws if the outcome differs or the vector has an unknown field. */
export function conformEndpoints({ initial, event, expected }: Vector): void {
  const one = begin(initial, [initial, event, expected])
  happen(one, event, 'event')
  compare(one, expected, 'expected')
}

function begin(initial: Fields, all: readonly Fields[]): Case {
  const fields = readFields(initial, 'initial')
  const clock = Number(takeAny(fields, NAMES.clock) ?? 0)
  const unitMs = clock > LATEST_S ? 1 : MS_PER_S
  const config = readFields(fields.object('config'), 'initial.config')
  const bounds = {
    quarantineMs:
      takeAny(config, NAMES.quarantine) ?? takeAny(fields, ['quarantineDelay', 'quarantinePeriod']),
    maxFutureMs: takeAny(config, NAMES.future),
  }
  const given = Object.entries(bounds).filter(([, value]) => value !== undefined)
  const params = {
    form: 'cassandra',
    roundMs: 1000,
    ...Object.fromEntries(given.map(([name, value]) => [name, Number(value) * unitMs])),
  }
  config.end()
  const names = [String(fields.take('self') ?? 'A'), 'the teller', ...namedIn(all)]
  // A generation from the current second must not be ahead of the clock.
  const node = isolatedNode(phi, { nodes: names.length, clockMs: clock * unitMs + unitMs - 1, params })
  const one: Case = { names, versions: versionsIn(all), unitMs, node, outcome: 'nothing', echoed: [] }
  for (const [name, state] of statesIn(fields)) install(one, name, state)
  for (const [name, sinceMs] of removalsIn(fields, node.env.clockMs, unitMs))
    node.state.removedMs[names.indexOf(name)] = sinceMs
  fields.end()
  return one
}

function install({ node, names, ...one }: Case, name: string, state: Fields): void {
  const fields = readFields(state, `the state of ${name}`)
  const member = names.indexOf(name)
  node.state.stamps[member] = stampOf(one, fields)
  node.state.beliefs[member] = takeAny(fields, NAMES.alive) === false ? STALE : LIVE
  fields.end()
}

function happen(one: Case, event: unknown, what: string): void {
  const fields = readFields(event, what)
  const { node, names } = one
  const clock = takeAny(fields, NAMES.clock)
  if (clock !== undefined) node.at(Number(clock) * one.unitMs + one.unitMs - 1)
  const type = fields.string('type')
  // The sender is irrelevant.
  fields.take('from')
  if (type === 'sequence')
    for (const [i, step] of stepsOf(fields, what).entries()) happen(one, step, `${what}.steps[${i}]`)
  else if (type === 'check') {
    // A check step has only expectations.
  } else if (type === 'advance') node.at(node.env.clockMs + fields.number('seconds') * MS_PER_S)
  else if (/remove|assassinate|evict/.test(type)) {
    const member = names.indexOf(String(takeAny(fields, NAMES.endpoint) ?? NAMELESS))
    node.state.beliefs[member] = STALE
    phi.onRemove?.(node.state, member, node.env)
  } else if (/echo/.test(type))
    node.hear(names.indexOf(String(takeAny(fields, NAMES.endpoint) ?? NAMELESS)), ECHO_REPLY, [])
  else {
    const states = statesIn(fields)
    if (states.length === 0) throw new Error(`no event is called ${type}`)
    for (const [name, state] of states) deliver(one, name, readFields(state, what))
  }
  if (fields.has('expected')) compare(one, fields.object('expected'), `${what}.expected`)
  fields.end()
}

/** Delivers gossip about an endpoint from another member. */
function deliver(one: Case, name: string, state: Reader): void {
  const { node, names, unitMs } = one
  const member = names.indexOf(name)
  const before = node.state.stamps[member] as number
  const list = new Float64Array(names.length).fill(ABSENT)
  list[member] = stampOf(one, state)
  state.end()
  const answers = node.hear(TELLER, REPLY, list)
  const after = node.state.stamps[member] as number
  const generation = (stamp: number): number => Math.floor(stamp / unitMs)
  one.outcome = after === before ? 'nothing' : generation(after) > generation(before) ? 'restart' : 'update'
  one.echoed.push(...answers.flatMap(({ kind, to }) => (kind === ECHO ? [`echo:${names[to]}`] : [])))
}

function compare(one: Case, expected: Fields, what: string): void {
  const fields = readFields(expected, what)
  const { node, names, outcome } = one
  const isChanged = outcome !== 'nothing'
  for (const [key, holds] of [
    ...['accepted', 'applied', 'updated'].map((name) => [name, isChanged] as const),
    ...['ignored', 'rejected', 'refused'].map((name) => [name, !isChanged] as const),
    ['restarted', outcome === 'restart'] as const,
  ])
    if (fields.has(key)) claim(fields.take(key) === holds, `${key} is ${holds}`)
  for (const key of ['result', 'action', 'outcome'])
    if (fields.has(key))
      claim(OUTCOMES[outcome]?.includes(fields.string(key)) === true, `${key} is ${outcome}`)
  for (const [key, listed] of [['present', true] as const, ['absent', false] as const])
    for (const name of fields.has(key) ? fields.names(key) : [])
      claim(
        ((node.state.stamps[names.indexOf(name)] ?? ABSENT) !== ABSENT) === listed,
        `${name} is not ${key}`,
      )
  if (fields.has('sent'))
    claim([...fields.names('sent')].sort().join() === [...one.echoed].sort().join(), `sent: ${one.echoed}`)
  if (expected.endpoint === null)
    claim(node.state.stamps[names.indexOf(NAMELESS)] === ABSENT, 'the endpoint is there')
  for (const [name, state] of statesIn(fields))
    compareState(one, name, readFields(state, `${what} of ${name}`))
  fields.end()
}

function compareState({ node, names, versions, unitMs }: Case, name: string, wanted: Reader): void {
  const member = names.indexOf(name)
  const stamp = node.state.stamps[member] as number
  const generation = takeAny(wanted, NAMES.generation)
  const version = takeAny(wanted, NAMES.version)
  const alive = takeAny(wanted, NAMES.alive)
  const found = Math.floor(stamp / unitMs)
  claim(generation === undefined || generation === found, `${name} is of generation ${found}`)
  const rank = stamp - found * unitMs
  claim(
    version === undefined || versions.indexOf(Number(version)) === rank,
    `${name} is at ${versions[rank]}`,
  )
  claim(alive === undefined || alive === (node.state.beliefs[member] === LIVE), `${name} is alive, or is not`)
  wanted.end()
}

function stampOf({ versions, unitMs }: Pick<Case, 'versions' | 'unitMs'>, state: Reader): number {
  const generation = Number(takeAny(state, NAMES.generation) ?? 0)
  const version = takeAny(state, NAMES.version)
  return generation * unitMs + (version === undefined ? 0 : versions.indexOf(Number(version)))
}
