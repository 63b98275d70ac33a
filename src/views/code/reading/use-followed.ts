import { useEffect, useState } from 'react'
import type { Scenario } from '../../../core/scenario.ts'
import {
  type FollowedCall,
  type FollowedInvocation,
  type Follower,
  startFollower,
} from '../../../run/following.ts'
import type { Run } from '../../../run/run.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { useRun } from '../../use-run.ts'

/** A call, and what ran in it; null when none of the text did. */
export interface ShownCall {
  readonly scenario: Scenario
  readonly text: string
  readonly call: Call
  readonly followed: FollowedInvocation | null
}

export interface CallFollowing {
  /** What ran in a call; until it is known, what ran in the one before of the same run. */
  readonly shown: ShownCall | null
  /** The next call after a tick, or after a call, in which a line of the text runs; null when it does not soon. */
  find(after: Pick<Call, 'tick'> & Partial<Call>, line: number): Promise<FollowedCall | null>
}

/** No call is called so, and what comes after it are the calls of later ticks. */
const NO_CALL = { kind: 'wake', node: -1, from: -1, seq: -1 } as const

/** Follows the call at the cursor. */
export function useFollowed(run: Run, text: string, call: Call | null): CallFollowing {
  const scenario = useRun(run, (state) => state.scenario)
  const [follower, setFollower] = useState<Follower | null>(null)
  const [shown, setShown] = useState<ShownCall | null>(null)
  useEffect(() => {
    const started = startFollower()
    setFollower(started)
    return () => started.dispose()
  }, [])
  const key = call && `${call.node} ${call.position}`
  // biome-ignore lint/correctness/useExhaustiveDependencies: the same call may be another object each time.
  useEffect(() => {
    if (follower === null || call === null) return
    let isWanted = true
    void follower.follow({ scenario, text, call }).then((followed) => {
      if (isWanted) setShown({ scenario, text, call, followed })
    })
    return () => {
      isWanted = false
    }
  }, [follower, scenario, text, key])
  return {
    shown: shown?.scenario === scenario && shown.text === text ? shown : null,
    find: async (after, line) =>
      follower?.follow({ scenario, text, line, call: { ...NO_CALL, ...after } }) ?? null,
  }
}
