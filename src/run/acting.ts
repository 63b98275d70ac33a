/** Whatever is done to a run is a change of its scenario: the recording is written anew from where the two scenarios part. */
import { good, type Result } from '../core/problem.ts'
import type { Action, Scenario } from '../core/scenario.ts'
import { type Branch, roomFor, rootBranch } from './branches.ts'
import { firstDifference } from './divergence.ts'
import { type ActionEdit, withEdits } from './edit.ts'
import type { RunParts } from './parts.ts'
import { afterRevision, type Comparison, comparisonOf, readComparison } from './twin/comparison.ts'
import { type ScheduleChange, withoutLast } from './undo.ts'

/** What can be done to the schedule of a run, once its turn has come. */
export interface Acting {
  /** Makes the changes; answers with the actions that they put in. */
  perform(edits: readonly ActionEdit[]): Promise<Result<readonly Action[]>>
  /** Compares the run with another, as a comparison says, or with none any more. */
  compare(twin: object | null): void
  /** Takes back what was done last. */
  undo(): Promise<void>
}

/** Acts on the run on the page. */
export function createActing({ registry, store, looks, recorder, screen, refuse }: RunParts): Acting {
  const { cursor } = recorder
  /** Goes on under another scenario; what was seen of the future under the old one stays as the branch that it was. */
  const become = async (next: Scenario, { action, kind }: ScheduleChange): Promise<void> => {
    const { branch, scenario } = store.get()
    const tick = firstDifference(scenario, next, registry.faults)
    if (tick === null) return
    const { seenTick, shownTick } = cursor
    let branches = screen.savedBranches()
    let now = { ...(branches[branch] as Branch), scenario: next }
    let seen = seenTick
    if (tick < seenTick) {
      const root = rootBranch(branches.length, next)
      now = { ...root, parent: branch, cause: action, change: kind }
      branches = [...branches, now]
      seen = Math.max(tick, shownTick, cursor.store.get().cursorTick)
    }
    store.set({ branches, branch: now.id })
    await recorder.rewrite(next, tick, seen)
  }

  /** A fault on a node makes that node the focus member. */
  const focusOn = ({ node }: Action): void => {
    if (typeof node === 'number') looks.set({ focus: node === looks.get().selected ? null : node })
  }

  const comparisonIn = (twin: object | null): Comparison | null =>
    readComparison(twin, store.get().scenario, registry)

  return {
    async perform(edits) {
      const { scenario, branches } = store.get()
      const edited = withEdits(scenario, edits, cursor.nowTick, registry)
      if (!edited.ok) return refuse(edited)
      const room = roomFor(branches)
      if (!room.ok) return refuse(room)
      const { added, scenario: after } = edited.value
      const change = changeOf(edits, added)
      if (change) {
        screen.remember(change)
        const comparison = comparisonIn(looks.get().twin)
        if (comparison)
          looks.set({ twin: afterRevision(comparison, { before: scenario, after, edits, added }, registry) })
        await become(after, change)
        if (change.kind === 'act') focusOn(change.action)
      }
      return good(added)
    },
    compare(twin) {
      screen.remember(null)
      looks.set({ twin })
    },
    async undo() {
      const { history, branch, branches, scenario } = store.get()
      const step = history.at(-1)
      if (step === undefined) return
      const then = comparisonIn(step.twin)
      looks.set({ twin: then && comparisonOf(then, comparisonIn(looks.get().twin) ?? then) })
      if (step.branch === branch && step.scenario === scenario) {
        store.set({ history: history.slice(0, -1) })
        return
      }
      if (step.branch !== branch || step.change === null) {
        await screen.choose(step.branch)
        store.set({ history: withoutLast(history, branch, branch) })
        return
      }
      if (!refuse(roomFor(branches)).ok) return
      const { kind, action } = step.change
      await become(step.scenario, { action, kind: kind === 'act' ? 'removal' : 'edit' })
      store.set({ history: withoutLast(history, branch, store.get().branch) })
      await cursor.moveTo(step.cursorTick)
    },
  }
}

/** What edits amount to, by the first of them; null when there are none. */
function changeOf(edits: readonly ActionEdit[], added: readonly Action[]): ScheduleChange | null {
  const first = edits[0]
  if (first === undefined) return null
  if (first.next === null) return first.old && { action: first.old, kind: 'removal' }
  return { action: added[0] as Action, kind: first.old === null ? 'act' : 'edit' }
}
