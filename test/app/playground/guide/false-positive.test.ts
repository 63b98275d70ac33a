import { expect, test, vi } from 'vitest'
import { pickFalsePositive } from '../../../../src/app/playground/guide/false-positive.ts'
import { en } from '../../../../src/locales/en.ts'
import { readAges } from '../../../../src/model/simulated/ages.ts'
import { chooseObserver, observersOf } from '../../../../src/model/why/observer.ts'
import { topicOf } from '../../../../src/session/topic/topic.ts'
import { isFailed } from '../../../../src/sim/core/members/belief.ts'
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

test('the false positive is about the focus member, even if the chart follows a node that made none', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12, params: { exchange: 'push-pull', tFailMs: 1000 } }))
  let checked = 0
  for (let tick = 100; tick <= 200; tick += 10) {
    await drawAt(run, tick)
    for (let member = 0; member < 12; member++) {
      const observers = observersOf(run, member)
      if (!observers.some((node) => isFailed(run.frame.beliefs[node * 12 + member]))) continue
      run.viewState.dispatch({ type: 'highlight', member })
      for (const observer of observers) {
        chooseObserver(run, observer, member)
        if (readAges({ run, frame: run.frame, t: en }, member).marks.length > 0) continue
        expect(pickFalsePositive(run, en).member).toBe(member)
        checked++
      }
    }
  }
  expect(checked).toBeGreaterThan(0)
})
