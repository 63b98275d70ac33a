import { expect, test } from 'vitest'
import { checkSharedDigest, type SharedRun } from '../../../src/session/share/link.ts'
import { RULES_EDITION } from '../../../src/sim/core/records/digest.ts'
import { scenarioOf } from '../../support/play.ts'

const [here, there] = ['0123456789abcdef', 'fedcba9876543210']
const shared: SharedRun = { scenario: scenarioOf({}), tick: 40, viewState: {}, digest: here }

test('a digest mismatch is reported only at the shared position of the shared run', () => {
  expect(checkSharedDigest(shared, { ...shared, digest: there })).toEqual({
    ok: false,
    error: { code: 'other-digest', values: { digest: here, expected: there } },
  })
  const other = { ...shared, digest: there }
  for (const expected of [shared, { ...other, digest: null }, { ...other, tick: 41 }])
    expect(checkSharedDigest(shared, expected)).toEqual({ ok: true, value: shared })
  expect(checkSharedDigest(shared, { ...other, scenario: scenarioOf({ seed: 2 }) }).ok).toBe(true)
  expect(checkSharedDigest({ ...shared, digest: null }, other).ok).toBe(true)
})

const kill = { at: 20, kind: 'kill', node: 3 }
const restart = { at: 400, kind: 'restart', node: 3 }
const swim = { protocol: 'swim', actions: [kill, restart] }
const monitorRestart = { ...restart, node: 0 }

test.each([
  ['a restart ahead of the cursor', swim, { rules: 7 }, 'corrected-rules'],
  ['no digest', swim, { rules: 7, tick: 500, digest: null }, 'corrected-rules'],
  ['another digest', swim, { rules: 7, digest: there }, 'other-rules'],
  [
    'a restarted monitor',
    { protocol: 'central', actions: [kill, monitorRestart] },
    { rules: 7 },
    'corrected-rules',
  ],
  ['its digest after the last action', swim, { rules: 7, tick: 500 }, undefined],
  ['the current edition', swim, { rules: RULES_EDITION }, undefined],
  ['only a kill', { ...swim, actions: [{ ...kill, at: 400 }] }, { rules: 7, tick: 0 }, undefined],
  ['a kill among the joins', { ...swim, actions: [kill] }, { rules: 7, tick: 0 }, 'corrected-rules'],
  [
    'a kill before the first call to the monitor',
    { protocol: 'central', actions: [{ ...kill, at: 0 }] },
    { rules: 7, tick: 0 },
    'corrected-rules',
  ],
  [
    'a later kill under a monitor',
    { protocol: 'central', actions: [kill] },
    { rules: 7, tick: 0 },
    undefined,
  ],
  ['another dialect', { ...swim, params: { dialect: 'memberlist' } }, { rules: 7 }, undefined],
  ['another protocol', { ...swim, protocol: 'timestamps' }, { rules: 7 }, undefined],
  ['only a restarted monitor', { protocol: 'central', actions: [monitorRestart] }, { rules: 7 }, undefined],
])('an old link with %s says whether its run has changed', (_, raw, link, code) => {
  const old = { ...shared, scenario: scenarioOf(raw), ...link }
  expect(checkSharedDigest({ ...old, digest: here, rules: RULES_EDITION }, old).error?.code).toBe(code)
})
