/**
 * The cursor over a recording, and the drawn frame that animates towards it. Both survive a change of
 * recording. Also tracks slow moves for the busy indicator.
 */
import { digestHex } from '../../sim/core/digest.ts'
import type { InputError } from '../../sim/core/result.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Recording } from '../recording.ts'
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
  /** The furthest position that has been shown. */
  readonly seenTick: number
  /** The tick for an action without a time: the earliest that changes nothing already on screen. */
  readonly nowTick: number
  /** Tracks slow work so that the page can show a busy indicator. */
  readonly busy: BusyTracker
  /** Returns a copy of the frame at the cursor, or the drawn frame if that round was evicted. */
  frameAtCursor(): Frame
  /** The digest of the trace from the start to the cursor; null without a full trace. */
  digest(): string | null
  /** Settles the rounds up to the cursor, which a fork may have discarded. */
  catchUp(): Promise<void>
  /**
   * Moves the cursor, settling rounds as needed; if cancelled, the cursor stays. Without `isWanted`, playback
   * stops. With it, the seek can be cancelled while queued, and playback that started meanwhile continues
   * from the target.
   */
  moveTo(tick: number, isWanted?: () => boolean, lastMove?: PlayerState['lastMove']): Promise<void>
  /** Applies one step of playback or animation, stopping at `lastTick`. */
  put(playback: Playback): void
  /** Cancels a seek in progress. */
  cancelSeek(): void
  /** If a round is being animated slowly, stops at the next whole tick. */
  stopSlowRound(): void
  /** Returns a function that is true until the next cancellation. */
  wanted(): () => boolean
  /** Moves to the start of another recording, which has been shown up to `seenTick`. */
  open(recording: Recording, seenTick: number): void
  /** Switches to a recording that reaches the current position, without moving. */
  continueIn(recording: Recording, seenTick: number): void
  /** Holds playback until the recording is rewritten, or it would run on into a future that is being replaced. */
  awaitRewrite(work: Promise<void>): Promise<void>
  readonly isRewriting: boolean
  /** Invalidates the frame from `tick` on, because the recording was rewritten there. */
  rewind(tick: number, seenTick: number): void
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
  let seen = 0
  let generation = 0
  let isRewriting = false

  const roundAt = (tick: number): number => Math.floor(tick / recording.trace.ticksPerRound)
  const isInMemory = (tick: number): boolean =>
    recording.trace.missing({ from: roundAt(tick), to: roundAt(tick) + 1 }) === null
  const wanted = (): (() => boolean) => {
    const mine = generation
    return () => mine === generation
  }
  const take = (next: Recording, seenTick: number): void => {
    recording = next
    frame = next.trace.firstFrame()
    seen = seenTick
  }

  /** A slow round is seen as it is drawn, so that an action in the middle of it changes no past. */
  const see = (cursorTick: number): void => {
    const isSlow = store.get().lastMove === 'slow-round'
    seen = Math.max(seen, isSlow ? Math.min(cursorTick, Math.ceil(shown)) : cursorTick)
  }

  const put = ({ cursorTick, shownTick, playing, backward }: Playback): void => {
    const drawnTick = frame.tick
    shown = isInMemory(shownTick) ? shownTick : cursorTick
    see(cursorTick)
    recording.trace.seek(frame, shown)
    // Stop in the same update as the arrival, so that a watcher that lifts the limit still finds playback
    // paused.
    const isHeld = !backward && cursorTick >= store.get().lastTick
    store.set({ cursorTick, shownTick: Math.floor(shown), playing: playing && !isHeld, backward })
    if (frame.tick !== drawnTick) onMove()
  }
  const moveTo = async (
    tick: number,
    isWanted: () => boolean,
    lastMove: PlayerState['lastMove'],
  ): Promise<void> => {
    const { trace } = recording
    await recording.settle(Math.ceil(tick / trace.ticksPerRound), isWanted)
    const cursorTick = Math.min(tick, trace.rounds * trace.ticksPerRound, store.get().lastTick)
    const same = await recording.ensureInMemory(roundAt(cursorTick), isWanted)
    const { playing, backward } = store.get()
    if (!same) onError({ code: 'other-digest', values: {} })
    else if (isWanted() && playing) put({ cursorTick, shownTick: cursorTick, playing, backward })
    else if (isWanted()) store.set({ cursorTick, lastMove })
    see(store.get().cursorTick)
  }

  return {
    store,
    busy,
    get recording() {
      return recording
    },
    get frame() {
      return frame
    },
    get shownTick() {
      return shown
    },
    get seenTick() {
      return seen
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
    catchUp: () => busy.during(() => recording.settle(roundAt(store.get().cursorTick), wanted())),
    moveTo: (target, isWanted, lastMove = 'other') =>
      busy.during(async () => {
        const tick = recording.restingTick(target)
        store.set({ destinationTick: tick, ...(isWanted ? {} : { playing: false }) })
        try {
          await moveTo(tick, isWanted ?? wanted(), lastMove)
        } finally {
          store.set({ destinationTick: null })
        }
      }),
    put,
    cancelSeek() {
      generation++
    },
    stopSlowRound() {
      const { lastMove, cursorTick } = store.get()
      if (lastMove === 'slow-round' && shown < cursorTick)
        store.set({ cursorTick: Math.max(Math.ceil(shown), cursorTick - recording.trace.ticksPerRound) })
    },
    wanted,
    open(next, seenTick) {
      take(next, seenTick)
      shown = 0
      store.set(PLAYER_RESET)
    },
    continueIn(next, seenTick) {
      take(next, seenTick)
      store.set({ settledRounds: next.trace.rounds })
    },
    get isRewriting() {
      return isRewriting
    },
    awaitRewrite(work) {
      isRewriting = true
      return work.finally(() => {
        isRewriting = false
      })
    },
    rewind(tick, seenTick) {
      seen = seenTick
      if (frame.tick > tick) recording.trace.seek(frame, 0)
    },
  }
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
