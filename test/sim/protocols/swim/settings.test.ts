import { expect, test } from 'vitest'
import type { Parameter } from '../../../../src/sim/core/parameters/parameter.ts'
import { SWIM_PARAMETERS, type SwimSettings } from '../../../../src/sim/protocols/swim/settings.ts'
import { memberOf } from '../../../support/member.ts'

function applies(name: string, params: Partial<SwimSettings>): boolean | undefined {
  const parameter: Parameter | undefined = SWIM_PARAMETERS.find((one) => one.name === name)
  return parameter?.applies?.(memberOf({ nodes: 1, params }).settings)
}

test('the maximum suspicion multiplier does not apply without suspicion', () => {
  const found = [true, false].map((suspicion) =>
    applies('suspicionMaxMult', { dialect: 'memberlist', suspicion }),
  )
  expect(found).toEqual([true, false])
})

test('the gossip fanout applies whenever gossip is on', () => {
  expect([0, 1].map((gossipIntervalMs) => applies('gossipNodes', { gossipIntervalMs }))).toEqual([
    false,
    true,
  ])
})
