import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { ClusterSummary } from '../../src/views/panel/cluster-summary.tsx'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { textsOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

test('with the central monitor killed, the status does not claim that anyone is detecting it', async () => {
  const actions = [{ at: 100, kind: 'kill', node: 0 }]
  const run = openLocalRun(scenarioOf({ protocol: 'central', nodes: 6, actions }))
  await drawAt(run, 400)
  const texts = textsOf(<ClusterSummary run={run} />, en, />([^<]+)</g)
  expect(texts).toContain('Undetected failure')
  expect(texts.join(' ')).not.toMatch(/\bdetect(ing|ed)\b/i)
})
