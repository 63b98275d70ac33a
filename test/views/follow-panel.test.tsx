import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { falsePositivesAt } from '../../src/sim/trace/queries/verdicts.ts'
import { FollowPanel } from '../../src/views/follow/follow-panel.tsx'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { markupOf, plain } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

test.each([
  [1000, true],
  [5000, false],
])('a followed update with a timeout of %i ms counts false positives: %s', async (tFailMs, hasAny) => {
  const run = openLocalRun(scenarioOf({ nodes: 12, params: { exchange: 'push-pull', tFailMs } }))
  await drawAt(run, 120)
  run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 2000 } })
  const count = /False positives so far (\d+)/.exec(plain(markupOf(<FollowPanel run={run} />, en)))?.[1]
  expect(count).toBe(hasAny ? String(falsePositivesAt(run.trace, 120).givenUp) : undefined)
})
