import { describe, expect, test } from 'vitest'
import { emptyFrame, type Frame } from '../../../src/sim/trace/frame.ts'
import { createKeyframes, type Keyframes } from '../../../src/sim/trace/keyframes.ts'

const TICKS = 10

/** The size of a frame's arrays, in bytes. */
const weightOf = ({ notes, ...frame }: Frame): number =>
  [...Object.values(frame), ...notes].reduce<number>(
    (sum, part) => sum + (ArrayBuffer.isView(part) ? part.byteLength : 0),
    0,
  )
const first = emptyFrame(3, 2)
const EACH = weightOf(first)

/** Returns keyframes that were offered the start of every round up to a given one. */
function offered(rounds: number, budget = 1e9): Keyframes {
  const keyframes = createKeyframes(emptyFrame(3, 2), budget)
  const frame = emptyFrame(3, 2)
  for (let round = 1; round <= rounds; round++) {
    frame.tick = round * TICKS
    keyframes.offer(frame, round)
  }
  return keyframes
}
/** Returns the rounds that have a keyframe. */
function roundsOf(keyframes: Keyframes): number[] {
  const rounds: number[] = []
  for (let at = keyframes.roundAfter(0); at < Number.POSITIVE_INFINITY; at = keyframes.roundAfter(at + 1))
    rounds.push(at)
  return rounds
}

describe('keyframes', () => {
  test('are stored every sixteenth round, and the latest before a tick is found', () => {
    const keyframes = offered(50)
    expect(roundsOf(keyframes)).toEqual([0, 16, 32, 48])
    expect([0, 159, 160, 479, 480, 9999].map((tick) => keyframes.nearest(tick).tick)).toEqual([
      0, 0, 160, 320, 480, 480,
    ])
    expect(keyframes.roundAfter(49)).toBe(Number.POSITIVE_INFINITY)
  })

  test('report the size of their arrays', () => {
    expect([offered(0).bytes, offered(50).bytes]).toEqual([EACH, 4 * EACH])
  })

  test('are thinned to one in sixteen among evicted rounds only', () => {
    const keyframes = offered(560)
    keyframes.thin(15)
    expect(roundsOf(keyframes)).toHaveLength(36)
    keyframes.thin(520)
    expect(roundsOf(keyframes)).toEqual([0, 256, 512, 528, 544, 560])
  })

  test('are thinned further when over budget, but the first stays', () => {
    const keyframes = offered(1600, 7 * EACH)
    keyframes.thin(1590)
    expect(roundsOf(keyframes)).toEqual([0, 512, 1024, 1536, 1600])
    const few = offered(1600, EACH)
    few.thin(1590)
    expect(roundsOf(few)).toEqual([0, 1600])
  })

  test('are discarded by a cut and thinned again afterwards', () => {
    const keyframes = offered(320)
    keyframes.thin(300)
    keyframes.cut(256)
    expect(roundsOf(keyframes)).toEqual([0, 256])
    for (const round of [272, 288]) keyframes.offer({ ...first, tick: round * TICKS }, round)
    keyframes.thin(280)
    expect(roundsOf(keyframes)).toEqual([0, 256, 288])
  })
})
