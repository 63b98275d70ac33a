import { expect, test } from 'vitest'
import { ABSENT } from '../../../../src/sim/core/members/belief.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { isRunning } from '../../../../src/sim/trace/frame.ts'
import { entryIn, silencesOf } from '../../../../src/sim/trace/queries/silences.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

const actions = [
  { at: 45, kind: 'freeze', node: 1, forTicks: 40 },
  { at: 103, kind: 'kill', node: 2 },
  { at: 131, kind: 'restart', node: 2 },
  { at: 180, kind: 'kill', node: 0 },
]

test.each(['timestamps', 'heartbeats', 'phi'])('%s: the intervals hold what the frames hold', (protocol) => {
  const scenario = scenarioOf({ protocol, nodes: 4, actions })
  const trace = traceOf(scenario, play(scenario, 70))
  const heldAt = (observer, position) => {
    const frame = frameAt(trace, position)
    const entry = entryIn(frame, observer * 4)
    return isRunning(frame, observer) && entry.stamp !== ABSENT ? [entry] : []
  }
  const bare = ({ stamp, heardTick, notes }) => ({ stamp, heardTick, notes })

  // Round 5 begins while n1 is paused.
  silencesOf(trace, 0, 5, 700).forEach((silences, observer) => {
    for (let tick = 50; tick < 700; tick++) {
      const found = silences.filter(({ fromTick, untilTick }) => fromTick <= tick && tick < untilTick)
      expect(found.map(bare), `n${observer} at ${tick}`).toEqual(heldAt(observer, tick + 1))
    }
  })
  // Between two steps of a tick, the later one has not happened yet.
  for (let position = 140; position < 170; position += 0.25)
    expect([bare(silencesOf(trace, 0, 5, position)[3].at(-1))]).toEqual(heldAt(3, position))
})
