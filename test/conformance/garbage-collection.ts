/** Adapts the vectors for chitchat's garbage collection of dead members. */
import { ABSENT, REMOVED, STALE } from '../../src/sim/core/members/belief.ts'
import { REQUEST } from '../../src/sim/protocols/phi/messages.ts'
import { phi } from '../../src/sim/protocols/phi.ts'
import { isolatedNode } from '../support/isolated-node.ts'
import { claim } from './compare.ts'
import type { Reader } from './vector.ts'

/** Each member's time of death, in ms. An unnamed single member has the empty name. */
export type Dead = Map<string, number>

const NAMELESS = ''

/** The members that are dead initially: times by name, or a single time. */
export function deadIn(fields: Reader, unitMs: number): Dead {
  const dead: Dead = new Map()
  for (const key of ['dead', 'deadNodes', 'deadSince', 'diedAt', 'timeOfDeath']) {
    const value = fields.take(key)
    if (typeof value === 'number') dead.set(NAMELESS, value * unitMs)
    else if (Array.isArray(value)) for (const name of value) dead.set(String(name), 0)
    else if (typeof value === 'object' && value !== null)
      for (const [name, at] of Object.entries(value)) dead.set(name, timeIn(at) * unitMs)
  }
  return dead
}

/** Reads a time, given directly or in an object. */
function timeIn(value: unknown): number {
  return typeof value === 'object' && value !== null
    ? Number(Object.values(value).find((value) => typeof value === 'number'))
    : Number(value)
}

/** The single member is found dead or alive. Its time of death is when it was first found dead. */
export function findDead(dead: Dead, isGone: boolean, nowMs: number): void {
  if (!isGone) dead.delete(NAMELESS)
  else if (!dead.has(NAMELESS)) dead.set(NAMELESS, nowMs)
}

/** How a chitchat node classifies its dead members at a given time. */
export interface Collection {
  /** The members that it removes. */
  readonly collected: readonly string[]
  /** The members that stay in its list as dead. */
  readonly dead: readonly string[]
  /** The members that it no longer gossips, because they are scheduled for deletion. */
  readonly scheduledForDeletion: readonly string[]
}

/** Runs a real node's garbage collection and requests its list. */
export function collect(dead: Dead, graceMs: number, nowMs: number): Collection {
  const names = [...dead.keys()]
  const params = { form: 'chitchat', graceMs }
  const asking = names.length + 1
  const { state, at, tick, hear } = isolatedNode(phi, { nodes: names.length + 2, clockMs: 0, params })
  for (const [i, name] of names.entries()) {
    state.stamps[i + 1] = 1
    state.beliefs[i + 1] = STALE
    state.goneMs[i + 1] = dead.get(name) as number
  }
  at(nowMs)
  tick()
  const [reply] = hear(asking, REQUEST, new Float64Array(names.length + 2).fill(ABSENT))
  const list = reply?.body as Float64Array
  const isDead = (i: number): boolean => state.beliefs[i + 1] === STALE
  return {
    collected: names.filter((_, i) => state.beliefs[i + 1] === REMOVED),
    dead: names.filter((_, i) => isDead(i)),
    scheduledForDeletion: names.filter((_, i) => isDead(i) && list[i + 1] === ABSENT),
  }
}

/** Collected members no longer count as dead in the next collection. */
export function forgetCollected(dead: Dead, { collected }: Collection): void {
  for (const name of collected) dead.delete(name)
}

const FIELDS: Readonly<Record<string, keyof Collection>> = {
  collected: 'collected',
  dead: 'dead',
  deadNodes: 'dead',
  scheduledForDeletion: 'scheduledForDeletion',
  scheduledForDeletionNodes: 'scheduledForDeletion',
}

/** Each group is given as a boolean, a count, or a list of names. */
export function compareCollection(wanted: Reader, collection: Collection): void {
  for (const key of wanted.left().filter((one) => Object.hasOwn(FIELDS, one))) {
    const found = collection[FIELDS[key] as keyof Collection]
    const value = wanted.take(key)
    const isNamed = !found.includes(NAMELESS)
    const holds =
      typeof value === 'boolean'
        ? value === found.length > 0
        : Array.isArray(value)
          ? value.length === found.length &&
            (!isNamed || [...value].sort().join() === [...found].sort().join())
          : value === found.length
    claim(holds, `${key} are ${found.length}: ${found.join(', ')}`)
  }
}
