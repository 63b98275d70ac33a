import { expect, test } from 'vitest'
import { detectorPropertiesAt } from '../../../../src/sim/trace/queries/detector-properties.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

/** Runs a ring of eight with two watchers each, whose timeout is 40 ticks. Returns its properties by tick. */
function ringWith(...actions: readonly object[]) {
  const scenario = scenarioOf({ protocol: 'ring', nodes: 8, params: { watchers: 2, repair: false }, actions })
  const trace = traceOf(scenario, play(scenario, 30))
  return (tick: number) => detectorPropertiesAt(trace, tick)
}

const kill = (node: number, at = 100) => ({ at, kind: 'kill', node })
const QUIET = { hasCrashes: false, undetected: [], firstMistake: null }

test('a crash is undetected until no running node believes the node alive', () => {
  const at = ringWith(kill(2))
  expect(at(100)).toEqual(QUIET)
  expect(at(101)).toEqual({
    ...QUIET,
    hasCrashes: true,
    undetected: [{ node: 2, tick: 100, believers: 7, suspicious: 0 }],
  })
  expect(at(300)).toEqual({ ...QUIET, hasCrashes: true })
})

test('a crash that all only suspect is still undetected', () => {
  const scenario = scenarioOf({ protocol: 'swim', nodes: 5, actions: [kill(3, 200)] })
  const trace = traceOf(scenario, play(scenario, 30))
  const at = (tick: number) => detectorPropertiesAt(trace, tick).undetected
  expect([at(270), at(600)]).toEqual([[{ node: 3, tick: 200, believers: 0, suspicious: 4 }], []])
})

test('the oldest undetected crash comes first, until its node restarts', () => {
  const at = ringWith(kill(4, 98), kill(3, 99), kill(2), { at: 250, kind: 'restart', node: 2 })
  const nodesAt = (tick: number) => at(tick).undetected.map(({ node }) => node)
  expect([110, 250, 300].map(nodesAt)).toEqual([[4, 3, 2], [2], []])
})

test('a graceful leave is no crash', () => {
  expect(ringWith({ at: 100, kind: 'leave', node: 2 })(102)).toEqual(QUIET)
})

test('one false positive violates accuracy from then on, and not before', () => {
  const at = ringWith({ at: 100, kind: 'one-way', from: 2, to: 3, forTicks: 80 })
  const { firstMistake } = at(300)
  expect(firstMistake).toMatchObject({ observer: 3, node: 2, wasPaused: false })
  const tick = firstMistake?.tick ?? 0
  expect([at(tick).firstMistake, at(tick + 1).firstMistake]).toEqual([null, firstMistake])
})

test('reporting a paused node violates accuracy, unless it has crashed since', () => {
  const pause = { at: 100, kind: 'freeze', node: 2, forTicks: 100 }
  expect(ringWith(pause)(300)).toMatchObject({
    hasCrashes: false,
    firstMistake: { node: 2, wasPaused: true },
  })
  expect(ringWith(pause, kill(2, 105))(300)).toEqual({ ...QUIET, hasCrashes: true })
})
