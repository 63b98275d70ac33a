import { describe, expect, test } from 'vitest'
import { headWord, JUDGE, LEARN, SEND, TICK, WAKE } from '../../../../src/sim/core/records/event.ts'
import { byTickAndNode, segmentsOf } from '../../../../src/sim/engine/traced/trace-writer.ts'

const tick = (at: number) => [headWord(TICK, 0, 0), at]
const wake = (node: number) => [headWord(WAKE, node, 0)]

describe('a report', () => {
  test('is split at its tick events, whatever its other words hold', () => {
    // Payload words can look like event headers: here a timestamp, a sequence number and a due tick do.
    const first = [...wake(3), headWord(LEARN, 1, 0), headWord(TICK, 0, 0), TICK]
    const second = [headWord(JUDGE, 1, 2), headWord(SEND, 2, 0), TICK, TICK, TICK]
    const segments = segmentsOf(3, Uint32Array.of(...tick(7), ...first, ...tick(9), ...second))
    expect(
      segments.map(({ tick: at, node, words, start, end }) => [at, node, [...words.subarray(start, end)]]),
    ).toEqual([
      [7, 3, first],
      [9, 3, second],
    ])
  })

  test('that is empty has no segments', () => {
    expect(segmentsOf(0, new Uint32Array(0))).toEqual([])
  })
})

describe('the order of a trace', () => {
  test('is by tick, then the coordinator, then the nodes', () => {
    const segment = (at: number, node: number) => ({
      tick: at,
      node,
      words: Uint32Array.of(),
      start: 0,
      end: 0,
    })
    const segments = [segment(9, 0), segment(7, 2), segment(7, -1), segment(7, 1), segment(8, 3)]
    const names = segments.sort(byTickAndNode).map(({ tick: at, node }) => `${at} n${node}`)
    expect(names).toEqual(['7 n-1', '7 n1', '7 n2', '8 n3', '9 n0'])
  })
})
