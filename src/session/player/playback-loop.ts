/**
 * Advances playback on each animation frame, prefetches the coming rounds and measures the speed achieved.
 */

import { NEVER } from '../../sim/core/time/clock.ts'
import { createRoundIndex, perTrace } from '../../sim/trace/derived.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Enqueue } from '../commands/command-queue.ts'
import { prefetchRounds, type Recording } from '../recording/recording.ts'
import type { Cursor } from './cursor.ts'
import { movePlayback } from './playback.ts'

interface PlaybackLoop {
  /** Starts playing from the cursor. */
  play(backward: boolean): void
  /** Advances the drawn position by the elapsed time. `glides` is false with reduced motion. */
  draw(elapsedMs: number, glides: boolean): void
}

/** A position at which forward playback pauses. Playing again goes on from it. */
export interface Breakpoint {
  readonly position: number
  /** Whether the rounds after it are too costly to compute in advance. */
  readonly stopsPrefetch?: boolean
  /** Whether playback only waits there, until a later frame gives it another breakpoint. */
  readonly onlyWaits?: boolean
  onHit?(): void
}

/** After a longer gap, as in a hidden tab, playback continues where it was. */
const MAX_FRAME_MS = 100
/** Backward playback needs no computing, so its top speed has to be capped. */
const TOP_BACKWARD_SPEED = 64
/** Up to this speed, coming rounds are settled at background priority. */
const BACKGROUND_ROUNDS_PER_SECOND = 4

/** Playback that waits longer for a round shows the busy indicator. */
const SLOW_PREFETCH_MS = 1000

/** Creates the loop. It holds still while `mustWait`: for a search, or for the recording to catch up. */
export function createPlaybackLoop(
  cursor: Cursor,
  enqueue: Enqueue,
  mustWait: () => boolean,
  breakpoint: () => Breakpoint | null,
): PlaybackLoop {
  const { store, busy } = cursor
  const meter = createSpeedMeter()
  let isPrefetching = false
  let waitedMs = 0
  let stalledMs = 0

  const roundShown = (): number => Math.floor(cursor.shownTick / cursor.recording.trace.ticksPerRound)

  /** The shown round, and the furthest one needed soon. */
  const upcoming = (): { readonly now: number; readonly round: number } => {
    const { roundsPerSecond, backward } = store.get()
    const now = roundShown()
    if (backward) return { now, round: Math.max(0, now - prefetchRounds(roundsPerSecond)) }
    const { recording, shownTick } = cursor
    const { ticksPerRound } = recording.trace
    const round = recording.roundToPrefetch(shownTick / ticksPerRound, roundsPerSecond)
    const stop = breakpoint()
    return { now, round: stop?.stopsPrefetch ? Math.min(round, stop.position / ticksPerRound) : round }
  }

  /** Prefetches a few rounds so that playback does not stall. */
  const prefetch = (): void => {
    const { recording } = cursor
    const { trace } = recording
    const { roundsPerSecond, backward } = store.get()
    const { now, round } = upcoming()
    const ready = backward ? trace.heldFrom(now) <= round : trace.heldTo(now) >= round
    if (ready || isPrefetching) return
    isPrefetching = true
    void enqueue(async () => {
      try {
        // The recording or the position may have changed while this was queued.
        if (recording === cursor.recording) await prepare(recording, upcoming(), roundsPerSecond)
      } finally {
        isPrefetching = false
      }
    })
  }

  return {
    play(backward) {
      // The drawn position may still be animating. Start from the cursor, so that a round stepped back over
      // is shown again.
      const { cursorTick, playing } = store.get()
      cursor.put({ cursorTick, shownTick: playing ? cursor.shownTick : cursorTick, playing: true, backward })
      store.set({ lastMove: 'other' })
    },
    draw(elapsedMs, glides) {
      const { trace } = cursor.recording
      const { ticksPerRound } = trace
      const { playing, backward, cursorTick, roundsPerSecond, lastTick, awaitedTick, destinationTick } =
        store.get()
      const { shownTick } = cursor
      const stop = playing && !backward ? breakpoint() : null
      const stopTick = stop && (stop.onlyWaits || shownTick < stop.position) ? stop.position : NEVER
      const options = {
        ticksPerRound,
        roundsPerSecond: backward ? Math.min(roundsPerSecond, TOP_BACKWARD_SPEED) : roundsPerSecond,
        heldFromTick: backward ? trace.heldFrom(roundShown()) * ticksPerRound : 0,
        settledTick: Math.min(trace.heldTo(roundShown()) * ticksPerRound, lastTick, awaitedTick, stopTick),
        glides,
        slowTickMs:
          store.get().lastMove === 'slow-round' ? slowTickMs(trace, shownTick, roundsPerSecond) : null,
      }
      waitedMs += Math.min(elapsedMs, MAX_FRAME_MS)
      // With reduced motion, wait until a whole round has elapsed.
      const isDue = glides || !playing || waitedMs * options.roundsPerSecond >= 1000
      const elapsed = isDue && destinationTick === null && !mustWait() ? waitedMs : 0
      if (isDue) waitedMs = 0
      const moved = movePlayback({ cursorTick, shownTick, playing, backward }, options, elapsed)
      if (playing && !backward)
        meter.note(elapsedMs, (moved.shownTick - shownTick) / ticksPerRound, roundsPerSecond)
      else meter.reset()
      const isHit = moved.shownTick >= stopTick && !stop?.onlyWaits
      cursor.put(isHit ? { ...moved, playing: false } : moved)
      if (isHit) stop?.onHit?.()
      else if (moved.playing) prefetch()
      stalledMs = playing && isPrefetching && moved.shownTick === shownTick ? stalledMs + elapsed : 0
      store.set({
        computing: busy.isSlow || stalledMs > SLOW_PREFETCH_MS,
        reachedPerSecond: meter.reachedPerSecond,
      })
    },
  }
}

/** Settles or replays a round that will be shown soon. */
async function prepare(
  recording: Recording,
  { round, now }: { readonly round: number; readonly now: number },
  roundsPerSecond: number,
): Promise<void> {
  const inBackground = roundsPerSecond <= BACKGROUND_ROUNDS_PER_SECOND
  await (inBackground ? recording.settleInBackground(round) : recording.settle(round))
  // Backward playback still needs the rounds in between, so protect them from eviction.
  await recording.ensureInMemory(round, undefined, Math.max(round, now))
}

/** Measures the actual playback speed, which can fall behind with many nodes. */
interface SpeedMeter {
  /** Records an animation frame: the elapsed time and the rounds advanced. */
  note(elapsedMs: number, rounds: number, requestedPerSecond: number): void
  /** Clears the measurement. */
  reset(): void
  /** The achieved rounds per second, to one decimal; null while playback keeps up. */
  readonly reachedPerSecond: number | null
}

/** The averaging window. */
const WINDOW_MS = 2000
/** A longer gap between frames, as in a hidden tab, says nothing about speed. */
const MAX_GAP_MS = 1000
/** A small shortfall is not reported. */
const MIN_SPEED_RATIO = 0.85

export function createSpeedMeter(): SpeedMeter {
  let elapsed = 0
  let moved = 0
  let requested = 0
  let reached: number | null = null
  const reset = (): void => {
    elapsed = moved = 0
    reached = null
  }
  return {
    get reachedPerSecond() {
      return reached
    },
    note(elapsedMs, rounds, requestedPerSecond) {
      if (elapsedMs > MAX_GAP_MS) return
      // A measurement at another requested speed does not apply.
      if (requestedPerSecond !== requested) reset()
      requested = requestedPerSecond
      elapsed += elapsedMs
      moved += rounds
      if (elapsed < WINDOW_MS) return
      const speed = (moved * 1000) / elapsed
      const behind = Number.isFinite(requestedPerSecond) && speed < requestedPerSecond * MIN_SPEED_RATIO
      reached = behind ? Math.round(speed * 10) / 10 : null
      elapsed = moved = 0
    },
    reset,
  }
}

/** Long enough to read a caption for each of pick, send, merge and reply. The speed setting shortens it. */
const SLOW_ROUND_MS = 4000
/** A tick in which a message is sent or delivered lasts this many times as long as another. */
const BUSY_WEIGHT = 3

const busyTicks = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const ticks = new Set<number>()
    readEvents(words, { send: (tick) => ticks.add(tick), deliver: (tick) => ticks.add(tick) })
    return ticks
  }),
)

/**
 * Returns how long to show the tick at a position when a round is stepped by hand, in ms. Ticks in which
 * nodes send or merge last longer.
 */
function slowTickMs(trace: Trace, position: number, roundsPerSecond: number): number {
  const busy = busyTicks(trace).of(Math.floor(position / trace.ticksPerRound))
  const total = trace.ticksPerRound + (BUSY_WEIGHT - 1) * busy.size
  const weight = busy.has(Math.floor(position)) ? BUSY_WEIGHT : 1
  return (SLOW_ROUND_MS / roundsPerSecond) * (weight / total)
}
