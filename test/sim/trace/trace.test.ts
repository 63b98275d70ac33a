import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { digestHex, EMPTY_DIGEST, foldDigest } from '../../../src/sim/core/records/digest.ts'
import { cloneFrame, emptyFrame, type Frame, foldFrame } from '../../../src/sim/trace/frame.ts'
import type { Trace } from '../../../src/sim/trace/trace.ts'
import { CASES } from '../../support/cases.ts'
import { traceBy, wordsBy } from '../../support/handwritten-trace.ts'
import { invariant } from '../../support/invariant.ts'
import { digestOf, endTick, play, scenarioOf, traceOf } from '../../support/play.ts'

const killed = scenarioOf({
  nodes: 6,
  params: { tFailMs: 2000 },
  actions: [
    { at: 95, kind: 'kill', node: 2 },
    { at: 333, kind: 'restart', node: 2 },
  ],
})

/** Computes the frame at a tick naively, by applying every event from the start. */
function straight(
  chunks: readonly { readonly words: Uint32Array }[],
  { firstFrame, ticksPerRound }: Trace,
  tick: number,
): Frame {
  const frame = firstFrame()
  chunks.forEach(({ words }, round) => {
    if (round * ticksPerRound < tick) foldFrame(frame, words, Math.min(tick, (round + 1) * ticksPerRound))
  })
  return frame
}

describe('seeking', () => {
  invariant(
    'gives the same frame by whatever way',
    CASES.costly,
    { rounds: { min: 1, max: 40 } },
    (one, rng) => {
      const { scenario, rounds } = one
      const chunks = play(scenario, rounds)
      const trace = traceOf(scenario, chunks)
      const frame = trace.firstFrame()
      for (let i = 0; i < 8; i++) {
        const tick = rng(fc.nat, endTick(scenario, rounds))
        trace.seek(frame, tick)
        expect(frame).toEqual(straight(chunks, trace, tick))
      }
    },
  )

  test('ends where the trace ends', () => {
    const trace = traceOf(killed, play(killed, 3))
    const frame = emptyFrame(6)
    trace.seek(frame, 1000)
    expect(frame.tick).toBe(30)
  })
})

describe('the digest', () => {
  test('is known at every tick, and matches the engine’s at the end of a round', () => {
    const chunks = play(killed, 40)
    const trace = traceOf(killed, chunks)
    expect(digestHex(trace.digestAt(400))).toBe(digestOf(chunks))
    const other = traceOf(
      scenarioOf({ ...killed, actions: [] }),
      play(scenarioOf({ ...killed, actions: [] }), 40),
    )
    expect(trace.digestAt(95)).toEqual(other.digestAt(95))
    expect(trace.digestAt(96)).not.toEqual(other.digestAt(96))
  })
})

describe('a trace that is cut', () => {
  test('continues as if it had never been longer', () => {
    const chunks = play(killed, 60)
    for (const round of [0, 1, 15, 16, 17, 32, 59]) {
      const trace = traceOf(killed, chunks)
      trace.cut(round)
      expect(trace.rounds).toBe(round)
      for (const chunk of chunks.slice(round)) trace.append(chunk)
      const frame = emptyFrame(6)
      for (const tick of [599, 301, 160, 5]) {
        trace.seek(frame, tick)
        expect(frame).toEqual(straight(chunks, trace, tick))
      }
    }
  })

  test('accepts only the next round', () => {
    const chunks = play(killed, 3)
    const trace = traceOf(killed, chunks)
    expect(() => trace.append(chunks[1] as (typeof chunks)[1])).toThrow()
  })
})

describe('a frame', () => {
  test('records which nodes are up, since when, and why others are down', () => {
    const trace = traceOf(killed, play(killed, 40))
    const frame = emptyFrame(6)
    trace.seek(frame, 95)
    expect([frame.up[2], frame.sinceTick[2]]).toEqual([1, 0])
    trace.seek(frame, 96)
    expect([frame.up[2], frame.sinceTick[2], frame.reason[2]]).toEqual([0, 95, 0])
    expect([...frame.beliefs.slice(12, 18)]).toEqual([0, 0, 0, 0, 0, 0])
    trace.seek(frame, 334)
    expect([frame.up[2], frame.sinceTick[2]]).toEqual([1, 333])
  })

  test('is cloned completely', () => {
    const trace = traceOf(killed, play(killed, 4))
    const frame = emptyFrame(6)
    trace.seek(frame, 33)
    const clone = cloneFrame(frame)
    expect(clone).toEqual(frame)
    trace.seek(frame, 40)
    expect(clone.tick).toBe(33)
    expect(clone).not.toEqual(frame)
  })
})

test('a trace’s size is that of its rounds and keyframes, and a cut beyond its end does nothing', () => {
  const chunks = play(killed, 40)
  const trace = traceOf(killed, chunks)
  expect(trace.bytes).toBeGreaterThan(chunks.reduce((sum, { words }) => sum + words.byteLength, 0))
  const cuts: number[] = []
  trace.listen({ cut: (round) => cuts.push(round) })
  trace.cut(40)
  trace.cut(99)
  expect([trace.rounds, cuts]).toEqual([40, []])
  trace.cut(39)
  expect([trace.rounds, cuts]).toEqual([39, [39]])
})

test.each([3, 16, 17])(
  'a trace cut at round %i retains no frame or bytes of the discarded future',
  (round) => {
    const goOn = (trace: Trace, node: number): Trace => {
      while (trace.rounds < 36) {
        const words = wordsBy((pen) => trace.rounds === round && pen.tick(10 * round).down(node))
        trace.append({ round: trace.rounds, words, digest: EMPTY_DIGEST })
      }
      return trace
    }
    const trace = goOn(traceBy(), 0)
    const upAt = (tick: number) => {
      const frame = trace.firstFrame()
      for (const to of [360, tick]) trace.seek(frame, to)
      return [...frame.up]
    }
    expect(upAt(195)).toEqual([0, 1, 1])
    trace.cut(round)
    expect(goOn(trace, 1).bytes).toBe(goOn(traceBy(), 1).bytes)
    expect([195, 335].map(upAt)).toEqual([
      [1, 0, 1],
      [1, 0, 1],
    ])
  },
)

describe('a trace of forty rounds', () => {
  /** `readFor` returns the rounds that are read to move a frame from one tick to another. */
  const open = (budgetBytes?: number) => {
    const read = new Set<number>()
    const trace = traceOf(killed, [], budgetBytes)
    let digest = EMPTY_DIGEST
    const chunks = Array.from({ length: 40 }, (_, round) => {
      const words = wordsBy((pen) =>
        pen
          .tick(10 * round)
          .wake(0)
          .learn(1, round),
      )
      const { length } = words
      Object.defineProperty(words, 'length', { get: () => read.add(round) && length })
      digest = foldDigest(digest, words)
      return { round, words, digest }
    })
    for (const chunk of chunks) trace.append(chunk)
    const readIn = (work: () => void) => {
      read.clear()
      work()
      return [...read]
    }
    const readFor = (from: number, to: number) => {
      const frame = trace.firstFrame()
      trace.seek(frame, from)
      return readIn(() => trace.seek(frame, to))
    }
    return { trace, chunks, readIn, readFor }
  }

  test('seeks from the frame’s position, or from a keyframe if that is nearer', () => {
    const { readFor } = open()
    expect([readFor(185, 195), readFor(5, 175), readFor(185, 185)]).toEqual([[18, 19], [16, 17], []])
  })

  test('seeks back from a keyframe, and further back within that round from the round’s start', () => {
    const { trace, readFor, readIn } = open()
    expect([readFor(300, 187), readFor(187, 183)]).toEqual([[16, 17, 18], [18]])
    expect(readIn(() => trace.cut(34))).toEqual([32, 33])
    expect(readFor(183, 181), 'also when later rounds were cut off').toEqual([18])
  })

  test('has the empty digest at its start, and the first round’s digest right after its events', () => {
    const { trace } = open()
    expect([0, 1].map(trace.digestAt).map(digestHex)).toEqual(
      [EMPTY_DIGEST, foldDigest(EMPTY_DIGEST, trace.wordsOf(0))].map(digestHex),
    )
  })

  test('cannot show an evicted round, and notifies when it is replayed', () => {
    const { trace, chunks, readFor } = open(100)
    expect(() => readFor(0, 5)).toThrow('round 0 has been evicted')
    const restore = vi.fn()
    trace.listen({ restore })
    trace.restore(chunks.slice(0, 2), { from: 0, to: 2 })
    expect(restore.mock.calls).toEqual([[0], [1]])
  })
})
