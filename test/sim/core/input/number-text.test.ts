import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { LOSS } from '../../../../src/sim/core/actions/steady-loss.ts'
import { parseNumberList } from '../../../../src/sim/core/input/number-list.ts'
import { type NumberSpec, parseNumber } from '../../../../src/sim/core/input/number-text.ts'
import { CASES } from '../../../support/cases.ts'

const timeBase = { roundMs: 250, ticksPerRound: 10 }
const COUNT: NumberSpec = { minimum: 0, maximum: 10_000 }
const MS: NumberSpec = { unit: 'ms', minimum: 1, maximum: 600_000, timeBase }
const ROUNDS: NumberSpec = { unit: 'rounds', fractional: true, timeBase }
const PERCENT: NumberSpec = { unit: 'percent', minimum: 0, maximum: 100 }

describe('three decimals are never taken for thousands', () => {
  const ANSWER: NumberSpec = { minimum: 0, maximum: 1_000_000, decimals: 3 }
  const SECONDS: NumberSpec = { ...MS, bareUnit: 's', maximum: 1e9 }

  test.each([
    ['1.775', ANSWER, [1.775, 1775]],
    ['2,500', ANSWER, [2.5, 2500]],
    ['１２。３４５', ANSWER, [12.345, 12_345]],
    ['1.775', SECONDS, [1775, 1_775_000]],
    ['1.775', ROUNDS, [1.775, 1775]],
  ])('%s in %j is a question', (text, spec, values) => {
    expect(parseNumber(text, spec)).toEqual({ kind: 'ambiguous', values })
  })

  test.each([
    ['1.775', { ...ANSWER, maximum: 10 }, 1.775],
    ['1.775', LOSS, 1.775],
    ['1.234 rounds', MS, 308.5],
    ['1.234 s', { unit: 'ticks', timeBase }, 49.36],
  ])('%s in %j is %d, even if that is too fine', (text, spec, value) => {
    expect(parseNumber(text, spec)).toEqual({ kind: 'value', value })
  })
})

describe('a number', () => {
  // biome-ignore format: a table.
  const clear: readonly (readonly [NumberSpec, Readonly<Record<string, number>>])[] = [
    [MS, { '5s': 5000, '5 S': 5000, '500 ms': 500, '2 min': 120_000, '2 mins.': 120_000, '1.1s': 1100 }],
    [MS, { '1,5 seconds': 1500, '.5s': 500, '1m30s': 90_000, '1 min 30 s': 90_000, '1.250s': 1250 }],
    [MS, { '5秒': 5000, '５００毫秒': 500, '1分30秒': 90_000, '2 分钟': 120_000, '1。5秒': 1500 }],
    [MS, { '8 rounds': 2000, '8轮': 2000, '4 ticks': 100, '5,000': 5000, '5,000 ms': 5000, '1.500': 1500 }],
    [MS, { '5 000': 5000, '5\u202f000': 5000, '5’000': 5000, '5_000': 5000, '\u200e5000\n': 5000 }],
    [COUNT, { '１６': 16, '1e3': 1000, '+7': 7, '10k': 10_000, '1万': 10_000, '12 nodes': 12, '007': 7, '5.': 5 }],
    [ROUNDS, { '0,25': 0.25, '0.125': 0.125, '0,125': 0.125, '1s': 4, '1.234,5': 1234.5, '1,234.5': 1234.5 }],
    [PERCENT, { '5%': 5, '5 ％': 5, '50‰': 5, '5.000': 5 }],
    [{}, { '1.234.567': 1_234_567, '1,234,567': 1_234_567, '12,34,567': 1_234_567, '−6 000': -6000, '-0': 0 }],
    [{ unit: 'member' }, { n3: 3, N12: 12, 'node 3': 3 }],
    [ROUNDS, { '٨': 8, '۹': 9, '७': 7, '٢٫٥': 2.5, '١٬٢٠٠': 1200 }],
    // Neither rounded nor clamped.
    [COUNT, { '2.5': 2.5, '2,5': 2.5, '-1': -1, '50,000': 50_000 }],
    [MS, { '1,5': 1.5, '1h': 3_600_000, '500us': 0.5 }],
  ]
  test.each(clear.flatMap(([spec, cases]) => Object.entries(cases).map((one) => [...one, spec] as const)))(
    '%j is %d',
    (text, value, spec) => expect(parseNumber(text, spec)).toEqual({ kind: 'value', value }),
  )

  test.each([
    ['6.000', MS, [6, 6000]],
    ['1,500', ROUNDS, [1.5, 1500]],
    ['1.500', ROUNDS, [1.5, 1500]],
    ['1,500 s', MS, [1500, 1_500_000]],
  ])('%j is ambiguous', (text, spec, values) => {
    expect(parseNumber(text, spec)).toEqual({ kind: 'ambiguous', values })
  })

  test('in a unit that does not convert names the unit', () => {
    expect(parseNumber('5s', COUNT)).toEqual({ kind: 'wrong-unit', unit: 's' })
    expect(parseNumber('5%', MS)).toEqual({ kind: 'wrong-unit', unit: '%' })
    expect(parseNumber('8 rounds', { unit: 'ms' })).toEqual({ kind: 'wrong-unit', unit: 'rounds' })
    expect(parseNumber('5 constructor', MS)).toEqual({ kind: 'wrong-unit', unit: 'constructor' })
  })

  const invalid = [
    'x',
    '-',
    '.',
    '1.2.3',
    '1,23,4',
    '8 16',
    '1-2',
    '0x10',
    '10²',
    '1e999',
    '1s2s',
    '1m30',
    'n3',
  ]
  test.each([...invalid, 'Infinity', '--1', '1/2', '1:30', '9'.repeat(2000)])('%j is invalid', (text) => {
    expect(parseNumber(text, MS)).toEqual({ kind: 'invalid' })
  })

  test('is empty if it is only spaces', () => {
    expect(parseNumber(' \u3000')).toEqual({ kind: 'empty' })
  })

  test('in any country’s notation is read correctly, or is one of the choices', async () => {
    const tags = fc.constantFrom('en', 'de', 'fr', 'de-CH', 'en-IN', 'sv', 'zh-u-nu-fullwide')
    const hundredths = fc.integer({ min: -1e10, max: 1e10 })
    const check = (tag: string, amount: number, fractional: boolean): void => {
      const value = fractional ? amount / 100 : amount
      const reading = parseNumber(new Intl.NumberFormat(tag).format(value), { fractional })
      if (reading.kind === 'ambiguous') expect(reading.values).toContain(value)
      else expect(reading).toEqual({ kind: 'value', value })
    }
    await fc.assert(fc.property(tags, hundredths, fc.boolean(), check), { numRuns: CASES.plain })
  })
})

describe('a list', () => {
  test.each([
    [' 8, 16;32、64 ', COUNT, [8, 16, 32, 64]],
    ['８ １６', COUNT, [8, 16]],
    ['８，１６', COUNT, [8, 16]],
    ['8,16,32', COUNT, [8, 16, 32]],
    ['8,16 32', COUNT, [8, 16, 32]],
    ['64 128 256', COUNT, [64, 128, 256]],
    ['100,200,300', COUNT, [100, 200, 300]],
    ['5% 10%', PERCENT, [5, 10]],
    ['5 %, 10 %', PERCENT, [5, 10]],
    ['0,5,10%', PERCENT, [0, 5, 10]],
    ['5,000', MS, [5000]],
    ['5,000 8,000', MS, [5000, 8000]],
    ['5,000, 8,000', MS, [5000, 8000]],
    ['5,000,8,000', MS, [5000, 8000]],
    ['1,500 2,500', MS, [1500, 2500]],
    ['250 500 1 000 1 500', MS, [250, 500, 1000, 1500]],
    ['1 500; 2 500', MS, [1500, 2500]],
    ['500 ms 1,5 s 1m30s', MS, [500, 1500, 90_000]],
    ['1秒、2秒', MS, [1000, 2000]],
    ['10 20 … 50', COUNT, [10, 20, 30, 40, 50]],
    ['0 5...17', COUNT, [0, 5, 10, 15, 17]],
    ['8, 16, 32, …, 256', COUNT, [8, 16, 32, 64, 128, 256]],
    ['2 4 6 … 12', COUNT, [2, 4, 6, 8, 10, 12]],
    ['1 2 … 4 8 16 … 64', COUNT, [1, 2, 3, 4, 8, 16, 32, 64]],
    ['1s 2s … 4s', MS, [1000, 2000, 3000, 4000]],
    // Neither rounded nor clamped.
    ['2.5 50,000', COUNT, [2.5, 50_000]],
    ['8,16,20000', COUNT, [8, 16, 20_000]],
    ['0.5%, 1%, 2%', LOSS, [0.5, 1, 2]],
    ['0,05 0,5 2,5', LOSS, [0.05, 0.5, 2.5]],
    ['0,10,20', LOSS, [0, 10, 20]],
    ['0.1 0.2 … 0.8', LOSS, [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]],
    ['0.01 0.03 0.09 … 0.81', LOSS, [0.01, 0.03, 0.09, 0.27, 0.81]],
  ])('%j is read', (text, spec, value) => {
    expect(parseNumberList(text, spec)).toEqual({ kind: 'value', value })
  })

  test.each([
    ['5.000 8.000', '5 8 | 5000 8000'],
    ['100,200', '100200 | 100 200'],
    ['1 2 5 s', '1 2 5000 | 1000 2000 5000'],
  ])('%j is ambiguous', (text, choices) => {
    const values = choices.split(' | ').map((list) => list.split(' ').map(Number))
    expect(parseNumberList(text, MS)).toEqual({ kind: 'ambiguous', values })
  })

  test.each(['x 8', '…', '8 … 16', '8 16 …', '8 8 … 16', '16 8 … 32', '8 16 … 4', '1 2 … 1e12'])(
    '%j is invalid',
    (text) => expect(parseNumberList(text, COUNT)).toEqual({ kind: 'invalid' }),
  )

  test('reports a wrong unit, and no numbers', () => {
    expect(parseNumberList('8 16s', COUNT)).toEqual({ kind: 'wrong-unit', unit: 's' })
    expect(parseNumberList(' , ')).toEqual({ kind: 'empty' })
  })
})

test('no text makes a parser throw or return a number that is not finite', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'00159 ,.;-…e%smk秒'), maxLength: 14 })
  const check = (text: string): void => {
    for (const reading of [parseNumber(text, MS), parseNumberList(text, MS)])
      expect(JSON.stringify(reading)).not.toContain('null')
  }
  await fc.assert(fc.property(texts, check), { numRuns: CASES.plain })
})

test('the digits of every decimal numbering system are read', () => {
  const texts = Intl.supportedValuesOf('numberingSystem')
    .map((numberingSystem) => (1_234_567_890).toLocaleString('en', { numberingSystem, useGrouping: false }))
    .filter((text) => /^\p{Nd}+$/u.test(text))
  expect(texts.length).toBeGreaterThan(50)
  for (const text of texts) expect(parseNumber(text), text).toEqual({ kind: 'value', value: 1_234_567_890 })
})
