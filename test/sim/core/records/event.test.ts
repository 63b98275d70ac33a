import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  CELL,
  COPIED,
  CRASHED,
  createEventWriter,
  DELIVER,
  DOWN,
  DROP,
  eventDetail,
  eventKind,
  eventNode,
  FROZE,
  faultReasonCode,
  fromWords,
  GARBLED,
  GONE,
  headWord,
  JUDGE,
  KILLED,
  LEARN,
  LEFT,
  MAXIMUM_MEMBERS,
  MOVED,
  NOT_YET,
  NOTE,
  PAUSE,
  REASONS,
  RESUMED,
  reasonName,
  SEND,
  TICK,
  TOUCH,
  UP,
  WAKE,
} from '../../../../src/sim/core/records/event.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { CASES, share } from '../../../support/cases.ts'
import { highWord, lowWord } from '../../../support/words.ts'

describe('an event', () => {
  test('carries its kind, its node and its detail in one word', async () => {
    const parts = fc.tuple(fc.nat(15), fc.nat(MAXIMUM_MEMBERS - 1), fc.nat(16383))
    await fc.assert(
      fc.property(parts, ([kind, node, detail]) => {
        const head = headWord(kind, node, detail)
        expect([eventKind(head), eventNode(head), eventDetail(head)]).toEqual([kind, node, detail])
        expect(Uint32Array.of(head)[0]).toBe(head)
      }),
      { numRuns: CASES.plain },
    )
  })

  test('holds any integer timestamp, negative or wider than 32 bits', async () => {
    const edges = [0, -1, 1, 4294967295, 4294967296, -4294967296, -4294967297, 8640000000000000]
    const stamps = fc.oneof(fc.constantFrom(...edges), fc.integer({ min: -(2 ** 52), max: 2 ** 52 }))
    await fc.assert(
      fc.property(stamps, (ms) => {
        const [low, high] = Uint32Array.of(lowWord(ms), highWord(ms))
        expect(fromWords(low as number, high as number)).toBe(ms)
      }),
      { numRuns: CASES.plain },
    )
  })
})

describe('the event encoding', () => {
  test('keeps the codes that published digests depend on', () => {
    const kinds = [TICK, DOWN, DROP, UP, DELIVER, WAKE, LEARN, JUDGE, SEND, NOTE, PAUSE, TOUCH, CELL]
    expect(kinds).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13])
    expect([FROZE, RESUMED, MOVED, COPIED, GARBLED]).toEqual([0, 1, 0, 1, 2])
    expect([KILLED, CRASHED, GONE, LEFT, NOT_YET].map((reason) => reasonName(reason, []))).toEqual([
      'killed',
      'crashed',
      'gone',
      'left',
      'absent',
    ])
    expect(['loss', 'partition'].map(faultReasonCode)).toEqual([1510, 1156])
  })

  test('gives each fault a unique reason code that fits an event and decodes to its name', () => {
    for (const { kind } of FAULTS) expect(reasonName(faultReasonCode(kind), FAULTS)).toBe(kind)
    const reasons = FAULTS.map(({ kind }) => faultReasonCode(kind))
    expect(Math.max(...reasons)).toBeLessThan(2 ** 14)
    expect(Math.min(...reasons)).toBeGreaterThanOrEqual(REASONS.length)
    expect(reasonName(faultReasonCode('hail'), FAULTS)).toBe('unknown')
  })

  test('fits all possible members and reasons', () => {
    const head = headWord(DROP, MAXIMUM_MEMBERS - 1, faultReasonCode('loss'))
    expect([eventKind(head), eventNode(head), eventDetail(head)]).toEqual([
      DROP,
      16383,
      faultReasonCode('loss'),
    ])
  })
})

describe('the event writer', () => {
  test('keeps every word as it grows, for any sequence of writes', async () => {
    const lengths = fc.array(fc.integer({ min: 1, max: 6 }), { minLength: 200, maxLength: 600 })
    await fc.assert(
      fc.property(lengths, (all) => {
        const writer = createEventWriter()
        const expected: number[] = []
        let word = 0
        const next = (): number => {
          expected.push(word)
          return word++
        }
        for (const length of all) {
          if (length === 1) writer.write1(next())
          if (length === 2) writer.write2(next(), next())
          if (length === 3) writer.write3(next(), next(), next())
          if (length === 4) writer.write4(next(), next(), next(), next())
          if (length === 5) writer.append(Uint32Array.of(99, next(), next(), 99), 1, 3)
          if (length === 6) writer.append(Uint32Array.of(next(), next()), 0, 2)
        }
        expect(writer.length).toBe(expected.length)
        expect([...writer.take()]).toEqual(expected)
      }),
      { numRuns: share(50) },
    )
  })

  test('appends a range of any length', () => {
    const parts = [
      [0, 900],
      [0, 899],
      [1, 900],
      [4, 7],
    ] as const
    const source = Uint32Array.from({ length: 900 }, (_, at) => at)
    for (const [start, end] of parts) {
      const writer = createEventWriter()
      writer.append(source, start, end)
      writer.write1(7)
      expect([...writer.take()]).toEqual([...source.slice(start, end), 7])
    }
  })

  test('returns its words and resets', () => {
    const writer = createEventWriter()
    writer.write2(1, 2)
    expect([...writer.take()]).toEqual([1, 2])
    writer.write1(3)
    expect([...writer.take()]).toEqual([3])
    expect([...writer.take()]).toEqual([])
  })
})
