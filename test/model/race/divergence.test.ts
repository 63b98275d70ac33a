import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { currentDivergence, describeDivergence } from '../../../src/model/race/divergence.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

async function runWithTimeout(tFailMs: number) {
  const actions = [{ at: 200, kind: 'kill', node: 3 }]
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 7, params: { tFailMs }, actions }))
  await drawAt(run, 400)
  return run
}

test('runs that diverge in a simultaneous timeout single out no node', async () => {
  const [run, second] = [await runWithTimeout(5000), await runWithTimeout(4000)]
  const divergence = currentDivergence(run, second)
  expect(divergence && describeDivergence(run, second, divergence, en)).toBe(
    'The runs diverge in round 35.1 (8.775\u00a0s). Only on the right, 11 nodes mark n3 stale at the same moment.',
  )
})

test('runs that differ from the start are summarised in whole sentences', async () => {
  const [run, second] = [1, 2].map((fanout) => openLocalRun(scenarioOf({ params: { fanout } })))
  // No message has been delivered yet.
  await Promise.all([drawAt(run, 1), drawAt(second, 1)])
  expect(describeDivergence(run, second, currentDivergence(run, second), en)).toMatch(
    /^The two runs differ from the start\. \w[^.]+\.$/,
  )
})
