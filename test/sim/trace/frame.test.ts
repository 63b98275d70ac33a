import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { NOT_YET } from '../../../src/sim/core/records/event.ts'
import { copyFrame, countUp, emptyFrame, type Frame, foldFrame } from '../../../src/sim/trace/frame.ts'
import { wordsBy } from '../../support/handwritten-trace.ts'

const NODES = 3
const rowOf = (values: ArrayLike<number>, node: number) =>
  Array.from({ length: NODES }, (_, other) => values[node * NODES + other])

/** Returns a frame's data for one node. */
const of = (frame: Frame, node: number) => ({
  up: frame.up[node],
  since: frame.sinceTick[node],
  reason: frame.reason[node],
  frozen: frame.frozen[node],
  frozenTick: frame.frozenTick[node],
  stamps: rowOf(frame.stamps, node),
  beliefs: rowOf(frame.beliefs, node),
  learned: rowOf(frame.learnedTicks, node),
  notes: frame.notes.map((values) => rowOf(values, node)),
})
const NOBODY = {
  stamps: [ABSENT, ABSENT, ABSENT],
  beliefs: [UNKNOWN, UNKNOWN, UNKNOWN],
  learned: [0, 0, 0],
  notes: [
    [0, 0, 0],
    [0, 0, 0],
  ],
}
const CALM = { up: 1, since: 0, reason: 0, frozen: 0, frozenTick: 0 }

/** Node 1 learns of the others, is frozen for a while, removes node 2, and ends; node 2 joins late. */
const words = wordsBy((pen) => {
  pen.tick(2).up(0).learn(0, 5).judge(0, UNKNOWN, LIVE).note(1, 1, 8)
  pen.up(1).learn(1, 6).learn(2, 3).judge(2, UNKNOWN, LIVE).note(2, 0, 4).note(2, 1, -4)
  pen.tick(4).deliver(0, 0, 1).learn(0, 5).judge(0, UNKNOWN, STALE)
  pen.tick(5).froze(1).tick(6).froze(0).resumed(1)
  pen.tick(7).wake(1).judge(2, LIVE, REMOVED).tick(8).froze(1).tick(9).down(1, 3).up(2)
})
const at = (tick: number): Frame => {
  const frame = emptyFrame(NODES, 2, [2])
  foldFrame(frame, words, tick)
  return frame
}

describe('a frame', () => {
  test('starts with all but the late joiners up and with empty member lists', () => {
    const frame = at(0)
    expect([frame.tick, of(frame, 0)]).toEqual([0, { ...CALM, ...NOBODY }])
    expect(of(frame, 2)).toEqual({ ...CALM, ...NOBODY, up: 0, reason: NOT_YET })
  })

  test('holds each node’s stamps, beliefs and notes, with their ticks', () => {
    const known = {
      stamps: [5, 6, 3],
      beliefs: [STALE, UNKNOWN, LIVE],
      learned: [4, 2, 2],
      notes: [
        [0, 0, 4],
        [0, 0, -4],
      ],
    }
    expect(of(at(5), 1)).toEqual({ ...CALM, since: 2, ...known })
    expect(of(at(6), 1)).toEqual({ ...CALM, since: 2, frozen: 1, frozenTick: 5, ...known })
    expect(of(at(7), 1)).toEqual({ ...CALM, since: 2, frozenTick: 5, ...known })
    const removed = { ...known, stamps: [5, 6, ABSENT], beliefs: [STALE, UNKNOWN, REMOVED] }
    expect(of(at(8), 1)).toEqual({ ...CALM, since: 2, frozenTick: 5, ...removed })
  })

  test('clears the state of an ended process, and of no other', () => {
    const frame = at(10)
    expect(countUp(frame)).toBe(2)
    expect(of(frame, 1)).toEqual({ up: 0, since: 9, reason: 3, frozen: 0, frozenTick: 8, ...NOBODY })
    expect(of(frame, 2)).toEqual({ ...CALM, ...NOBODY, since: 9, reason: NOT_YET })
    expect(of(frame, 0)).toEqual({
      ...CALM,
      since: 2,
      frozen: 1,
      frozenTick: 6,
      stamps: [5, ABSENT, ABSENT],
      learned: [2, 0, 0],
      beliefs: [LIVE, UNKNOWN, UNKNOWN],
      notes: [
        [0, 0, 0],
        [0, 8, 0],
      ],
    })
  })

  test('continues from its position, also between two steps of a tick', () => {
    const frame = at(0)
    for (const tick of [2, 2.5, 4, 6.5, 7, 10]) {
      foldFrame(frame, words, tick)
      expect(frame).toEqual(at(tick))
    }
    expect([at(2.5).sinceTick[0], at(2.5).sinceTick[1], at(6.5).frozen.join()]).toEqual([2, 0, '1,1,0'])
  })

  test('can be copied without sharing data', () => {
    const [frame, other] = [at(0), at(10)]
    copyFrame(other, frame)
    expect(frame).toEqual(at(10))
    foldFrame(
      other,
      wordsBy((pen) => pen.tick(10).down(0)),
      11,
    )
    expect(frame).toEqual(at(10))
  })
})
