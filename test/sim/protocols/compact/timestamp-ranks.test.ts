import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import {
  createRanks,
  REMOVED_RANK,
  regularTimes,
} from '../../../../src/sim/protocols/compact/timestamp-ranks.ts'

/** Three members that usually stamp themselves every 10 ms. */
function numberingOf(shift: (member: number, from: number) => void = () => undefined) {
  const usual = regularTimes((place) => 10 * place)
  return createRanks(3, () => usual, shift)
}

test.each([1, 2, 3, 4, 5, 6])(
  'ranks keep their meaning, and compare like their timestamps (seed %i)',
  (seed) => {
    const { below } = createRng(seed, 0, 0, 'ranks')
    const given: { member: number; ms: number; number: number }[] = []
    const ranks = numberingOf((member, from) => {
      for (const one of given) if (one.member === member && one.number >= from) one.number++
    })
    const bounds = new Uint16Array(3)
    for (let step = 0; step < 40; step++) {
      const [member, ms, oldestMs] = [below(3), below(4) === 0 ? below(100) : 10 * below(10), 5 * below(20)]
      given.push({ member, ms, number: ranks.rankOf(member, ms) })
      ranks.bound(oldestMs, bounds)
      const wrong = given.filter(
        (one) =>
          one.number <= REMOVED_RANK ||
          ranks.stampMsOf(one.member, one.number) !== one.ms ||
          one.number >= (bounds[one.member] as number) !== one.ms >= oldestMs,
      )
      expect(wrong).toEqual([])
    }
  },
)

test('a member that deviates from the regular times keeps only those it has reached', () => {
  const shifts: number[][] = []
  const { rankOf } = numberingOf((...shift) => shifts.push(shift))
  expect([rankOf(0, 90), rankOf(1, 10), rankOf(1, 55), rankOf(2, 55)]).toEqual([11, 3, 4, 2])
  expect(shifts).toEqual([])
  expect([rankOf(1, 5), rankOf(1, 55), shifts]).toEqual([3, 5, [[1, 3]]])
})

test('bounds stay valid until a timestamp is inserted out of order or before the latest bound', () => {
  const ranks = numberingOf()
  for (const ms of [35, 5]) ranks.bound(ms, new Uint16Array(3))
  const changes = (ms: number): boolean => {
    const { version } = ranks
    ranks.rankOf(0, ms)
    return ranks.version !== version
  }
  expect([10, 34, 35, 47, 41, 41].map(changes)).toEqual([false, true, false, false, true, false])
})

test('the regular times are computed on demand', () => {
  const { table, reach } = regularTimes((place) => 10 * place)
  reach(20)
  expect(table).toEqual([0, 10, 20])
})

test('ranks fill 16 bits, and a clock that is years ahead takes only one', () => {
  const { rankOf, boundOf } = numberingOf()
  expect([rankOf(1, 1e7), boundOf(0, 1e7), rankOf(0, 655_320)]).toEqual([2, 65_535, 65_534])
  expect(() => rankOf(0, 655_330)).toThrow(RangeError)
})
