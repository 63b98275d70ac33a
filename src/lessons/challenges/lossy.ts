/** Challenge: lose at least a fifth of all messages, with no false positive for a hundred rounds. */
import { isSuspectedOrFailed } from '../../sim/core/belief.ts'
import { type Challenge, goalAfterStreak } from '../challenge.ts'

const ROUNDS = 100
const MIN_LOSS_PERCENT = 20
const MAX_TIMEOUT_MS = 5000

export const lossy: Challenge = {
  name: 'lossy',
  scenario: { nodes: 12, seed: 7, params: { tFailMs: 2500 } },
  viewState: { view: 'graph' },
  roundsPerSecond: 8,
  par: 1,
  goal(played) {
    const { actions, params } = played.scenario
    // The loss must apply to every link, for the whole observation period.
    const loss = actions.find(
      ({ kind, percent, from, to, forTicks }) =>
        kind === 'loss' &&
        Number(percent) >= MIN_LOSS_PERCENT &&
        !from &&
        !to &&
        (!forTicks || Number(forTicks) >= ROUNDS * params.ticksPerRound),
    )
    if (loss === undefined || actions.length > 1 || played.scenario.nodes < 12) return null
    // An unlimited timeout would avoid false positives trivially.
    if (Number(params.tFailMs) > MAX_TIMEOUT_MS) return null
    const from = Math.max(20, Math.ceil(loss.at / params.ticksPerRound))
    return goalAfterStreak(played, ROUNDS, ({ beliefs }) => !beliefs.some(isSuspectedOrFailed), from)
  },
}
