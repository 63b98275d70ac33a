/** A result that is true but surprising says why, and only when that cause is at work. */
import { expect, test } from 'vitest'
import { en as t } from '../../src/locales/en.ts'
import { tradeOffOf } from '../../src/model/trade-off.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { FIGURES } from '../support/page-text/failures.tsx'
import { scenarioOf } from '../support/play.ts'

const open = (raw, ...actions) => openLocalRun(scenarioOf({ nodes: 5, seed: 7, ...raw, actions }))
const kill = (at) => ({ at, kind: 'kill', node: 3 })
const call = (at, node, to) => ({ at, kind: 'call', node, to, only: true })

async function detectionOf(run) {
  await drawAt(run, 80 * run.schedule.timeBase.ticksPerRound)
  return tradeOffOf(run).detection
}

test.each([
  [1000, /time \| 25 ms \| .* Detection of n3: its timeouts had nearly run out before the crash\.$/],
  [2000, /time \| 1\.025 s \| .* False positives so far \| 0$/],
])('chosen calls age an entry before a crash, with a timeout of %i ms', async (tFailMs, figure) => {
  const params = { exchange: 'push-pull', tFailMs, latencyMinTicks: 4, latencyMaxTicks: 4 }
  const run = open({ params }, call(50, 0, 2), call(60, 2, 4), call(70, 4, 1), kill(80))
  await drawAt(run, 150)
  expect(FIGURES.says(run, t).join(' | ')).toMatch(figure)
})

test.each([
  ['timestamps', /Stale/],
  ['heartbeats', /Stale/],
  ['all-to-all', /Stale/],
  ['phi', /Stale/],
  ['central', /partlyGivenUp/],
  ['ring', /nearlyTimedOut/],
  ['swim', /suspected/],
  ['redis', /suspected|nearlyTimedOut/],
])('%s has a head start only on a member that fell silent earlier', async (protocol, expected) => {
  const at = 20 * scenarioOf({ protocol }).params.ticksPerRound
  const { headStart, last } = await detectionOf(open({ protocol }, kill(at)))
  expect(headStart).toBeNull()
  const late = kill(at + Math.floor(0.75 * (last.tick - at)))
  const cutOff = open({ protocol }, { at, kind: 'partition', members: '3' }, late)
  expect((await detectionOf(cutOff)).headStart).toMatch(expected)
})

test('a clock that jumps after the crash is no head start', async () => {
  const jumps = [0, 1, 2, 4].map((node) => ({ at: 205, kind: 'offset', node, aheadMs: 60_000 }))
  expect(await detectionOf(open({}, kill(200), ...jumps))).toMatchObject({ ms: 125, headStart: null })
})
