import { useEffect, useState } from 'react'
import type { Scenario } from '../../core/scenario.ts'
import type { Challenge } from '../../lessons/challenge.ts'
import type { ScenarioTrace } from '../../lessons/lesson.ts'
import { runOthers } from '../../run/other-runs.ts'
import type { Run } from '../../run/run.ts'

/** A browser may terminate a worker, but hardly this many times in a row. */
const MAX_ATTEMPTS = 4

/**
 * Replays the student's actions up to `tick` with the challenge's control parameters. Returns whether that run avoids
 * the goal, or null while it is pending. Returns true if the challenge has no control run.
 */
export function useControlRun(run: Run, challenge: Challenge, scenario: Scenario, tick: number | null) {
  const { controlParams } = challenge
  const [withstands, setWithstands] = useState<boolean | null>(null)
  useEffect(() => {
    setWithstands(null)
    if (!controlParams || tick === null) return
    const control = { ...scenario, params: { ...scenario.params, ...controlParams } }
    const rounds = Math.ceil(tick / scenario.params.ticksPerRound)
    const onResult = (played: ScenarioTrace): void =>
      setWithstands(challenge.goal(played)?.isReached !== true)
    let cancel = (): void => undefined
    const attempt = (remaining: number): void => {
      if (remaining > 0)
        cancel = runOthers([control], run.registry, rounds, onResult, () => attempt(remaining - 1))
    }
    attempt(MAX_ATTEMPTS)
    return () => cancel()
  }, [run, challenge, controlParams, scenario, tick])
  return controlParams ? withstands : true
}
