import { useState } from 'react'
import type { Problem } from '../../core/problem.ts'
import { readScenario, type Scenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { sameScenario } from '../../run/same.ts'
import { compareWithScenario } from '../../views/compare/begin.ts'
import { useRun } from '../../views/use-run.ts'
import { draftOf, type SettingsDraft, scenarioOf } from './settings-draft.ts'

export interface DraftInForm {
  readonly draft: SettingsDraft
  /** The scenario on the page. */
  readonly scenario: Scenario
  /** Whether the draft is a scenario, and another than that on the page. */
  readonly isOther: boolean
  /** What was wrong with the draft when it was to be opened; null again once it is changed. */
  readonly refused: Problem | null
  readonly isStarting: boolean
  change(part: Partial<SettingsDraft>): void
  /** Opens the scenario in the place of that on the page, unless it is refused. */
  apply(): Promise<void>
  /** Opens it beside that on the page. */
  compare(): Promise<void>
}

/** What is being set in the form, from the scenario on the page on; `close` is called once it is done with. */
export function useDraft(run: Run, close: () => void): DraftInForm {
  const scenario = useRun(run, (state) => state.scenario)
  const [draft, setDraft] = useState(() => draftOf(scenario))
  const [refused, setRefused] = useState<Problem | null>(null)
  const [isStarting, setStarting] = useState(false)
  const wanted = readScenario(scenarioOf(draft, scenario), run.registry)
  return {
    draft,
    scenario,
    refused,
    isStarting,
    isOther: wanted.ok && !sameScenario(wanted.value, scenario),
    change(part) {
      setRefused(null)
      setDraft({ ...draft, ...part })
    },
    async apply() {
      if (isStarting) return
      setStarting(true)
      const result = await run.load(scenarioOf(draft, scenario))
      if (result.ok) return close()
      setStarting(false)
      // The sentence stands in the form, beside what is to be mended, and not behind the dialog.
      run.dismiss()
      setRefused(result.problem)
    },
    async compare() {
      if (!wanted.ok) return
      await compareWithScenario(run, wanted.value)
      close()
    },
  }
}
