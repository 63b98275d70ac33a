/** A visit shows another run for a while, and keeps the way back to the user's own. */

import { recordKey } from '../sim/core/same-scenario.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { RunState, Visit } from './state.ts'

/** Returns the visit of this kind that is under way. Visits of different kinds can be nested. */
export function visitOf({ visits, branch }: RunState, kind: Visit['kind']): Visit | undefined {
  return visits.findLast((one) => one.kind === kind && (kind === 'lesson' || one.branches.includes(branch)))
}

/** Shifts all ids by `offset`, like `renumberBranches`. */
export function renumberVisit({ home, branches, ...rest }: Visit, offset: number): Visit {
  return { ...rest, home: home === null ? null : home + offset, branches: branches.map((id) => id + offset) }
}

/** Returns the visits after branches have been added or dropped. */
export function visitsAfter(before: RunState, now: RunState): readonly Visit[] {
  const continues = now.branch >= before.branches.length && continuesRun(before, now)
  return now.visits.map((visit) => {
    const branches = visit.branches.filter((id) => id < now.branches.length)
    if (continues && branches.includes(before.branch)) branches.push(now.branch)
    return branches.length === visit.branches.length ? visit : { ...visit, branches }
  })
}

/** Whether a new branch only gives the run another fault or setting, so that it still has the visited run's faults. */
function continuesRun(before: RunState, now: RunState): boolean {
  const [old, next] = [before.wantedScenario, now.wantedScenario]
  if (next.protocol !== old.protocol || next.code?.text !== old.code?.text) return false
  return now.branches[now.branch]?.parent === before.branch || keepsFaults(old, next)
}

function keepsFaults(old: Scenario, next: Scenario): boolean {
  if (old.actions.length === 0) return next.actions.length === 0 && next.nodes === old.nodes
  const faults = new Set(old.actions.map(recordKey))
  return next.actions.some((action) => faults.has(recordKey(action)))
}
