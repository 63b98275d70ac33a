/** The data for the chart of a race to spread an update. */
import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { spreadCurve } from '../simulated/spread-curve.ts'
import { type Both, mapBoth, type Race } from './race.ts'

export interface UpdateCurves {
  /** `x` is in rounds or, if the runs' rounds differ in length, in ms. */
  readonly points: Both<readonly { readonly x: number; readonly y: number }[]>
  /** The end of the x axis. */
  readonly span: number
  readonly isInRounds: boolean
  /** The top of the y axis. */
  readonly nodes: number
}

const MIN_ROUNDS = 4
/** Caps the x axis. A run that never finishes would otherwise squeeze the other curve to the left. */
const MAX_ROUNDS = 64

/** Returns how many nodes of each run had the update after each round. A curve ends where its run finished. */
export function readUpdateCurves(
  runs: Both<Run>,
  update: Followed,
  { results, roundMs }: Race,
): UpdateCurves {
  const unitOf = (run: Run): number => (roundMs === null ? runTimeBase(run).roundMs : 1)
  const points = mapBoth(runs, (run, side) => {
    const { counts = [] } = spreadCurve(run.trace, update, run.frame.tick) ?? {}
    const { ms = null, isAbandoned = false } = results[side].progress ?? {}
    const finalRound = isAbandoned ? counts.indexOf(counts.at(-1) ?? 0) + 1 : MAX_ROUNDS
    const rounds = Math.min(MAX_ROUNDS, ms === null ? finalRound : ms / runTimeBase(run).roundMs)
    return counts.slice(0, rounds + 1).map((y, round) => ({ x: round * unitOf(run), y }))
  })
  // Grow the axis by doubling, so that it rarely changes during playback.
  let span = MIN_ROUNDS * unitOf(runs[0])
  while (points.flat().some(({ x }) => x > span)) span *= 2
  const nodes = Math.max(
    1,
    ...results.map(({ progress }) => progress?.total ?? 0),
    ...points.flat().map(({ y }) => y),
  )
  return { points, span, isInRounds: roundMs !== null, nodes }
}
