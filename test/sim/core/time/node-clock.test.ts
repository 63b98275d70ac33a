import { expect, test } from 'vitest'
import { activeFaultsOf } from '../../../../src/sim/core/actions/active-fault.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { createNodeClock } from '../../../../src/sim/core/time/node-clock.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

test('a clock changes at each start and end of its faults, in order, even if they overlap', () => {
  const { actions, params } = scenarioOf({
    actions: [
      { at: 50, kind: 'offset', node: 1, aheadMs: 3000, forTicks: 250 },
      { at: 100, kind: 'drift', node: 1, forTicks: 100 },
      { at: 120, kind: 'offset', node: 2, aheadMs: 3000, forTicks: 7 },
    ],
  })
  const clock = createNodeClock(activeFaultsOf(actions, FAULTS), 1, params)
  const changes = [clock.nextChange(0)]
  for (let change = changes[0] as number; change < NEVER; change = clock.nextChange(change))
    changes.push(clock.nextChange(change))
  expect(changes).toEqual([50, 100, 200, 300, NEVER])
})
