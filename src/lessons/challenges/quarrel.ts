/** Challenge: make two running nodes disagree about a third running node for fifty rounds. */
import { isSuspectedOrFailed, LIVE } from '../../sim/core/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { type Challenge, goalAfterStreak, someNode } from '../challenge.ts'

const ROUNDS = 50

export const quarrel: Challenge = {
  name: 'quarrel',
  scenario: { nodes: 12, seed: 7 },
  viewState: { view: 'graph' },
  roundsPerSecond: 8,
  par: 1,
  goal: (played) =>
    goalAfterStreak(
      played,
      ROUNDS,
      (frame) =>
        someNode(frame, (subject) => {
          const someObserver = (matches: (belief: number) => boolean): boolean =>
            someNode(
              frame,
              (observer) =>
                observer !== subject &&
                isRunning(frame, observer) &&
                matches(frame.beliefs[observer * frame.nodes + subject] as number),
            )
          return (
            isRunning(frame, subject) &&
            someObserver(isSuspectedOrFailed) &&
            someObserver((belief) => belief === LIVE)
          )
        }),
      20,
    ),
}
