/**
 * The worker side of line-by-line stepping. It has its own thread so that it blocks neither the page nor the
 * cluster.
 */

import type { Scenario } from '../../../core/scenario.ts'
import type { CallId } from '../../../core/user-code/call-id.ts'
import { compileProtocol } from '../../../script/compile-protocol.ts'
import type { FollowedCall } from '../../../script/explain/explain-entry.ts'
import { WORKER_REGISTRY } from '../../browser-registry.ts'
import { followRun } from '../../traced/call-replay.ts'
import { createOutputReader, type ScriptOutput } from '../../traced/script-output.ts'

/** A request to step through one call of a script, which the scenario need not carry. */
export interface FollowRequest {
  readonly scenario: Scenario
  readonly text: string
  readonly call: CallId
  /** If set, the target is the next call after `call` in which this line runs. */
  readonly line?: number
  /** If set, the answer explains what the call did to this member's entry. */
  readonly member?: number | undefined
}

/** A request for what a script has printed, up to and including a tick. */
export interface OutputRequest {
  readonly scenario: Scenario
  readonly text: string
  readonly tick: number
}

export type FollowerCalls = {
  output(request: OutputRequest): ScriptOutput
  /** Returns null if the call does not exist or ran no script code. */
  follow(request: FollowRequest): FollowedCall | null
}

/** Creates the worker's calls, which keep the last run for the next request. */
export function createFollowerCalls(): FollowerCalls {
  const runOf = cacheLast(followRun)
  const outputOf = cacheLast(createOutputReader)
  return {
    output: ({ scenario, text, tick }) => outputOf(scenario, text)(tick),
    follow({ scenario, text, call, line, member }) {
      const run = runOf(scenario, text)
      const target = line === undefined ? call : run.find(call, line)
      const followed = target && run.follow(target, member)
      return target && followed && { ...followed, call: target }
    },
  }
}

function cacheLast<Replay>(
  open: (...args: Parameters<typeof followRun>) => Replay,
): (scenario: Scenario, text: string) => Replay {
  let cached: { readonly key: string; readonly replay: Replay } | null = null
  return (scenario, text) => {
    const key = JSON.stringify([scenario, text])
    if (cached?.key !== key)
      cached = { key, replay: open(scenario, text, { ...WORKER_REGISTRY, compile: compileProtocol }) }
    return cached.replay
  }
}
