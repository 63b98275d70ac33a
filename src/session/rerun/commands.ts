/** Reruns the scenario with other settings, and shows the same instant of the new run. */

import { err, ok, type Result } from '../../sim/core/result.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import { readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { checkBranchLimit, rootBranch, updateBranch } from '../branches.ts'
import type { CommandContext } from '../commands/reconciler.ts'

/** Stands for one gesture, by its identity. */
export type GestureKey = object

export interface RerunCommands {
  /**
   * Replaces the scenario with `change(base)`, which is validated, and keeps the round and the view state. The old
   * run stays on screen until the new one has caught up.
   *
   * Consecutive calls with the same `gesture`, such as one drag of a slider, are one undo step. `base` is the scenario
   * from before the first of them. A gesture that returns to `base` leaves no step.
   */
  rerun(change: (base: Scenario) => unknown, gesture?: GestureKey): Promise<Result<Scenario>>
}

export function createRerunCommands(parts: CommandContext): RerunCommands {
  const { loadRegistry, store, commands, wanted, reportError } = parts

  const rerun: RerunCommands['rerun'] = async (change, key = {}) => {
    const { replay, branch, history, undone } = store.get()
    if (replay) return reportError(err('incident-open'))
    const last = history.at(-1)
    const start = last?.gesture?.key === key && undone.length === 0 ? last : null
    const read = reportError(readScenario(change((start ?? wanted).scenario), loadRegistry))
    if (!read.ok) return read
    if (sameScenario(read.value, wanted.scenario)) return wanted.confirm(read)
    const { branches } = wanted
    const capacity = reportError(checkBranchLimit(branches, start ? 0 : 1))
    if (!capacity.ok) return capacity

    const scenario = read.value
    const next = { scenario, seenTick: 0, transition: 'rerun' } as const
    if (!start?.gesture) {
      const added = rootBranch(branches.length, scenario)
      const step = { isRerun: true, gesture: { key, undone } } as const
      void wanted.push({ ...next, branch: added.id, branches: [...branches, added] }, step)
    } else if (sameScenario(scenario, start.scenario)) {
      void wanted.set({
        ...next,
        scenario: start.scenario,
        seenTick: branches[start.branch]?.seenTick ?? 0,
        branch: start.branch,
        branches: branches.slice(0, branch),
        history: history.slice(0, -1),
        undone: start.gesture.undone,
      })
    } else void wanted.set({ ...next, branches: updateBranch(branches, branch, { scenario }) })
    return wanted.confirm(ok(wanted.scenario))
  }

  return { rerun: (change, gesture) => commands.run(() => rerun(change, gesture)) }
}
