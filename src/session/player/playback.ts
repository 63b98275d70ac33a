/** Pure functions that advance the drawn position by the elapsed time. */

/** The drawn position and how it moves. */
export interface Playback {
  /** The cursor's position. */
  readonly cursorTick: number
  /** The drawn position. It animates towards the cursor, and leads it while playing. */
  readonly shownTick: number
  readonly playing: boolean
  readonly backward: boolean
}

export interface PlaybackPace {
  readonly ticksPerRound: number
  /** Infinity shows each round as soon as it is settled. The caller caps it for backward playback. */
  readonly roundsPerSecond: number
  /** The start of the range in memory. */
  readonly heldFromTick: number
  /** The end of the range in memory. */
  readonly settledTick: number
  /** False with reduced motion: playback then jumps from round to round. */
  readonly glides: boolean
  /** During a slow round: the duration of the drawn tick. */
  readonly slowTickMs?: number | null
}

/** The duration of the animation for one round. */
const GLIDE_MS = 600
/** Longer jumps are not animated, since too many messages would move at once. */
const GLIDE_ROUNDS = 1.5

/** Returns the playback after `elapsedMs`. */
export function movePlayback(playback: Playback, pace: PlaybackPace, elapsedMs: number): Playback {
  return playback.playing ? play(playback, pace, elapsedMs) : glide(playback, pace, elapsedMs)
}

function play(playback: Playback, pace: PlaybackPace, elapsedMs: number): Playback {
  const { shownTick, backward } = playback
  const ticks = elapsedMs === 0 ? 0 : (elapsedMs / 1000) * pace.roundsPerSecond * pace.ticksPerRound
  const { ticksPerRound, glides } = pace
  if (backward) {
    const target = shownTick - ticks
    const snapped = glides || ticks === 0 ? target : Math.ceil(target / ticksPerRound) * ticksPerRound
    const back = Math.min(shownTick, Math.max(snapped, pace.heldFromTick))
    return { ...playback, shownTick: back, cursorTick: Math.ceil(back), playing: back > 0 }
  }
  const target = shownTick + ticks
  const snapped = glides || ticks === 0 ? target : Math.floor(target / ticksPerRound) * ticksPerRound
  const onward = Math.max(shownTick, Math.min(snapped, pace.settledTick))
  return { ...playback, shownTick: onward, cursorTick: Math.floor(onward) }
}

function glide(playback: Playback, pace: PlaybackPace, elapsedMs: number): Playback {
  const { cursorTick, shownTick } = playback
  const distance = cursorTick - shownTick
  if (distance === 0) return playback
  const { slowTickMs, ticksPerRound } = pace
  if (slowTickMs && pace.glides && distance > 0) {
    // A further step while one is still being shown skips ahead to the latest round.
    const from = Math.max(shownTick, cursorTick - ticksPerRound)
    return { ...playback, shownTick: Math.min(cursorTick, from + elapsedMs / slowTickMs) }
  }
  const tooFar = Math.abs(distance) > GLIDE_ROUNDS * pace.ticksPerRound
  const ticks = (elapsedMs / GLIDE_MS) * pace.ticksPerRound
  if (!pace.glides || tooFar || Math.abs(distance) <= ticks) return { ...playback, shownTick: cursorTick }
  return { ...playback, shownTick: shownTick + Math.sign(distance) * ticks }
}
