/**
 * Recognises the lines that affect an entry without being at fault: a test of the message's kind, and a copy from the
 * script's own records into `memberList`.
 */
import { snapshotValue } from '../line-recorder.ts'
import { replayCall } from '../replay-call.ts'
import { hasParallelLists, numbersFor, tablesOf } from './member-tables.ts'
import { type CallToExplain, type Condition, copyCall, isSameEntry, type Trial } from './trials.ts'

/** Whether the script's own records may hold the value that the member's entry has after a call. */
export function hasRecord({ records, after }: Trial, member: number, nodes: number): boolean {
  if (hasParallelLists(records, nodes)) return true
  return after.stamp !== null && numbersFor(tablesOf(records, nodes), member).includes(after.stamp)
}

/** Whether a reversed condition only decided if the member's record is copied into its entry. */
export function isCopy(actual: Trial, reversed: Trial, member: number, nodes: number): boolean {
  if (isSameEntry(actual.after, reversed.after)) return false
  const records = snapshotValue(undefined, [...actual.records])
  if (snapshotValue(records, [...reversed.records]) !== records) return false
  return hasRecord(actual, member, nodes) || hasRecord(reversed, member, nodes)
}

/** Whether no test recognised the message's kind and the call did nothing, as happens when the kind is misspelt. */
export function isUnknownKind(target: CallToExplain, conditions: readonly Condition[]): boolean {
  if (conditions.some(({ kindTest }) => kindTest === 'same')) return false
  const { text, base, call, env, copyState } = target
  const { steps } = replayCall(text, base, copyCall(call), copyState(), env)
  return steps.every(({ changes, sent }) => changes.length === 0 && sent.length === 0)
}
