import { expect, test } from 'vitest'
import { err } from '../../../../src/sim/core/result.ts'
import { checkProbeTiming, nackMs } from '../../../../src/sim/protocols/swim/limits.ts'
import type { SwimSettings } from '../../../../src/sim/protocols/swim/settings.ts'
import { memberOf } from '../../../support/member.ts'

/** A message takes 10 ms at most. */
const settingsOf = (params: Partial<SwimSettings>) =>
  memberOf({ nodes: 1, params: { latencyMaxTicks: 10, ...params } }).settings

test('the probe timeout must cover a round trip', () => {
  expect(checkProbeTiming(settingsOf({ probeTimeoutMs: 20 }))).toBeNull()
  expect(checkProbeTiming(settingsOf({ probeTimeoutMs: 19 }))).toEqual(
    err('answer-too-late', { name: 'probeTimeoutMs', neededMs: 20 }).error,
  )
})

test.each([
  [{ indirectChecks: 0, awareness: true }, 100],
  [{ indirectChecks: 1 }, 140],
  [{ indirectChecks: 1, awareness: true }, 200],
  [{ dialect: 'memberlist' }, 140],
] as const)('with a timeout of 100 ms and %j a period needs %i ms', (params, neededMs) => {
  const under = (roundMs: number) => checkProbeTiming(settingsOf({ ...params, probeTimeoutMs: 100, roundMs }))
  expect(under(neededMs)).toBeNull()
  expect(under(neededMs - 1)).toEqual(err('help-too-late', { name: 'roundMs', neededMs }).error)
})

test('the nack delay is rounded down', () => {
  expect(nackMs(settingsOf({ probeTimeoutMs: 101 }))).toBe(80)
})
