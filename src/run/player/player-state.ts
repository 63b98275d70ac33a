import { NEVER } from '../../core/clock.ts'

/** Where the cursor is and how it moves. Plain data, replaced and never changed. */
export interface PlayerState {
  /** The position of the run, in ticks. */
  readonly cursorTick: number
  /** The last whole tick that is drawn. */
  readonly shownTick: number
  readonly playing: boolean
  /** Whether it plays backward. */
  readonly backward: boolean
  /** How the cursor got where it is: the graph narrates a slow round, and shows the merge after a step by message. */
  readonly lastMove: 'slow-round' | 'message' | 'other'
  readonly roundsPerSecond: number
  /** How many rounds a second it really plays, where it cannot keep up; else null. */
  readonly reachedPerSecond: number | null
  /** Whether something is being computed that takes a while. */
  readonly computing: boolean
  /** Where it is on its way to; until it is there, nothing is played. Null when it is on no way, or looks for its end. */
  readonly destinationTick: number | null
  /** Where the cursor goes when somebody asks for the next news. */
  readonly wantedNews: WantedNews
  /** How many rounds are computed. */
  readonly settledRounds: number
  /** The cursor goes no further than this, whoever moves it. */
  readonly lastTick: number
  /** It plays no further than this yet, because what stands beside it has not come further. */
  readonly awaitedTick: number
}

/** What is worth going on to: a kind of news, or any. */
export type WantedNews = 'any' | 'first-noticed' | 'all-noticed' | 'false-alarm' | 'agreed'

/** At this many rounds a second every round is shown as soon as it is settled. */
export const TOP_SPEED = Number.POSITIVE_INFINITY
export const DEFAULT_SPEED = 1

/** No cluster is played faster by a number; `top` is as fast as it goes. */
const MOST_ROUNDS_PER_SECOND = 1000

/** A speed as links and files say it; what is usual they leave out. */
export function writeSpeed(roundsPerSecond: number | undefined): number | 'top' | undefined {
  if (roundsPerSecond === TOP_SPEED) return 'top'
  return roundsPerSecond === DEFAULT_SPEED ? undefined : roundsPerSecond
}

/** The speed that a stranger's value says; undefined when it says none. */
export function readSpeed(raw: unknown): number | undefined {
  if (raw === 'top') return TOP_SPEED
  return typeof raw === 'number' && raw > 0 ? Math.min(raw, MOST_ROUNDS_PER_SECOND) : undefined
}

/** What is so at the start of every recording, whatever the last one was left with. */
export const AT_START = {
  cursorTick: 0,
  shownTick: 0,
  playing: false,
  backward: false,
  lastMove: 'other',
  reachedPerSecond: null,
  computing: false,
  destinationTick: null,
  settledRounds: 0,
  lastTick: NEVER,
  awaitedTick: NEVER,
} as const satisfies Partial<PlayerState>

/** The state of a player that has just been opened. */
export const OPENING_PLAYER: PlayerState = { ...AT_START, roundsPerSecond: DEFAULT_SPEED, wantedNews: 'any' }
