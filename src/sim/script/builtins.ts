/** The teaching language's built-in functions. Those whose work grows with their input use fuel per entry. */

import { withChosenPartner } from '../core/actions/chosen-calls.ts'
import { exp, ln, log10 } from '../core/math/math.ts'
import { pickSome } from '../core/math/rng.ts'
import { inMemberSet, isMember } from '../core/members/member-set.ts'
import { neighboursOf } from '../core/network/topology.ts'
import { UNDECLARED } from '../core/records/event.ts'
import { abbreviateValue } from '../core/result.ts'
import { tickIn } from '../core/time/clock.ts'
import { MAX_MESSAGES } from './limits.ts'
import { allocate, type Machine, rngFor, spend, spendOnComparing } from './machine.ts'
import { readEntry } from './member-access.ts'
import { settleState } from './node-state.ts'
import { fail, type SourceRange } from './script-error.ts'
import {
  copyValue,
  expectInteger,
  expectList,
  expectNumber,
  expectString,
  expectTable,
  type Fields,
  isCollection,
  isNullish,
  isRecordValue,
  isTable,
  rejectNaN,
  toIndex,
  type Value,
  valueKind,
} from './value.ts'

/** A built-in function of the teaching language. */
export interface Builtin {
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [number, number]
  run(given: readonly Value[], machine: Machine, at: SourceRange): Value
}

// List builtins.

/** log₂ of the maximum list length: the cost of sorting, per entry. */
const HALVINGS = 15

const LIST_BUILTINS: Readonly<Record<string, Builtin>> = {
  /** The integers from 0 to `count − 1`. */
  range: {
    arity: [1, 1],
    run([count], machine, at) {
      const length = expectInteger(count, 0, Number.MAX_SAFE_INTEGER, at)
      allocate(machine, length, at)
      const numbers: number[] = []
      for (let i = 0; i < length; i++) numbers.push(i)
      return numbers
    },
  },
  /** A table with the same number for each member. */
  perMember: {
    arity: [1, 1],
    run([value], machine, at) {
      allocate(machine, machine.env.nodes, at)
      return new Float64Array(machine.env.nodes).fill(expectNumber(value, at))
    },
  },
  /** Concatenates two tables. */
  join: {
    arity: [2, 2],
    run([one, other], machine, at) {
      const [first, second] = [expectTable(one, at), expectTable(other, at)]
      allocate(machine, first.length + second.length, at)
      const joined = new Float64Array(first.length + second.length)
      joined.set(first)
      joined.set(second, first.length)
      return joined
    },
  },
  mean: { arity: [1, 1], run: ([list], machine, at) => meanOf(list, machine, at) },
  /** The standard deviation. */
  deviation: {
    arity: [1, 1],
    run([list], machine, at) {
      const mean = meanOf(list, machine, at)
      const square = meanOf(list, machine, at, (one) => one * one)
      // Rounding can make the difference slightly negative.
      return Math.sqrt(Math.max(0, square - mean * mean))
    },
  },
  /** The indexes at which a list holds a value; for a per-member table, the members. */
  having: {
    arity: [2, 2],
    run([list, value], machine, at) {
      const entries = isTable(list) ? list : expectList(list, at)
      allocate(machine, entries.length, at)
      spendOnComparing(machine, value, at, entries.length)
      const found: number[] = []
      for (let i = 0; i < entries.length; i++) if (entries[i] === value) found.push(i)
      return found
    },
  },
  /** Sorts records by a numeric field, stably. */
  sorted: {
    arity: [2, 2],
    run([list, field], machine, at) {
      const from = expectList(list, at)
      const name = expectString(field, at)
      allocate(machine, from.length, at)
      spend(machine, HALVINGS * from.length, at)
      const keys = from.map((one) => expectNumber(readEntry(one, name, machine, at), at))
      return [...keys.keys()]
        .sort((a, b) => (keys[a] as number) - (keys[b] as number))
        .map((i) => from[i] as Value)
    },
  },
}

/** Returns the mean of a list, optionally mapped. An empty list is an error. */
function meanOf(list: Value, machine: Machine, at: SourceRange, made = (one: number): number => one): number {
  const entries = isTable(list) ? list : expectList(list, at)
  spend(machine, entries.length, at)
  let sum = 0
  for (let i = 0; i < entries.length; i++) sum += made(expectNumber(entries[i], at))
  return rejectNaN(sum / entries.length, at)
}

// Arithmetic builtins, with identical results in every JavaScript engine.

const ANY_COUNT = 100

const ARITHMETIC: Readonly<Record<string, Builtin>> = {
  min: numeric((args) => Math.min(...args), ANY_COUNT),
  max: numeric((args) => Math.max(...args), ANY_COUNT),
  floor: numeric(([value = 0]) => Math.floor(value)),
  ceil: numeric(([value = 0]) => Math.ceil(value)),
  abs: numeric(([value = 0]) => Math.abs(value)),
  sqrt: numeric(([value = 0]) => Math.sqrt(value)),
  exp: numeric(([value = 0]) => exp(value)),
  /** The natural logarithm. */
  log: numeric(([value = 0]) => ln(value)),
  log10: numeric(([value = 0]) => log10(value)),
}

function numeric(compute: (args: readonly number[]) => number, max = 1): Builtin {
  return {
    arity: [1, max],
    run: (args, _, at) => rejectNaN(compute(args.map((value) => expectNumber(value, at))), at),
  }
}

const BYTES_PER_NUMBER = 8
/** The largest bound that `random` accepts. */
const MAX_RANDOM_BOUND = 4294967296

/** The fuel cost of one random draw. */
const DRAW_STEPS = 8
/** The longest delay that `after` accepts. */
const MAX_DELAY_MS = 1_000_000_000_000
/** The largest message size that `send` accepts. */
const MAX_BYTES = 1_000_000_000

/** The node's wall clock in ms, which can be set or wrong. */
export const NOW: Builtin = { arity: [0, 0], run: (_, { env }) => env.clockMs }

/** The node's monotonic clock in ms. */
export const ELAPSED: Builtin = { arity: [0, 0], run: (_, { env }) => env.monotonicMs }

export const COPY: Builtin = {
  arity: [1, 1],
  run: ([value], machine, at) =>
    copyValue(value, at, (entries) => allocate(machine, entries, at), { keepsErrors: true }),
}

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  ...ARITHMETIC,
  ...LIST_BUILTINS,
  now: NOW,
  elapsed: ELAPSED,
  /** The current tick, which no clock fault affects. */
  tick: { arity: [0, 0], run: (_, { env }) => env.tick },
  /** The tick at which the monotonic clock will have advanced by the given ms, at its current rate. */
  after: {
    arity: [1, 1],
    run: ([ms], { env }, at) => tickIn(expectInteger(ms, 0, MAX_DELAY_MS, at), env),
  },
  /** The node's current round number. Nodes may start their rounds at different ticks. */
  round: { arity: [0, 0], run: (_, { env }) => Math.floor(env.nextRoundTick / env.params.ticksPerRound) },
  /** Starts a round immediately. */
  beginRound: {
    arity: [0, 0],
    run(_, machine) {
      machine.isRoundDue = true
      return machine.noValue
    },
  },
  /** A generation number above all earlier ones, even if the clock was set back. */
  newGeneration: { arity: [0, 0], run: (_, { env }) => env.generation() },
  copy: COPY,

  /** `send(to, kind, body?, bytes?, transport?)` */
  send: { arity: [2, 5], run: send },

  /** The node's neighbours in the topology; on the full graph, all other nodes. */
  neighbours: {
    arity: [0, 0],
    run(_, machine, at) {
      const { topology, self } = machine.env
      allocate(machine, topology.degree(self), at)
      return neighboursOf(topology, self)
    },
  },
  /** A uniform integer below a bound. Each purpose has an independent stream. */
  random: {
    arity: [1, 2],
    run([sides, purpose = 'dice'], machine, at) {
      return rngFor(machine, expectString(purpose, at)).below(expectInteger(sides, 1, MAX_RANDOM_BOUND, at))
    },
  },
  /** `count` distinct random entries of a list, or all of them if there are fewer. */
  pick: {
    arity: [2, 3],
    run([list, count, purpose = 'dice'], machine, at) {
      const from = expectList(list, at)
      allocate(machine, from.length, at)
      const size = expectInteger(count, 0, Number.MAX_SAFE_INTEGER, at)
      // Each pick takes one random draw.
      spend(machine, DRAW_STEPS * Math.min(size, from.length), at)
      const name = expectString(purpose, at)
      const drawn = pickSome(from, size, rngFor(machine, name))
      if (!picksPartner(name, machine)) return drawn
      return withChosenPartner(drawn, machine.env, (partner) => from.includes(partner))
    },
  },
}

/** Whether a `call` action fixes the draw. A gossiping node's seed stands in for its partner, but SWIM's is for joining. */
function picksPartner(purpose: string, { partnerPool, env }: Machine): boolean {
  if (purpose === 'seed') return partnerPool?.(env.params) === 'live'
  return purpose === 'target' || purpose === 'partner'
}

function send(args: readonly Value[], machine: Machine, at: SourceRange): Value {
  const [to, kind, content, size, transport = 'datagram'] = args
  const { env, kinds, outgoing } = machine
  if (isNullish(to)) fail(at, 'no-receiver', { found: valueKind(to) })
  const receiver = expectInteger(toIndex(to), 0, env.nodes - 1, at)
  if (receiver === env.self) fail(at, 'to-itself', typeof to === 'string' ? { key: to } : {})
  const name = typeof kind === 'number' ? kind : expectString(kind, at)
  const index = typeof name === 'string' ? kinds.indexOf(name) : -1
  if (index < 0 && !inMemberSet(env.scripted ?? '', receiver))
    fail(at, 'unknown-kind', { name, kinds: kinds.join(', ') })
  if (outgoing.length >= MAX_MESSAGES) fail(at, 'too-large', { what: 'messages', maximum: MAX_MESSAGES })
  const body = copyValue(content, at, (entries) => allocate(machine, entries, at))
  if (machine.longStringAt) settleState([body], at)
  checkEntries(body, receiver, machine, at)
  const bytes =
    size === undefined ? defaultBodyBytes(body, machine, at) : expectInteger(size, 0, MAX_BYTES, at)
  if (transport !== 'datagram' && transport !== 'stream')
    fail(at, 'unknown-transport', { name: expectString(transport, at) })
  const message =
    index < 0
      ? { to: receiver, kind: UNDECLARED, undeclaredKind: name, body, bytes }
      : { to: receiver, kind: index, body, bytes }
  outgoing.push(transport === 'stream' ? { ...message, transport } : message)
  return machine.noValue
}

/**
 * Fails at the mistake, instead of leaving it to the receiver. Scripts may agree on bodies of their own shape, but a
 * built-in node understands only a list of the protocol's entries.
 */
function checkEntries(body: Value, receiver: number, { env, entryFields }: Machine, at: SourceRange): void {
  if (entryFields === undefined || inMemberSet(env.scripted ?? '', receiver)) return
  const isEntry = (value: Value): value is Fields =>
    isRecordValue(value) && entryFields.every((name) => typeof value[name] === 'number')
  if (!Array.isArray(body) || !body.every(isEntry))
    fail(at, 'not-entries', { node: receiver, fields: entryFields.join(', ') })
  for (const entry of body) {
    const member = entry[entryFields[0]]
    if (!isMember(member, env.nodes))
      fail(at, 'not-a-member', { value: abbreviateValue(member), maximum: env.nodes - 1 })
  }
}

/** Returns a body's default size in bytes: eight for each finite number. */
function defaultBodyBytes(body: Value, machine: Machine, at: SourceRange): number {
  if (typeof body === 'number') return Number.isFinite(body) ? BYTES_PER_NUMBER : 0
  if (typeof body === 'string') return body.length
  if (typeof body !== 'object' || body === null) return 1
  const parts = isCollection(body) ? [...body.values()] : Object.values(body)
  spend(machine, parts.length, at)
  return parts.reduce((bytes: number, part: Value) => bytes + defaultBodyBytes(part, machine, at), 0)
}
