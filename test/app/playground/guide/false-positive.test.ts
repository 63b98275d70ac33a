import { expect, test, vi } from 'vitest'
import { pickFalsePositive } from '../../../../src/app/playground/guide/false-positive.ts'
import { en } from '../../../../src/locales/en.ts'
import { readAges } from '../../../../src/model/simulated/ages.ts'
import { topicOf } from '../../../../src/session/topic/topic.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { scenarioOf } from '../../../support/play.ts'

test('picking a false positive among many nodes does not decode the rounds once per member', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 32, params: { exchange: 'push-pull', tFailMs: 1000 } }))
  await drawAt(run, 200)
  // The page has drawn the chart whose marks are offered.
  readAges({ run, frame: run.frame, t: en }, topicOf(run).member)
  const wordsOf = vi.spyOn(run.trace, 'wordsOf')
  expect(pickFalsePositive(run, en)).toMatchObject({ kind: 'false-positive' })
  expect(wordsOf.mock.calls.length).toBeLessThan(32)
})
