import { expect, test } from 'vitest'
import { initialScenarioOf, withSetting } from '../../../../src/app/playground/controls/changes.ts'
import {
  draftParams,
  settingsDraftOf,
  withNodes,
} from '../../../../src/app/playground/settings/settings-draft.ts'
import { WORKER_REGISTRY as registry } from '../../../../src/sim/engine/browser-registry.ts'
import { scenarioOf } from '../../../support/play.ts'

/** The timeout in the form after each of these entries for the number of nodes. */
function timeoutsAfter(scenario, ...entries: string[]) {
  let draft = settingsDraftOf(scenario)
  return entries.map((nodes) => {
    draft = withNodes({ ...draft, nodes }, scenario, registry)
    return draftParams(draft).tFailMs
  })
}

test('the timeout follows the number of nodes as it is typed', () => {
  const timestamps = initialScenarioOf('timestamps', registry)
  expect(timeoutsAfter(timestamps, '', '6', '64', '64x', '12')).toEqual([2000, 2000, 3000, 3000, 2000])
  expect(timeoutsAfter(initialScenarioOf('heartbeats', registry), '64', '5')).toEqual([6000, 4500])
})

test('the user’s timeout stays, even past a size that it would suit', () => {
  const own = scenarioOf(withSetting(initialScenarioOf('timestamps', registry), 'tFailMs', 3000, registry))
  expect(timeoutsAfter(own, '64', '128', '5')).toEqual([3000, 3000, 3000])
})

test('the original system keeps its timeout', () => {
  expect(timeoutsAfter(initialScenarioOf('original', registry), '5', '64')).toEqual([5000, 5000])
})
