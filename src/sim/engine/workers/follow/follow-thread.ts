/**
 * The worker side of line-by-line stepping. It has its own thread so that it blocks neither the page nor the
 * cluster.
 */

import type { Scenario } from '../../../core/scenario.ts'
import { compileProtocol } from '../../../script/compile-protocol.ts'
import type { ReplayedCall } from '../../../script/replay-call.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import { type CallId, type FollowedRun, followRun } from '../../traced/call-replay.ts'
import type { Thread } from '../thread-messages.ts'

/** A request to step through one call of a script, which the scenario need not carry. */
export interface FollowRequest {
  readonly scenario: Scenario
  readonly text: string
  readonly call: CallId
  /** If set, the target is the next call after `call` in which this line runs. */
  readonly line?: number
}

/** A call and the lines that ran in it. */
export interface FollowedCall extends ReplayedCall {
  readonly call: CallId
}

/** Handles requests in order. Responds with null if the call does not exist or ran no script code. */
export function runFollower(thread: Thread<FollowRequest, FollowedCall | null>): void {
  let cached: { readonly name: string; readonly run: FollowedRun } | null = null
  thread.onmessage = ({ data: { scenario, text, call, line } }) => {
    const name = JSON.stringify([scenario, text])
    if (cached?.name !== name)
      cached = { name, run: followRun(scenario, text, { ...WORKER_REGISTRY, compile: compileProtocol }) }
    const target = line === undefined ? call : cached.run.find(call, line)
    const followed = target && cached.run.follow(target)
    thread.postMessage(target && followed && { ...followed, call: target }, [])
  }
}
