/**
 * Explains what a call did to one member's entry. A condition counts as deciding if reversing it, and running the call
 * again, changes what happens to the entry. That holds however the script is written.
 */
import { LIVE, SUSPECT } from '../../core/members/belief.ts'
import type { CallId } from '../../core/user-code/call-id.ts'
import type { ReplayedCall } from '../replay-call.ts'
import { numbersFor, tablesOf } from './member-tables.ts'
import {
  type CallToExplain,
  type Condition,
  type Entry,
  isSameEntry,
  prepareTrials,
  type Trial,
} from './trials.ts'

export interface EntryExplanation {
  readonly member: number
  /** `rewritten`: a line assigned the value that the entry already had. */
  readonly outcome: 'changed' | 'rewritten' | 'not-added' | 'not-changed' | 'not-dropped' | 'untouched'
  readonly before: Entry
  readonly after: Entry
  /** The step that changed or rewrote the entry. */
  readonly writeStep: number | null
  /** The condition that allowed or refused it. If that only passes on a truth value, its source comes first. */
  readonly deciding: readonly Condition[]
  /** All conditions of the call, in the order of evaluation. */
  readonly conditions: readonly Condition[]
}

export interface ExplainedCall extends ReplayedCall {
  /** What the call did to a member's entry, if that was asked. */
  readonly explanation?: EntryExplanation | null
}

/** A call and the lines that ran in it. */
export interface FollowedCall extends ExplainedCall {
  readonly call: CallId
}

/** How many guards in a row the search gets past. */
const MAX_REVERSALS = 4
const MAX_TRIALS = 2000
const MAX_TOTAL_STEPS = 500_000

type Effect = (trial: Trial) => boolean

/** Returns null if the script does not compile. */
export function explainEntry(target: CallToExplain, member: number): EntryExplanation | null {
  const runTrial = prepareTrials(target, member)
  if (runTrial === null) return null
  const actual = runTrial([])
  const { before, after, changedAt, writtenAt, conditions } = actual
  const facts = { member, before, after, conditions }
  const isChanged = !isSameEntry(before, after)
  const trials = runTrials(actual, runTrial, isChanged ? 1 : MAX_REVERSALS)
  const find = (effect: Effect, counts = (_: Condition) => true): Condition[] =>
    closest(decidingConditions(trials.filter(effect), conditions).filter(counts))
  const allowing = (step: number | null, prevents: Effect): Condition[] => {
    const found = find((trial) => trial.reversed.length === 1 && prevents(trial), isAboutValues)
    return found.length > 0 ? found : conditions.filter((one) => one.step === step).slice(-1)
  }

  if (isChanged) {
    const deciding = allowing(changedAt, (trial) => isSameEntry(trial.after, before))
    return { ...facts, outcome: 'changed', writeStep: changedAt, deciding }
  }

  const hasStamp = after.stamp !== null
  const isMessage = target.call.does === 'message'
  const refusal = (outcome: EntryExplanation['outcome'], deciding: Condition[]): EntryExplanation | null => {
    if (deciding.length === 0) return null
    // A script may keep the stamp of a member that it has dropped.
    const ifUnlisted = hasStamp ? 'not-changed' : 'not-added'
    return { ...facts, outcome: isListed(after) ? outcome : ifUnlisted, writeStep: null, deciding }
  }
  const changesStamp: Effect = ({ after: { stamp } }) => stamp !== null && stamp !== after.stamp
  const writes: Effect = (trial) => changesStamp(trial) || trial.writtenAt !== null
  const changesStatus: Effect = ({ after: { stamp, belief } }) =>
    (stamp !== null) !== hasStamp || belief !== after.belief

  // A message is expected to update the entry, and a round to drop it.
  if (isMessage) {
    const refused = writtenAt === null ? find(writes) : find(changesStamp, isAboutValues)
    if (refused.length > 0) return refusal('not-changed', refused)
  } else {
    const refused = find(changesStatus)
    if (refused.length > 0) return refusal('not-dropped', refused)
  }
  if (writtenAt !== null && hasStamp) {
    const deciding = allowing(writtenAt, (trial) => trial.writtenAt === null)
    return { ...facts, outcome: 'rewritten', writeStep: writtenAt, deciding }
  }
  const untouched: EntryExplanation = { ...facts, outcome: 'untouched', writeStep: null, deciding: [] }
  if (!isMessage) return untouched
  // A script may keep a table of its own, and fill `memberList` from it once a round.
  const initial = numbersOf(target.copyState()?.globals, target.env.nodes)
  const changesTable: Effect = ({ globals }) =>
    globals !== null && changesRecord(initial, numbersOf(globals, target.env.nodes), member)
  return (
    refusal('not-dropped', find(changesStatus)) ??
    refusal('not-changed', changesTable(actual) ? [] : find(changesTable)) ??
    untouched
  )
}

export function isListed({ stamp, belief }: Entry): boolean {
  return belief === null ? stamp !== null : belief === LIVE || belief === SUSPECT
}

/** A loop's test, or `id === self`, is passed on the way to most lines, and explains none of them. */
export function isAboutValues({ role, comparesIdentity }: Condition): boolean {
  return role !== 'loop' && !comparesIdentity
}

/** Reverses each condition. Where that leads to further conditions, it reverses each of those too. */
function runTrials(actual: Trial, runTrial: (reversed: readonly number[]) => Trial, depth: number): Trial[] {
  const trials: Trial[] = []
  // Reversing a search for another member's record would only mix the two members up.
  const queue = actual.conditions.flatMap(({ seeksOther }, index) =>
    seeksOther ? [] : { parent: actual, index },
  )
  let steps = 0
  for (const { parent, index } of queue) {
    if (trials.length >= MAX_TRIALS || steps >= MAX_TOTAL_STEPS) break
    const trial = runTrial([...parent.reversed, index])
    trials.push(trial)
    steps += trial.stepCount
    const reached = trial.reversed.length < depth ? trial.conditionCount - parent.conditionCount : 0
    for (let i = 1; i <= reached && queue.length < MAX_TRIALS; i++)
      queue.push({ parent: trial, index: index + i })
  }
  return trials
}

/** Returns the first reversed condition of the trials with the fewest reversals, in the order of evaluation. */
function decidingConditions(trials: readonly Trial[], conditions: readonly Condition[]): Condition[] {
  const fewest = trials.filter(({ reversed }) => reversed.length === trials[0]?.reversed.length)
  const indices = new Set(fewest.map(({ reversed }) => reversed[0]))
  return conditions.filter((_, index) => indices.has(index))
}

/** The last condition is the closest to the effect. `if (isNewer)` also needs the comparison that it passes on. */
function closest(conditions: readonly Condition[]): Condition[] {
  const last = conditions.at(-1)
  if (!last) return []
  const source = last.isIndirect ? conditions.findLast(({ isIndirect }) => !isIndirect) : undefined
  return source && isAboutValues(source) ? [source, last] : [last]
}

/** Returns the numbers that a script's variables hold for each member. */
function numbersOf(globals: Trial['globals'] | undefined, nodes: number): number[][] {
  const tables = tablesOf(globals, nodes)
  return Array.from({ length: nodes }, (_, id) => numbersFor(tables, id))
}

function changesRecord(before: number[][], after: number[][], member: number): boolean {
  // A reversal that adds a second record for someone makes the whole table read differently.
  const isIntact = before.every(
    ({ length }, id) => id === member || length === 0 || length === after[id]?.length,
  )
  return isIntact && String(before[member]) !== String(after[member])
}
