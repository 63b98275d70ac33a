/** Moves what is drawn by the time that passed, and sees to it that the rounds which come next are at hand. */

import type { Recording } from '../recording.ts'
import type { InTurn } from '../turns.ts'
import type { Cursor } from './cursor.ts'
import { createPaceMeter } from './pace-meter.ts'
import { movePlayback } from './playback.ts'
import { slowTickMs } from './slow-round.ts'

export interface Playing {
  /** Plays on from the cursor, or back from it. */
  play(backward: boolean): void
  /** Moves the picture by the time that passed, in ms; with reduced motion nothing glides. */
  draw(elapsedMs: number, glides: boolean): void
}

/** A picture that waited longer than this, say in a hidden tab, goes on from where it was. */
const LONGEST_FRAME_MS = 100
/** Backward there is no "as fast as it goes", for all is there already. */
const TOP_BACKWARD_SPEED = 64
/** Up to this speed the rounds to come are settled calmly. */
const CALM_ROUNDS_PER_SECOND = 4

/** Plays what the cursor stands in, but not while it `isAway`: somebody has sent it elsewhere, and it waits for its turn. */
export function createPlaying(cursor: Cursor, inTurn: InTurn, isAway: () => boolean): Playing {
  const { store, patience } = cursor
  const meter = createPaceMeter()
  let making = false
  let waitedMs = 0

  const roundShown = (): number => Math.floor(cursor.shownTick / cursor.recording.trace.ticksPerRound)

  /** The round that is shown, and the furthest that will be soon. */
  const coming = (): { readonly now: number; readonly round: number } => {
    const { roundsPerSecond, backward } = store.get()
    const now = roundShown()
    const ahead = Math.min(2 + Math.ceil(roundsPerSecond / 4), 16)
    return { now, round: backward ? Math.max(0, now - ahead) : now + ahead }
  }

  /** While playing, a few rounds more than will be shown next are made ready, so that the picture need not wait. */
  const makeReady = (): void => {
    const { recording } = cursor
    const { trace } = recording
    const { roundsPerSecond, backward } = store.get()
    const { now, round } = coming()
    const ready = backward ? trace.heldFrom(now) <= round : trace.heldTo(now) >= round
    if (ready || making) return
    making = true
    void inTurn(async () => {
      try {
        // Until its turn came, another recording may have taken the place of this one, or a way may have led elsewhere.
        if (recording === cursor.recording) await prepare(recording, coming(), roundsPerSecond)
      } finally {
        making = false
      }
    })
  }

  return {
    play(backward) {
      // What is drawn may still glide to the cursor: whoever has gone back a round wants to see that one again.
      const { cursorTick, playing } = store.get()
      store.set({ lastMove: 'other' })
      cursor.put({ cursorTick, shownTick: playing ? cursor.shownTick : cursorTick, playing: true, backward })
    },
    draw(elapsedMs, glides) {
      const { trace } = cursor.recording
      const { ticksPerRound } = trace
      const { playing, backward, cursorTick, roundsPerSecond, lastTick, awaitedTick, destinationTick } =
        store.get()
      const { shownTick } = cursor
      const pace = {
        ticksPerRound,
        roundsPerSecond: backward ? Math.min(roundsPerSecond, TOP_BACKWARD_SPEED) : roundsPerSecond,
        heldFromTick: backward ? trace.heldFrom(roundShown()) * ticksPerRound : 0,
        settledTick: Math.min(trace.heldTo(roundShown()) * ticksPerRound, lastTick, awaitedTick),
        glides,
        slowTickMs:
          store.get().lastMove === 'slow-round' ? slowTickMs(trace, shownTick, roundsPerSecond) : null,
      }
      waitedMs += Math.min(elapsedMs, LONGEST_FRAME_MS)
      // What does not glide stands still until a whole round is over.
      const isDue = glides || !playing || waitedMs * pace.roundsPerSecond >= 1000
      const elapsed = isDue && destinationTick === null && !isAway() ? waitedMs : 0
      if (isDue) waitedMs = 0
      const moved = movePlayback({ cursorTick, shownTick, playing, backward }, pace, elapsed)
      if (playing && !backward)
        meter.note(elapsedMs, (moved.shownTick - shownTick) / ticksPerRound, roundsPerSecond)
      else meter.rest()
      cursor.put(moved)
      if (moved.playing) makeReady()
      store.set({ computing: patience.isTried, reachedPerSecond: meter.reachedPerSecond })
    },
  }
}

/** Settles a round that will soon be shown, or computes it again. */
async function prepare(
  recording: Recording,
  { round, now }: { readonly round: number; readonly now: number },
  roundsPerSecond: number,
): Promise<void> {
  const calmly = roundsPerSecond <= CALM_ROUNDS_PER_SECOND
  await (calmly ? recording.settleCalmly(round) : recording.settle(round))
  // Whoever plays back still has to pass what lies between, which would be let go for the rounds that come back.
  await recording.bringBack(round, undefined, Math.max(round, now))
}
