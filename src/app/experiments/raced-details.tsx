/** The bars and notes below the answer of a race's experiment. */
import { findingsIn } from '../../locales/findings.ts'
import { describeActions } from '../../model/describe-actions.ts'
import { compact } from '../../model/figures/figure.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { AnswerBars } from '../../views/compare/answer-bars.tsx'
import { usePage } from '../page.ts'
import type { MeasurementProgress } from './measurement.ts'
import type { RacedAnswer } from './raced-answer.ts'
import type { RacedPlan } from './raced-plan.ts'
import { caveatsOf, summarizeResults } from './result-summary.ts'

interface Props {
  readonly answer: RacedAnswer
  readonly raced: RacedPlan
  readonly progress: MeasurementProgress
  /** The outcome of the chart below. It gets a sentence if the answer is not about it. */
  readonly outcome: string
}

export function RacedDetails({ answer, raced, progress: { plan, found, text }, outcome }: Props) {
  const t = useMessages()
  const { means, leftOut } = findingsIn(t).raced
  const own = useStore(usePage().forms, (forms) =>
    forms.leftOut?.text === text ? forms.leftOut.scenario : null,
  )
  const shown = { plan, found, outcome, centre: 'mean' } as const
  const notes = compact([
    means(plan.trials),
    own && leftOut(describeActions(own.actions, own.params, t)),
    ...answer.notes,
    ...(answer.outcomes.includes('falsePositives') ? caveatsOf(shown, t) : []),
  ])
  return (
    <div className="raced-details">
      <AnswerBars names={raced.names} charts={answer.charts} />
      <p className="note">{notes.join(t.steps.space)}</p>
      {!answer.outcomes.includes(outcome) && <p>{summarizeResults(shown, t)[0]}</p>}
    </div>
  )
}
