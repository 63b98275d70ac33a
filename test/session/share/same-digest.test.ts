import { expect, test } from 'vitest'
import { checkSharedDigest, type SharedRun } from '../../../src/session/share/link.ts'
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
