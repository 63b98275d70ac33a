import { expect, test } from 'vitest'
import { runScenario } from '../../src/analysis/run.ts'
import { RUN_REGISTRY, runLargeScenario } from '../../src/cli/large-run.ts'
import { MAX_NODES, withLargeClusters } from '../../src/session/samples/limits.ts'
import { readScenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { scenarioOf } from '../support/play.ts'

test('run accepts every size of every protocol that the page accepts', () => {
  const page = withLargeClusters(WORKER_REGISTRY, { cores: 4, isPhone: false })
  const accepted = DECLARATIONS.flatMap(({ name }) =>
    [256, 257, 4096, 4097, MAX_NODES].map((nodes) => ({ protocol: name, nodes })),
  ).filter((raw) => readScenario(raw, page).ok)
  expect(accepted).toContainEqual({ protocol: 'swim', nodes: MAX_NODES })
  expect(accepted.filter((raw) => !readScenario(raw, RUN_REGISTRY).ok)).toEqual([])
})

test.each(['timestamps', 'swim', 'rumour'])('without a trace, %s gets the same report', (protocol) => {
  const actions = [
    { at: 200, kind: 'kill', node: 3 },
    { at: 205, kind: 'freeze', node: 7, forTicks: 5000 },
    { at: 210, kind: 'kill', node: 4 },
    { at: 250, kind: 'restart', node: 4 },
    { at: 300, kind: 'restart', node: 5 },
    { at: 9000, kind: 'kill', node: 6 },
  ]
  const scenario = scenarioOf({ protocol, nodes: 12, actions })
  const untraced = {
    digest: null,
    delivered: null,
    dropped: null,
    inFlight: null,
    falseAlarms: null,
    falsePositives: null,
  }
  const traced = runScenario(scenario, 100)
  const killed = traced.killed.map((death) => ({ ...death, detectionMs: null }))
  expect(runLargeScenario(scenario, 100)).toEqual({ ...traced, ...untraced, killed })
})

test('a cluster that fits in a trace keeps its digest, unless --no-trace is given', async () => {
  const digestOf = async (line: string) => JSON.parse((await cli(line, { stdin: '{}' })).stdout).digest
  expect(await digestOf('run - --rounds 2')).toMatch(/^[\da-f]{16}$/)
  expect(await digestOf('run - --rounds 2 --no-trace')).toBe(null)
})

slowTest('run runs 10,000 nodes', async () => {
  const actions = [{ at: 0, kind: 'kill', node: 9999 }]
  const stdin = JSON.stringify({ protocol: 'swim', nodes: MAX_NODES, params: { acquainted: true }, actions })
  const report = JSON.parse((await cli('run - --rounds 8', { stdin })).stdout)
  expect(report).toMatchObject({ nodes: MAX_NODES, killed: [{ firstSuspicionRound: expect.any(Number) }] })
})

test.each([{ nodes: 10_001 }, { nodes: 10_000, protocol: 'redis' }])(
  'check refuses %j as run does',
  async (raw) => {
    const stdin = JSON.stringify(raw)
    const checked = await cli('check -', { stdin })
    expect(checked.code).toBe(2)
    expect(checked).toEqual(await cli('run -', { stdin }))
  },
)
