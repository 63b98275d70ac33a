import type { Column, CrowdState } from '../../../run/crowd/crowd.ts'

/** From when on the curve counts, and at the end of which round the newest stamp is the one that is followed. */
export interface Since {
  readonly round: number
  readonly newsRound: number
}

/** What was done last before a round, be it to the cluster or that somebody began to follow what was news then. */
export function sinceOf(
  { scenario, marks }: CrowdState,
  { round: shown, member, up }: Pick<Column, 'round' | 'member' | 'up'>,
): Since {
  const { ticksPerRound } = scenario.params
  const mark = marks.findLast((each) => each < shown) ?? 0
  // Who heals a network wants to see the news that was held up get across.
  const act = scenario.actions.findLast(({ at, kind }) => kind !== 'heal' && at < shown * ticksPerRound)
  const round = act ? Math.floor(act.at / ticksPerRound) : 0
  if (act === undefined || mark >= round) return { round: mark, newsRound: mark + 1 }
  // Older news may have got over to the other side before a partition. Whoever has ended makes no more, and its last is followed.
  return { round, newsRound: up[member] === 1 ? round + 1 : Math.max(1, round) }
}
