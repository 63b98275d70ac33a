import { expect, test } from 'vitest'
import { withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { RepeatOffer } from '../../../../src/app/playground/controls/repeat-offer.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'
import { pickProtocol } from '../../../support/pick-protocol.ts'

const open = () => openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
const noticeOf = (run, t = en, place = 'toast') =>
  plain(markupOf(<RepeatOffer run={run} place={place} />, t, openPage(run, { t })))

test.each([
  ['heartbeats', 'Timeout: now 4.5 s, was 2 s.', '超时从 2 秒改为 4.5 秒。'],
  ['redis', 'Timeout: now 3.75 s, was 2 s.', '超时 2 秒改为节点超时 3.75 秒。'],
  ['phi', 'φ threshold 8 replaces Timeout 2 s.', '超时 2 秒改为 φ 阈值 8。'],
  [
    'swim',
    'Suspicion 1.5 s replaces Timeout 2 s. Latency: now 13 ms to 25 ms, was 100 ms.',
    '超时 2 秒改为怀疑超时 1.5 秒。延迟从 0.1 秒改为 0.013 秒至 0.025 秒。',
  ],
  ['rumour', 'Exchange: now push, was push-pull.', '交换方式从推拉模式改为推模式。'],
  ['ring', '', ''],
])('after a switch to %s, the notice says what else changed', async (protocol, english, chinese) => {
  const run = open()
  await pickProtocol(run, protocol)
  expect([noticeOf(run), noticeOf(run, zh)]).toEqual([english, chinese])
})

test('a size has a notice only if it changes the timeout, and the next edit ends it', async () => {
  const run = open()
  await run.resize(12)
  expect(noticeOf(run)).toBe('')
  await pickProtocol(run, 'heartbeats')
  await run.resize(5)
  expect(noticeOf(run)).toBe('Timeout: now 4.5 s, was 5 s.')
  await run.rerun((base) => withSetting(base, 'tFailMs', 3000, run.registry))
  expect(noticeOf(run)).toBe('')
})

test('the notice names the timeout beside the offer to repeat faults, also in a presentation', async () => {
  const run = open()
  await run.act({ at: 50, kind: 'kill', node: 2 })
  await pickProtocol(run, 'heartbeats')
  const { notice, repeat } = en.controls.earlierFaults
  expect(noticeOf(run)).toBe(`Timeout: now 4.5 s, was 2 s. ${notice}${repeat}`)
  run.viewState.set({ present: true })
  expect(noticeOf(run, en, 'panel')).toBe(`Timeout: now 4.5 s, was 2 s.${repeat}`)
})
