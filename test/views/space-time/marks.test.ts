import { expect, test } from 'vitest'
import { createPartitionCheck } from '../../../src/model/simulated/partition-check.ts'
import { laneMarks } from '../../../src/model/traced/marks.ts'
import { traceWindow } from '../../../src/model/traced/window.ts'
import { scheduleOf } from '../../../src/sim/core/schedule.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { clusterEventsOf } from '../../../src/sim/trace/queries/event-log.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

test('suspecting a node across a partition is not a false positive', () => {
  const scenario = scenarioOf({
    nodes: 4,
    params: { exchange: 'push-pull', tFailMs: 2000 },
    actions: [{ at: 50, kind: 'partition', members: '0-1' }],
  })
  const trace = traceOf(scenario, play(scenario, 30))
  const events = clusterEventsOf(trace)
  const content = traceWindow(trace, events, { fromTick: 0, spanTicks: 300 }, 2, [])
  const alarms = (marks: ReturnType<typeof laneMarks>) => marks.filter(({ isFalseAlarm }) => isFalseAlarm)
  expect(alarms(laneMarks(content)).length).toBeGreaterThanOrEqual(8)
  const isCutOff = createPartitionCheck({ schedule: scheduleOf(scenario, FAULTS), events })
  for (const { node, subject } of alarms(laneMarks(content, isCutOff)))
    expect(Math.floor(node / 2), 'within a side').toBe(Math.floor((subject as number) / 2))
})
