import { expect, test } from 'vitest'
import { withStoredPreset } from '../../src/migrations/former-defaults.ts'
import { readStoredScenario } from '../../src/migrations/scenarios.ts'
import { presetsOf } from '../../src/sim/core/scenario-variation.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'

test('the defaults of an earlier rules edition are written out', () => {
  const inEditions = (protocol, params, name) =>
    [1, 4, 5].map((rules) => {
      const read = readStoredScenario({ protocol, params }, WORKER_REGISTRY, rules)
      return read.ok && read.value.params[name]
    })
  expect(inEditions('swim', { awareness: true }, 'probeTimeoutMs')).toEqual([500, 400, 400])
  expect(inEditions('swim', { dialect: 'memberlist' }, 'probeTimeoutMs')).toEqual([500, 400, 500])
  expect(inEditions('swim', { dialect: 'memberlist' }, 'reapLeft')).toEqual([false, false, true])
  expect(inEditions('swim', { dialect: 'serf' }, 'coordinates')).toEqual([false, false, true])
  expect(inEditions('phi', { carrier: 'direct' }, 'monitors')).toEqual([0, 0, 9])
})

test.each([
  ['swim', { dialect: 'serf' }, 'leftTimeoutMs', [0, 86_400_000]],
  ['phi', { form: 'cassandra' }, 'seedGossip', [false, true]],
  ['phi', { form: 'cassandra' }, 'digestExchange', [false, true]],
  ['phi', { form: 'chitchat' }, 'rememberRemoved', [false, true]],
  ['redis', {}, 'redisVersion', ['v7.0', 'v8']],
])('edition 6 changed a default of %s with %j: %s', (protocol, params, name, values) => {
  const valueIn = (rules, given) =>
    readStoredScenario({ protocol, params: given, rules }, WORKER_REGISTRY).value.params[name]
  expect([valueIn(5, params), valueIn(6, params)]).toEqual(values)
  expect(valueIn(5, { ...params, [name]: values[1] }), 'a value that is given').toBe(values[1])
})

test('edition 7 changed the φ presets, and no other', () => {
  for (const { name, protocol, params } of presetsOf(WORKER_REGISTRY.protocols)) {
    const paramsIn = (rules) =>
      withStoredPreset({ protocol: protocol.name, rules }, name, WORKER_REGISTRY).params
    const former = protocol.name === 'phi' && { ticksPerRound: 10, latencyMinTicks: 3, latencyMaxTicks: 8 }
    expect([paramsIn(6), paramsIn(7)]).toEqual([{ ...params, ...former }, params])
  }
})

test.each([
  [{ rules: 99 }, 'rules'],
  [{ rules: 'old' }, 'rules'],
  [{ rules: 4, protocol: 'swim', params: { roundMs: 'long' } }, 'roundMs'],
  [{ rules: 4, protocol: 'swim', params: { roundMs: -5 } }, 'roundMs'],
])('the error of %j names %s', (scenario, name) => {
  expect(readStoredScenario(scenario, WORKER_REGISTRY).error.values.name).toBe(name)
})
