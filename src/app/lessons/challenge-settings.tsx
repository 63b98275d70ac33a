/** The settings on a challenge's card, and the budget that they have to keep to. */
import { useId } from 'react'
import { CHALLENGE_CARD } from '../../locales/challenges.ts'
import { useRun } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import type { MainParameter } from '../../sim/core/parameters/main-parameter.ts'
import { useMessages } from '../../ui/messages.ts'
import { withSetting } from '../playground/controls/changes.ts'
import { SettingSlider } from '../playground/controls/setting-slider.tsx'

export function ChallengeSliders({ run, ranges }: RunProps & { readonly ranges: readonly MainParameter[] }) {
  const { format, language } = useMessages()
  const { params } = useRun(run, (state) => state.wantedScenario)
  // Another protocol, which fails the attempt, may not have these parameters.
  const shown = ranges.filter(({ name }) => name in params)
  return (
    <div className="challenge-sliders">
      {shown.map((range) => (
        <SettingSlider
          key={range.name}
          range={range}
          label={CHALLENGE_CARD[language].sliders[range.name]}
          value={Number(params[range.name])}
          describe={range.name.endsWith('Ms') ? format.exactSeconds : format.number}
          change={(value, gesture) =>
            void run.rerun((base) => withSetting(base, range.name, value, run.registry), gesture)
          }
        />
      ))}
    </div>
  )
}

/** A bar of the bytes that a node sends. The budget is a line across its middle. */
export function BudgetMeter({ spent, limit }: { readonly spent: number; readonly limit: number }) {
  const { format, language } = useMessages()
  const { bytes, ofBudget } = CHALLENGE_CARD[language]
  const id = useId()
  const text = ofBudget(format.number(spent), format.number(limit))
  return (
    <div className="challenge-budget">
      <label htmlFor={id}>{bytes}</label>
      <b aria-hidden="true">{text}</b>
      <span>
        <meter id={id} value={spent} max={2 * limit} high={limit} optimum={0} aria-valuetext={text} />
      </span>
    </div>
  )
}
