/** The cursor over a recording, and the frame that is drawn, which glides to it. Both stay when the recording changes. */
import { digestHex } from '../../core/digest.ts'
import type { Problem } from '../../core/problem.ts'
import type { Frame } from '../../trace/frame.ts'
import type { Recording } from '../recording.ts'
import { createStore, type Store } from '../store.ts'
import { createPatience, type Patience } from './patience.ts'
import type { Playback } from './playback.ts'
import { AT_START, OPENING_PLAYER, type PlayerState } from './player-state.ts'

export interface Cursor {
  readonly store: Store<PlayerState>
  readonly recording: Recording
  /** The frame at what is drawn. It is one object that changes, until the recording is another. */
  readonly frame: Frame
  /** The position that is drawn; it glides to the cursor. */
  readonly shownTick: number
  /** The furthest position that was ever shown. */
  readonly seenTick: number
  /** Where an act that says no time happens: nothing that is on the screen is changed by it. */
  readonly nowTick: number
  /** Does what may take a while, so that the page can say that it does. */
  readonly patience: Patience
  /** The frame at the cursor, as a copy where it can be folded. */
  frameAtCursor(): Frame
  /** The digest of the trace from the start to the cursor. */
  digest(): string
  /**
   * Brings the cursor to a position, and settles what has to be; broken off, it stays where it is. It stops playing, unless
   * somebody asked for this way before its turn came: `isWanted` tells whether he still wants it, and if it plays by now, it
   * plays on from there.
   */
  moveTo(tick: number, isWanted?: () => boolean, lastMove?: PlayerState['lastMove']): Promise<void>
  /** Stands where a step of playing or gliding has brought it, and plays no further than it may. */
  put(playback: Playback): void
  /** Breaks off a long way. */
  breakOff(): void
  /** Whoever asks for a way, or goes a long one, can ask again and again whether it is still wanted. */
  wanted(): () => boolean
  /** Stands at the start of another recording, which has been seen to `seenTick`. */
  open(recording: Recording, seenTick: number): void
  /** Goes on where it is, in a recording that has come as far. */
  goOnIn(recording: Recording, seenTick: number): void
  /** Forgets what was folded from `tick` on, because the recording was written anew there. */
  rewind(tick: number, seenTick: number): void
}

/** A cursor at the start of a recording; `report` is told what is wrong. */
export function createCursor(first: Recording, report: (problem: Problem) => void): Cursor {
  const store = createStore(OPENING_PLAYER)
  const patience = createPatience(() => store.set({ computing: false }))
  let recording = first
  let frame = first.trace.firstFrame()
  let shown = 0
  let seen = 0
  let wish = 0

  const roundAt = (tick: number): number => Math.floor(tick / recording.trace.ticksPerRound)
  const isAtHand = (tick: number): boolean =>
    recording.trace.missing({ from: roundAt(tick), to: roundAt(tick) + 1 }) === null
  const wanted = (): (() => boolean) => {
    const mine = wish
    return () => mine === wish
  }
  const take = (next: Recording, seenTick: number): void => {
    recording = next
    frame = next.trace.firstFrame()
    seen = seenTick
  }

  const put = ({ cursorTick, shownTick, playing, backward }: Playback): void => {
    shown = isAtHand(shownTick) ? shownTick : cursorTick
    seen = Math.max(seen, cursorTick)
    recording.trace.seek(frame, shown)
    // It stops together with its arrival: whoever hears of that may let it go on, and then it stands still all the same.
    const isHeld = !backward && cursorTick >= store.get().lastTick
    store.set({ cursorTick, shownTick: Math.floor(shown), playing: playing && !isHeld, backward })
  }
  const moveTo = async (
    tick: number,
    isWanted: () => boolean,
    lastMove: PlayerState['lastMove'],
  ): Promise<void> => {
    const { trace } = recording
    await recording.settle(Math.ceil(tick / trace.ticksPerRound), isWanted)
    const cursorTick = Math.min(tick, trace.rounds * trace.ticksPerRound, store.get().lastTick)
    const same = await recording.bringBack(roundAt(cursorTick), isWanted)
    const { playing, backward } = store.get()
    if (!same) report({ code: 'other-digest', values: {} })
    else if (isWanted() && playing) put({ cursorTick, shownTick: cursorTick, playing, backward })
    else if (isWanted()) store.set({ cursorTick, lastMove })
    seen = Math.max(seen, store.get().cursorTick)
  }

  return {
    store,
    patience,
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
      const { playing, cursorTick } = store.get()
      return Math.ceil(playing ? shown : cursorTick)
    },
    frameAtCursor() {
      const { cursorTick } = store.get()
      // On a long way forward the rounds that it left may be let go; what is drawn of them is still there.
      if (!isAtHand(cursorTick)) return frame
      const copy = recording.trace.firstFrame()
      recording.trace.seek(copy, cursorTick)
      return copy
    },
    digest: () => digestHex(recording.trace.digestAt(store.get().cursorTick)),
    moveTo: (tick, isWanted, lastMove = 'other') =>
      patience.during(async () => {
        store.set({ destinationTick: tick, ...(isWanted ? {} : { playing: false }) })
        try {
          await moveTo(tick, isWanted ?? wanted(), lastMove)
        } finally {
          store.set({ destinationTick: null })
        }
      }),
    put,
    breakOff() {
      wish++
    },
    wanted,
    open(next, seenTick) {
      take(next, seenTick)
      shown = 0
      store.set(AT_START)
    },
    goOnIn(next, seenTick) {
      take(next, seenTick)
      store.set({ settledRounds: next.trace.rounds })
    },
    rewind(tick, seenTick) {
      seen = seenTick
      if (frame.tick > tick) recording.trace.seek(frame, 0)
    },
  }
}
