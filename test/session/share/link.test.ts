import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { comparisonScenario, readComparison } from '../../../src/session/comparison/comparison.ts'
import { isRunFragment, readFragment, writeFragment, writeLink } from '../../../src/session/share/link.ts'
import { RULES_EDITION } from '../../../src/sim/core/records/digest.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { CASES } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { cases } from '../../support/scenarios.ts'
import { viewStateFrom } from '../../support/view-state.ts'

const read = (fragment: string) => readFragment(fragment, WORKER_REGISTRY)
const codeOf = (fragment: string) => {
  const result = read(fragment)
  return result.ok ? null : result.error.code
}
/** Returns the view state that a link opens with. */
const viewStateOf = (fragment: string) => {
  const result = read(fragment)
  if (!result.ok) throw new Error(result.error.code)
  return viewStateFrom(result.value.viewState)
}
const encode = (text: string) => `#run=${Buffer.from(text).toString('base64url')}`
const scenario = scenarioOf({})

describe('a link', () => {
  test('keeps a loss below 1%', () => {
    const lossy = scenarioOf({ actions: [{ at: 0, kind: 'loss', percent: 0.07 }] })
    const shared = { scenario: lossy, tick: 0, viewState: {}, digest: null, rules: RULES_EDITION }
    expect(read(writeFragment(shared, WORKER_REGISTRY))).toMatchObject({
      value: { scenario: { actions: [{ percent: 0.07 }] } },
    })
  })

  test('round-trips', async () => {
    const digest = fc.option(fc.stringMatching(/^[0-9a-f]{16}$/))
    const hidden = fc.subarray(['live', 'stale', 'down', 'message list', 'message ping-req'])
    const stamps = { member: fc.nat(255), stamp: fc.maxSafeInteger(), next: fc.constant(true as const) }
    const follows = fc.option(fc.record(stamps, { requiredKeys: ['member', 'stamp'] }))
    await fc.assert(
      fc.property(
        cases(),
        fc.nat(10_000_000),
        fc.boolean(),
        digest,
        follows,
        hidden,
        (one, tick, selects, hex, followed, muted) => {
          const shared = {
            scenario: one.scenario,
            tick,
            viewState: {
              selected: selects ? 0 : null,
              view: 'table',
              beside: selects ? 'graph' : null,
              pair: selects ? { observer: 0, subject: tick % one.scenario.nodes } : null,
              observer: selects ? null : tick % one.scenario.nodes,
              muted,
              followed: followed && { ...followed, member: followed.member % one.scenario.nodes },
            },
            digest: hex,
            // A link without a rules edition uses the defaults of the first.
            rules: RULES_EDITION,
          }
          const fragment = writeFragment(shared, WORKER_REGISTRY)
          expect(isRunFragment(fragment)).toBe(true)
          expect(fragment).toMatch(/^#run=[\w-]+$/)
          const { viewState, ...others } = shared
          expect(read(fragment)).toMatchObject({ ok: true, value: others })
          expect(viewStateOf(fragment)).toEqual(viewStateFrom(viewState))
        },
      ),
      { numRuns: CASES.plain },
    )
  })

  test('reaches as far as the API does, and drops the digest if clamped', () => {
    const digest = '0123456789abcdef'
    const at = (tick: unknown) => read(encode(JSON.stringify({ scenario: {}, tick, digest })))
    for (const tick of [0, 1_000_000, 2_345_678.5, 10_000_000])
      expect(at(tick)).toMatchObject({ value: { tick, digest } })
    expect(at(10_000_001)).toMatchObject({ value: { tick: 10_000_000, digest: null } })
    for (const tick of [-1, '70', null]) expect(at(tick)).toMatchObject({ value: { tick: 0, digest: null } })
  })

  test('from before stamps could be followed still opens', () => {
    expect(read(encode('{"scenario":{},"tick":40,"view":"graph"}'))).toMatchObject({
      value: { tick: 40, viewState: { view: 'graph' } },
    })
    expect(viewStateOf(encode('{"scenario":{},"followed":{"member":3,"stamp":750,"next":1}}'))).toEqual(
      viewStateFrom({ followed: { member: 3, stamp: 750 } }),
    )
  })

  test('of the default scenario is short', () => {
    const shared = { scenario, tick: 0, viewState: viewStateFrom({}), digest: null }
    const fragment = writeFragment(shared, WORKER_REGISTRY)
    expect(fragment.length).toBeLessThan(200)
    expect(Buffer.from(fragment.slice(5), 'base64url').toString()).not.toContain('null')
  })

  test('without a tick opens at the start', () => {
    expect(read(encode('{"scenario":{}}'))).toMatchObject({ value: { tick: 0 } })
  })

  test('is distinguished from the page’s other fragments', () => {
    for (const fragment of ['', '#', '#help', '#running', 'run=x'])
      expect(isRunFragment(fragment)).toBe(false)
  })
})

describe('a hostile link', () => {
  test('is rejected with an error and never throws', async () => {
    const units = fc.array(fc.nat(0xffff)).map((codes) => String.fromCharCode(...codes))
    const texts = fc.oneof(fc.string(), units, fc.base64String())
    await fc.assert(
      fc.property(texts, (text) => {
        expect(codeOf(`#run=${text}`)).not.toBe(null)
      }),
      { numRuns: CASES.plain },
    )
    const keys = fc.constantFrom('scenario', 'tick', 'selected', 'digest', '__proto__', 'version', 'nodes')
    const leaves = fc.oneof(fc.constantFrom(null, -1, 1e9, '', [], {}, true), fc.double(), fc.string())
    const values = fc.dictionary(keys, fc.oneof(leaves, fc.dictionary(keys, leaves)))
    await fc.assert(
      fc.property(values, (value) => {
        expect(typeof read(encode(JSON.stringify(value))).ok).toBe('boolean')
      }),
      { numRuns: CASES.plain },
    )
  })

  test('is rejected with the right reason', () => {
    expect(codeOf('#run=%%%')).toBe('link-cut-short')
    expect(codeOf(encode('{'))).toBe('link-cut-short')
    expect(codeOf(encode('3'))).toBe('link-damaged')
    expect(codeOf(`#run=${Buffer.from([0xff, 0xfe]).toString('base64url')}`)).toBe('link-damaged')
    expect(codeOf(`#run=${Buffer.from('{"scenario":{"\xff":1}}', 'latin1').toString('base64url')}`)).toBe(
      'link-damaged',
    )
    expect(codeOf(encode('{}'))).toBe('not-a-scenario')
    expect(codeOf(encode('{"scenario":{"nodes":1000000000}}'))).toBe('out-of-range')
    expect(codeOf(encode('{"scenario":{"params":{"__proto__":1}}}'))).toBe('unknown-parameter')
    expect(codeOf('#run='.padEnd(200_000, 'A'))).toBe('link-damaged')
    expect(codeOf('#run='.padEnd(200_001, 'A'))).toBe('too-long')
    expect(codeOf(encode('['.repeat(60_000)))).toBe('link-damaged')
  })

  test('cannot affect anything outside the scenario', () => {
    const odd = {
      scenario: {},
      tick: -5,
      selected: 12,
      view: '../x',
      beside: 'graph',
      pair: { observer: 1, subject: 12 },
      observer: 12,
      muted: ['live', 'live', '__proto__', 7, '<b>'],
      followed: { member: 12, stamp: 1 },
      digest: '<script>',
    }
    const oddLink = encode(JSON.stringify(odd))
    expect(read(oddLink)).toMatchObject({ ok: true, value: { scenario, tick: 0, digest: null } })
    expect(viewStateOf(oddLink)).toEqual(viewStateFrom({ muted: ['live'] }))
    const far = {
      scenario: {},
      tick: 1e12,
      selected: '0',
      beside: 7,
      pair: { observer: 1, subject: 2 },
      observer: -1,
      muted: Array(1000).fill('live'),
      followed: { member: 1, stamp: 0.5 },
      digest: 7,
    }
    const farLink = encode(JSON.stringify(far))
    expect(read(farLink)).toMatchObject({ value: { tick: 10_000_000 } })
    expect(read(encode(`{"scenario":{},"digest":["${'0'.repeat(16)}"]}`))).toMatchObject({
      value: { digest: null },
    })
    expect(viewStateOf(farLink)).toEqual(viewStateFrom({}))
  })
})

test.each([
  [6, { changes: [{ name: 'preset', value: 'pekko' }] }, [10, 3, 8]],
  [1, { name: 'preset', value: 'cassandra' }, [10, 3, 8]],
  [7, { changes: [{ name: 'preset', value: 'pekko' }] }, [100, 1, 1]],
])('a comparison with a preset keeps the network of edition %i', (rules, twin, expected) => {
  const link = writeLink('run', JSON.stringify({ scenario: { protocol: 'phi' }, rules, twin }))
  const { scenario, viewState } = read(link).value
  const comparison = readComparison(viewState.twin, WORKER_REGISTRY)
  const { params } = comparisonScenario(scenario, comparison, WORKER_REGISTRY).value
  expect([params.ticksPerRound, params.latencyMinTicks, params.latencyMaxTicks]).toEqual(expected)
})
