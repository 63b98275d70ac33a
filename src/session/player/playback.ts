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

export interface PlaybackOptions {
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
export function movePlayback(playback: Playback, options: PlaybackOptions, elapsedMs: number): Playback {
  return playback.playing ? play(playback, options, elapsedMs) : glide(playback, options, elapsedMs)
}

function play(playback: Playback, options: PlaybackOptions, elapsedMs: number): Playback {
  const { shownTick, backward } = playback
  const ticks = elapsedMs === 0 ? 0 : (elapsedMs / 1000) * options.roundsPerSecond * options.ticksPerRound
  const { ticksPerRound, glides } = options
  if (backward) {
    const target = shownTick - ticks
    const snapped = glides || ticks === 0 ? target : Math.ceil(target / ticksPerRound) * ticksPerRound
    const back = Math.min(shownTick, Math.max(snapped, options.heldFromTick))
    return { ...playback, shownTick: back, cursorTick: Math.ceil(back), playing: back > 0 }
  }
  const target = shownTick + ticks
  const snapped = glides || ticks === 0 ? target : Math.floor(target / ticksPerRound) * ticksPerRound
  const onward = Math.max(shownTick, Math.min(snapped, options.settledTick))
  return { ...playback, shownTick: onward, cursorTick: Math.floor(onward) }
}

function glide(playback: Playback, options: PlaybackOptions, elapsedMs: number): Playback {
  const { cursorTick, shownTick } = playback
  const distance = cursorTick - shownTick
  if (distance === 0) return playback
  const { slowTickMs, ticksPerRound } = options
  if (slowTickMs && options.glides && distance > 0) {
    // A further step while one is still being shown skips ahead to the latest round.
    const from = Math.max(shownTick, cursorTick - ticksPerRound)
    return { ...playback, shownTick: Math.min(cursorTick, from + elapsedMs / slowTickMs) }
  }
  const tooFar = Math.abs(distance) > GLIDE_ROUNDS * options.ticksPerRound
  const ticks = (elapsedMs / GLIDE_MS) * options.ticksPerRound
  if (!options.glides || tooFar || Math.abs(distance) <= ticks) return { ...playback, shownTick: cursorTick }
  return { ...playback, shownTick: shownTick + Math.sign(distance) * ticks }
}
