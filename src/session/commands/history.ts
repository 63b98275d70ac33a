/** Undo, redo and reset of the simulated run. */

import { type Branch, checkBranchLimit, popUndoStep, pushUndoStep, type UndoStep } from '../branches.ts'
import { comparisonOf, readComparison } from '../comparison/comparison.ts'
import { openScenario, toBranch } from './branch-commands.ts'
import type { Change, CommandContext } from './reconciler.ts'
import { toSchedule } from './schedule-commands.ts'

export interface History {
  /** Undoes the last action, setting, comparison or branch switch. */
  undo(): Promise<void>
  /** Reverses the last undo, unless the run was changed since. */
  redo(): Promise<void>
  /** Returns to the start and keeps the scheduled actions. Restarts the engine if it has failed. */
  reset(): Promise<void>
}

export function createRunHistory(parts: CommandContext): History {
  const { registry, store, viewState, cursor, wanted, reportError } = parts

  /** Whether actions go to both runs is a preference, which Undo leaves alone. */
  const comparisonAt = ({ twin }: UndoStep): object | null => {
    const then = readComparison(twin, registry)
    const now = readComparison(viewState.get().twin, registry)
    return then && comparisonOf(then, now ?? then)
  }

  /** Returns the change that leads to a step's run; null if there is no room for its branch. */
  const toStep = (step: UndoStep, isUndo: boolean): Change | null => {
    const { branch, branches } = store.get()
    const { change, isRerun, raced, cursorTick: tick } = step
    if (step.branch !== branch) {
      const switched = toBranch(parts, branches[step.branch] as Branch)
      return isRerun ? { ...switched, tick, transition: 'rerun' } : switched
    }
    if (change === null) return raced ? { tick } : {}
    if (!reportError(checkBranchLimit(branches)).ok) return null
    const undoing = change.kind === 'act' ? 'removal' : 'edit'
    return { ...toSchedule(parts, step.scenario, isUndo ? { ...change, kind: undoing } : change, tick), tick }
  }

  /** Returns to the last step of one stack, and records the way back on the other. */
  const travel = async (from: 'history' | 'undone', to: 'history' | 'undone'): Promise<void> => {
    const before = store.get()
    const step = before[from].at(-1)
    const change = step && toStep(step, from === 'history')
    if (!change) return wanted.caughtUp()
    const { gesture: _, ...kind } = step
    if (change.scenario || step.raced) cursor.store.set({ playing: false })
    const back = wanted.undoStep(step.cleared !== undefined)
    const caughtUp = wanted.set({
      ...change,
      instantTick: step.instantTick,
      twin: comparisonAt(step),
      [from]: popUndoStep(before[from], step.branch, change.branch ?? step.branch),
      [to]: pushUndoStep(before[to], { ...kind, ...back, change: step.change }),
    })
    if (step.cleared) viewState.set(step.cleared)
    const isOtherRun = step.cleared !== undefined || step.scenario.protocol !== back.scenario.protocol
    // A setting or a mere comparison did not change the topic, so neither does undoing it.
    if (isOtherRun || step.raced || (step.change && !step.gesture)) {
      viewState.dispatch({ type: 'undo', saved: step.topic })
      cursor.store.set({ returnPlace: step.returnPlace })
    }
    await caughtUp
  }

  return {
    undo: () => travel('history', 'undone'),
    redo: () => travel('undone', 'history'),
    async reset() {
      cursor.store.set({ playing: false, returnPlace: null })
      if (store.get().status === 'failed') await openScenario(parts, wanted.scenario)
      else await wanted.set({ tick: 0, lastMove: 'other' })
    },
  }
}
