/** The commands that set up a race, which is a comparison with what it needs of the main run, and take it back. */

import { ok, type Result } from '../../sim/core/result.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { checkBranchLimit, rootBranch, type UndoStep } from '../branches.ts'
import { withEdits } from '../commands/edit-actions.ts'
import type { History } from '../commands/history.ts'
import type { Change, CommandContext } from '../commands/reconciler.ts'
import { toSchedule } from '../commands/schedule-commands.ts'
import type { Comparison } from './comparison.ts'
import { hasSwitchedSince, latestRaceStep, ownClusterOf } from './own-cluster.ts'

export interface RaceSetup {
  readonly comparison: Comparison
  /** The main run with the settings that a fair race needs; null if it keeps its own. Validated. */
  readonly rerun: Scenario | null
  /** A fault for both runs; null if the race needs none. */
  readonly fault: Action | null
  /** Where the race begins. */
  readonly tick: number
}

export interface RaceCommands {
  /** Applies the whole setup as one undo step. */
  setUpRace(setup: RaceSetup): Promise<Result<null>>
  /**
   * Removes the crash, the update and the settings that the latest race added, and keeps what the user did since. A
   * race that the user has only watched leaves no branch and no undo step.
   */
  takeBackRace(): Promise<void>
}

export function createRaceCommands(parts: CommandContext, { undo }: History): RaceCommands {
  const { registry, store, viewState, cursor, commands, wanted, reportError } = parts

  /** The run that is left stays as a branch. */
  const toRerun = (scenario: Scenario): Change => {
    const { branches } = wanted
    const added = rootBranch(branches.length, scenario)
    return { branch: added.id, branches: [...branches, added], seenTick: 0, scenario, transition: 'rerun' }
  }

  const setUp = async ({ comparison, rerun, fault, tick }: RaceSetup): Promise<Result<null>> => {
    const capacity = reportError(checkBranchLimit(wanted.branches))
    if (!capacity.ok) return capacity
    const base = rerun ?? wanted.scenario
    const edited = fault && reportError(withEdits(base, [{ old: null, next: fault }], tick, registry))
    if (edited && !edited.ok) return edited
    const scenario = edited?.value.scenario ?? base
    const start = { twin: comparison, tick }
    const raced = { scenario, fault, branches: wanted.branches }
    cursor.store.set({ playing: false, returnPlace: null })
    if (rerun) void wanted.push({ ...start, ...toRerun(scenario) }, { raced, isRerun: true })
    else if (fault) {
      const change = { action: fault, kind: 'act' } as const
      void wanted.push({ ...start, ...toSchedule(parts, scenario, change) }, { raced, change })
    } else void wanted.push(start, { raced })
    return wanted.confirm(ok(null))
  }

  /** Returns the change that erases a race; null if the user has added anything to it, or named its branch. */
  const toBeforeRace = (step: UndoStep): Change | null => {
    const { history, branch } = store.get()
    const { branches } = wanted
    const { raced, scenario, cursorTick: tick, twin } = step
    const left = raced?.branches[step.branch]
    if (!raced || !left || wanted.scenario !== raced.scenario) return null
    const index = history.indexOf(step)
    const [next, ...later] = history.slice(index + 1)
    const hasOnlyStopped = later.length === 0 && next?.branch === branch && viewState.get().twin === null
    const count = raced.branches.length
    const hasOwnBranch = branch !== step.branch
    const isUntouched = hasOwnBranch
      ? branch === count && branches.length === count + 1 && branches[branch]?.name === null
      : branches.length === count && branches[branch]?.name === left.name
    if (!isUntouched || (next && !hasOnlyStopped)) return null
    return {
      branch: step.branch,
      branches: branches.slice(0, count),
      history: history.slice(0, index),
      undone: [],
      scenario,
      tick,
      // Otherwise the next race's crash would lie in a past that has been shown, and fork a branch.
      seenTick: left.seenTick,
      twin,
      transition: step.isRerun && 'rerun',
    }
  }

  const takeBack = async (): Promise<void> => {
    const { history } = store.get()
    const step = latestRaceStep(history)
    if (step === undefined) return
    const erasure = toBeforeRace(step)
    if (erasure) {
      cursor.store.set({ playing: false })
      void wanted.set(erasure)
      viewState.dispatch({ type: 'undo', saved: step.topic })
      cursor.store.set({ returnPlace: step.returnPlace })
      return wanted.caughtUp()
    }
    if (step === history.at(-1)) return undo()
    const scenario = ownClusterOf(store.get(), registry)
    const isSameRun = !hasSwitchedSince(step, history)
    // Rewind to where the question was asked, so that the next race is the same as if it were the first.
    // If the user has added a fault since, stay at the cursor, or the race would begin before that fault.
    const place =
      isSameRun && scenario.actions.length <= step.scenario.actions.length ? { tick: step.cursorTick } : {}
    cursor.store.set({ playing: false })
    if (scenario !== wanted.scenario && reportError(checkBranchLimit(wanted.branches)).ok)
      void wanted.push({ ...toRerun(scenario), ...place, twin: null }, { isRerun: true })
    else void wanted.set(place)
    if (isSameRun) viewState.dispatch({ type: 'undo', saved: step.topic })
    await wanted.caughtUp()
  }

  return {
    setUpRace: (setup) => commands.run(() => setUp(setup)),
    takeBackRace: () => commands.run(takeBack),
  }
}
