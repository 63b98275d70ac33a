/** What moves the cursor: by steps, to a position or to what happens next, or by playing. */
import { NEVER } from '../../core/clock.ts'
import type { Problem } from '../../core/problem.ts'
import type { News } from '../../trace/questions/news.ts'
import type { Watched } from '../store.ts'
import type { InTurn } from '../turns.ts'
import type { Cursor } from './cursor.ts'
import type { PlayerState, WantedNews } from './player-state.ts'
import { createPlaying } from './playing.ts'

export interface Player {
  readonly store: Watched<PlayerState>
  /** Moves by whole rounds, backward when negative; answers when the cursor is there. */
  step(rounds: number): Promise<void>
  /** Moves on by one round, which is then drawn slowly enough for a person to follow. */
  nextRound(): Promise<void>
  /** Moves by messages delivered or lost, in their one fixed order; backward when negative. */
  stepMessage(messages: number): Promise<void>
  /** Brings the cursor to a position: a tick, or between two messages of one. */
  seek(tick: number): Promise<void>
  /** Says which news are worth going on to. */
  want(news: WantedNews): void
  /** Goes on to the next of these news, and stops right behind it; null when nothing happened for very long. */
  runToNews(): Promise<News | null>
  /** Goes back to the last of these news; null when there was none, and it went to the start. */
  backToNews(): Promise<News | null>
  /** Plays on from the cursor, or back from it; on a way, from where that ends. A search is broken off. */
  play(backward?: boolean): void
  /** Plays as soon as something else is done well, unless anything was asked of the player meanwhile. */
  playAfter(work: Promise<{ readonly ok: boolean }>): Promise<void>
  /** Stops where the cursor is; a long way that is being settled is broken off. */
  pause(): void
  setSpeed(roundsPerSecond: number): void
  /** Lets nobody move the cursor beyond a tick; null lets them again, and so does another run. */
  hold(lastTick: number | null): void
  /** Lets it play no further than a tick until that is another, because something beside it has not come further. */
  await(awaitedTick: number): void
  /** Moves the picture; the page calls it once a frame with the time that passed, in ms. */
  draw(elapsedMs: number, glides: boolean): void
}

/** Moves a cursor in turn with whatever else is done to the run; `report` is told what is wrong. */
export function createPlayer(cursor: Cursor, inTurn: InTurn, report: (problem: Problem) => void): Player {
  const { store } = cursor
  /** How many ways were asked for that are not over yet. */
  let ways = 0
  const { play, draw } = createPlaying(cursor, inTurn, () => ways > 0)
  /** How often something was asked, and how often to play. */
  let asked = 0
  let plays = 0
  const ask: InTurn = (work) => {
    asked++
    return inTurn(work)
  }
  /**
   * It stops at once, and not when its turn comes: whoever wants it to play meanwhile is heard, and it plays from where the way
   * ends. So is whoever pauses, and then it does not set out.
   */
  const setOut = <T>(way: (isWanted: () => boolean) => Promise<T>): Promise<T> => {
    const isWanted = cursor.wanted()
    store.set({ playing: false })
    ways++
    return ask(async () => {
      try {
        return await way(isWanted)
      } finally {
        ways--
      }
    })
  }
  const start = (backward: boolean): void => {
    asked++
    plays++
    play(backward)
  }
  const step = (rounds: number, lastMove?: PlayerState['lastMove']): Promise<void> =>
    setOut((isWanted) => {
      const { ticksPerRound } = cursor.recording.trace
      const at = store.get().cursorTick / ticksPerRound
      const round = (rounds < 0 ? Math.ceil(at) : Math.floor(at)) + rounds
      return cursor.moveTo(Math.max(0, round * ticksPerRound), isWanted, lastMove)
    })
  return {
    store,
    step: (rounds) => step(rounds),
    nextRound: () => step(1, 'slow-round'),
    stepMessage: (messages) =>
      setOut(async (isWanted) => {
        const { nextMessage } = await import('../later-commands.ts')
        for (let left = Math.abs(messages); left > 0 && isWanted(); left--)
          await cursor.moveTo(await nextMessage(cursor, Math.sign(messages)), isWanted, 'message')
      }),
    seek: (tick) => setOut((isWanted) => cursor.moveTo(Math.max(0, tick), isWanted)),
    want: (wantedNews) => store.set({ wantedNews }),
    runToNews() {
      // Nobody waits for the end of a way that takes long.
      if (store.get().computing) cursor.breakOff()
      const isWanted = cursor.wanted()
      const before = plays
      return ask(async (isLast) => {
        const { goToNews } = await import('../later-commands.ts')
        return goToNews(cursor, () => isWanted() && isLast() && before === plays, report)
      })
    },
    backToNews: () =>
      setOut(async (isWanted) => (await import('../later-commands.ts')).backToNews(cursor, isWanted)),
    play: (backward = false) => start(backward),
    async playAfter(work) {
      const mine = ++asked
      const { ok } = await work
      if (ok && mine === asked) start(false)
    },
    pause() {
      asked++
      cursor.breakOff()
      store.set({ playing: false })
    },
    setSpeed: (roundsPerSecond) => store.set({ roundsPerSecond }),
    hold: (lastTick) => store.set({ lastTick: lastTick ?? NEVER }),
    await: (awaitedTick) => store.set({ awaitedTick }),
    draw,
  }
}
