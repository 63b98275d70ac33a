import { useMessages } from '../../../ui/words.ts'
import { axisLabel } from '../value-words.ts'
import { DEFAULT_TIMEOUT_RUNS, type TimeoutRecommendation } from './advice.ts'
import type { TimeoutQuestion } from './question.ts'

interface TimeoutAdviceProps {
  /** Null if there are too few runs. */
  readonly said: TimeoutRecommendation | null
  /** The form's values; null if they cannot be recovered from the plan. */
  readonly question: TimeoutQuestion | null
  /** The planned runs per setting. */
  readonly trials: number
  /** Whether all of them have finished. */
  readonly isDone: boolean
  /** Shows the recommended setting's configuration. */
  show(): void
  measureMore(trials: number): void
}

/** States the recommendation and its uncertainty, and offers the runs that would narrow it. */
export function TimeoutAdvice({ said, question, trials, isDone, show, measureMore }: TimeoutAdviceProps) {
  const words = useMessages()
  const { advice } = words.timeout
  const measuredFor = question && <p className="note">{advice.measuredFor(question)}</p>
  if (said === null)
    return (
      <section className="timeout-advice" aria-label={advice.heading}>
        {measuredFor}
        <p>{advice.tooFew}</p>
        {isDone && (
          <div className="measure-files">
            <button type="button" onClick={() => measureMore(DEFAULT_TIMEOUT_RUNS)}>
              {advice.moreRuns(DEFAULT_TIMEOUT_RUNS - trials)}
            </button>
          </div>
        )}
      </section>
    )
  const { quickest, calmest, shipped, goal, moreRuns } = said
  const { system, value, noticedMs, falseDeaths, high } = quickest ?? calmest
  const name = `${system.name}, ${axisLabel(system.knob, words)} ${words.format.number(value)}`
  const short = (rate: number): string => words.format.number(Number(rate.toPrecision(2)))
  return (
    <section className="timeout-advice" aria-label={advice.heading}>
      {measuredFor}
      <p>
        {quickest
          ? advice.quickest(name, words.format.roughly(noticedMs))
          : advice.calmest(name, words.format.roughly(noticedMs), short(falseDeaths))}{' '}
        {question && advice.holds(question.pauseMs)} {quickest && advice.bound(short(high))}{' '}
        {question && quickest && advice.amongAll(short(high * question.nodes))}
      </p>
      {shipped && (
        <p>{advice.shipped(words.format.number(shipped.value), words.format.roughly(shipped.noticedMs))}</p>
      )}
      <div className="measure-files">
        <button type="button" onClick={show}>
          {advice.choose}
        </button>
        {isDone && moreRuns > 0 && (
          <button type="button" onClick={() => measureMore(trials + moreRuns)}>
            {advice.more(moreRuns, short(goal))}
          </button>
        )}
      </div>
    </section>
  )
}
