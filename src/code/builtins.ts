/** The functions that the language brings along. Whatever takes longer for more entries is paid for by the entry. */
import { pickSome } from '../core/dice.ts'
import { tickIn } from '../core/timer.ts'
import { ARITHMETIC } from './arithmetic.ts'
import type { Builtin } from './builtin.ts'
import { listIn, textIn, wholeIn } from './expected.ts'
import { fail, type Stretch } from './failure.ts'
import { MOST_MESSAGES } from './limits.ts'
import { LISTS } from './lists.ts'
import { diceFor, type Machine, make, spend } from './machine.ts'
import { copyValue, type Value } from './value.ts'

/** What a number weighs on a wire. */
const BYTES_PER_NUMBER = 8
/** More than this nobody can be asked to choose from. */
const MOST_SIDES = 4294967296

/** What a throw of dice costs beside other steps. */
const DICE_STEPS = 8
/** The longest time that anybody waits for. */
const LONGEST_MS = 1_000_000_000_000
/** No message can be heavier. */
const MOST_BYTES = 1_000_000_000

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  ...ARITHMETIC,
  ...LISTS,
  /** The time of day by this node's own clock, in ms. It can be set, and wrong. */
  now: { takes: [0, 0], run: (_, { env }) => env.clockMs },
  /** The ms that have passed by this node's stopwatch, which nobody sets. */
  elapsed: { takes: [0, 0], run: (_, { env }) => env.monotonicMs },
  /** The number of the tick that it is: the cluster's time, which no clock gets wrong. */
  tick: { takes: [0, 0], run: (_, { env }) => env.tick },
  /** The tick at which this node's stopwatch will have gone on by so many ms, if it goes on as it does. */
  after: { takes: [1, 1], run: ([ms = null], { env }, at) => tickIn(wholeIn(ms, 0, LONGEST_MS, at), env) },
  /** The number of the round that this node is in; it begins its rounds at a time of its own. */
  round: { takes: [0, 0], run: (_, { env }) => Math.floor(env.nextRoundTick / env.params.ticksPerRound) },
  /** Lets this node begin a round at once, and not only when it is time to. */
  beginRound: {
    takes: [0, 0],
    run(_, machine) {
      machine.isRoundDue = true
      return null
    },
  },
  /** What a process that begins now is numbered by: later than all before it, even if the clock was set back. */
  newGeneration: { takes: [0, 0], run: (_, { env }) => env.generation() },
  copy: {
    takes: [1, 1],
    run: ([value = null], machine, at) => copyValue(value, at, (entries) => make(machine, entries, at)),
  },

  /**
   * Sends a message to a member: of which kind, what it says and, if that is not obvious, what it weighs; by a datagram, or
   * by a stream.
   */
  send: { takes: [3, 5], run: send },

  /** A whole number below a bound, each as likely; streams of different purposes know nothing of each other. */
  random: {
    takes: [1, 2],
    run([sides = null, purpose = 'dice'], machine, at) {
      return diceFor(machine, textIn(purpose, at)).below(wholeIn(sides, 1, MOST_SIDES, at))
    },
  },
  /** So many different entries of a list, at random; all of them when there are fewer. */
  pick: {
    takes: [2, 3],
    run([list = null, count = null, purpose = 'dice'], machine, at) {
      const from = listIn(list, at)
      make(machine, from.length, at)
      const wanted = wholeIn(count, 0, Number.MAX_SAFE_INTEGER, at)
      // Each that is chosen takes a throw of dice.
      spend(machine, DICE_STEPS * Math.min(wanted, from.length), at)
      return pickSome(from, wanted, diceFor(machine, textIn(purpose, at)))
    },
  },
}

/** Sends a message; what it weighs may be said, in bytes. */
function send(given: readonly Value[], machine: Machine, at: Stretch): null {
  const [to = null, kind = null, said = null, weight, transport = 'datagram'] = given
  const { env, kinds, outgoing } = machine
  const receiver = wholeIn(to, 0, env.nodes - 1, at)
  if (receiver === env.self) fail(at, 'to-itself')
  const index = kinds.indexOf(textIn(kind, at))
  if (index < 0) fail(at, 'unknown-kind', { name: String(kind), kinds: kinds.join(', ') })
  if (outgoing.length >= MOST_MESSAGES) fail(at, 'too-large', { what: 'messages', maximum: MOST_MESSAGES })
  const body = copyValue(said, at, (entries) => make(machine, entries, at))
  const bytes = weight === undefined ? bytesOf(body, machine, at) : wholeIn(weight, 0, MOST_BYTES, at)
  if (transport !== 'datagram' && transport !== 'stream')
    fail(at, 'unknown-transport', { name: textIn(transport, at) })
  const message = { to: receiver, kind: index, body, bytes }
  outgoing.push(transport === 'stream' ? { ...message, transport } : message)
  return null
}

/** What a body weighs on a wire when nobody says: eight bytes for each number that is there. */
export function bytesOf(body: Value, machine: Machine, at: Stretch): number {
  if (typeof body === 'number') return Number.isFinite(body) ? BYTES_PER_NUMBER : 0
  if (typeof body === 'string') return body.length
  if (typeof body !== 'object' || body === null) return 1
  const parts = Object.values(body)
  spend(machine, parts.length, at)
  return parts.reduce((bytes: number, part: Value) => bytes + bytesOf(part, machine, at), 0)
}
