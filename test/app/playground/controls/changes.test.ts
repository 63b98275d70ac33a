import { describe, expect, test } from 'vitest'
import { describeBaseline } from '../../../../src/app/playground/controls/baseline.ts'
import { initialScenarioOf, withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { repeatFaults } from '../../../../src/app/playground/controls/repeat-offer.tsx'
import { en } from '../../../../src/locales/en.ts'
import { tradeOffOf } from '../../../../src/model/trade-off.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { detectsFailures } from '../../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { drawAt, openLocalRun, stateOf } from '../../../support/open-run.ts'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { scenarioOf } from '../../../support/play.ts'

const paramsWith = (raw, name, value) =>
  scenarioOf(withSetting(scenarioOf(raw), name, value, WORKER_REGISTRY)).params

test('T_cleanup follows T_fail unless it was set, and is never shorter', () => {
  expect(paramsWith({ params: { tFailMs: 2000 } }, 'tFailMs', 500).tCleanupMs).toBe(1000)
  const own = { params: { tFailMs: 2000, tCleanupMs: 3000 } }
  expect(paramsWith(own, 'tFailMs', 500).tCleanupMs).toBe(3000)
  expect(paramsWith(own, 'tFailMs', 4000).tCleanupMs).toBe(4000)
})

test.each(DECLARATIONS.filter(({ mainParameter }) => mainParameter))(
  '$name accepts both ends of its slider, which includes its default',
  ({ name: protocol, mainParameter }) => {
    for (const nodes of [1, 5, 256]) {
      const { params } = scenarioOf({ protocol, nodes })
      const { name, minimum, maximum } = mainParameter(params, nodes)
      for (const value of [minimum, maximum])
        expect(paramsWith({ protocol, nodes }, name, value)[name]).toBe(value)
      expect(params[name]).toBeGreaterThanOrEqual(minimum)
      expect(params[name]).toBeLessThanOrEqual(maximum)
    }
  },
)

/** The opening scenario in round 60, switched to a protocol that repeats the kill of n3 in round 20. */
async function switchedTo(protocol, nodes = 5) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
  await run.act({ at: 200, kind: 'kill', node: 3 })
  await pickProtocol(run, protocol)
  await repeatFaults(run)
  await drawAt(run, 60 * stateOf(run).scenario.params.ticksPerRound)
  return run
}

describe.each(DECLARATIONS.filter(detectsFailures))('$name', ({ name: protocol, mainParameter }) => {
  test('detects the failure, without a false positive', async () => {
    const figures = tradeOffOf(await switchedTo(protocol))
    expect(figures).toMatchObject({ atMs: 15_000, detection: { node: 3 }, falsePositives: { givenUp: 0 } })
    expect(figures.detection.ms).toBeGreaterThan(0)
  })

  slowTest('gives up running nodes at the low end of its slider', async () => {
    const run = await switchedTo(protocol, 12)
    const { name, minimum } = mainParameter(stateOf(run).scenario.params, 12)
    await run.rerun((base) => withSetting(base, name, minimum, run.registry))
    // SWIM suspects no running node unless its probes are lost.
    if (protocol === 'swim') await run.rerun((base) => withSetting(base, 'loss', 40, run.registry))
    expect(tradeOffOf(run).falsePositives.givenUp).toBeGreaterThan(0)
  })
})

test.each([
  ['timestamps', 'tFailMs', 500, 'Timeout 2 s'],
  ['swim', 'suspicionMult', 2, 'Suspicion 1.5 s'],
  ['phi', 'threshold', 3, 'φ threshold 8'],
])('the figures of %s name the slider’s earlier value', (protocol, name, value, expected) => {
  const before = initialScenarioOf(protocol, WORKER_REGISTRY)
  const describe = (now) => describeBaseline({ ...before, nodes: 5 }, now, WORKER_REGISTRY, en)
  const text = describe(scenarioOf(withSetting(before, name, value, WORKER_REGISTRY)))
  expect(text.replace(/\s/g, ' ')).toBe(`The past was run again. Before: ${expected}.`)
  expect(describe(before)).toBeNull()
})
