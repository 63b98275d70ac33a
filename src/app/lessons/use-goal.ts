import { useEffect, useMemo } from 'react'
import type { Challenge } from '../../lessons/challenge.ts'
import type { ScenarioTrace } from '../../lessons/lesson.ts'
import type { Run } from '../../run/run.ts'
import { usePlayer, useRun } from '../../views/use-run.ts'
import { useControlRun } from './use-rival.ts'

/** The progress of a challenge in the current run. */
export interface ChallengeProgress {
  readonly played: ScenarioTrace
  /** The tick at which the goal was reached; null until the cursor gets there. */
  readonly reachedTick: number | null
  /** Whether the control run avoids the goal: true if there is no control run, null while it is pending. */
  readonly withstands: boolean | null
}

/** Marks the goal on the timeline and stops playback there. The goal is not checked until `began` is true. */
export function useGoal(run: Run, challenge: Challenge, began: boolean): ChallengeProgress {
  const scenario = useRun(run, (state) => state.scenario)
  const settled = usePlayer(run, (state) => state.settledRounds)
  const cursorTick = usePlayer(run, (state) => state.cursorTick)
  // biome-ignore lint/correctness/useExhaustiveDependencies: any newly settled round may reach the goal.
  const played = useMemo(() => ({ scenario, trace: run.trace }), [run, scenario, settled])
  const goal = useMemo(() => (began ? challenge.goal(played) : null), [challenge, played, began])
  const goalTick = goal?.tick ?? null
  const stopTick = goal?.isReached ? goal.tick : null
  const isAtGoal = stopTick !== null && cursorTick >= stopTick
  const reachedTick = isAtGoal ? stopTick : null
  useEffect(() => run.viewState.set({ goal: goalTick }), [run, goalTick])
  // Release the hold once the cursor is at the goal.
  useEffect(() => run.player.hold(isAtGoal ? null : stopTick), [run, stopTick, isAtGoal])
  return { played, reachedTick, withstands: useControlRun(run, challenge, scenario, reachedTick) }
}
