import { expect, test } from 'vitest'
import { CRASHED } from '../../../../src/sim/core/records/event.ts'
import {
  type Call,
  callBefore,
  findCall,
  lastCall,
  nextCall,
} from '../../../../src/sim/trace/queries/handler-calls.ts'
import { type Pen, traceBy } from '../../../support/handwritten-trace.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

test('a node is called when it starts, wakes, receives or crashes, but not when it is killed', () => {
  const scenario = scenarioOf({
    nodes: 3,
    actions: [
      { at: 34, kind: 'crash', node: 1 },
      { at: 47, kind: 'kill', node: 2 },
    ],
  })
  const trace = traceOf(scenario, play(scenario, 6))
  const calls: Call[] = []
  for (let call = nextCall(trace, -1, null); call; call = nextCall(trace, call.position, null))
    calls.push(call)
  expect(calls.map(({ position }) => position)).toEqual(
    calls.map(({ position }) => position).sort((a, b) => a - b),
  )
  expect(calls.filter(({ kind }) => kind === 'down')).toMatchObject([
    { node: 1, tick: 34, from: -1, seq: -1 },
  ])
  expect(calls.findLast(({ node }) => node === 1)?.kind).toBe('down')
  expect(calls.slice(0, 3).map(({ kind, node }) => `${kind} ${node}`)).toEqual(['up 0', 'wake 0', 'up 1'])
  const received = calls.filter(({ kind }) => kind === 'deliver')
  expect(received.length).toBeGreaterThan(5)
  for (const { from, seq } of received) expect([from >= 0, seq >= 0]).toEqual([true, true])
})

test('calls divide their tick evenly and are found by position and by id', () => {
  const trace = traceBy(
    (pen) => pen.tick(0).up(0).up(1),
    (pen) => pen.tick(12).down(1, CRASHED).deliver(1, 4, 0).wake(0).wake(0),
  )
  const read = { kind: 'deliver', node: 0, tick: 12, from: 1, seq: 4, position: 12.5 } as const
  expect([0.4, 0.5, 12, 99].map((position) => lastCall(trace, position, null)?.position)).toEqual([
    undefined,
    0.5,
    1,
    13,
  ])
  expect([findCall(trace, read), callBefore(trace, read, null)?.position]).toEqual([read, 12.25])
  expect(findCall(trace, { ...read, kind: 'wake', from: -1, seq: -1 })?.position).toBe(12.75)
  for (const other of [
    { kind: 'wake' as const },
    { node: 1 },
    { tick: 13 },
    { tick: 22 },
    { from: 2 },
    { seq: 5 },
  ])
    expect(findCall(trace, { ...read, ...other })).toBeNull()
})

test('the search for a call covers three hundred rounds in either direction', () => {
  const trace = traceBy(
    ...Array.from(
      { length: 603 },
      (_, round) => (pen: Pen) => [301, 302].includes(round) && pen.tick(10 * round).wake(round - 301),
    ),
  )
  expect([15, 25].map((position) => nextCall(trace, position, 0)?.tick)).toEqual([undefined, 3010])
  expect([6015, 6025].map((position) => lastCall(trace, position, 0)?.tick)).toEqual([3010, undefined])
  expect(lastCall(trace, 9999, 1)?.tick, 'behind the end, from the last round').toBe(3020)
})
