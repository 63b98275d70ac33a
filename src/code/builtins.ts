/** The teaching language's built-in functions. Those whose work grows with their input use fuel per entry. */
import { pickSome } from '../core/dice.ts'
import { tickIn } from '../core/timer.ts'
import { ARITHMETIC } from './arithmetic.ts'
import type { Builtin } from './builtin.ts'
import { expectInteger, expectList, expectString } from './expected.ts'
import { fail, type SourceRange } from './failure.ts'
import { MAX_MESSAGES } from './limits.ts'
import { LIST_BUILTINS } from './lists.ts'
import { allocate, type Machine, rngFor, spend } from './machine.ts'
import { copyValue, type Value } from './value.ts'

const BYTES_PER_NUMBER = 8
/** The largest bound that `random` accepts. */
const MAX_RANDOM_BOUND = 4294967296

/** The fuel cost of one random draw. */
const DRAW_STEPS = 8
/** The longest delay that `after` accepts. */
const MAX_DELAY_MS = 1_000_000_000_000
/** The largest message size that `send` accepts. */
const MAX_BYTES = 1_000_000_000

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  ...ARITHMETIC,
  ...LIST_BUILTINS,
  /** The node's wall clock in ms, which can be set or wrong. */
  now: { arity: [0, 0], run: (_, { env }) => env.clockMs },
  /** The node's monotonic clock in ms. */
  elapsed: { arity: [0, 0], run: (_, { env }) => env.monotonicMs },
  /** The current tick, which no clock fault affects. */
  tick: { arity: [0, 0], run: (_, { env }) => env.tick },
  /** The tick at which the monotonic clock will have advanced by the given ms, at its current rate. */
  after: {
    arity: [1, 1],
    run: ([ms = null], { env }, at) => tickIn(expectInteger(ms, 0, MAX_DELAY_MS, at), env),
  },
  /** The node's current round number. Nodes may start their rounds at different ticks. */
  round: { arity: [0, 0], run: (_, { env }) => Math.floor(env.nextRoundTick / env.params.ticksPerRound) },
  /** Starts a round immediately. */
  beginRound: {
    arity: [0, 0],
    run(_, machine) {
      machine.isRoundDue = true
      return null
    },
  },
  /** A generation number above all earlier ones, even if the clock was set back. */
  newGeneration: { arity: [0, 0], run: (_, { env }) => env.generation() },
  copy: {
    arity: [1, 1],
    run: ([value = null], machine, at) => copyValue(value, at, (entries) => allocate(machine, entries, at)),
  },

  /** `send(to, kind, body, bytes?, transport?)` */
  send: { arity: [3, 5], run: send },

  /** A uniform integer below a bound. Each purpose has an independent stream. */
  random: {
    arity: [1, 2],
    run([sides = null, purpose = 'dice'], machine, at) {
      return rngFor(machine, expectString(purpose, at)).below(expectInteger(sides, 1, MAX_RANDOM_BOUND, at))
    },
  },
  /** `count` distinct random entries of a list, or all of them if there are fewer. */
  pick: {
    arity: [2, 3],
    run([list = null, count = null, purpose = 'dice'], machine, at) {
      const from = expectList(list, at)
      allocate(machine, from.length, at)
      const wanted = expectInteger(count, 0, Number.MAX_SAFE_INTEGER, at)
      // Each pick takes one random draw.
      spend(machine, DRAW_STEPS * Math.min(wanted, from.length), at)
      return pickSome(from, wanted, rngFor(machine, expectString(purpose, at)))
    },
  },
}

function send(args: readonly Value[], machine: Machine, at: SourceRange): null {
  const [to = null, kind = null, content = null, size, transport = 'datagram'] = args
  const { env, kinds, outgoing } = machine
  const receiver = expectInteger(to, 0, env.nodes - 1, at)
  if (receiver === env.self) fail(at, 'to-itself')
  const index = kinds.indexOf(expectString(kind, at))
  if (index < 0) fail(at, 'unknown-kind', { name: String(kind), kinds: kinds.join(', ') })
  if (outgoing.length >= MAX_MESSAGES) fail(at, 'too-large', { what: 'messages', maximum: MAX_MESSAGES })
  const body = copyValue(content, at, (entries) => allocate(machine, entries, at))
  const bytes =
    size === undefined ? defaultBodyBytes(body, machine, at) : expectInteger(size, 0, MAX_BYTES, at)
  if (transport !== 'datagram' && transport !== 'stream')
    fail(at, 'unknown-transport', { name: expectString(transport, at) })
  const message = { to: receiver, kind: index, body, bytes }
  outgoing.push(transport === 'stream' ? { ...message, transport } : message)
  return null
}

/** Returns a body's default size in bytes: eight for each finite number. */
export function defaultBodyBytes(body: Value, machine: Machine, at: SourceRange): number {
  if (typeof body === 'number') return Number.isFinite(body) ? BYTES_PER_NUMBER : 0
  if (typeof body === 'string') return body.length
  if (typeof body !== 'object' || body === null) return 1
  const parts = Object.values(body)
  spend(machine, parts.length, at)
  return parts.reduce((bytes: number, part: Value) => bytes + defaultBodyBytes(part, machine, at), 0)
}
