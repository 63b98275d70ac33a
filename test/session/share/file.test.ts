import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { rootBranch } from '../../../src/session/branches.ts'
import { parseRunFile, type SavedRun, serializeRunFile } from '../../../src/session/share/file.ts'
import { RULES_EDITION } from '../../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { CASES, slowTest } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { savedText } from '../../support/saved.ts'
import { cases } from '../../support/scenarios.ts'

describe('a saved file', () => {
  test('round-trips for any scenario', async () => {
    await fc.assert(
      fc.property(cases(), fc.nat(5000), ({ scenario }, tick) => {
        const two = { ...rootBranch(1, scenario), parent: 0, name: 'two', change: 'removal' } as const
        const branches = [rootBranch(0, scenario), two]
        const saved = {
          scenario,
          tick,
          viewState: {
            view: 'graph',
            observer: 0,
            muted: ['stale'],
            followed: { member: scenario.nodes - 1, stamp: 500 },
          },
          digest: null,
          rules: RULES_EDITION,
          branches,
          branch: 1,
        }
        expect(parseRunFile(savedText(saved), LOCAL_REGISTRY)).toEqual({ ok: true, value: saved })
      }),
      { numRuns: CASES.plain },
    )
  })

  test('restores its branches to their positions, however far', () => {
    const scenario = scenarioOf({})
    const left = (cursorTick: number, seenTick: number) => {
      const branches = [{ ...rootBranch(0, scenario), cursorTick, seenTick }]
      const saved = { scenario, tick: cursorTick, viewState: {}, digest: null, branches, branch: 0 }
      return parseRunFile(savedText(saved), LOCAL_REGISTRY)
    }
    expect(left(1_000_000, 2_000_000)).toMatchObject({
      value: { tick: 1_000_000, branches: [{ cursorTick: 1_000_000, seenTick: 2_000_000 }] },
    })
    expect(left(11_000_000, 12_000_000)).toMatchObject({
      value: { tick: 10_000_000, branches: [{ cursorTick: 10_000_000, seenTick: 10_000_000 }] },
    })
  })

  slowTest('is rejected before writing if it would be too long to open, for any number of branches', () => {
    const actions = Array.from({ length: 1000 }, (_, at) => ({ at, kind: 'kill', node: 1 }))
    const scenario = scenarioOf({ actions })
    const withBranches = (count: number): SavedRun => ({
      scenario,
      tick: 0,
      viewState: {},
      digest: null,
      branch: 0,
      branches: Array.from({ length: count }, (_, id) => rootBranch(id, scenario)),
    })
    const lengths = [1, 2].map((count) => savedText(withBranches(count)).length)
    const [one, two] = lengths as [number, number]
    // The 2 allows for branch numbers with more digits.
    const fit = Math.floor((20_000_000 - one) / (two - one + 2))
    const longest = savedText(withBranches(fit))
    expect(longest.length).toBeGreaterThan(19_800_000)
    expect(serializeRunFile(withBranches(fit + 2))).toMatchObject({ error: { code: 'too-long-for-file' } })
    // A file of the maximum length opens; a longer one does not.
    const short = savedText(withBranches(1))
    expect(parseRunFile(short.padEnd(longest.length), LOCAL_REGISTRY).ok).toBe(true)
    expect(parseRunFile(short.padEnd(20_000_001), LOCAL_REGISTRY)).toMatchObject({
      error: { code: 'too-long' },
    })
  })

  slowTest('may have at most twenty million characters', () => {
    const scenario = scenarioOf({})
    const named = (length: number): SavedRun => ({
      scenario,
      tick: 0,
      viewState: {},
      digest: null,
      branch: 0,
      branches: [{ ...rootBranch(0, scenario), name: 'n'.repeat(length) }, rootBranch(1, scenario)],
    })
    const longest = 20_000_000 - savedText(named(0)).length
    expect(savedText(named(longest))).toHaveLength(20_000_000)
    expect(serializeRunFile(named(longest + 1))).toMatchObject({ error: { code: 'too-long-for-file' } })
  })

  test('keeps eighty characters of a name', () => {
    const scenario = scenarioOf({})
    const branches = [{ ...rootBranch(0, scenario), name: 'n'.repeat(81) }]
    const read = parseRunFile(
      savedText({ scenario, tick: 0, viewState: {}, digest: null, branches, branch: 0 }),
      LOCAL_REGISTRY,
    )
    expect(read).toMatchObject({ value: { branches: [{ name: 'n'.repeat(80) }] } })
  })

  test('that is invalid is rejected with the reason', () => {
    const codeOf = (text: string): string => {
      const read = parseRunFile(text, LOCAL_REGISTRY)
      return read.ok ? 'ok' : read.error.code
    }
    expect(codeOf('no json')).toBe('not-json')
    expect(codeOf('[]')).toBe('not-a-scenario')
    expect(codeOf('null')).toBe('not-a-scenario')
    expect(codeOf('{"format":"gossip-playground","version":2}')).toBe('unknown-version')
    expect(codeOf('{"format":"another","version":1}')).toBe('not-a-scenario')
    expect(codeOf('{"format":"gossip-playground","version":1,"scenario":{"nodes":1e9}}')).toBe('out-of-range')
    expect(codeOf(' '.repeat(20_000_001))).toBe('too-long')
  })

  const child = { scenario: {}, parent: 0, cause: { at: 3, kind: 'kill', node: 1 }, change: 'edit', id: 0 }
  const readBack = (change: object) => {
    const root = { id: 0, parent: null, cause: null, scenario: {} }
    const file = { format: 'gossip-playground', version: 1, scenario: {}, take: 0, takes: [root, child] }
    return parseRunFile(JSON.stringify({ ...file, ...change }), LOCAL_REGISTRY)
  }

  test('records each branch’s parent and position', () => {
    const left = { name: 7, cursorTick: 5, seenTick: 0 }
    const strange = { ...child, parent: 5, change: 'none', ...left }
    const read = readBack({ takes: [{ ...child, parent: null, cause: null }, child, strange], take: 1 })
    expect(read).toMatchObject({
      value: {
        branch: 1,
        branches: [
          { id: 0, parent: null, cause: null, cursorTick: 0, seenTick: 0 },
          { id: 1, parent: 0, cause: child.cause, change: 'edit' },
          { id: 2, parent: null, change: 'act', ...left, name: null },
        ],
      },
    })
  })

  test.each([
    ['not-a-scenario', { takes: 7 }],
    ['not-a-scenario', { takes: [7] }],
    ['not-a-scenario', { takes: [null] }],
    ['not-a-scenario', { take: 2 }],
    ['out-of-range', { takes: [{ ...child, scenario: { nodes: 1e9 } }] }],
    ['out-of-range', { scenario: { nodes: 1e9 } }],
    ['unknown-action', { takes: [{ ...child, cause: { kind: 'none' } }] }],
    ['too-many-branches', { takes: Array(1001).fill(child) }],
  ])('is rejected as %s if one of its branches is invalid', (code, change) => {
    expect(readBack(change)).toMatchObject({ ok: false, error: { code } })
  })

  test('never throws, whatever it contains', async () => {
    await fc.assert(
      fc.property(fc.json(), (text) => {
        expect(() => parseRunFile(text, LOCAL_REGISTRY)).not.toThrow()
      }),
      { numRuns: CASES.plain },
    )
  })
})
