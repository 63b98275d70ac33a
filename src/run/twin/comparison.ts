/**
 * A run is compared with its twin: what is different in that, how the two are looked at, and whether what is done is done to
 * both. It stands in links and files, and is a stranger's data until it was read.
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
import { keyOf } from '../same.ts'
import { actionsApart, type Difference, NO_DIFFERENCE, translated, twinOf } from './difference.ts'

export interface Comparison extends Difference {
  /** Whether what is done to one of them is done to both. */
  readonly both: boolean
  /** The name of the picture in which both are shown; the first there is when it names none. */
  readonly picture: string
}

const MOST_CHANGES = 100

/** The comparison with a twin that has this difference, looked at as another was. */
export function comparisonOf(difference: Difference, before: Comparison | null = null): Comparison {
  const { both = true, picture = '' } = before ?? {}
  return { ...difference, both, picture }
}

/** What a stranger's data say of the twin of a run; what means nothing is left out. */
export function readComparison(
  raw: object | null,
  scenario: Scenario,
  registry: Registry,
): Comparison | null {
  if (!isRecord(raw)) return null
  const { name, value, changes, without, also, both, picture } = raw
  // So were the first links written, which knew of one change only.
  const isOld = typeof name === 'string'
  if (isOld && value === null) return comparisonOf({ ...NO_DIFFERENCE, without: scenario.actions })
  return {
    changes: listOf(isOld ? [{ name, value }] : changes, MOST_CHANGES).flatMap(readChange),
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

function listOf(raw: unknown, most: number): readonly unknown[] {
  return Array.isArray(raw) ? raw.slice(0, most) : []
}

/** What was done to a run, and is to be done to its twin. */
export interface Revision {
  readonly before: Scenario
  readonly after: Scenario
  readonly edits: readonly ActionEdit[]
  /** What the edits put in, in their order. */
  readonly added: readonly Action[]
}

/** The comparison after something was done to the run, and to its twin if it is done to both. */
export function afterRevision(
  comparison: Comparison,
  { before, after, edits, added }: Revision,
  registry: Registry,
): Comparison {
  const twin = twinOf(before, comparison, registry)
  if (!twin.ok) return comparison
  const there = (action: Action | null): Action | null =>
    action && translated(action, before, twin.value, registry)
  let done = twin.value.actions
  const puts = [...added]
  for (const { old, next } of comparison.both ? edits : []) {
    const put = next === null ? null : there(puts.shift() ?? null)
    const at = old === null ? -1 : placeOf(done, there(old))
    // What the twin does without stays away from it when it is changed.
    if (old !== null && at < 0) continue
    done = [...done.filter((_, i) => i !== at), ...(put ? [put] : [])]
  }
  return { ...comparison, ...actionsApart(after, twin.value, done, registry) }
}

/** Where an action stands among others that may say the same; −1 where none does. */
export function placeOf(actions: readonly Action[], wanted: Action | null): number {
  return wanted === null ? -1 : actions.findIndex((action) => keyOf(action) === keyOf(wanted))
}
