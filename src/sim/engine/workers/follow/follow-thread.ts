/**
 * The worker side of line-by-line stepping. It has its own thread so that it blocks neither the page nor the
 * cluster.
 */

import type { CallId } from '../../../core/call-id.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { compileProtocol } from '../../../script/compile-protocol.ts'
import type { FollowedCall } from '../../../script/replay-call.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import { type FollowedRun, followRun } from '../../traced/call-replay.ts'

/** A request to step through one call of a script, which the scenario need not carry. */
export interface FollowRequest {
  readonly scenario: Scenario
  readonly text: string
  readonly call: CallId
  /** If set, the target is the next call after `call` in which this line runs. */
  readonly line?: number
}

export type FollowerCalls = {
  /** Returns null if the call does not exist or ran no script code. */
  follow(request: FollowRequest): FollowedCall | null
}

/** Creates the worker's calls, which keep the last run for the next request. */
export function createFollowerCalls(): FollowerCalls {
  let cached: { readonly name: string; readonly run: FollowedRun } | null = null
  return {
    follow({ scenario, text, call, line }) {
      const name = JSON.stringify([scenario, text])
      if (cached?.name !== name)
        cached = { name, run: followRun(scenario, text, { ...WORKER_REGISTRY, compile: compileProtocol }) }
      const target = line === undefined ? call : cached.run.find(call, line)
      const followed = target && cached.run.follow(target)
      return target && followed && { ...followed, call: target }
    },
  }
}
