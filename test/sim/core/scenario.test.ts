import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type Action,
  MAXIMUM_ACTIONS,
  readAction,
  readScenario,
  withAction,
  withoutDefaults,
} from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { CASES } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { cases } from '../../support/scenarios.ts'

const errorOf = (raw: unknown) => {
  const read = readScenario(raw, WORKER_REGISTRY)
  return read.ok ? null : read.error
}
const codeOf = (raw: unknown) => errorOf(raw)?.code ?? null

describe('reading a scenario', () => {
  test('fills an empty one with defaults, which never change for version 1', () => {
    expect(readScenario({}, WORKER_REGISTRY)).toEqual({
      ok: true,
      value: {
        version: 1,
        protocol: 'timestamps',
        nodes: 12,
        seed: 7,
        actions: [],
        params: {
          spread: 'gossip',
          exchange: 'push',
          fanout: 1,
          tFailMs: 5000,
          tCleanupMs: 10_000,
          maxFutureMs: 0,
          snapshot: false,
          topology: 'full',
          roundMs: 250,
          ticksPerRound: 10,
          stagger: false,
          latencyMinTicks: 3,
          latencyMaxTicks: 8,
          seeds: 3,
        },
      },
    })
  })

  test('rejects input that is not a scenario', () => {
    for (const raw of [null, undefined, 3, 'x', [], true]) expect(codeOf(raw)).toBe('not-a-scenario')
    expect(codeOf({ params: [] })).toBe('not-a-scenario')
    expect(codeOf({ params: null })).toBe('not-a-scenario')
    expect(codeOf({ actions: {} })).toBe('not-a-scenario')
    expect(errorOf({ node: 3 })).toEqual({ code: 'unknown-key', values: { name: 'node' } })
    expect(codeOf({ version: 2 })).toBe('unknown-version')
    expect(errorOf({ protocol: 'paxos' })).toEqual({ code: 'unknown-protocol', values: { value: 'paxos' } })
  })

  test('rejects too many nodes before allocating anything', () => {
    expect(errorOf({ nodes: 1e9 })).toEqual({
      code: 'out-of-range',
      values: { name: 'nodes', value: 1e9, minimum: 1, maximum: 256 },
    })
    expect(readScenario({ nodes: 4096 }, LOCAL_REGISTRY).ok).toBe(true)
    expect(readScenario({ nodes: 4097 }, LOCAL_REGISTRY).ok).toBe(false)
    for (const nodes of [0, -3, 1.5, '12', null]) expect(codeOf({ nodes })).not.toBe(null)
  })

  test('accepts a script and rejects an invalid code field', () => {
    const read = readScenario({ nodes: 6, code: { text: 'let x = 1', members: '4,0-2' } }, WORKER_REGISTRY)
    expect(read.ok && read.value.code).toEqual({ text: 'let x = 1', members: '0-2,4' })
    for (const code of [null, 'let x = 1', {}, { text: 3 }, [], { text: 'x'.repeat(20_001) }])
      expect(codeOf({ code }), String(code)).toBe('not-a-scenario')
    expect(codeOf({ code: { text: '', members: '12' } })).toBe(null)
    expect(codeOf({ code: { text: '', members: 'all' } })).toBe('not-members')
    expect(codeOf({ code: { text: '', language: 'Go' } })).toBe('unknown-parameter')
  })

  test('rejects a seed that is not a 32-bit integer', () => {
    for (const seed of [-1, 4294967296, 0.5, 'a']) expect(codeOf({ seed })).not.toBe(null)
    for (const seed of [0, 4294967295]) expect(codeOf({ seed })).toBe(null)
  })

  test('rejects contradictory parameters', () => {
    expect(codeOf({ params: { fanout: -1 } })).toBe('out-of-range')
    expect(codeOf({ params: { tFailMs: 5000, tCleanupMs: 4999 } })).toBe('out-of-order')
    expect(codeOf({ params: { latencyMinTicks: 5, latencyMaxTicks: 4 } })).toBe('out-of-order')
    expect(codeOf({ params: { tFailMs: 5000, tCleanupMs: 5000 } })).toBe(null)
  })

  test('is not fooled by Object.prototype names', () => {
    for (const text of [
      '{"params":{"__proto__":{"fanout":3}}}',
      '{"params":{"constructor":3}}',
      '{"__proto__":{"nodes":3}}',
      '{"protocol":"__proto__"}',
      '{"actions":[{"at":1,"kind":"kill","node":1,"__proto__":{"x":1}}]}',
      '{"actions":[{"at":1,"kind":"toString"}]}',
    ])
      expect(codeOf(JSON.parse(text)), text).not.toBe(null)
    expect(Object.keys(Object.prototype)).toEqual([])
    expect(({} as { fanout?: number }).fanout).toBe(undefined)
  })

  test('calls no methods of untrusted input', () => {
    const trap = { toString: 1, valueOf: 1 }
    for (const raw of [{ version: trap }, { protocol: trap }, { actions: [{ kind: trap }] }])
      expect(codeOf(JSON.parse(JSON.stringify(raw)))).toMatch(/^unknown-/)
  })

  test('never throws, whatever the input', async () => {
    const keys = fc.constantFrom('version', 'protocol', 'nodes', 'seed', 'params', 'actions', '__proto__')
    const raws = fc.oneof(fc.jsonValue(), fc.dictionary(keys, fc.jsonValue()))
    await fc.assert(
      fc.property(raws, (raw) => {
        expect(typeof readScenario(raw, LOCAL_REGISTRY).ok).toBe('boolean')
      }),
      { numRuns: CASES.plain },
    )
  })

  test('round-trips, with or without defaults', async () => {
    await fc.assert(
      fc.property(cases(), ({ scenario }) => {
        for (const form of [scenario, withoutDefaults(scenario, LOCAL_REGISTRY)]) {
          const again = readScenario(JSON.parse(JSON.stringify(form)), LOCAL_REGISTRY)
          expect(again).toEqual({ ok: true, value: scenario })
        }
      }),
      { numRuns: CASES.plain },
    )
  })
})

test('a scenario of an earlier rules edition is refused until it has been migrated', () => {
  expect(errorOf({ rules: 8 })).toMatchObject({ code: 'out-of-range', values: { name: 'rules' } })
})

test('a scenario with an unknown protocol is left unchanged', () => {
  const strange = { ...scenarioOf({}), protocol: 'none' }
  expect(withoutDefaults(strange, WORKER_REGISTRY)).toBe(strange)
})

test('omitting defaults keeps the targets of actions', () => {
  const freeze = { at: 5, kind: 'freeze', node: 0 }
  const given = { version: 1, protocol: 'timestamps', nodes: 12, seed: 7, params: { fanout: 2 } }
  expect(withoutDefaults(scenarioOf({ ...given, actions: [freeze] }), LOCAL_REGISTRY)).toEqual({
    ...given,
    params: { fanout: 2, tFailMs: 5000 },
    actions: [freeze],
  })
  expect(Object.keys(withoutDefaults(scenarioOf(given), LOCAL_REGISTRY))).not.toContain('actions')
})

describe('reading actions', () => {
  const kill = { at: 5, kind: 'kill', node: 3 }

  test('sorts them by tick, keeping the order within a tick', () => {
    const actions = [
      { at: 9, kind: 'kill', node: 1 },
      { at: 5, kind: 'kill', node: 2 },
      { at: 5, kind: 'restart', node: 2 },
    ]
    expect(scenarioOf({ actions }).actions.map(({ kind, node }) => `${kind} ${node}`)).toEqual([
      'kill 2',
      'restart 2',
      'kill 1',
    ])
    expect(withAction(scenarioOf({ actions }), kill).actions.map(({ node }) => node)).toEqual([2, 2, 3, 1])
  })

  test('rejects invalid actions', () => {
    const codes = [
      [{ ...kill, node: 12 }, 'out-of-range'],
      [{ ...kill, node: -1 }, 'out-of-range'],
      [{ ...kill, node: '3' }, 'not-a-number'],
      [{ ...kill, at: -1 }, 'out-of-range'],
      [{ ...kill, at: 2147483647 }, 'out-of-range'],
      [{ ...kill, at: 1.5 }, 'not-whole'],
      [{ ...kill, kind: 'explode' }, 'unknown-action'],
      [{ ...kill, force: 3 }, 'unknown-parameter'],
      [{ at: 5, kind: 'kill' }, 'missing'],
      [{ kind: 'kill', node: 3 }, 'not-a-number'],
      [7, 'unknown-action'],
      [null, 'unknown-action'],
    ] as const
    for (const [action, code] of codes)
      expect(codeOf({ actions: [action] }), JSON.stringify(action)).toBe(code)
  })

  test('names the conflicting fields', () => {
    const cut = { at: 5, kind: 'cut', from: 1, to: 1 }
    const latency = { at: 5, kind: 'latency', minTicks: 9, maxTicks: 5 }
    expect(errorOf({ actions: [cut] })).toEqual({ code: 'to-itself', values: { name: 'from' } })
    expect(errorOf({ actions: [latency] })).toEqual({
      code: 'out-of-order',
      values: { low: 'minTicks', high: 'maxTicks' },
    })
    expect(
      codeOf({
        actions: [
          { ...cut, to: 2 },
          { ...latency, minTicks: 5 },
        ],
      }),
    ).toBe(null)
  })

  test('defaults the tick to now', () => {
    const { faults } = WORKER_REGISTRY
    expect(readAction({ kind: 'kill', node: 3 }, { faults, nodes: 12, now: 77 })).toEqual({
      ok: true,
      value: { at: 77, kind: 'kill', node: 3 },
    })
  })

  test('accepts any tick but the last, and names the first missing field', () => {
    expect(codeOf({ actions: [{ ...kill, at: 2147483646 }] })).toBe(null)
    expect(errorOf({ actions: [{ at: 5, kind: 'cut' }] })).toEqual({
      code: 'missing',
      values: { name: 'from' },
    })
    expect(errorOf({ first: 1, second: 2 })).toEqual({ code: 'unknown-key', values: { name: 'first' } })
  })

  test('requires a target, whether a member, a member set or a message', () => {
    for (const [kind, name] of [
      ['kill', 'node'],
      ['partition', 'members'],
      ['drop', 'from'],
    ])
      expect(errorOf({ actions: [{ at: 5, kind }] })).toEqual({ code: 'missing', values: { name } })
    expect(errorOf({ actions: [{ at: 5, kind: 'drop', from: 1 }] })).toEqual({
      code: 'missing',
      values: { name: 'seq' },
    })
  })

  test('lets only the next node join, and only if there is room', () => {
    const read = (node: number, maxNodes?: number) => {
      const join = { at: 5, kind: 'join', node, through: 0 }
      const context = { faults: WORKER_REGISTRY.faults, nodes: 12, ...(maxNodes && { maxNodes }) }
      return readAction(join, context).ok
    }
    expect([read(11), read(12), read(12, 12), read(12, 13), read(13, 20)]).toEqual([
      true,
      false,
      false,
      true,
      false,
    ])
    const through = { at: 5, kind: 'join', node: 3, through: 12 }
    expect(readAction(through, { faults: WORKER_REGISTRY.faults, nodes: 12, maxNodes: 20 }).ok).toBe(false)
    const scenario = scenarioOf({ nodes: 12 })
    const nodesAfter = (action: { readonly kind: string; readonly node?: number }) =>
      withAction(scenario, { at: 5, ...action } as Action).nodes
    const after = [{ kind: 'join', node: 12 }, { kind: 'kill', node: 3 }, { kind: 'heal' }].map(nodesAfter)
    expect(after).toEqual([13, 12, 12])
  })

  test('rejects too many', () => {
    expect(MAXIMUM_ACTIONS).toBe(10_000)
    const most = Array.from({ length: MAXIMUM_ACTIONS }, () => kill)
    expect(codeOf({ actions: most })).toBe(null)
    expect(errorOf({ actions: [...most, kill] })).toEqual({
      code: 'too-many-actions',
      values: { value: MAXIMUM_ACTIONS + 1, maximum: MAXIMUM_ACTIONS },
    })
  })
})
