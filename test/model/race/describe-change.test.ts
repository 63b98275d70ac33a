import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { nameRuns, nameRunsBriefly, withConditions } from '../../../src/model/race/describe-change.ts'
import { NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const scenario = scenarioOf({ actions: [3, 4].map((node) => ({ at: 10, kind: 'kill', node })) })

test.each([
  [{}, 'This run', 'The same run'],
  [{ changes: [{ name: 'fanout', value: 2 }] }, 'Fanout: 1', 'Fanout: 2'],
  [{ changes: [{ name: 'fanout', value: 1 }] }, 'This run', 'Fanout: 1'],
  [{ without: scenario.actions.slice(1) }, 'With “Kill n4”', 'Without “Kill n4”'],
  [{ also: [{ at: 40, kind: 'kill', node: 2 }] }, 'Without “Kill n2”', 'With “Kill n2”'],
  [
    { without: scenario.actions.slice(1), also: [{ at: 40, kind: 'kill', node: 4 }] },
    'With “Kill n4 at 0.25\u00a0s” · Without “Kill n4 at 1\u00a0s”',
    'Without “Kill n4 at 0.25\u00a0s” · With “Kill n4 at 1\u00a0s”',
  ],
  [{ without: scenario.actions }, 'With scheduled faults', 'Without scheduled faults'],
])('runs that differ by %j are named “%s” and “%s”', (difference, here, there) => {
  expect(nameRuns({ ...NO_DIFFERENCE, ...difference }, openLocalRun(scenario), en)).toEqual({
    here,
    there,
  })
})

test('a parameter that only the other run’s protocol has keeps its unit', () => {
  const changes = [
    { name: 'protocol', value: 'heartbeats' },
    { name: 'tFailMs', value: 4000 },
  ]
  const run = openLocalRun(scenarioOf({ protocol: 'swim' }))
  expect(nameRuns({ ...NO_DIFFERENCE, changes }, run, en).there).toMatch(/\(T_fail\): 4\ss/)
})

test('brief names are those of the protocols or presets, if they differ', () => {
  const memberlist = (params) =>
    openLocalRun(scenarioOf({ protocol: 'swim', params: { dialect: 'memberlist', ...params } }))
  const nameOf = (other) => nameRunsBriefly(memberlist({}), other, en)
  expect(nameOf(openLocalRun(scenario)).here).toBe('Protocol: SWIM')
  expect(nameOf(memberlist({ awareness: false, dynamicSuspicion: false, buddy: false }))).toEqual({
    here: 'memberlist with Lifeguard',
    there: 'memberlist without Lifeguard',
  })
  expect(nameOf(memberlist({ buddy: false }))).toBeNull()
  expect(nameOf(memberlist({}))).toBeNull()
})

test.each([
  [{ seed: 2 }, 'Timeout: 5 s'],
  [{ nodes: 4 }, 'Timeout: 5 s · Cannot repeat “Kill n4”'],
  [{ protocol: 'swim', roundMs: 250, nodes: 5 }, 'Suspicion: 1.5 s'],
  [{ protocol: 'swim', roundMs: 250, nodes: 12 }, 'Suspicion: 2.25 s'],
  [{ protocol: 'swim', dialect: 'memberlist', nodes: 10 }, 'Suspicion: 4 s–24 s'],
  [{ protocol: 'swim', suspicion: false }, 'Suspicion: 0 s'],
  [{ protocol: 'redis', nodeTimeoutMs: 3000 }, 'Timeout: 3 s'],
  [{ protocol: 'phi', threshold: 9 }, 'φ threshold: 9'],
])('a comparison with %j states “%s”', (settings, expected) => {
  const changes = Object.entries(settings).map(([name, value]) => ({ name, value }))
  const names = withConditions(
    { here: 'A', there: 'B' },
    { ...NO_DIFFERENCE, changes },
    openLocalRun(scenario),
    en,
  )
  expect([names.here, names.there].map((name) => name.replace(/\s/g, ' '))).toEqual([
    'A · Timeout: 5 s',
    `B · ${expected}`,
  ])
})
