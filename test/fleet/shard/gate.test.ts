import { describe, expect, test } from 'vitest'
import { createGate } from '../../../src/fleet/shard/gate.ts'

type Letters = ReturnType<typeof createGate<string>>

/** What was handed over, as soon as it was. */
function heldBy(gate: Letters, expected: number, window: number): () => string | undefined {
  let held: string | undefined
  gate.whenHolding(expected, window, (blocks) => {
    held = blocks.join('')
  })
  return () => held
}

describe('the gate', () => {
  test('opens at once when nothing is expected', () => {
    expect(heldBy(createGate(), 0, 1)()).toBe('')
  })

  test('opens when the last expected block comes, and hands over all of them', () => {
    const gate: Letters = createGate()
    const held = heldBy(gate, 2, 10)
    gate.arrive(1, 'a')
    expect(held()).toBe(undefined)
    gate.arrive(3, 'b')
    expect(held()).toBe('ab')
  })

  test('does not take a quick block of the same window for a slow one of an earlier, and keeps it', () => {
    const gate: Letters = createGate()
    gate.arrive(10, 'x')
    const held = heldBy(gate, 1, 10)
    gate.arrive(10, 'y')
    expect(held()).toBe(undefined)
    gate.arrive(0, 'a')
    expect(held()).toBe('a')
    expect(heldBy(gate, 3, 11)()).toBe('xy')
  })

  test('counts blocks once their window has passed, even when some windows did not concern the shard', () => {
    const gate: Letters = createGate()
    heldBy(gate, 0, 10)
    gate.arrive(10, 'a')
    gate.arrive(13, 'b')
    expect(heldBy(gate, 2, 20)()).toBe('ab')
    expect(heldBy(gate, 3, 30)()).toBe(undefined)
  })

  test('that begins anew forgets what was posted in the future that was left, also what is still to come', () => {
    const gate: Letters = createGate()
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

test('a gate that begins anew does not open for who waited before', () => {
  const gate = createGate<string>()
  const held = heldBy(gate, 1, 5)
  gate.reset(3)
  gate.arrive(3, 'a')
  expect(held()).toBeUndefined()
})
