/** Where the picture is, between two ticks, and how it moves. Pure: the time that passed is told. */
export interface Playback {
  /** What the run is at: a whole tick. */
  readonly cursorTick: number
  /** What is drawn: it glides to the cursor, and leads it while playing. */
  readonly shownTick: number
  readonly playing: boolean
  /** A recording can be played backward. */
  readonly backward: boolean
}

export interface PlaybackPace {
  readonly ticksPerRound: number
  /** Infinity shows each round as soon as it is settled; backward it is bounded by the caller. */
  readonly roundsPerSecond: number
  /** What is at hand reaches from here … */
  readonly heldFromTick: number
  /** … to here. */
  readonly settledTick: number
  /** With reduced motion nothing glides: playing goes from round to round. */
  readonly glides: boolean
  /** While a round is shown slowly: how long the tick that is drawn lasts, in ms. */
  readonly slowTickMs?: number | null
}

/** A step of one round takes this long to the eye. */
const GLIDE_MS = 600
/** Further jumps are not shown as motion: too much would fly at once. */
const GLIDE_ROUNDS = 1.5

/** The playback after `elapsedMs`. */
export function movePlayback(playback: Playback, pace: PlaybackPace, elapsedMs: number): Playback {
  return playback.playing ? play(playback, pace, elapsedMs) : glide(playback, pace, elapsedMs)
}

function play(playback: Playback, pace: PlaybackPace, elapsedMs: number): Playback {
  const { shownTick, backward } = playback
  const ticks = elapsedMs === 0 ? 0 : (elapsedMs / 1000) * pace.roundsPerSecond * pace.ticksPerRound
  const { ticksPerRound, glides } = pace
  if (backward) {
    const aim = shownTick - ticks
    const wished = glides || ticks === 0 ? aim : Math.ceil(aim / ticksPerRound) * ticksPerRound
    const back = Math.min(shownTick, Math.max(wished, pace.heldFromTick))
    return { ...playback, shownTick: back, cursorTick: Math.ceil(back), playing: back > 0 }
  }
  const aim = shownTick + ticks
  const wished = glides || ticks === 0 ? aim : Math.floor(aim / ticksPerRound) * ticksPerRound
  const onward = Math.max(shownTick, Math.min(wished, pace.settledTick))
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
