/**
 * The names through which a script and the simulator communicate: hooks, special globals and predefined
 * names.
 */
import { ABSENT, BELIEFS, UNKNOWN } from '../core/members/belief.ts'
import { parametersOf } from '../core/parameters/cluster-parameters.ts'
import type { Declaration } from '../core/protocol.ts'
import type { Machine } from './machine.ts'
import type { Value } from './value.ts'

/** The functions that the simulator calls, with the number of arguments that each receives. */
export const HOOKS = {
  /** The process has started. */
  start: 0,
  /**
   * The process has restarted with its memory. Without a parameter it keeps its globals; with one they are
   * reset and the old ones are passed in.
   */
  resume: 1,
  /** A round begins. */
  onRound: 0,
  /** The wall clock has passed `alarm`, or was set. */
  onAlarm: 0,
  /** The monotonic clock has passed `timer`. */
  onTimer: 0,
  /** The tick `wake` has come. */
  onWake: 0,
  /** A message has arrived: sender, kind and body. */
  onMessage: 3,
  /** The node is leaving gracefully. */
  onLeave: 0,
  /** An operator tells the node to join through a member. */
  onJoin: 1,
  /** An operator tells the node to remove a member permanently. */
  onRemove: 1,
  /** A client writes a key: its index, and the value or null to delete it. */
  onWrite: 2,
} as const

export type Hook = keyof typeof HOOKS

/** Only a protocol with a node table is written to. In any other, `onWrite` may be an older script's helper. */
export function isHook(name: string, { holds }: Declaration): name is Hook {
  return Object.hasOwn(HOOKS, name) && (name !== 'onWrite' || holds.kind === 'table')
}

/** The globals that the simulator reads. */
export const SPECIAL_GLOBALS = {
  /** Each member's stamp. */
  stamps: 'memberList',
  /** The belief about each member. */
  beliefs: 'beliefs',
  /** When `onAlarm` is called, by `now()`. */
  alarm: 'alarm',
  /** When `onTimer` is called, by `elapsed()`. */
  timer: 'timer',
  /** The tick at which `onWake` is called. */
  wake: 'wake',
  /** Whether the node runs rounds. Defaults to true. */
  awake: 'awake',
} as const

/** Returns the predefined names: the node's identity, its parameters and the belief constants. */
export function predefinedNames(declaration: Declaration): ReadonlyMap<string, (machine: Machine) => Value> {
  const beliefs = [UNKNOWN, ...declaration.beliefs].map(
    (belief) => [String(BELIEFS[belief]).toUpperCase(), () => belief] as const,
  )
  const parameters = parametersOf(declaration).map(
    ({ name }) => [name, ({ env }: Machine) => env.params[name] ?? null] as const,
  )
  return new Map<string, (machine: Machine) => Value>([
    ...parameters,
    ...beliefs,
    ['self', ({ env }) => env.self],
    ['nodes', ({ env }) => env.nodes],
    // A copy, so that the script cannot change the node's list.
    ['seeds', ({ env }) => [...env.seeds]],
    ['lateJoiners', ({ env }) => [...env.absent]],
    ['ABSENT', () => ABSENT],
    ['Infinity', () => Number.POSITIVE_INFINITY],
  ])
}
