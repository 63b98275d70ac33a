/** Judges the page's run against a challenge's goal. */
import { useEffect, useMemo, useState } from 'react'
import { useLiveValue, usePlayer, useRun } from '../../../model/use-run.ts'
import { runOthers } from '../../../session/other-runs.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { Challenge, Control, Goal } from '../challenge.ts'
import { attemptOf, controlRunOf, judge } from '../challenges/judge.ts'
import type { Figures, ScenarioTrace } from '../lesson.ts'
import { parseScenario } from './lesson-state.ts'

interface ControlResult {
  /** Whether the control run withstands the student's actions: true if there is none, and null while it is pending. */
  readonly withstands: boolean | null
  readonly controlFigures?: Figures
}

interface Progress extends ControlResult {
  /** How the run stands at the cursor. */
  readonly goal: Goal | null
  /** How much of the challenge's budget the run has spent by then. */
  readonly spent: number | undefined
  /** The number of the student's actions, up to the goal if that has been reached. */
  readonly actions: number
}

/** Also marks the goal on the timeline, and stops playback there or where the attempt fails for good. */
export function useGoal(run: RunHandle, challenge: Challenge, isLoaded: boolean): Progress {
  const start = useMemo(() => parseScenario(challenge, run), [challenge, run])
  const scenario = useRun(run, (state) => state.scenario)
  const trace = useLiveValue(run, (live) => live.trace)
  const settled = usePlayer(run, (state) => state.settledRounds)
  // During playback, one verdict a round is enough.
  const tick = usePlayer(run, ({ cursorTick, playing }) =>
    playing ? cursorTick - (cursorTick % scenario.params.ticksPerRound) : Math.ceil(cursorTick),
  )
  // The trace grows in place, so its length is part of the snapshot: any new round may reach the goal.
  const played = useMemo(() => ({ scenario, trace, settled }), [trace, scenario, settled])
  const ahead = useMemo(
    () => (isLoaded ? judge(challenge, start, attemptOf(played, run.registry.faults)) : null),
    [run, challenge, start, played, isLoaded],
  )
  const stopTick = (ahead?.isReached ? ahead.tick : ahead?.miss?.tick) ?? null
  const isAtStop = usePlayer(run, ({ cursorTick }) => stopTick !== null && cursorTick >= stopTick)
  const { goal, spent } = useMemo(() => {
    if (!isLoaded) return { goal: null, spent: undefined }
    const attempt = attemptOf(played, run.registry.faults, tick)
    return {
      goal: isAtStop ? ahead : judge(challenge, start, attempt),
      spent: challenge.budget?.spent(attempt),
    }
  }, [run, challenge, start, played, isLoaded, tick, isAtStop, ahead])
  const goalTick = ahead?.tick ?? null
  useEffect(() => run.viewState.set({ goal: goalTick }), [run, goalTick])
  // Release the hold once the cursor is there.
  useEffect(() => run.player.hold(isAtStop ? null : stopTick), [run, stopTick, isAtStop])
  const reachedTick = goal?.isReached ? goal.tick : null
  const control = useControlRun(run, challenge.control, scenario, reachedTick)
  const counted = scenario.actions.filter(({ at }) => reachedTick === null || at < reachedTick)
  return { goal, spent, ...control, actions: Math.max(0, counted.length - start.actions.length) }
}

/** A browser may terminate a worker, but hardly this many times in a row. */
const MAX_ATTEMPTS = 4

/** Replays the student's actions with the control's parameters, once the goal has been reached at `tick`. */
function useControlRun(
  run: RunHandle,
  control: Control | undefined,
  scenario: Scenario,
  tick: number | null,
): ControlResult {
  const [result, setResult] = useState<(ControlResult & { readonly of: Scenario }) | null>(null)
  useEffect(() => {
    if (!control || tick === null) return
    const other = controlRunOf(control, scenario, tick)
    const onResult = (played: ScenarioTrace): void =>
      setResult({
        of: scenario,
        withstands: control.withstands(played),
        controlFigures: control.figures(played),
      })
    let cancel = (): void => undefined
    const attempt = (remaining: number): void => {
      if (remaining > 0)
        cancel = runOthers([other.scenario], run.registry, other.rounds, onResult, () =>
          attempt(remaining - 1),
        )
    }
    attempt(MAX_ATTEMPTS)
    return () => cancel()
  }, [run, control, scenario, tick])
  if (!control) return { withstands: true }
  return result?.of === scenario ? result : { withstands: null }
}
