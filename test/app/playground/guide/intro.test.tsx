import { describe, expect, test } from 'vitest'
import { Intro } from '../../../../src/app/playground/guide/intro.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { isDeadOrRemoved, isSuspectedOrFailed, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { clockAt } from '../../../../src/sim/core/time/clock.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { textsOf } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'

function accountOf(scenario: object, t = en): string {
  return textsOf(<Intro run={openLocalRun(scenarioOf(scenario))} />, t, /<p>(.*?)<\/p>/g).join()
}

describe.each(DECLARATIONS)('the account of $name', ({ name: protocol, presets = [] }) => {
  test('has three or four complete sentences, with every preset and in both languages', () => {
    for (const params of [{}, ...presets.map((preset) => preset.params)])
      for (const t of [en, zh]) {
        const account = accountOf({ protocol, params }, t)
        expect(account).not.toMatch(/undefined|NaN|\b0 (ms|毫秒)/)
        expect([3, 4], account).toContain(account.match(/\.( |$)|。/g)?.length)
      }
  })
})

test.each([
  ['timestamps', { tFailMs: 3000 }],
  ['heartbeats', { tFailMs: 3000 }],
  ['all-to-all', { tFailMs: 3000 }],
  ['ring', { tFailMs: 3000 }],
  ['central', { tFailMs: 3000 }],
  ['redis', { nodeTimeoutMs: 4000 }],
  ['swim', {}],
])('the timeout in the account of %s is the one that the run keeps', async (protocol, params) => {
  const scenario = { protocol, nodes: 5, params, actions: [{ at: 200, kind: 'kill', node: 3 }] }
  const statedMs = 1000 * Number(/([\d.]+) s\b/.exec(accountOf(scenario))?.[1])
  const run = openLocalRun(scenarioOf(scenario))
  const timeBase = run.store.get().scenario.params
  let tick = 200
  const waitFor = async (holds: (belief: number) => boolean): Promise<number> => {
    do await drawAt(run, ++tick)
    while (![0, 1, 2, 4].some((node) => holds(run.frame.beliefs[node * 5 + 3] as number)))
    return clockAt(tick, timeBase)
  }
  // SWIM's timeout runs from the suspicion. The others run from the last message, up to two rounds from the kill.
  const isSwim = protocol === 'swim'
  const fromMs = isSwim ? await waitFor((belief) => belief === SUSPECT) : clockAt(tick, timeBase)
  const tookMs = (await waitFor(isSwim ? isDeadOrRemoved : isSuspectedOrFailed)) - fromMs
  expect(Math.abs(tookMs - statedMs)).toBeLessThanOrEqual(2 * timeBase.roundMs)
})

test('the account follows the gossip mode and the fanout', () => {
  expect(accountOf({ params: { exchange: 'push' } })).toContain('sends its member list to one random peer')
  expect(accountOf({ params: { exchange: 'pull', fanout: 3 } })).toContain(
    'fetches the member list of up to 3',
  )
  expect(accountOf({ protocol: 'swim', params: { suspicion: false } })).not.toContain('suspects')
})
