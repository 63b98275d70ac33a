/**
 * Describes a comparison run ("twin") by its differences from the main run. Everything else follows the main
 * run, including later edits, at the same simulated time even if the tick length differs.
 */
import type { Variation } from '../../core/change.ts'
import {
  type Action,
  isRecord,
  MAXIMUM_ACTIONS,
  type Registry,
  readAction,
  type Scenario,
} from '../../core/scenario.ts'
import type { ActionEdit } from '../edit.ts'
import { recordKey } from '../same.ts'
import { type Difference, diffActions, NO_DIFFERENCE, translateAction, twinOf } from './difference.ts'

export interface Comparison extends Difference {
  /** Whether an action on one run applies to both. */
  readonly both: boolean
  /** The name of the comparison view. An unknown name selects the first. */
  readonly picture: string
}

const MAX_CHANGES = 100

/** Creates a comparison from a difference, with the display settings of `before`. */
export function comparisonOf(difference: Difference, before: Comparison | null = null): Comparison {
  const { both = true, picture = '' } = before ?? {}
  return { ...difference, both, picture }
}

/** Reads a comparison from untrusted input, omitting invalid parts. */
export function readComparison(
  raw: object | null,
  scenario: Scenario,
  registry: Registry,
): Comparison | null {
  if (!isRecord(raw)) return null
  const { name, value, changes, without, also, both, picture } = raw
  // The original link format held a single change.
  const isOld = typeof name === 'string'
  if (isOld && value === null) return comparisonOf({ ...NO_DIFFERENCE, without: scenario.actions })
  return {
    changes: listOf(isOld ? [{ name, value }] : changes, MAX_CHANGES).flatMap(readChange),
    without: readActions(without, registry),
    also: readActions(also, registry),
    both: both !== false,
    picture: typeof picture === 'string' ? picture : '',
  }
}

function readChange(raw: unknown): readonly Variation[] {
  if (!isRecord(raw)) return []
  const { name, value } = raw
  const isValue = typeof value === 'number' || typeof value === 'boolean' || typeof value === 'string'
  return typeof name === 'string' && isValue ? [{ name, value }] : []
}

function readActions(raw: unknown, { faults, maximumNodes }: Registry): readonly Action[] {
  return listOf(raw, MAXIMUM_ACTIONS).flatMap((item) => {
    const read = readAction(item, { faults, nodes: maximumNodes })
    return read.ok ? [read.value] : []
  })
}

function listOf(raw: unknown, limit: number): readonly unknown[] {
  return Array.isArray(raw) ? raw.slice(0, limit) : []
}

/** An edit of the main run, to be carried over to the twin. */
export interface Revision {
  readonly before: Scenario
  readonly after: Scenario
  readonly edits: readonly ActionEdit[]
  /** The actions that the edits added, in order. */
  readonly added: readonly Action[]
}

/** Returns the comparison after an edit of the main run, which also applies to the twin if `both` is set. */
export function afterRevision(
  comparison: Comparison,
  { before, after, edits, added }: Revision,
  registry: Registry,
): Comparison {
  const twin = twinOf(before, comparison, registry)
  if (!twin.ok) return comparison
  const there = (action: Action | null): Action | null =>
    action && translateAction(action, before, twin.value, registry)
  let done = twin.value.actions
  const additions = [...added]
  for (const { old, next } of comparison.both ? edits : []) {
    const put = next === null ? null : there(additions.shift() ?? null)
    const at = old === null ? -1 : indexOfAction(done, there(old))
    // An action that the twin omits stays omitted when it is edited.
    if (old !== null && at < 0) continue
    done = [...done.filter((_, i) => i !== at), ...(put ? [put] : [])]
  }
  return { ...comparison, ...diffActions(after, twin.value, done, registry) }
}

/** Returns the index of an equal action, or −1. */
export function indexOfAction(actions: readonly Action[], wanted: Action | null): number {
  return wanted === null ? -1 : actions.findIndex((action) => recordKey(action) === recordKey(wanted))
}
