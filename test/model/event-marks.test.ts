import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { type TimelineMark, timelineMarks } from '../../src/model/event-marks.ts'
import { clusterEventsOf } from '../../src/sim/trace/queries/event-log.ts'
import { layoutMarks, type MarkConstraints, type PlacedMark } from '../../src/views/timeline/mark-layout.ts'
import { CASES } from '../support/cases.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'

const room: MarkConstraints = {
  width: 600,
  spanTicks: 600,
  halfWidth: 9,
  measure: (text) => text.length * 7,
}

function mark(tick: number, text: string, rank = 0): TimelineMark {
  return { key: `${tick} ${text}`, tick, look: 'plain', icon: 'cross', text, rank }
}

function labels(marks: readonly TimelineMark[]): readonly string[] {
  return layoutMarks(marks, room).map(({ label }) => label)
}

describe('marks on the timeline', () => {
  test('appear with their labels', () => {
    expect(labels([mark(100, 'n3 killed'), mark(400, 'n7 killed')])).toEqual(['n3 killed', 'n7 killed'])
  })

  test('count the nodes that are killed together', () => {
    const actions = [20, 20, 20, 30].map((at, node) => ({ at, kind: 'kill', node }))
    const scenario = scenarioOf({ nodes: 6, actions })
    const kills = clusterEventsOf(traceOf(scenario, play(scenario, 4))).filter(({ kind }) => kind === 'down')
    expect(timelineMarks(kills, en, scenario.params).map(({ text }) => text)).toEqual([
      '3 nodes killed',
      'n3 killed',
    ])
  })

  test('count the crashes that are detected together', () => {
    const actions = [50, 50, 90].map((at, node) => ({ at, kind: 'kill', node: node + 3 }))
    const scenario = scenarioOf({ nodes: 6, params: { exchange: 'push-pull', tFailMs: 2000 }, actions })
    const events = clusterEventsOf(traceOf(scenario, play(scenario, 20))).filter(
      ({ kind }) => kind === 'all-noticed',
    )
    expect(timelineMarks(events, en, scenario.params).map(({ text }) => text)).toEqual([
      'all presume 2 nodes dead',
      'all presume n5 dead',
    ])
  })

  test('keep a count of accused nodes for the tooltip', () => {
    const scenario = scenarioOf({ nodes: 6, actions: [{ at: 60, kind: 'partition', members: '0-2' }] })
    const events = clusterEventsOf(traceOf(scenario, play(scenario, 40))).filter(
      ({ kind }) => kind === 'false-alarm',
    )
    const [first] = layoutMarks(timelineMarks(events, en, scenario.params), room)
    expect(first).toMatchObject({ label: 'nodes presumed dead', text: '6 nodes presumed dead' })
  })

  test('are all placed before any gets a label', () => {
    const placed = layoutMarks([mark(300, 'n7 killed'), mark(335, 'n3 restarted', 1)], room)
    expect(placed.map(({ text, hidden }) => [text, hidden])).toEqual([
      ['n7 killed', 0],
      ['n3 restarted', 0],
    ])
    expect(placed.map(({ label }) => label)).toEqual(['', 'n3 restarted'])
  })

  test('stand for the others where there is no more room, without a count in the label', () => {
    const marks = [0, 1, 2, 3, 4, 5].map((at) => mark(300 + at, `n${at} killed`))
    const placed = layoutMarks(marks, room)
    expect(placed).toHaveLength(1)
    expect(placed[0]).toMatchObject({ hidden: 5, label: 'n0 killed' })
  })

  test('have no label at the end of the timeline', () => {
    const marks = [0, 1, 2].map((at) => mark(560 + at, `n${at} killed`))
    expect(labels(marks)).toEqual([''])
  })

  test('merge false positives at one position', () => {
    const wolves = Array.from({ length: 500 }, (_, i) => mark(300 + (i % 9), 'false alarm', 4))
    // Nine ticks span two positions on this timeline.
    expect(layoutMarks(wolves, room).map(({ label, hidden }) => [label, hidden])).toEqual([
      ['false alarm', 1],
    ])
  })

  test('never overlap, and none is lost', async () => {
    const marks = fc.array(fc.record({ tick: fc.nat(600), rank: fc.nat(3), size: fc.nat(20) }), {
      maxLength: 60,
    })
    await fc.assert(
      fc.property(marks, (drawn) => {
        const given = drawn.map(({ tick, rank, size }, i) => ({
          ...mark(tick, 'x'.repeat(size + 1), rank),
          key: `${i}`,
        }))
        const placed = layoutMarks(given, room)
        expect(placed.reduce((sum, { hidden }) => sum + 1 + hidden, 0)).toBe(given.length)
        for (const [i, one] of placed.entries())
          for (const other of placed.slice(i + 1)) expect(areApart(one, other)).toBe(true)
      }),
      { numRuns: CASES.plain },
    )
  })
})

function areApart(one: PlacedMark, other: PlacedMark): boolean {
  const [left, right] = one.x <= other.x ? [one, other] : [other, one]
  return left.x + room.halfWidth + room.measure(left.label) <= right.x - room.halfWidth
}
