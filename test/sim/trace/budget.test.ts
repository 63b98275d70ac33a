import { describe, expect, test } from 'vitest'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { replayRounds } from '../../../src/sim/engine/traced/replay.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import type { RoundSpan, Trace } from '../../../src/sim/trace/trace.ts'
import { frameDigest } from '../../support/frame-digest.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const ROUNDS = 400
const BUDGET_BYTES = 60_000
const scenario = scenarioOf({ nodes: 6, actions: [{ at: 100, kind: 'kill', node: 1 }] })
const chunks = play(scenario, ROUNDS)

/** Replays the evicted rounds of a range. Returns false if none was missing, or if the replay differs. */
function bringBack(trace: Trace, span: RoundSpan): boolean {
  const missing = trace.missing(span)
  if (missing === null) return false
  return trace.restore(replayRounds(scenario, LOCAL_REGISTRY, undefined, missing.from, missing.to), span)
}

describe('a trace with a small budget', () => {
  test('stays within it and keeps the newest rounds', () => {
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    expect(trace.rounds).toBe(ROUNDS)
    expect(trace.bytes).toBeLessThanOrEqual(BUDGET_BYTES)
    expect(trace.missing({ from: ROUNDS - 3, to: ROUNDS })).toBeNull()
    expect(trace.missing({ from: 10, to: 11 })).not.toBeNull()
    expect(trace.heldTo(0)).toBe(0)
    expect(trace.heldTo(ROUNDS - 3)).toBe(ROUNDS)
  })

  test('shows an old round unchanged after replaying it', () => {
    const whole = traceOf(scenario, chunks)
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    const expected = emptyFrame(scenario.nodes)
    const frame = emptyFrame(scenario.nodes)
    for (const round of [10, 37, 100, 255]) {
      expect(bringBack(trace, { from: round, to: round + 1 }), `round ${round} was evicted`).toBe(true)
      whole.seek(expected, (round + 1) * 10)
      trace.seek(frame, (round + 1) * 10)
      expect(frameDigest(frame)).toBe(frameDigest(expected))
      expect(trace.digestAt((round + 1) * 10)).toEqual(whole.digestAt((round + 1) * 10))
    }
  })

  test('stays within it when it grows while holding replayed rounds', () => {
    const trace = traceOf(scenario, chunks.slice(0, 300), BUDGET_BYTES)
    expect(bringBack(trace, { from: 60, to: 90 })).toBe(true)
    expect(trace.missing({ from: 60, to: 90 })).toBeNull()
    for (const chunk of chunks.slice(300)) {
      trace.append(chunk)
      expect(trace.bytes).toBeLessThanOrEqual(BUDGET_BYTES)
    }
    expect(trace.missing({ from: ROUNDS - 3, to: ROUNDS })).toBeNull()
  })

  test('refuses to fold over an evicted round', () => {
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    expect(() => trace.seek(emptyFrame(scenario.nodes), 95)).toThrow('evicted')
  })

  test('detects a replayed round that differs', () => {
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    const other = play(scenarioOf({ nodes: 6, seed: 8 }), 20)
    expect(trace.restore(other, { from: 0, to: 20 })).toBe(false)
  })

  test('can be cut among evicted rounds once the earlier ones are replayed', () => {
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    expect(bringBack(trace, { from: 40, to: 40 })).toBe(true)
    trace.cut(40)
    for (const chunk of chunks.slice(40)) trace.append(chunk)
    const frame = emptyFrame(scenario.nodes)
    const expected = emptyFrame(scenario.nodes)
    trace.seek(frame, ROUNDS * 10)
    traceOf(scenario, chunks).seek(expected, ROUNDS * 10)
    expect(frameDigest(frame)).toBe(frameDigest(expected))
  })

  test('restores a range larger than the replay budget in parts, without losing any', () => {
    const trace = traceOf(scenario, chunks, BUDGET_BYTES)
    const wanted = { from: 100, to: 180 }
    let parts = 0
    for (let missing = trace.missing(wanted); missing !== null; missing = trace.missing(wanted)) {
      expect(++parts).toBeLessThan(30)
      const to = Math.min(missing.to, missing.from + 8)
      trace.restore(chunks.slice(missing.from, to), wanted)
    }
    expect(parts).toBeGreaterThan(10)
    expect(trace.bytes).toBeGreaterThan(1.25 * BUDGET_BYTES)
  })
})
