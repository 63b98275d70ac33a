import { expect, test } from 'vitest'
import { loadAllMessages } from '../../../src/locales/index.ts'
import { tracedHistory } from '../../../src/model/traced/history.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const RANGE = { fromTick: 100, spanTicks: 100 }

async function windowOf(showsAll: boolean) {
  const run = openLocalRun(scenarioOf({ nodes: 6, params: { exchange: 'push-pull' } }))
  await drawAt(run, 200)
  return tracedHistory(run, await loadAllMessages('en'), run, null, showsAll).window(RANGE)
}

test('the diagram starts with the path of one update, which reaches each other node once', async () => {
  const { picked, arrows, informs } = await windowOf(false)
  expect(picked).toMatch(/^Following n0’s timestamp/)
  const receivers = arrows.filter((arrow) => informs?.(arrow)).map(({ to }) => to)
  expect(receivers.sort()).toEqual([1, 2, 3, 4, 5])
})

test('no update stands out when all messages are asked for', async () => {
  const { picked, informs } = await windowOf(true)
  expect([picked, informs]).toEqual([undefined, undefined])
})
