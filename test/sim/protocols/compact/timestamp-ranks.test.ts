import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/rng.ts'
import {
  createNumbering,
  FORGOTTEN,
  regularTimes,
} from '../../../../src/sim/protocols/compact/timestamp-ranks.ts'

/** Three members that usually stamp themselves every 10 ms. */
function numberingOf(shift: (member: number, from: number) => void = () => undefined) {
  const usual = regularTimes((place) => 10 * place)
  return createNumbering(3, () => usual, shift)
}

test.each([1, 2, 3, 4, 5, 6])(
  'ranks keep their meaning, and compare like their timestamps (seed %i)',
  (seed) => {
    const { below } = createRng(seed, 0, 0, 'numbering')
    const given: { member: number; ms: number; number: number }[] = []
    const numbering = numberingOf((member, from) => {
      for (const one of given) if (one.member === member && one.number >= from) one.number++
    })
    const bounds = new Uint16Array(3)
    for (let step = 0; step < 40; step++) {
      const [member, ms, oldestMs] = [below(3), below(4) === 0 ? below(100) : 10 * below(10), 5 * below(20)]
      given.push({ member, ms, number: numbering.numberOf(member, ms) })
      numbering.bound(oldestMs, bounds)
      const wrong = given.filter(
        (one) =>
          one.number <= FORGOTTEN ||
          numbering.stampMsOf(one.member, one.number) !== one.ms ||
          one.number >= (bounds[one.member] as number) !== one.ms >= oldestMs,
      )
      expect(wrong).toEqual([])
    }
  },
)

test('a member that deviates from the regular times keeps only those it has reached', () => {
  const shifts: number[][] = []
  const { numberOf } = numberingOf((...shift) => shifts.push(shift))
  expect([numberOf(0, 90), numberOf(1, 10), numberOf(1, 55), numberOf(2, 55)]).toEqual([11, 3, 4, 2])
  expect(shifts).toEqual([])
  expect([numberOf(1, 5), numberOf(1, 55), shifts]).toEqual([3, 5, [[1, 3]]])
})

test('bounds stay valid until a timestamp is inserted out of order or before the latest bound', () => {
  const numbering = numberingOf()
  for (const ms of [35, 5]) numbering.bound(ms, new Uint16Array(3))
  const changes = (ms: number): boolean => {
    const { edition } = numbering
    numbering.numberOf(0, ms)
    return numbering.edition !== edition
  }
  expect([10, 34, 35, 47, 41, 41].map(changes)).toEqual([false, true, false, false, true, false])
})

test('the regular times are computed on demand', () => {
  const { table, reach } = regularTimes((place) => 10 * place)
  reach(20)
  expect(table).toEqual([0, 10, 20])
})

test('ranks fill 16 bits, and a clock that is years ahead takes only one', () => {
  const { numberOf, boundOf } = numberingOf()
  expect([numberOf(1, 1e7), boundOf(0, 1e7), numberOf(0, 655_320)]).toEqual([2, 65_535, 65_534])
  expect(() => numberOf(0, 655_330)).toThrow(RangeError)
})
