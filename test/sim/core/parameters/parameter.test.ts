import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { LOSS } from '../../../../src/sim/core/actions/steady-loss.ts'
import { formatMembers, inMemberSet, parseMembers } from '../../../../src/sim/core/members/member-set.ts'
import {
  memberSet,
  type Parameter,
  readParams,
  readValue,
  satisfiesParameters,
} from '../../../../src/sim/core/parameters/parameter.ts'
import { CASES } from '../../../support/cases.ts'

const declared: readonly Parameter[] = [
  { kind: 'number', name: 'fanout', unit: 'count', default: 1, minimum: 1, maximum: 64 },
  {
    kind: 'number',
    name: 'twice',
    unit: 'count',
    default: (earlier) => 2 * (earlier.fanout as number),
    minimum: 1,
    maximum: 200,
  },
  { kind: 'choice', name: 'exchange', choices: ['push', 'pull'], default: 'push' },
  { kind: 'switch', name: 'stagger', default: false },
]

const errorOf = (given: Record<string, unknown>) => {
  const read = readParams(declared, given)
  return read.ok ? null : [read.error.code, read.error.values]
}

describe('reading parameters', () => {
  test('fills in the defaults, including computed ones', () => {
    expect(readParams(declared, {})).toEqual({
      ok: true,
      value: { fanout: 1, twice: 2, exchange: 'push', stagger: false },
    })
    expect(readParams(declared, { fanout: 5, stagger: true })).toMatchObject({
      value: { fanout: 5, twice: 10, stagger: true },
    })
  })

  test('accepts both bounds and nothing beyond them', () => {
    expect(errorOf({ fanout: 1 })).toBe(null)
    expect(errorOf({ fanout: 64 })).toBe(null)
    const bounds = { name: 'fanout', minimum: 1, maximum: 64 }
    expect(errorOf({ fanout: 0 })).toEqual(['out-of-range', { ...bounds, value: 0 }])
    expect(errorOf({ fanout: -1 })).toEqual(['out-of-range', { ...bounds, value: -1 }])
    expect(errorOf({ fanout: 65 })).toEqual(['out-of-range', { ...bounds, value: 65 }])
    expect(errorOf({ fanout: Number.POSITIVE_INFINITY })?.[0]).toBe('out-of-range')
  })

  test('accepts every hundredth of a loss, even with a binary error, and nothing finer', () => {
    const all = Array.from({ length: 10_001 }, (_, hundredths) => hundredths)
    const computed = all.map((hundredths) => readValue(LOSS, (hundredths / 10_000) * 100))
    expect(computed).toEqual(all.map((hundredths) => ({ ok: true, value: hundredths / 100 })))
    for (const value of [0.005, 0.125, 99.999, 1e-20])
      expect(readValue(LOSS, value)).toEqual({
        ok: false,
        error: { code: 'too-fine', values: { name: 'loss', value, step: 0.01 } },
      })
  })

  test('reports a value of the wrong type', () => {
    expect(errorOf({ fanout: 1.5 })).toEqual(['not-whole', { name: 'fanout', value: 1.5 }])
    for (const wrong of ['1', null, Number.NaN, [1], {}, true])
      expect(errorOf({ fanout: wrong })).toEqual(['not-a-number', { name: 'fanout' }])
    for (const wrong of ['gossip', '', 0, null, ['push']])
      expect(errorOf({ exchange: wrong })).toEqual([
        'not-a-choice',
        { name: 'exchange', choices: 'push, pull' },
      ])
    for (const wrong of [0, 1, 'true', null])
      expect(errorOf({ stagger: wrong })).toEqual(['not-a-switch', { name: 'stagger' }])
  })

  test('rejects undeclared parameters and Object.prototype names', () => {
    for (const text of ['{"speed":1}', '{"__proto__":{"fanout":9}}', '{"constructor":1}', '{"toString":1}'])
      expect(errorOf(JSON.parse(text))?.[0]).toBe('unknown-parameter')
    expect(readParams(declared, Object.create({ fanout: 9 }))).toMatchObject({ value: { fanout: 1 } })
    expect(errorOf({ fanout: 2, speed: 1, colour: 2 })?.[1], 'the first is named').toEqual({
      name: 'speed',
    })
  })

  test('tells whether values satisfy a list of declarations', () => {
    const params = { fanout: 3, twice: 6, exchange: 'pull', stagger: false }
    expect(satisfiesParameters(params, declared)).toBe(true)
    expect(satisfiesParameters({ ...params, exchange: 'post' }, declared)).toBe(false)
  })
})

describe('a member set', () => {
  const side = { kind: 'members', name: 'side', default: '', nodes: 12, proper: true } as const
  const all = { ...side, proper: false }
  const read = (parameter: Parameter, value: unknown) => {
    const result = readValue(parameter, value)
    return result.ok ? result.value : result.error.code
  }

  test('is formatted in numeric order', () => {
    expect(formatMembers([10, 2, 9, 2, 1])).toBe('1,2,9,10')
    expect(formatMembers([])).toBe('')
    expect(parseMembers('4-9,2-6,0,5-5', 12)).toEqual([0, 2, 3, 4, 5, 6, 7, 8, 9])
    expect(parseMembers('0-9,2-3,5', 12)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
  })

  test('is normalised to its canonical form', () => {
    expect(
      ['3', '0,1', '1,0', ' 2 , 4-6', '0-2', '5,4,3,3', '7-9,0-3'].map((text) => read(side, text)),
    ).toEqual(['3', '0,1', '0,1', '2,4-6', '0-2', '3-5', '0-3,7-9'])
  })

  test('must be well formed and name existing members', () => {
    for (const text of [
      '12',
      '0-12',
      '3-1',
      '-1',
      '1.5',
      'n3',
      '1,,2',
      '0x1',
      '1e3',
      '123456',
      3,
      null,
      ['1'],
      {},
    ])
      expect(read(side, text), String(text)).toBe('not-members')
  })

  test('accepts no members until the cluster size is set', () => {
    const values = { name: 'side', maximum: 11 }
    expect(readValue(side, '12')).toEqual({ ok: false, error: { code: 'not-members', values } })
    expect(read(memberSet('side'), '0')).toBe('not-members')
  })

  test('rejects an overlong string', () => {
    expect(['3'.padEnd(100_000), '3'.padEnd(100_001)].map((text) => read(side, text))).toEqual([
      '3',
      'not-members',
    ])
  })

  test('can be required to be a proper subset', () => {
    for (const text of ['', '0-11', ' ']) expect(read(side, text)).toBe('not-some')
    for (const text of ['', '0-11']) expect(read(all, text)).toBe('')
  })

  test('round-trips and answers membership queries', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(40), { minLength: 1 }), (members) => {
        const text = formatMembers(members)
        expect(parseMembers(text, 41)).toEqual([...members].sort((a, b) => a - b))
        for (let member = 0; member <= 41; member++)
          expect(inMemberSet(text, member)).toBe(members.includes(member))
      }),
      { numRuns: CASES.plain },
    )
    expect([inMemberSet('', 3), inMemberSet('0-2', 3)]).toEqual([true, false])
  })

  test('accepts duplicates and any order', () => {
    expect(parseMembers('7,3-5, 4-6,0,0-1,3', 9)).toEqual([0, 1, 3, 4, 5, 6, 7])
    const bomb = Array(11_000).fill('0-16382').join(',')
    expect(parseMembers(bomb, 16_384)).toHaveLength(16_383)
  })
})
