/**
 * Recognises the lines that affect an entry without being at fault: a test of the message's kind, and a copy from the
 * script's own records into `memberList`.
 */
import { snapshotValue } from '../line-recorder.ts'
import { replayCall } from '../replay-call.ts'
import { numbersFor, tablesOf } from './member-tables.ts'
import { type CallToExplain, type Condition, copyCall, isSameEntry, type Trial } from './trials.ts'

/**
 * Whether the script has records with several fields, or holds the entry's value elsewhere after a call. Any row counts,
 * since a row's index may be no id.
 */
export function hasRecord({ records, after }: Trial, nodes: number): boolean {
  const rows = tablesOf(records, nodes).flatMap((table) => [...table.values()])
  return rows.some((row) => row.length > 1 || row[0] === after.stamp)
}

/** Whether, before a call, another table repeats the member's entry, or has already lost the member. */
export function mayBeCopied({ copyState, env }: CallToExplain, member: number): boolean {
  const tables = tablesOf(copyState()?.globals, env.nodes)
  const numbers = numbersFor(tables, member)
  const isRepeated = new Set(numbers).size < numbers.length
  return tables.length > 1 && (isRepeated || numbers.length === 1)
}

/** Whether a reversed condition only decided if the member's record is copied into its entry. */
export function isCopy(actual: Trial, reversed: Trial, nodes: number): boolean {
  if (isSameEntry(actual.after, reversed.after)) return false
  const records = snapshotValue(undefined, [...actual.records])
  if (snapshotValue(records, [...reversed.records]) !== records) return false
  return hasRecord(actual, nodes) || hasRecord(reversed, nodes)
}

/** Whether no test recognised the message's kind and the call did nothing, as happens when the kind is misspelt. */
export function isUnknownKind(target: CallToExplain, conditions: readonly Condition[]): boolean {
  if (conditions.some(({ kindTest }) => kindTest === 'same')) return false
  const { text, base, call, env, copyState } = target
  const { steps } = replayCall(text, base, copyCall(call), copyState(), env)
  return steps.every(({ changes, sent }) => changes.length === 0 && sent.length === 0)
}
