/** The belief to explain, and the kinds of event that explain it. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { type Happening, happeningsOf } from '../../session/steps/happenings.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import type { Hop } from '../cluster.ts'

import type { Timestamp } from './clocks.ts'

export interface Question {
  readonly run: Run
  readonly t: Messages
  readonly observer: number
  readonly member: number
  /** The timestamp that the path follows, if it leads back to its writing. */
  readonly written: (Timestamp & { readonly writtenTick: number }) | null
}

export interface Source {
  readonly run: Run
  readonly member: number
  /** Each node's entry for the member, with its earlier values. */
  readonly entries: readonly EntryChange[]
}

/** How far back to search for the sending of a message. An older one is still drawn, but not traced further. */
export const MAX_ROUNDS_BACK = 12

/** What nodes pass on to each other. */
export type Update = Exclude<Hop['content'], 'probe' | 'helper' | 'any'>

/** One event that led to a belief. `hops` are the messages that its sentence mentions. */
export type Cause = { readonly tick: number; readonly node: number; readonly hops: readonly Hop[] } & (
  | { readonly kind: 'resumed' | 'restarted' | 'lost' }
  /** The member created an update. It may have sent it later; `sentTick` is null if the trace does not say when. */
  | {
      readonly kind: 'wrote' | 'refuted' | 'said-goodbye'
      readonly stamp: number
      readonly sentTick: number | null
      /** Whether the node's process had only just started. */
      readonly isAtStart?: boolean
    }
  /** The member stopped. If it went down during a pause, `next` is that outage. */
  | { readonly kind: 'stopped'; readonly outage: Outage; readonly next: Outage | undefined }
  /** The suspicion behind another node's verdict. `informant` is null if that node's own probe had failed. */
  | { readonly kind: 'suspected'; readonly informant: number | null }
  /**
   * An update arrived. `from` is its source, if the sentence names one, and `through` are the nodes that relayed it.
   */
  | {
      readonly kind: 'reached'
      readonly content: Update
      readonly from: number | null
      readonly through: readonly number[]
      /** Whether the node had passed the update on, and lost it since. `through` then lists only the way back. */
      readonly hasReturned: boolean
    }
  | { readonly kind: 'pinged'; readonly lost: 'ping' | 'ack' | null }
  | {
      readonly kind: 'probe-failed'
      readonly belief: number
      readonly helpers: number
      readonly wasPaused: boolean
    }
  /** The node restarted with the belief in its saved list. */
  | { readonly kind: 'remembered'; readonly belief: number }
  /** An operator told the node to remove the member. */
  | { readonly kind: 'removed'; readonly belief: number }
  /** The node changed its belief by itself. */
  | { readonly kind: 'unrefuted' | 'counted' | 'ran-script'; readonly belief: number }
  | {
      readonly kind: 'timed-out'
      readonly belief: number
      readonly wasPaused: boolean
      /**
       * Whether the timeout counted from a stamp, and not from when the node started or began to monitor the member.
       */
      readonly isSinceStamp: boolean
      /** The stamp that the node held, and when it had taken it. */
      readonly stamp: number
      readonly heardTick: number
    }
)

export function messageOf({
  from,
  to,
  seq,
  kind,
}: InFlightMessage): Pick<Hop, 'from' | 'to' | 'seq' | 'kind'> {
  return { from, to, seq, kind }
}

export function happeningOf(run: Run, { tick, position }: EntryChange): Happening | undefined {
  const { happenings } = happeningsOf(run, Math.floor(tick / run.trace.ticksPerRound))
  return happenings.find(({ after }) => after === position)
}
