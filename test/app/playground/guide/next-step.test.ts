import { expect, test } from 'vitest'
import { guideStepOf } from '../../../../src/app/playground/guide/next-step.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

test('the guide leads from the first step to a detected failure, and ends if the user does something else', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 6, params: { exchange: 'push-pull', tFailMs: 2000 } }))
  const steps: unknown[] = []
  const note = (): void => void steps.push(guideStepOf(run)?.step ?? null)
  note()
  await drawAt(run, 10)
  note()
  await drawAt(run, 100)
  note()
  run.viewState.set({ selected: 4 })
  note()
  await run.act({ kind: 'kill', node: 4 })
  await drawAt(run, 110)
  note()
  await drawAt(run, 200)
  note()
  await drawAt(run, 40)
  note()
  await run.act({ kind: 'kill', node: 1 })
  note()
  expect(steps).toEqual(['step', 'spread', 'choose', 'kill', 'wait', 'noticed', 'rewound', null])
})
