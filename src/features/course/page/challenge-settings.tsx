/** The settings on a challenge's card, and the budget that they have to keep to. */
import { useId } from 'react'
import { withSetting } from '../../../app/playground/controls/changes.ts'
import { SettingSlider } from '../../../app/playground/controls/setting-slider.tsx'
import { useRun } from '../../../model/use-run.ts'
import type { GestureKey } from '../../../session/rerun/commands.ts'
import type { RunProps } from '../../../session/session.ts'
import { showView } from '../../../session/view-state.ts'
import type { MainParameter } from '../../../sim/core/parameters/main-parameter.ts'
import { useMessages } from '../../../ui/messages.ts'
import { CHALLENGE_CARD } from '../messages/challenges.ts'

interface SlidersProps extends RunProps {
  readonly ranges: readonly MainParameter[]
  readonly isWon: boolean
  readonly isLost: boolean
}

export function ChallengeSliders({ run, ranges, isWon, isLost }: SlidersProps) {
  const { format, language } = useMessages()
  const { params } = useRun(run, (state) => state.wantedScenario)
  const card = CHALLENGE_CARD[language]
  const change = (name: string, value: number, gesture: GestureKey): void => {
    // The winning run's picture may be of a pair that plays no part in the next one.
    if (isWon) showView(run.viewState, 'graph')
    void run.rerun((base) => withSetting(base, name, value, run.registry), gesture)
  }
  // Another protocol, which fails the attempt, may not have these parameters.
  const shown = ranges.filter(({ name }) => name in params)
  return (
    <div className="challenge-sliders">
      {shown.map((range) => (
        <SettingSlider
          key={range.name}
          range={range}
          label={card.sliders[range.name]}
          value={Number(params[range.name])}
          describe={range.name.endsWith('Ms') ? format.exactSeconds : format.number}
          change={(value, gesture) => change(range.name, value, gesture)}
        />
      ))}
      {!isWon && <p className="note">{isLost ? card.howToRetune : card.howToTune}</p>}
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
      <span className="bar">
        <meter id={id} value={spent} max={2 * limit} high={limit} optimum={0} aria-valuetext={text} />
      </span>
    </div>
  )
}
