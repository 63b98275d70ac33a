/** Adapts the vectors for chitchat's garbage collection of dead members. */
import { ABSENT, REMOVED, STALE } from '../../src/sim/core/belief.ts'
import { REQUEST } from '../../src/sim/protocols/phi/messages.ts'
import { phi } from '../../src/sim/protocols/phi.ts'
import { alone } from '../support/alone.ts'
import { claim } from './compare.ts'
import type { Reader } from './vector.ts'

/** When each has died, in ms; the one member of a vector that names none is called nothing. */
export type Dead = Map<string, number>

const NAMELESS = ''

/** Who is dead when a case begins: times by name, or one time. */
export function deadIn(fields: Reader, unitMs: number): Dead {
  const dead: Dead = new Map()
  for (const key of ['dead', 'deadNodes', 'deadSince', 'diedAt', 'timeOfDeath']) {
    const said = fields.take(key)
    if (typeof said === 'number') dead.set(NAMELESS, said * unitMs)
    else if (Array.isArray(said)) for (const name of said) dead.set(String(name), 0)
    else if (typeof said === 'object' && said !== null)
      for (const [name, at] of Object.entries(said)) dead.set(name, timeIn(at) * unitMs)
  }
  return dead
}

/** A time, or the one that an object says. */
function timeIn(said: unknown): number {
  return typeof said === 'object' && said !== null
    ? Number(Object.values(said).find((value) => typeof value === 'number'))
    : Number(said)
}

/** The one member is found dead or alive; its time of death is when it was first found dead. */
export function findDead(dead: Dead, isGone: boolean, nowMs: number): void {
  if (!isGone) dead.delete(NAMELESS)
  else if (!dead.has(NAMELESS)) dead.set(NAMELESS, nowMs)
}

/** What a node of chitchat's form makes of its dead at a time. */
export interface Collection {
  /** Whom it forgets. */
  readonly collected: readonly string[]
  /** Who stays in its list, dead. */
  readonly dead: readonly string[]
  /** Of whom it tells nobody any more, because it will forget them soon. */
  readonly scheduledForDeletion: readonly string[]
}

/** Lets a real node look at its dead, and asks it for its list. */
export function collect(dead: Dead, graceMs: number, nowMs: number): Collection {
  const names = [...dead.keys()]
  const params = { form: 'chitchat', graceMs }
  const asking = names.length + 1
  const { state, at, tick, hear } = alone(phi, { nodes: names.length + 2, clockMs: 0, params })
  for (const [i, name] of names.entries()) {
    state.stamps[i + 1] = 1
    state.beliefs[i + 1] = STALE
    state.goneMs[i + 1] = dead.get(name) as number
  }
  at(nowMs)
  tick()
  const [reply] = hear(asking, REQUEST, new Float64Array(names.length + 2).fill(ABSENT))
  const told = reply?.body as Float64Array
  const isDead = (i: number): boolean => state.beliefs[i + 1] === STALE
  return {
    collected: names.filter((_, i) => state.beliefs[i + 1] === REMOVED),
    dead: names.filter((_, i) => isDead(i)),
    scheduledForDeletion: names.filter((_, i) => isDead(i) && told[i + 1] === ABSENT),
  }
}

/** Who has been collected is not dead any more when the next are. */
export function forgetCollected(dead: Dead, { collected }: Collection): void {
  for (const name of collected) dead.delete(name)
}

const SAID: Readonly<Record<string, keyof Collection>> = {
  collected: 'collected',
  dead: 'dead',
  deadNodes: 'dead',
  scheduledForDeletion: 'scheduledForDeletion',
  scheduledForDeletionNodes: 'scheduledForDeletion',
}

/** Each of them is said by a yes or no, by how many they are, or by their names. */
export function compareCollection(wanted: Reader, collection: Collection): void {
  for (const key of wanted.left().filter((one) => Object.hasOwn(SAID, one))) {
    const found = collection[SAID[key] as keyof Collection]
    const said = wanted.take(key)
    const isNamed = !found.includes(NAMELESS)
    const holds =
      typeof said === 'boolean'
        ? said === found.length > 0
        : Array.isArray(said)
          ? said.length === found.length && (!isNamed || [...said].sort().join() === [...found].sort().join())
          : said === found.length
    claim(holds, `${key} are ${found.length}: ${found.join(', ')}`)
  }
}
