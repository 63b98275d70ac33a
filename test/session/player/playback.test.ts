import { describe, expect, test } from 'vitest'
import { movePlayback, type Playback, type PlaybackOptions } from '../../../src/session/player/playback.ts'

const pace: PlaybackOptions = {
  ticksPerRound: 10,
  roundsPerSecond: 2,
  heldFromTick: 0,
  settledTick: 1000,
  glides: true,
}
const playing: Playback = { cursorTick: 40, shownTick: 40, playing: true, backward: false }
const still: Playback = { cursorTick: 40, shownTick: 40, playing: false, backward: false }

describe('while playing', () => {
  test('the drawn position moves with elapsed time, and the cursor is the whole tick before it', () => {
    expect(movePlayback(playing, pace, 1000)).toEqual({ ...playing, cursorTick: 60, shownTick: 60 })
    expect(movePlayback(playing, pace, 16)).toEqual({ ...playing, shownTick: 40.32 })
  })

  test('it waits where the settled rounds end, and never goes back', () => {
    expect(movePlayback(playing, { ...pace, settledTick: 45 }, 1000).shownTick).toBe(45)
    expect(movePlayback(playing, { ...pace, settledTick: 30 }, 1000).shownTick).toBe(40)
  })

  test('at top speed it shows each round as soon as it is settled', () => {
    const fast = { ...pace, roundsPerSecond: Number.POSITIVE_INFINITY }
    expect(movePlayback(playing, fast, 16).shownTick).toBe(1000)
  })
})

describe('with reduced motion', () => {
  const calm = { ...pace, glides: false }

  test('the drawn position jumps from round to round, in both directions', () => {
    const shown = (backward: boolean, ms: number) =>
      movePlayback({ ...playing, shownTick: 40, backward }, calm, ms).shownTick
    expect([499, 500, 999, 1000].map((ms) => shown(false, ms))).toEqual([40, 50, 50, 60])
    expect([499, 500, 999, 1000].map((ms) => shown(true, ms))).toEqual([40, 30, 30, 20])
  })

  test('it stays between two rounds until time has passed', () => {
    const between = { ...playing, shownTick: 43, cursorTick: 43 }
    expect(movePlayback(between, calm, 0)).toEqual(between)
    expect(movePlayback({ ...between, backward: true }, calm, 0)).toEqual({ ...between, backward: true })
  })
})

describe('while playing backward', () => {
  const back: Playback = { ...playing, backward: true }

  test('the drawn position moves as fast as forward, and the cursor is the whole tick after it', () => {
    expect(movePlayback(back, pace, 1000)).toEqual({ ...back, cursorTick: 20, shownTick: 20 })
    expect(movePlayback(back, pace, 16)).toEqual({ ...back, cursorTick: 40, shownTick: 39.68 })
  })

  test('it waits at the first round in memory', () => {
    expect(movePlayback(back, { ...pace, heldFromTick: 35 }, 1000).shownTick).toBe(35)
    expect(movePlayback(back, { ...pace, heldFromTick: 45 }, 1000).shownTick).toBe(40)
  })

  test('it stops at the start', () => {
    expect(movePlayback(back, pace, 10_000)).toEqual({ ...back, cursorTick: 0, shownTick: 0, playing: false })
  })
})

describe('while paused', () => {
  test('the drawn position stays at the cursor', () => {
    expect(movePlayback(still, pace, 16)).toBe(still)
  })

  test('a step is animated in either direction and ends at the cursor', () => {
    for (const cursorTick of [50, 30]) {
      let playback: Playback = { ...still, cursorTick }
      const way = Math.sign(cursorTick - 40)
      for (let ms = 0; ms < 590; ms += 10) {
        const next = movePlayback(playback, pace, 10)
        expect((next.shownTick - playback.shownTick) * way).toBeGreaterThan(0)
        expect((cursorTick - next.shownTick) * way).toBeGreaterThan(0)
        playback = next
      }
      expect(movePlayback(playback, pace, 20).shownTick).toBe(cursorTick)
      expect(playback.cursorTick).toBe(cursorTick)
    }
  })

  test('a round’s animation takes 600 ms, and jumps beyond one and a half rounds are not animated', () => {
    const shown = (cursorTick: number) => movePlayback({ ...still, cursorTick }, pace, 60).shownTick
    expect([shown(50), shown(55), shown(56), shown(25), shown(24)]).toEqual([41, 41, 56, 39, 24])
  })

  test('a jump, or any move with reduced motion, is immediate', () => {
    expect(movePlayback({ ...still, cursorTick: 200 }, pace, 16).shownTick).toBe(200)
    expect(movePlayback({ ...still, cursorTick: 50 }, { ...pace, glides: false }, 16).shownTick).toBe(50)
  })
})
