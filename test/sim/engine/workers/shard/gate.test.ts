import { describe, expect, test } from 'vitest'
import { createGate } from '../../../../../src/sim/engine/workers/shard/shard-thread.ts'

type StringGate = ReturnType<typeof createGate<string>>

/** Records each block as it is passed on. */
function heldBy(gate: StringGate, expected: number, window: number): () => string | undefined {
  let held: string | undefined
  gate.whenReceived(expected, window, (blocks) => {
    held = blocks.join('')
  })
  return () => held
}

describe('the gate', () => {
  test('opens at once when nothing is expected', () => {
    expect(heldBy(createGate(), 0, 1)()).toBe('')
  })

  test('opens when the last expected block arrives, and passes on all of them', () => {
    const gate: StringGate = createGate()
    const held = heldBy(gate, 2, 10)
    gate.arrive(1, 'a')
    expect(held()).toBe(undefined)
    gate.arrive(3, 'b')
    expect(held()).toBe('ab')
  })

  test('holds back an early block of the current window instead of counting it for an earlier one', () => {
    const gate: StringGate = createGate()
    gate.arrive(10, 'x')
    const held = heldBy(gate, 1, 10)
    gate.arrive(10, 'y')
    expect(held()).toBe(undefined)
    gate.arrive(0, 'a')
    expect(held()).toBe('a')
    expect(heldBy(gate, 3, 11)()).toBe('xy')
  })

  test('counts blocks once their window has passed, even if the shard skipped some windows', () => {
    const gate: StringGate = createGate()
    heldBy(gate, 0, 10)
    gate.arrive(10, 'a')
    gate.arrive(13, 'b')
    expect(heldBy(gate, 2, 20)()).toBe('ab')
    expect(heldBy(gate, 3, 30)()).toBe(undefined)
  })

  test('after a reset ignores blocks of the abandoned future, including late ones', () => {
    const gate: StringGate = createGate()
    gate.arrive(49, 'old')
    const left = heldBy(gate, 9, 50)
    gate.reset(51)
    gate.arrive(50, 'late')
    const held = heldBy(gate, 1, 52)
    expect(held()).toBe(undefined)
    gate.arrive(51, 'new')
    expect([held(), left()]).toEqual(['new', undefined])
  })
})

test('a reset gate does not open for an earlier waiter', () => {
  const gate = createGate<string>()
  const held = heldBy(gate, 1, 5)
  gate.reset(3)
  gate.arrive(3, 'a')
  expect(held()).toBeUndefined()
})
