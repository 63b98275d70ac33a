import './goal-line.css'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { useViewState } from '../use-run.ts'

interface GoalLineProps {
  readonly run: Run
  readonly spanRounds: number
  readonly width: number
}

/** Marks the tick at which a challenge's goal is reached, or will be if nothing changes. */
export function GoalLine({ run, spanRounds, width }: GoalLineProps) {
  const { goal, goalAt } = useMessages().lessons
  const tick = useViewState(run, (viewState) => viewState.goal)
  if (tick === null) return null
  const round = tick / run.trace.ticksPerRound
  if (round > spanRounds) return null
  return (
    <span
      className="goal-line"
      role="img"
      aria-label={goalAt(Math.ceil(round))}
      style={{ transform: `translateX(${(round / spanRounds) * width}px)` }}
    >
      <span>{goal(Math.ceil(round))}</span>
    </span>
  )
}
