import { expect, test } from 'vitest'
import { scheduledEventsOf } from '../../../src/session/samples/process-events.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../support/play.ts'

test('the event log has the writes and deletes that a node took, among the faults', () => {
  const write = (at: number, node: number) => ({ at, kind: 'write', node, key: 'b', value: 2 })
  const actions = [
    write(5, 0),
    { at: 10, kind: 'partition', members: '0', forTicks: 25 },
    { at: 20, kind: 'kill', node: 0 },
    write(20, 0),
    { at: 21, kind: 'freeze', node: 1, forTicks: 9 },
    write(29, 1),
    { at: 30, kind: 'delete', node: 1, key: 'a' },
    { at: 40, kind: 'restart', node: 0 },
    write(41, 0),
  ]
  const schedule = scheduleOf(scenarioOf({ protocol: 'anti-entropy', nodes: 3, actions }), FAULTS)
  expect(
    scheduledEventsOf(schedule).map(({ tick, activeFault }) => `${tick} ${activeFault.action.kind}`),
  ).toEqual(['5 write', '10 partition', '30 delete', '35 partition', '41 write'])
})
