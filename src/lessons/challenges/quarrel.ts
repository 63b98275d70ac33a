/** Challenge: make two running nodes disagree about a third running node for fifty rounds. */
import { isDoubt, LIVE } from '../../core/belief.ts'
import { isRunning } from '../../trace/frame.ts'
import { type Challenge, lasting, someNode } from '../challenge.ts'

const ROUNDS = 50

export const quarrel: Challenge = {
  name: 'quarrel',
  scenario: { nodes: 12, seed: 7 },
  looks: { view: 'graph' },
  roundsPerSecond: 8,
  par: 1,
  goal: (played) =>
    lasting(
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
            isRunning(frame, subject) && someObserver(isDoubt) && someObserver((belief) => belief === LIVE)
          )
        }),
      20,
    ),
}
