/** Looks back from a position at how each node came by its entry for one member. */
import { isSuspectedOrFailed } from '../../core/members/belief.ts'
import { latestPerObject } from '../../core/per-object.ts'
import type { Trace } from '../trace.ts'
import { type EntryChange, entryChangesOf } from './entry-changes.ts'

/** An older change is given no cause. */
const MAX_ROUNDS_BACK = 128

/** A round that is computed again has new words, and one that is restored moves the first held round. */
const recentChanges = latestPerObject(
  (trace: Trace, member: number, from: number, to: number, _words: Uint32Array) =>
    entryChangesOf(trace, member, { from, to }),
)

const latestChanges = latestPerObject((changes: readonly EntryChange[], position: number) => {
  const entries: EntryChange[] = []
  for (const change of changes) if (change.position <= position) entries[change.node] = change
  return entries
})

/** Returns each node's entry at a position, by node. It is empty if that round is not in memory. */
export function entriesAt(trace: Trace, member: number, position: number): readonly EntryChange[] {
  const to = Math.ceil(position / trace.ticksPerRound)
  const from = Math.max(0, to - MAX_ROUNDS_BACK, trace.heldFrom(to))
  return latestChanges(recentChanges(trace, member, from, to, trace.wordsOf(Math.max(0, to - 1))), position)
}

/** Returns the latest change of an entry that passes a test, since the node's process started. */
export function findChange(
  entry: EntryChange | undefined,
  test: (change: EntryChange, previous: EntryChange) => boolean,
): EntryChange | undefined {
  for (let change = entry; change?.previous; change = change.previous) {
    if (change.cause === 'up' || change.cause === 'down') return undefined
    if (test(change, change.previous)) return change
  }
  return undefined
}

/** Returns the change with which a node began to suspect the member, or to presume it dead, if it still does. */
export function accusationOnset(entry: EntryChange | undefined): EntryChange | undefined {
  if (!entry || !isSuspectedOrFailed(entry.belief)) return undefined
  return findChange(entry, (_, previous) => !isSuspectedOrFailed(previous.belief))
}
