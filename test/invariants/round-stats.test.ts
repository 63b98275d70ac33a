import { expect, test } from 'vitest'
import { LIVE } from '../../src/sim/core/belief.ts'
import { countUp, isRunning } from '../../src/sim/trace/frame.ts'
import { roundStatsBefore } from '../../src/sim/trace/queries/round-stats.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { endTick, hear, play, scenarioOf, traceOf } from '../support/play.ts'

invariant(
  'the figures of a round are those of the frame at its end',
  CASES.costly,
  {},
  ({ scenario, rounds }) => {
    const chunks = play(scenario, rounds)
    const trace = traceOf(scenario, chunks)
    const { nodes } = scenario
    const frame = trace.firstFrame()
    const figures = roundStatsBefore(trace, rounds)
    expect(figures).toHaveLength(rounds)
    for (const { round, up, believed, least, most, messages, bytes } of figures) {
      trace.seek(frame, endTick(scenario, round + 1))
      const counts = Array.from(
        { length: nodes },
        (_, observer) =>
          frame.beliefs.slice(observer * nodes, (observer + 1) * nodes).filter((belief) => belief === LIVE)
            .length,
      ).filter((_, observer) => isRunning(frame, observer))
      expect(up).toBe(countUp(frame))
      expect(least).toBe(counts.length === 0 ? 0 : Math.min(...counts))
      expect(most).toBe(Math.max(0, ...counts))
      expect(believed).toBeCloseTo(
        counts.reduce((sum, count) => sum + count, 0) / Math.max(1, counts.length),
        9,
      )
      let [sent, weight] = [0, 0]
      hear([chunks[round] as (typeof chunks)[number]], {
        send: (_tick, _from, _seq, _to, _due, _kind, size) => {
          sent++
          weight += size
        },
      })
      expect([messages, bytes]).toEqual([sent, weight])
    }
  },
)

test('round statistics are extended incrementally and recomputed after a cut', () => {
  const scenario = scenarioOf({ nodes: 7, actions: [{ at: 33, kind: 'kill', node: 2 }] })
  const other = scenarioOf({ nodes: 7, actions: [{ at: 91, kind: 'kill', node: 5 }] })
  const trace = traceOf(scenario, play(scenario, 40))
  for (const round of [5, 12, 40, 3]) roundStatsBefore(trace, round)
  expect(roundStatsBefore(trace, 40)).toEqual(roundStatsBefore(traceOf(scenario, play(scenario, 40)), 40))
  trace.cut(0)
  for (const chunk of play(other, 40)) trace.append(chunk)
  expect(roundStatsBefore(trace, 40)).toEqual(roundStatsBefore(traceOf(other, play(other, 40)), 40))
})
