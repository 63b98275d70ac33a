import { expect, test } from 'vitest'
import { defaultSettings, presetParams, SYSTEMS } from '../../../src/features/experiments/advisor/systems.ts'
import type { Params } from '../../../src/sim/core/parameters/parameter.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { presetsOf } from '../../../src/sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY as registry } from '../../../src/sim/engine/registry.ts'
import { systemOf } from '../../../src/sim/protocols/registry.ts'

function nameOf(protocol: string, params: Params): string | null {
  const scenario = readScenario({ protocol, params }, registry)
  if (!scenario.ok) throw new Error(scenario.error.code)
  return systemOf(scenario.value)
}

test('each preset of a real system is called by its name, and no other is', () => {
  const named = presetsOf(registry.protocols)
    .map(({ name, protocol, params }) => [name, nameOf(protocol.name, params)])
    .filter(([, system]) => system !== null)
  expect(Object.fromEntries(named)).toEqual({
    lan: 'memberlist',
    wan: 'memberlist',
    local: 'memberlist',
    serf: 'Serf',
    consul: 'Consul LAN',
    'consul-wan': 'Consul WAN',
    nomad: 'Nomad',
    loki: 'Loki / Mimir / Tempo',
    alertmanager: 'Alertmanager',
    pekko: 'Pekko / Akka',
    cassandra: 'Cassandra',
    chitchat: 'chitchat',
  })
})

test.each(SYSTEMS)('$name keeps its name when every setting is tuned', (system) => {
  const preset = presetParams(system, registry)
  const tuned = Object.entries(defaultSettings(system, registry)).map(([name, value]) => [
    name,
    Math.abs(value - 1),
  ])
  expect(nameOf(system.protocol, { ...preset, ...Object.fromEntries(tuned) })).toBe(
    nameOf(system.protocol, preset),
  )
})

test.each([
  ['swim', { dialect: 'serf', conflictVote: false, deadReclaimMs: 30_000, suspicion: false }],
  ['swim', { dialect: 'memberlist', targets: 'random' }],
  ['phi', { form: 'cassandra', carrier: 'direct' }],
  ['phi', { form: 'pekko' }],
])('%s with the rules %j is no real system', (protocol, params) => {
  expect(nameOf(protocol, params)).toBeNull()
})
