/** The player's state, and the encoding of its speed in links and files. */

import type { Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import type { TopicState } from '../topic/topic-reducer.ts'

/** A position, and the topic and the selection there. */
export interface Place {
  readonly tick: number
  readonly topic: TopicState
}

/** How a search for the next step or event ended. It applies while the cursor rests at `tick` of `scenario`. */
export interface SearchReport {
  readonly scenario: Scenario
  readonly tick: number
  readonly outcome: 'found' | 'no-step' | 'no-event'
  /** The rounds that were skipped, or searched in vain. */
  readonly rounds: number
}

/** Immutable plain data. */
export interface PlayerState {
  /** The position of the run, in ticks. */
  readonly cursorTick: number
  /** The last whole tick that is drawn. */
  readonly shownTick: number
  readonly playing: boolean
  /** Whether it plays backward. */
  readonly backward: boolean
  /** How the cursor got where it is. The graph narrates a slow round, and shows a single step in detail. */
  readonly lastMove: 'slow-round' | 'message' | 'other'
  readonly roundsPerSecond: number
  /** The achieved rounds per second if playback cannot keep up; otherwise null. */
  readonly reachedPerSecond: number | null
  /** Whether a slow computation is in progress. */
  readonly computing: boolean
  /** The target of a seek in progress, during which playback waits. Null otherwise, also while searching. */
  readonly destinationTick: number | null
  /** The kind of event that "next event" jumps to. */
  readonly eventFilter: EventFilter
  /** Whether steps keep to the topic; see `steps/filter.ts`. */
  readonly followsFocus: boolean
  readonly report: SearchReport | null
  /** The node for which the user is picking a partner, or null. */
  readonly caller: number | null
  /** Whether the calls that the user chooses are to be the only ones in their round. */
  readonly onlyMyCalls: boolean
  /** Where the run was before `revisit` led into its past; null once it is there again. */
  readonly returnPlace: Place | null
  /** How many rounds are computed. */
  readonly settledRounds: number
  /** A hard limit for the cursor. */
  readonly lastTick: number
  /** Playback waits here for the comparison run to catch up. */
  readonly awaitedTick: number
}

/** A kind of event to jump to, or any. */
export type EventFilter = 'any' | 'first-noticed' | 'all-noticed' | 'false-alarm' | 'agreed'

/** At this many rounds a second every round is shown as soon as it is settled. */
export const TOP_SPEED = Number.POSITIVE_INFINITY
const DEFAULT_SPEED = 1
/** The speeds on offer, in rounds per second. */
export const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8, 16, TOP_SPEED]

/** The highest numeric speed; only `top` is faster. */
const MAX_ROUNDS_PER_SECOND = 1000

/** Encodes a speed for links and files, which omit the default. */
export function writeSpeed(roundsPerSecond: number | undefined): number | 'top' | undefined {
  if (roundsPerSecond === TOP_SPEED) return 'top'
  return roundsPerSecond === DEFAULT_SPEED ? undefined : roundsPerSecond
}

/** Validates an untrusted speed. Returns undefined if it is invalid. */
export function readSpeed(raw: unknown): number | undefined {
  if (raw === 'top') return TOP_SPEED
  return typeof raw === 'number' && raw > 0 ? Math.min(raw, MAX_ROUNDS_PER_SECOND) : undefined
}

/** The fields that are reset for every new recording. */
export const PLAYER_RESET = {
  cursorTick: 0,
  shownTick: 0,
  playing: false,
  backward: false,
  lastMove: 'other',
  reachedPerSecond: null,
  computing: false,
  destinationTick: null,
  followsFocus: true,
  report: null,
  caller: null,
  onlyMyCalls: false,
  returnPlace: null,
  settledRounds: 0,
  lastTick: NEVER,
  awaitedTick: NEVER,
} as const satisfies Partial<PlayerState>

export const INITIAL_PLAYER_STATE: PlayerState = {
  ...PLAYER_RESET,
  roundsPerSecond: DEFAULT_SPEED,
  eventFilter: 'any',
}
