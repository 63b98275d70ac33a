import { expect, test } from 'vitest'
import { gridLayoutOf, squareCentre } from '../../../../../src/app/playground/crowd/grid/grid.ts'
import { flightsToDraw, plotFlights } from '../../../../../src/app/playground/crowd/grid/messages.ts'
import type { RoundSample } from '../../../../../src/session/crowd/crowd.ts'
import { ABSENT, LIVE } from '../../../../../src/sim/core/belief.ts'

const columnOf = (
  has: readonly number[],
  calls: readonly number[] = [],
  lost: readonly number[] = [],
): RoundSample => ({
  round: 1,
  member: 0,
  live: 1,
  stamps: [ABSENT, 250],
  close: null,
  list: null,
  up: new Uint8Array(6).fill(1),
  beliefs: new Uint8Array(6).fill(LIVE),
  has: Uint16Array.from(has),
  calls: Uint16Array.from(calls),
  lost: Uint8Array.from(lost),
})

test('a message is shown if it carries an update, or if its sender or receiver is selected', () => {
  const before = columnOf([1, 1, 0, 0, 0, 0])
  const now = columnOf([1, 1, 1, 0, 0, 0], [1, 2, 2, 3, 1, 4, 3, 5, 0, 5], [0, 0, 1, 0, 0])
  expect(flightsToDraw(now, before, { close: null, stamp: 250 })).toEqual({
    news: [1, 2, 0, 1, 4, 1],
    own: [0, 5, 0],
  })
  expect(flightsToDraw(now, before, { close: 3, stamp: null })).toEqual({ news: [], own: [2, 3, 0, 3, 5, 0] })
})

test('a lost message stops half-way and is marked with a cross', () => {
  const places = gridLayoutOf(6, { width: 420, height: 420 })
  const seenAt = (done: number) => {
    const marks: { readonly x: number; readonly ink: string }[] = []
    plotFlights({ news: [1, 4, 1], own: [] }, done, places, 1, (x, _y, _side, ink) => marks.push({ x, ink }))
    return { isCross: marks.some(({ ink }) => ink === 'alarm'), x: marks.at(-1)?.x }
  }
  expect([0.4, 0.6, 0.9].map((done) => seenAt(done).isCross)).toEqual([false, true, true])
  expect(seenAt(0.6)).toEqual(seenAt(0.9))
})

test('a message moves head first from sender to receiver', () => {
  const places = gridLayoutOf(6, { width: 420, height: 420 })
  const headAt = (done: number) => {
    let head = { x: 0, y: 0, side: 0 }
    const keep = (x: number, y: number, side: number): void => {
      if (side > head.side) head = { x, y, side }
    }
    plotFlights({ news: [0, 5, 0], own: [] }, done, places, 1, keep)
    return { x: head.x, y: head.y }
  }
  expect([headAt(0), headAt(1)]).toEqual([squareCentre(0, places), squareCentre(5, places)])
})
