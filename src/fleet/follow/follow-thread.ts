/** Follows calls line by line in a thread of its own, so that neither the page nor its cluster waits for it. */
import type { FollowedInvocation } from '../../code/follow.ts'
import { tell } from '../../code/told.ts'
import type { Scenario } from '../../core/scenario.ts'
import { WORKER_REGISTRY } from '../browser-registry.ts'
import type { Thread } from '../thread/wire.ts'
import { type FollowedRun, followRun } from './follow-calls.ts'
import type { CallName } from './replay.ts'

/** A call in a scenario whose nodes do what a text says, which the scenario may carry or not. */
export interface FollowOrder {
  readonly scenario: Scenario
  readonly text: string
  readonly call: CallName
  /** When it is given, the next call after that is meant in which this line runs. */
  readonly line?: number
}

/** What ran in a call, and which it was. */
export interface FollowedCall extends FollowedInvocation {
  readonly call: CallName
}

/** Answers each order in its turn; with null when none of the text ran in the call, or there is no such call. */
export function runFollower(thread: Thread<FollowOrder, FollowedCall | null>): void {
  let known: { readonly name: string; readonly run: FollowedRun } | null = null
  thread.onmessage = ({ data: { scenario, text, call, line } }) => {
    const name = JSON.stringify([scenario, text])
    if (known?.name !== name) known = { name, run: followRun(scenario, text, { ...WORKER_REGISTRY, tell }) }
    const meant = line === undefined ? call : known.run.find(call, line)
    const followed = meant && known.run.follow(meant)
    thread.postMessage(meant && followed && { ...followed, call: meant }, [])
  }
}
