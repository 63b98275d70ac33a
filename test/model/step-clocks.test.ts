/** A step's caption names a wrong clock exactly where it changes an age or a timeout. */
import { expect, test } from 'vitest'
import { zh } from '../../src/locales/zh.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { pressStep, stepUntil } from '../support/steps.ts'

const GOSSIP = { params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 } }
const COUNTERS = { protocol: 'heartbeats', params: { tFailMs: 2000 } }
const REDIS = { protocol: 'redis', params: { nodeTimeoutMs: 3000 } }
const KILL = { at: 100, kind: 'kill', node: 2 }
const offset = (node, aheadMs, at = 100) => ({ at, kind: 'offset', node, aheadMs })
const drift = (node, ppt, at = 0, forTicks = 0) => ({ at, kind: 'drift', node, ppt, forTicks })
const everyone = (fault) => [0, 1, 2, 3, 4].map(fault)

async function openAt(raw, actions, tick) {
  const scenario = scenarioOf({ nodes: 5, ...raw, actions: actions.toSorted((a, b) => a.at - b.at) })
  const run = openLocalRun(scenario, { viewState: { focus: 2, topic: 'member' } })
  await drawAt(run, tick)
  return run
}

test('the call of a node whose clock is behind is a step, in which it is ignored', async () => {
  const run = await openAt(GOSSIP, [offset(2, -3000)], 400)
  expect(await pressStep(run)).toBe(
    'n2 offers to swap lists with n4. n4 ignores the expired timestamp of n2. n2’s clock is 3 s behind: the age is 10.1 − 7 = 3.1 s.',
  )
  expect(await pressStep(run, 0, zh)).toMatch(/n2 的时钟慢了 3 秒：时间戳距今 10\.1 − 7 = 3\.1 秒。$/)
})

test.for([
  [
    'a member’s clock that holds its timestamp back',
    [GOSSIP, [offset(2, -3000)], /stale/],
    'n2’s clock is 3 s behind: the age is 4.275 − 2.25 = 2.025 s.',
  ],
  [
    'a call with the timestamp that has gone stale',
    [GOSSIP, [offset(2, -3000)], /ignores/],
    'n2’s clock is 3 s behind: the age is 4.35 − 2.25 = 2.1 s.',
  ],
  [
    'an observer’s clock that is ahead',
    [GOSSIP, [offset(2, 6000)], /ignores/],
    'n2’s clock is 6 s ahead: for n1, the age is 8.6 − 2.5 = 6.1 s.',
  ],
  [
    'an observer’s clock that is behind',
    [GOSSIP, [offset(0, -500, 10), KILL], /n0’s timestamp for n2/],
    'n0’s clock is 0.5 s behind: for n2, the age is 4.275 − 2.25 = 2.025 s.',
  ],
  [
    'a killed member’s clock that was ahead',
    [GOSSIP, [offset(2, 6000, 80), KILL], /stale/],
    'n2’s clock was 6 s ahead: the age is 10.275 − 8.25 = 2.025 s.',
  ],
  [
    'both clocks',
    [GOSSIP, [offset(2, 500, 10), offset(0, -250, 10), KILL], /n0’s timestamp for n2/],
    'n0’s clock is 0.25 s behind and n2’s clock was 0.5 s ahead: for n2, the age is 4.775 − 2.75 = 2.025 s.',
  ],
  [
    'a drift under heartbeat counters',
    [COUNTERS, [drift(0, 1000), KILL], /n0 has seen no new heartbeat of n2/],
    'n0’s clock ran ahead: it counted 2.05 s in 1.025 s.',
  ],
  [
    'a drift under SWIM',
    [{ protocol: 'swim' }, [...everyone((node) => drift(node, -200)), KILL], /has had no ack/],
    'clock fell behind: it counted 0.52 s in 0.65 s.',
  ],
  [
    'a drift under φ',
    [{ protocol: 'phi' }, [...everyone((node) => drift(node, 100)), KILL], /φ for n2/],
    'clock ran ahead: it counted',
  ],
  [
    'a jump while Redis waits',
    [REDIS, [offset(0, 500, 125), KILL], /n0 has had no answer/],
    'n0’s clock ran ahead: it counted 3.5 s in 3 s.',
  ],
  [
    'a clock set back while Redis waits',
    [{ ...REDIS, nodes: 3 }, [offset(0, -500, 125), KILL], /n0 has had no answer/],
    'n0’s clock fell behind: it counted 3.1 s in 3.6 s.',
  ],
])('names %s', async ([, [raw, actions, wanted], sentence]) => {
  const run = await openAt(raw, actions, 101)
  expect((await stepUntil(run, wanted)).at(-1)).toContain(sentence)
})

test.for([
  ['all clocks are equally wrong', GOSSIP, everyone((node) => offset(node, 500, 0))],
  ['the clock has been right again for a while', GOSSIP, [{ ...offset(2, -250, 20), forTicks: 30 }]],
  ['the member’s clock is set after its death', GOSSIP, [offset(2, -3000, 105)]],
  ['heartbeat counters ignore the wall clock', COUNTERS, [offset(0, 6000), offset(2, -3000, 50)]],
  ['a drift ended before the silence', COUNTERS, everyone((node) => drift(node, 100, 0, 30))],
  ['Redis’s clocks were set before the silence', REDIS, everyone((node) => offset(node, 700, 20))],
])('names no clock if %s', async ([, raw, actions]) => {
  const run = await openAt(raw, [...actions, KILL], 101)
  const captions = await stepUntil(run, /(of|from|for) n2 .*more than/)
  expect(captions.join('\n')).not.toContain('clock')
})
