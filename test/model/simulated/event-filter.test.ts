import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import type { EventFilter } from '../../../src/model/events.ts'
import { eventCategory, eventIcon, filterLines } from '../../../src/model/simulated/event-filter.ts'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { DEAD, LIVE, STALE } from '../../../src/sim/core/members/belief.ts'
import type { Action } from '../../../src/sim/core/scenario.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import type { ClusterEvent } from '../../../src/sim/trace/queries/cluster-event.ts'
import type { EventGroup, LogEvent } from '../../../src/sim/trace/queries/event-groups.ts'
import { faultEventsOf } from '../../../src/sim/trace/queries/fault-events.ts'

const events: readonly ClusterEvent[] = [
  { kind: 'agreed', tick: 5, untilTick: 9 },
  { kind: 'down', tick: 10, node: 3, reason: 0, stages: 0 },
  { kind: 'first-noticed', tick: 20, node: 3, observer: 1, to: STALE, stages: 1 },
  { kind: 'false-alarm', tick: 22, node: 2, observer: 3, to: STALE },
  { kind: 'declared', tick: 23, node: 2, observer: 0, to: DEAD, wrongly: true, stages: 2 },
  { kind: 'recovered', tick: 24, node: 2, observer: 3, to: LIVE },
  { kind: 'all-noticed', tick: 30, node: 3, to: STALE, stages: 5, wrongly: false },
]
const all: EventFilter = { categories: new Set(Object.keys(en.eventLog.kinds)), node: null }
const ticks = (lines: readonly EventGroup[]) =>
  lines.flatMap((line) => line.map(({ tick }: LogEvent) => tick))

describe('an excerpt of the event log', () => {
  test('groups the events before the cursor, but not those ahead', () => {
    const { lines, reached } = filterLines(events, 23, all)
    expect(lines.map((line) => ticks([line]))).toEqual([[5], [10], [20], [22], [23], [24], [30]])
    expect(reached).toBe(4)
    expect(filterLines(events, 99, all)).toMatchObject({ lines: { length: 6 }, reached: 6 })
  })

  test('holds only the selected groups and node', () => {
    const alarms = filterLines(events, 99, { categories: new Set(['alarms']), node: null })
    expect(alarms.lines.map((line) => line.map(({ tick }) => tick))).toEqual([[22, 23], [24]])
    const ofTwo = filterLines(events, 99, { ...all, node: 2 })
    expect(ticks(ofTwo.lines), 'what concerns all concerns n2 too').toEqual([5, 22, 23, 24])
    const ofOne = filterLines(events, 99, { ...all, node: 1 })
    expect(ticks(ofOne.lines), 'as an observer').toEqual([5, 20])
    expect(ticks(filterLines(events, 99, { categories: new Set(), node: null }).lines)).toEqual([])
  })

  test('counts a wrong declaration of death as a false positive', () => {
    expect(events.map(eventCategory)).toEqual([
      'agreed',
      'deaths',
      'noticed',
      'alarms',
      'alarms',
      'alarms',
      'noticed',
    ])
  })

  test("lists faults as their own group, and a node's faults under that node", () => {
    const actions: readonly Action[] = [
      { at: 5, kind: 'slow', node: 2, every: 10, forTicks: 4 },
      { at: 6, kind: 'partition', members: '0-2', forTicks: 0 },
    ]
    const faults = faultEventsOf(activeFaultsOf(actions, FAULTS))
    expect(faults.map(eventCategory)).toEqual(['faults', 'faults', 'faults'])
    expect(faults.map(eventIcon)).toEqual(['slow', 'split', 'check'])
    expect(ticks(filterLines(faults, 99, { ...all, node: 2 }).lines)).toEqual([5, 6, 9])
    expect(ticks(filterLines(faults, 99, { ...all, node: 3 }).lines)).toEqual([6])
    expect(filterLines(faults, 99, { ...all, categories: new Set(['deaths']) }).lines).toEqual([])
  })
})
