import { expect, test } from 'vitest'
import { guideStepOf } from '../../../../src/app/playground/guide/next-step.ts'
import { defaultScenario } from '../../../../src/session/session.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

test('the guide leads from the first step to a detected failure, and ends if the user does something else', async () => {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  const steps: unknown[] = []
  const note = (): void => void steps.push(guideStepOf(run)?.step ?? null)
  note()
  await run.player.stepMessage(1)
  note()
  await drawAt(run, 10)
  note()
  await drawAt(run, 20)
  note()
  run.viewState.set({ selected: 4 })
  note()
  await run.act({ kind: 'kill', node: 4 })
  await drawAt(run, 30)
  note()
  await drawAt(run, 120)
  note()
  await drawAt(run, 15)
  note()
  await run.act({ kind: 'kill', node: 1 })
  note()
  expect(steps).toEqual(['start', 'merge', 'spread', 'choose', 'kill', 'wait', 'noticed', 'rewound', null])
})

test('the guide ends when a setting makes its prompts untrue', () => {
  expect(guideStepOf(openLocalRun(scenarioOf({ nodes: 5, params: { exchange: 'push' } })))).toBeNull()
})
