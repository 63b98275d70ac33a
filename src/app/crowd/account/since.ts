import type { CrowdState, RoundSample } from '../../../run/crowd/crowd.ts'

/** The round at which the curve starts, and the round whose newest stamp is followed. */
export interface CurveStart {
  readonly round: number
  readonly newsRound: number
}

/** Finds the last action before a round, or the last request to follow a new update if that is later. */
export function curveStartOf(
  { scenario, marks }: CrowdState,
  { round: shown, member, up }: Pick<RoundSample, 'round' | 'member' | 'up'>,
): CurveStart {
  const { ticksPerRound } = scenario.params
  const mark = marks.findLast((each) => each < shown) ?? 0
  // A heal does not restart the curve: the user wants to see the blocked update get across.
  const act = scenario.actions.findLast(({ at, kind }) => kind !== 'heal' && at < shown * ticksPerRound)
  const round = act ? Math.floor(act.at / ticksPerRound) : 0
  if (act === undefined || mark >= round) return { round: mark, newsRound: mark + 1 }
  // An older update may have crossed before a partition. A dead member produces no more, so its last one is followed.
  return { round, newsRound: up[member] === 1 ? round + 1 : Math.max(1, round) }
}
