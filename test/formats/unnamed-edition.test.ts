/** Whoever writes a scenario or a plan today need not know about editions. */
import { describe, expect, test } from 'vitest'
import { readFile } from '../../src/formats/reader.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

function scenariosIn(file) {
  const { value } = readFile(JSON.stringify(file), ['scenario', 'plan'], { registry: LOCAL_REGISTRY })
  return value.kind === 'plan' ? value.plan.cells.map(({ scenario }) => scenario) : [value.scenario]
}

describe.each([
  { protocol: 'phi', params: { roundMs: 5000 } },
  { preset: 'pekko' },
  { preset: 'cassandra' },
  { preset: 'chitchat' },
])('without rules, %j', (scenario) => {
  test.each([
    ['a scenario', { ...scenario, actions: [{ at: 200, kind: 'kill', node: 2 }] }],
    ['a plan', { measure: 'noticing', scenario, across: { name: 'nodes', values: [8, 64] }, trials: 2 }],
  ])('has the current edition in %s', (_, file) => {
    expect(scenariosIn(file)).toEqual(scenariosIn({ ...file, rules: RULES_EDITION }))
    expect(scenariosIn(file)).not.toEqual(scenariosIn({ ...file, rules: 6 }))
  })
})
