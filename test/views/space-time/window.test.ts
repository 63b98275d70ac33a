import { expect, test } from 'vitest'
import { allArrows } from '../../../src/model/traced/window.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { scenarioDeclaration } from '../../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { originalSeq } from '../../../src/sim/trace/reader.ts'
import { hear, play, scenarioOf, traceOf } from '../../support/play.ts'
import { some } from '../../support/some.ts'

const FROM = 100
const TO = 160

test('a window of a run shows every message in flight in it, however long a fault delays it', () => {
  const slow = { at: 0, kind: 'latency', from: '', to: '', minTicks: 5, maxTicks: 45 }
  const scenario = scenarioOf({ nodes: 6, actions: [slow] })
  const chunks = play(scenario, 30)
  const sent = new Map<string, number>()
  const expected: string[] = []
  hear(chunks, {
    send: (tick, from, seq) => sent.set(`${from} ${seq}`, tick),
    deliver(tick, from, seq) {
      const sentTick = sent.get(`${from} ${seq}`) as number
      if (tick >= FROM && sentTick <= TO) expected.push(`${from} ${seq}: ${sentTick} to ${tick}`)
    },
  })
  const { flightRounds } = scheduleOf(scenario, FAULTS)
  const arrows = allArrows(
    traceOf(scenario, chunks),
    { fromTick: FROM, spanTicks: TO - FROM },
    flightRounds,
    scenarioDeclaration(scenario, LOCAL_REGISTRY).messageKinds,
  )
  const shown = arrows.map(({ from, seq, sentTick, endTick }) => `${from} ${seq}: ${sentTick} to ${endTick}`)
  expect(shown.sort()).toEqual([...some(expected)].sort())
  expect(arrows.filter(({ end }) => end === 'under-way')).toEqual([])
})

test('a delayed message and its duplicate are drawn to their new arrival times', () => {
  const plain = scenarioOf({ nodes: 6 })
  const sent: { from: number; seq: number; dueTick: number; at: number }[] = []
  hear(play(plain, 3), {
    send: (tick, from, seq, _to, dueTick) => sent.push({ from, seq, dueTick, at: tick + 1 }),
  })
  const { from, seq, dueTick, at } = sent.find((one) => one.dueTick > one.at) as (typeof sent)[number]
  const arrowsAfter = (kind: string) => {
    const scenario = scenarioOf({
      nodes: 6,
      actions: [
        { at, kind: 'delay', from, seq, ticks: 100 },
        ...(kind === '' ? [] : [{ at, kind, from, seq }]),
      ],
    })
    const trace = traceOf(scenario, play(scenario, 3))
    const arrows = allArrows(trace, { fromTick: 0, spanTicks: 30 }, 20, [])
    return arrows.filter((one) => one.from === from && originalSeq(one.seq) === seq)
  }
  const delayed = { end: 'under-way', endTick: dueTick + 100 }
  expect(arrowsAfter('')).toMatchObject([delayed])
  expect(arrowsAfter('duplicate')).toHaveLength(2)
  expect(arrowsAfter('duplicate')).toMatchObject([delayed, { sentTick: at - 1 }])
})
