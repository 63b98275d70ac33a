/**
 * The cursor over a recording, and the drawn frame that animates towards it. Both survive a change of
 * recording. Also tracks slow moves for the busy indicator.
 */
import { digestHex } from '../../sim/core/records/digest.ts'
import type { InputError } from '../../sim/core/result.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Recording } from '../recording/recording.ts'
import { createStore, type Store } from '../store.ts'
import type { Playback } from './playback.ts'
import { INITIAL_PLAYER_STATE, PLAYER_RESET, type PlayerState } from './player-state.ts'

export interface Cursor {
  readonly store: Store<PlayerState>
  readonly recording: Recording
  /** The frame at the drawn position. It is mutated in place until the recording is replaced. */
  readonly frame: Frame
  /** The drawn position, which animates towards the cursor. */
  readonly shownTick: number
  /** The furthest position of the wanted branch that has been shown. */
  seenTick: number
  /** While the recording is behind the wanted state, playback waits and what is drawn does not count as seen. */
  isBehind: boolean
  /** The tick for an action without a time: the earliest that changes nothing already on screen. */
  readonly nowTick: number
  /** Tracks slow work so that the page can show a busy indicator. */
  readonly busy: BusyTracker
  /** Returns a copy of the frame at the cursor, or the drawn frame if that round was evicted. */
  frameAtCursor(): Frame
  /** The digest of the trace from the start to the cursor; null without a full trace. */
  digest(): string | null
  /** Settles the rounds for a position, and calls back with the nearest one that can be shown, if there is one. */
  reach(tick: number, isWanted: () => boolean, onReached: (tick: number) => void): Promise<void>
  /** Moves to a position that has been reached. Playback continues from there. */
  arrive(tick: number, lastMove?: PlayerState['lastMove']): void
  /** Reaches a position and moves there, unless that is cancelled. */
  moveTo(tick: number, isWanted: () => boolean, lastMove?: PlayerState['lastMove']): Promise<void>
  /** Applies one step of playback or animation, stopping at `lastTick`. */
  put(playback: Playback): void
  /** If a round is being animated slowly, stops at the next whole tick. */
  stopSlowRound(): void
  /** Moves to the start of another recording. */
  open(recording: Recording): void
  /** Switches to another recording, without moving. */
  continueIn(recording: Recording): void
  /** Invalidates the frame from `tick` on, because the recording was rewritten there. */
  rewind(tick: number): void
}

/** Creates a cursor at the start of a recording. `onMove` is called when the drawn frame has moved. */
export function createCursor(
  first: Recording,
  onError: (error: InputError) => void,
  onMove: () => void,
): Cursor {
  const store = createStore(INITIAL_PLAYER_STATE)
  const busy = createBusyTracker(() => store.set({ computing: false }), onMove)
  let recording = first
  let frame = first.trace.firstFrame()
  let shown = 0

  const roundAt = (tick: number): number => Math.floor(tick / recording.trace.ticksPerRound)
  const isInMemory = (tick: number): boolean =>
    recording.trace.missing({ from: roundAt(tick), to: roundAt(tick) + 1 }) === null
  const take = (next: Recording): void => {
    recording = next
    frame = next.trace.firstFrame()
  }

  /** A slow round is seen as it is drawn, so that an action in the middle of it changes no past. */
  const see = (cursorTick: number): void => {
    if (cursor.isBehind) return
    const { returnPlace } = store.get()
    if (returnPlace && cursorTick >= returnPlace.tick) store.set({ returnPlace: null })
    const isSlow = store.get().lastMove === 'slow-round'
    cursor.seenTick = Math.max(cursor.seenTick, isSlow ? Math.min(cursorTick, Math.ceil(shown)) : cursorTick)
  }

  const put = ({ cursorTick, shownTick, playing, backward }: Playback): void => {
    const drawnTick = frame.tick
    // A long seek may evict both rounds. The frame then stays as it is.
    const drawable = [shownTick, cursorTick].find(isInMemory)
    if (drawable !== undefined) {
      shown = drawable
      recording.trace.seek(frame, shown)
    }
    see(cursorTick)
    // Stop in the same update as the arrival, so that a watcher that lifts the limit still finds playback
    // paused.
    const isHeld = !backward && cursorTick >= store.get().lastTick
    const { storm, trace } = recording
    const hitsStorm = storm && playing && !backward && !cursor.isBehind && roundAt(cursorTick) >= trace.rounds
    store.set({
      cursorTick,
      shownTick: Math.floor(shown),
      playing: playing && !isHeld && !hitsStorm,
      backward,
    })
    if (hitsStorm) onError(storm)
    if (frame.tick !== drawnTick) onMove()
  }
  const prepare = async (tick: number, isWanted: () => boolean): Promise<number | null> => {
    const { trace, settle, ensureInMemory } = recording
    store.set({ destinationTick: tick === store.get().cursorTick ? null : tick })
    await settle(Math.ceil(tick / trace.ticksPerRound), isWanted)
    const { storm } = recording
    if (storm && tick > trace.rounds * trace.ticksPerRound && isWanted())
      onError({ ...storm, values: { ...storm.values, wantedTick: tick } })
    const reached = Math.min(tick, trace.rounds * trace.ticksPerRound, store.get().lastTick)
    if (!(await ensureInMemory(roundAt(reached), isWanted))) {
      onError({ code: 'other-digest', values: {} })
      return null
    }
    return isWanted() || isInMemory(reached) ? reached : null
  }

  const cursor: Cursor = {
    store,
    busy,
    seenTick: 0,
    isBehind: false,
    get recording() {
      return recording
    },
    get frame() {
      return frame
    },
    get shownTick() {
      return shown
    },
    get nowTick() {
      const { playing, backward, cursorTick } = store.get()
      const tick = Math.ceil(playing ? shown : cursorTick)
      return playing && !backward ? recording.presentTick(tick) : recording.restingTick(tick)
    },
    frameAtCursor() {
      const { cursorTick } = store.get()
      // A long seek forward may evict the cursor's round, but the drawn frame is still valid.
      if (!isInMemory(cursorTick)) return frame
      const copy = recording.trace.firstFrame()
      recording.trace.seek(copy, cursorTick)
      return copy
    },
    digest: () =>
      recording.kind === 'trace' ? digestHex(recording.trace.digestAt(store.get().cursorTick)) : null,
    async moveTo(tick, isWanted, lastMove = 'other') {
      if (!isWanted()) return
      await cursor.reach(tick, isWanted, (reached) => isWanted() && cursor.arrive(reached, lastMove))
    },
    reach: (tick, isWanted, onReached) =>
      busy.during(async () => {
        try {
          const reached = await prepare(tick, isWanted)
          if (reached !== null) onReached(reached)
        } finally {
          store.set({ destinationTick: null })
        }
      }),
    arrive(tick, lastMove) {
      const { cursorTick, playing, backward } = store.get()
      const moves = tick !== cursorTick
      if (playing && moves) put({ cursorTick: tick, shownTick: tick, playing, backward })
      if (!playing && (moves || lastMove)) store.set({ cursorTick: tick, lastMove: lastMove ?? 'other' })
      see(tick)
    },
    put,
    stopSlowRound() {
      const { lastMove, cursorTick } = store.get()
      if (lastMove === 'slow-round' && shown < cursorTick)
        store.set({ cursorTick: Math.max(Math.ceil(shown), cursorTick - recording.trace.ticksPerRound) })
    },
    open(next) {
      take(next)
      shown = 0
      store.set(PLAYER_RESET)
    },
    continueIn(next) {
      take(next)
      store.set({ settledRounds: next.trace.rounds, lastMove: 'other' })
    },
    rewind(tick) {
      if (frame.tick > tick) recording.trace.seek(frame, 0)
    },
  }
  return cursor
}

/** Tracks whether work is taking long enough to show a busy indicator. */
interface BusyTracker {
  /** Runs potentially slow work. */
  during<T>(work: () => Promise<T>): Promise<T>
  readonly isBusy: boolean
  /** Whether the current work has exceeded the delay. */
  readonly isSlow: boolean
}

/** Shorter work shows no indicator. */
const BUSY_DELAY_MS = 200

/** `onBusy` and `onIdle` are called when the outermost piece of work begins and ends. */
export function createBusyTracker(onIdle: () => void, onBusy?: () => void): BusyTracker {
  let sinceMs: number | null = null
  return {
    get isBusy() {
      return sinceMs !== null
    },
    get isSlow() {
      return sinceMs !== null && performance.now() - sinceMs > BUSY_DELAY_MS
    },
    async during(work) {
      const outermost = sinceMs === null
      sinceMs ??= performance.now()
      if (outermost) onBusy?.()
      try {
        return await work()
      } finally {
        if (outermost) {
          sinceMs = null
          onIdle()
        }
      }
    },
  }
}
