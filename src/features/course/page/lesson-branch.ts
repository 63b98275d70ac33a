import type { RunHandle } from '../../../session/session.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

/**
 * Switches to the branch called `name` that has this scenario, or loads it as a new one. The student's own
 * branches are left alone even if they have the same scenario, as they do for the author of a playlist. Returns
 * whether the branch has changed. With `continues`, a new branch keeps the past that it shares with the current run.
 */
export async function openScenarioBranch(
  run: RunHandle,
  scenario: Scenario,
  name: string,
  continues = false,
): Promise<boolean> {
  const { branches, branch } = run.saved()
  const matches = branches.filter((one) => one.name === name && sameScenario(one.scenario, scenario))
  if (matches.some(({ id }) => id === branch)) return false
  if (matches[0]) await run.switchBranch(matches[0].id)
  else await (continues ? run.continueWith(scenario, name) : run.load(scenario, { name }))
  return true
}
