import { expect, test } from 'vitest'
import { runUntilDetected } from '../../../../src/analysis/detection-trial.ts'
import { watchCluster } from '../../../../src/analysis/watched-cluster.ts'
import { applicableMeasures } from '../../../../src/features/experiments/page/plan-draft.ts'
import { suggestionsFor } from '../../../../src/model/race/suggestions.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../../src/sim/engine/traced/local-run.ts'
import { someOf } from '../../../support/cases.ts'
import { EVERY_PROTOCOL } from '../../../support/every-protocol.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { scenarioOf } from '../../../support/play.ts'

test.each(someOf(EVERY_PROTOCOL, 5))(
  '%s leads to every other protocol, to comparisons and to experiments',
  async (_, raw) => {
    const scenario = scenarioOf({ ...raw, nodes: 5 })
    const run = openLocalRun(scenario, { startEngine: (next) => createLocalRun(next, registry) })
    for (const { name } of registry.protocols.filter(({ name }) => name !== scenario.protocol)) {
      void pickProtocol(run, name)
      const next = run.store.get().wantedScenario
      expect(next).toMatchObject({ protocol: name, nodes: 5 })
      expect(next.code).toBeUndefined()
      void run.undo()
    }
    await run.revise([])
    expect(suggestionsFor(scenario, registry).map(({ kind }) => kind)).toContain('seed')
    expect(() => applicableMeasures({ scenario, registry })).not.toThrow()
  },
)

test('an experiment measures the detection time of a user’s own protocol', () => {
  const [, own] = EVERY_PROTOCOL.at(-1)
  const scenario = scenarioOf({ ...own, nodes: 5, actions: [{ at: 200, kind: 'kill', node: 3 }] })
  const { allDetected } = runUntilDetected(watchCluster(scenario), scenario, 200, 3, 100)
  // The starter's timeout is 200 ticks.
  expect(Math.abs(allDetected - 400)).toBeLessThan(30)
})
