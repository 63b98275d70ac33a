/** The command that sets up a race: a comparison, together with what it needs of the main run. */

import { ok, type Result } from '../../sim/core/result.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { checkBranchLimit, rootBranch } from '../branches.ts'
import { withEdits } from '../commands/edit-actions.ts'
import type { CommandContext } from '../commands/reconciler.ts'
import { toSchedule } from '../commands/schedule-commands.ts'
import type { Comparison } from './comparison.ts'

export interface RaceSetup {
  readonly comparison: Comparison
  /** The main run with a network that suits both protocols; null if it keeps its own. Validated. */
  readonly rerun: Scenario | null
  /** A fault for both runs; null if the race needs none. */
  readonly fault: Action | null
  /** Where the race begins. */
  readonly tick: number
}

export interface RaceCommands {
  /** Applies the whole setup as one undo step. */
  setUpRace(setup: RaceSetup): Promise<Result<null>>
}

export function createRaceCommands(parts: CommandContext): RaceCommands {
  const { registry, cursor, commands, wanted, reportError } = parts

  const setUp = async ({ comparison, rerun, fault, tick }: RaceSetup): Promise<Result<null>> => {
    const { branches } = wanted
    const capacity = reportError(checkBranchLimit(branches))
    if (!capacity.ok) return capacity
    const base = rerun ?? wanted.scenario
    const edited = fault && reportError(withEdits(base, [{ old: null, next: fault }], tick, registry))
    if (edited && !edited.ok) return edited
    const scenario = edited?.value.scenario ?? base
    const start = { twin: comparison, tick }
    cursor.store.set({ playing: false, returnPlace: null })
    if (rerun) {
      const added = rootBranch(branches.length, scenario)
      const branching = { branch: added.id, branches: [...branches, added], seenTick: 0 }
      void wanted.push(
        { ...start, ...branching, scenario, transition: 'rerun' },
        { isRace: true, isRerun: true },
      )
    } else if (fault) {
      const change = { action: fault, kind: 'act' } as const
      void wanted.push({ ...start, ...toSchedule(parts, scenario, change) }, { isRace: true, change })
    } else void wanted.push(start, { isRace: true })
    return wanted.confirm(ok(null))
  }

  return { setUpRace: (setup) => commands.run(() => setUp(setup)) }
}
