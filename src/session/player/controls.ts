/** What the playback buttons, the slider and the keys drive, whichever kind of recording is open. */
import type { Watched } from '../store.ts'

/** What a button or key skips. An incident has only events, so it skips an event whatever the unit. */
export type SkipUnit = 'round' | 'message' | 'event'

/** Positions, steps and speeds are in the recording's own units. A move that takes time returns a promise. */
export interface Controls {
  readonly store: Watched<{ readonly playing: boolean; readonly backward: boolean }>
  /** The drawn position. */
  readonly position: number
  /** The last position that is recorded. */
  readonly end: number
  /** The speeds on offer, slowest first. */
  readonly speeds: readonly number[]
  readonly speed: number
  setSpeed(speed: number): void
  play(backward?: boolean): void
  pause(): void
  seek(position: number): unknown
  /** Moves by whole steps, backward if negative. */
  step(steps: number): unknown
  /** Moves to the next or previous unit, animated so that the user can follow. */
  skip(direction: 1 | -1, unit: SkipUnit): unknown
  /** Whether the drawn position is changing: during playback, or on its way to the end of a step. */
  readonly isAnimating: boolean
  /** Whether `draw` has work to do: the position is changing, or is about to. */
  readonly isMoving: boolean
  /** Advances playback. The page calls this on every animation frame. */
  draw(elapsedMs: number, glides: boolean): void
}
