import { expect, test } from 'vitest'
import { recommendTimeout, type SettingResult } from '../../../../src/app/experiments/timeout/advice.ts'
import { SYSTEMS } from '../../../../src/app/experiments/timeout/systems.ts'

const weighed = (cell: number, noticedMs: number, falseDeaths: number, high: number): SettingResult => {
  const [system] = SYSTEMS
  if (system === undefined) throw new Error('there is no system')
  const noticed = { runs: 20, noticedMs, fromMs: 0, toMs: 0 }
  return { system, value: cell, cell, ...noticed, falseDeaths, low: 0, high, bytes: 0 }
}

test('with few runs, recommends the fastest setting without a false positive and says how many more are needed', () => {
  const settings = [weighed(0, 4000, 3, 9), weighed(1, 9000, 0, 4.6), weighed(2, 7000, 0, 4.6)]
  const advice = recommendTimeout(settings, 3)
  expect(advice?.quickest?.cell).toBe(2)
  expect(advice?.goal).toBe(1)
  // 3 runs allow 4.6, so 14 allow less than 1.
  expect(advice?.moreRuns).toBe(11)
})

test('a bound of several false positives a day is not worth more runs', () => {
  expect(recommendTimeout([weighed(0, 4000, 0, 31)], 3)).toMatchObject({ goal: 1, moreRuns: 90 })
})

test('if every setting had false positives, names the one with the fewest and promises no bound', () => {
  const advice = recommendTimeout([weighed(0, 4000, 3, 9), weighed(1, 9000, 0.5, 2)], 20)
  expect(advice).toMatchObject({ quickest: null, calmest: { cell: 1 }, moreRuns: 0 })
})

test('never asks for thousands of runs, and gives no advice before the first', () => {
  expect(recommendTimeout([weighed(0, 4000, 0, 0.99)], 200)?.moreRuns).toBe(0)
  expect(recommendTimeout([], 20)).toBeNull()
})

test('recommends nothing while a setting has only one run', () => {
  const once = { ...weighed(1, 4000, 0, 90), runs: 1 }
  expect(recommendTimeout([weighed(0, 9000, 0, 4.6), once], 20)).toBeNull()
})

test('recommends the default as long as it had no false positive either', () => {
  const [eager, shipped, slow] = [
    weighed(2, 7000, 0, 1.4),
    weighed(4, 11_600, 0, 1.4),
    weighed(8, 20_800, 0, 1.4),
  ]
  expect(recommendTimeout([eager, shipped, slow], 20)).toMatchObject({
    quickest: eager,
    shipped,
    named: shipped,
  })
  const failing = { ...shipped, falseDeaths: 2 }
  expect(recommendTimeout([eager, failing, slow], 20)).toMatchObject({ shipped: null, named: eager })
  expect(recommendTimeout([shipped, slow], 20)).toMatchObject({
    quickest: shipped,
    shipped: null,
    named: shipped,
  })
})
