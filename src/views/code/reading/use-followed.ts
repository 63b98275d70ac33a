import { useEffect, useState } from 'react'
import type { Scenario } from '../../../core/scenario.ts'
import { type FollowedCall, type Follower, type ReplayedCall, startFollower } from '../../../run/following.ts'
import type { Run } from '../../../run/run.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { useRun } from '../../use-run.ts'

/** A call and its recorded steps. `followed` is null if no script code ran. */
export interface ShownCall {
  readonly scenario: Scenario
  readonly text: string
  readonly call: Call
  readonly followed: ReplayedCall | null
}

export interface CallReplayState {
  /** The replayed call. While a replay is pending, this is the previous call of the same run. */
  readonly shown: ShownCall | null
  /**
   * Finds the next call after a tick or call that executes `line`. Resolves to null if there is none soon.
   */
  find(after: Pick<Call, 'tick'> & Partial<Call>, line: number): Promise<FollowedCall | null>
}

/** Matches no real call, so a search from it starts at the next tick. */
const NO_CALL = { kind: 'wake', node: -1, from: -1, seq: -1 } as const

/** Replays the call at the cursor to record its steps. */
export function useCallReplay(run: Run, text: string, call: Call | null): CallReplayState {
  const scenario = useRun(run, (state) => state.scenario)
  const [follower, setFollower] = useState<Follower | null>(null)
  const [shown, setShown] = useState<ShownCall | null>(null)
  useEffect(() => {
    const started = startFollower()
    setFollower(started)
    return () => started.dispose()
  }, [])
  const key = call && `${call.node} ${call.position}`
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies the call, whose object identity changes.
  useEffect(() => {
    if (follower === null || call === null) return
    let isCurrent = true
    void follower.follow({ scenario, text, call }).then((followed) => {
      if (isCurrent) setShown({ scenario, text, call, followed })
    })
    return () => {
      isCurrent = false
    }
  }, [follower, scenario, text, key])
  return {
    shown: shown?.scenario === scenario && shown.text === text ? shown : null,
    find: async (after, line) =>
      follower?.follow({ scenario, text, line, call: { ...NO_CALL, ...after } }) ?? null,
  }
}
