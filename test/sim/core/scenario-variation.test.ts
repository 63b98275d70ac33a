import { describe, expect, test } from 'vitest'
import type { Fault } from '../../../src/sim/core/actions/fault.ts'
import { rescaleAction, withPreset, withValue } from '../../../src/sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'

const written = { protocol: 'swim', nodes: 5, params: { dialect: 'serf', roundMs: 500, seeds: 2 } }

describe('a scenario with one thing changed', () => {
  test('is otherwise unchanged', () => {
    expect(withValue(written, 'nodes', 9)).toEqual({ ...written, nodes: 9 })
    expect(withValue(written, 'seed', 9)).toEqual({ ...written, seed: 9 })
    expect(withValue(written, 'roundMs', 9)).toEqual({
      ...written,
      params: { ...written.params, roundMs: 9 },
    })
    expect(withValue({}, 'roundMs', 9)).toEqual({ params: { roundMs: 9 } })
  })

  test('keeps only the shared parameters when the protocol changes', () => {
    expect(withValue(written, 'protocol', 'phi')).toEqual({
      ...written,
      protocol: 'phi',
      params: { roundMs: 500, seeds: 2 },
    })
  })

  test('gets a different steady loss', () => {
    const killed = { at: 5, kind: 'kill', node: 1 }
    const lossy = { at: 0, kind: 'loss', percent: 10 }
    expect(withValue({ actions: [killed] }, 'loss', 10)).toEqual({ actions: [lossy, killed] })
    expect(withValue({}, 'loss', 10)).toEqual({ actions: [lossy] })
  })

  test('has the parameters of a preset of its protocol, and no others', () => {
    const { params } = withPreset(written, 'wan', LOCAL_REGISTRY) ?? {}
    expect(params).toEqual(
      LOCAL_REGISTRY.protocols
        .find(({ name }) => name === 'swim')
        ?.presets?.find(({ name }) => name === 'wan')?.params,
    )
    expect(withPreset({ ...written, protocol: 'timestamps' }, 'wan', LOCAL_REGISTRY)).toBeNull()
    expect(withPreset({ protocol: 'redis' }, 'impatient', LOCAL_REGISTRY)).toEqual({
      protocol: 'redis',
      params: { nodeTimeoutMs: 2000 },
    })
  })
})

test('a rescaled action keeps its time and duration, to the nearest tick', () => {
  const frozen = { at: 25, kind: 'freeze', node: 3, forTicks: 41 }
  const freeze = LOCAL_REGISTRY.faults.find(({ kind }) => kind === 'freeze') as Fault
  expect(rescaleAction(frozen, freeze, 0.5)).toEqual({
    at: 13,
    kind: 'freeze',
    node: 3,
    forTicks: 21,
  })
})
