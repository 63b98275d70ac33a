import { expect, test } from 'vitest'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { firstDifference, type RecordedCall, replayCall } from '../../../src/sim/script/replay-call.ts'
import { HEAD } from '../../support/diagnostics.ts'
import { isolatedNode } from '../../support/isolated-node.ts'

const SCRIPT = [
  'let first = 0',
  'let second = 0',
  'function start() {',
  '  first = 1',
  '  second = first + 1',
  '}',
]
const WITH_REMARK = ['// A remark.', ...SCRIPT]

/** Returns what runs when a node starts with these lines. */
function started(lines: readonly string[]): RecordedCall {
  const text = `${HEAD}${lines.join('\n')}`
  const { steps } = replayCall(
    text,
    timestamps,
    { does: 'start' },
    null,
    isolatedNode(timestamps, { nodes: 4 }).env,
  )
  expect(steps.length).toBeGreaterThan(3)
  return { text, steps }
}

/** Returns the line at which two start scripts first behave differently, or null. */
function divergentLine(lines: readonly string[], others: readonly string[]): string | null {
  const carried = started(lines)
  const step = firstDifference(carried, started(others))
  return step === null ? null : (carried.text.split('\n')[(carried.steps[step]?.line ?? 0) - 1] ?? '')
}

test('equivalent scripts do not diverge, wherever either has an extra line', () => {
  expect(divergentLine(SCRIPT, SCRIPT)).toBe(null)
  expect(divergentLine(WITH_REMARK, SCRIPT)).toBe(null)
  expect(divergentLine(SCRIPT, WITH_REMARK)).toBe(null)
  expect(divergentLine(SCRIPT.toSpliced(4, 0, '  // A remark.'), SCRIPT)).toBe(null)
})

test('a changed line is found below an added or a removed line', () => {
  const changed = '  second = first + 2'
  expect(divergentLine(WITH_REMARK.with(5, changed), SCRIPT)).toBe(changed)
  expect(divergentLine(SCRIPT.with(4, changed), WITH_REMARK)).toBe(changed)
})

test('scripts diverge at a line that only one of them has', () => {
  expect(divergentLine(SCRIPT.toSpliced(3, 0, '  second = 7'), SCRIPT)).toBe('  second = 7')
  expect(divergentLine(SCRIPT.toSpliced(3, 1), SCRIPT)).toBe('  second = first + 1')
})
