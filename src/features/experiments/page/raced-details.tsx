/** The bars and notes below the answer of a race's experiment. */

import { usePage } from '../../../app/page.ts'
import { describeActions } from '../../../model/describe-actions.ts'
import { compact } from '../../../model/figures/figure.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { AnswerBars } from '../../../views/compare/answer-bars.tsx'
import { findingsIn } from '../messages/findings.ts'
import { outcomeTitle } from './axis-labels.ts'
import type { MeasurementProgress } from './measurement.ts'
import type { RacedAnswer } from './raced-answer.ts'
import type { RacedPlan } from './raced-plan.ts'
import { caveatsOf, type ShownResults, summarizeResults } from './result-summary.ts'

interface Props {
  readonly answer: RacedAnswer
  readonly raced: RacedPlan
  readonly progress: MeasurementProgress
  /** The outcome of the chart below. It gets a sentence if the answer is not about it. */
  readonly outcome: string
}

export function RacedDetails({ answer, raced, progress: { plan, found, text }, outcome }: Props) {
  const t = useMessages()
  const { leftOut } = findingsIn(t).raced
  const own = useStore(usePage().forms, (forms) =>
    forms.leftOut?.text === text ? forms.leftOut.scenario : null,
  )
  const shown = { plan, found, outcome, centre: 'mean' } as const
  // A rumour's time leaves out the nodes that it missed.
  const companion = plan.measure.name === 'telling' ? 'residue' : null
  const further = answer.outcomes.includes(outcome) ? companion : outcome
  const notes = compact([
    own && leftOut(describeActions(own.actions, own.params, t)),
    ...answer.notes,
    ...(answer.outcomes.includes('falsePositives') ? caveatsOf(shown, t) : []),
  ])
  return (
    <div className="raced-details">
      <AnswerBars names={raced.names} charts={answer.charts} />
      <p className="note">{notes.join(t.steps.space)}</p>
      {further && <FurtherOutcome shown={{ ...shown, outcome: further }} />}
    </div>
  )
}

/** Summarizes another outcome. The text starts with the outcome's name, so that it is not read as being about the bars. */
function FurtherOutcome({ shown }: { readonly shown: ShownResults }) {
  const t = useMessages()
  const title = outcomeTitle(shown.outcome, undefined, t)
  const [text = ''] = summarizeResults(shown, t)
  return <p>{text.startsWith(title) ? text : t.compare.is(title, text)}</p>
}
