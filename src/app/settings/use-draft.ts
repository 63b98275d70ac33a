import { useState } from 'react'
import type { InputError } from '../../core/problem.ts'
import { readScenario, type Scenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { sameScenario } from '../../run/same.ts'
import { compareWithScenario } from '../../views/compare/begin.ts'
import { useRun } from '../../views/use-run.ts'
import { draftToScenario, type SettingsDraft, settingsDraftOf } from './settings-draft.ts'

export interface SettingsFormState {
  readonly draft: SettingsDraft
  /** The scenario on the page. */
  readonly scenario: Scenario
  /** Whether the draft is valid and differs from the page's scenario. */
  readonly isOther: boolean
  /** Why the draft failed to load; reset to null by the next change. */
  readonly refused: InputError | null
  readonly isStarting: boolean
  change(part: Partial<SettingsDraft>): void
  /** Replaces the page's scenario with the draft, if it is valid. */
  apply(): Promise<void>
  /** Opens the draft as the comparison run. */
  compare(): Promise<void>
}

/** Holds the form's draft, starting from the page's scenario. Calls `close` once the draft is applied. */
export function useSettingsDraft(run: Run, close: () => void): SettingsFormState {
  const scenario = useRun(run, (state) => state.scenario)
  const [draft, setDraft] = useState(() => settingsDraftOf(scenario))
  const [refused, setRefused] = useState<InputError | null>(null)
  const [isStarting, setStarting] = useState(false)
  const wanted = readScenario(draftToScenario(draft, scenario), run.registry)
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
      const result = await run.load(draftToScenario(draft, scenario))
      if (result.ok) return close()
      setStarting(false)
      // Show the error in the form, next to the fields, instead of behind the dialog.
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
