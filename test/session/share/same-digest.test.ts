import { expect, test } from 'vitest'
import { rootBranch } from '../../../src/session/branches.ts'
import { checkSharedDigest, type SharedRun } from '../../../src/session/share/link.ts'
import { RULES_EDITION } from '../../../src/sim/core/records/digest.ts'
import { openLocalRun } from '../../support/open-run.ts'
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
const ring = (latencyMaxTicks: number) => ({
  protocol: 'ring',
  params: { tFailMs: 2000, latencyMaxTicks },
  actions: [restart],
})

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
  ['another protocol', { ...swim, protocol: 'all-to-all' }, { rules: 7 }, undefined],
  ['a dead seed node, not yet removed', { actions: [kill] }, { rules: 8 }, 'corrected-rules'],
  ['a dead node that is no seed', { actions: [{ ...kill, node: 4 }] }, { rules: 8 }, undefined],
  ['a restart in a ring', ring(4), { rules: 8 }, undefined],
  ['a restart in a ring whose messages overtake each other', ring(25), { rules: 8 }, 'corrected-rules'],
  ['only a restarted monitor', { protocol: 'central', actions: [monitorRestart] }, { rules: 7 }, undefined],
])('an old link with %s says whether its run has changed', (_, raw, link, code) => {
  const old = { ...shared, scenario: scenarioOf(raw), ...link }
  expect(checkSharedDigest({ ...old, digest: here, rules: RULES_EDITION }, old).error?.code).toBe(code)
})

/** Returns the warning for a link of edition 7 that opens at the start of its run. */
function warningFor(raw: object) {
  const old = { ...shared, scenario: scenarioOf(raw), tick: 0, rules: 7 }
  return checkSharedDigest({ ...old, rules: RULES_EDITION }, old).error?.code
}

test('an old link to SWIM warns of late kills only if they leave a node alone', () => {
  const killing = (...nodes: number[]) =>
    warningFor({ protocol: 'swim', nodes: 4, actions: nodes.map((node) => ({ ...kill, at: 400, node })) })
  expect([killing(1, 2), killing(1, 2, 3)]).toEqual([undefined, 'corrected-rules'])
})

test('an old link to a central monitor warns of a fault until the end of the second round', () => {
  const killingAt = (at: number) =>
    warningFor({ protocol: 'central', params: { ticksPerRound: 10 }, actions: [{ ...kill, at }] })
  expect([19, 20].map(killingAt)).toEqual(['corrected-rules', undefined])
})

test.each([
  [8, 3, 'corrected-rules'],
  [8, 4, undefined],
  [RULES_EDITION, 3, undefined],
])(
  'a run of edition %i with a kill of n%i in a branch that is not shown gives the notice %s',
  async (rules, node, code) => {
    const run = openLocalRun(scenarioOf({}))
    const saved = run.saved()
    const branches = [...saved.branches, rootBranch(1, scenarioOf({ actions: [{ ...kill, node }] }))]
    expect((await run.openSaved({ ...saved, branches, rules })).ok).toBe(true)
    expect(run.store.get().error?.code).toBe(code)
  },
)
