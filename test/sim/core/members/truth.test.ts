import { expect, test } from 'vitest'
import { BELIEFS } from '../../../../src/sim/core/members/belief.ts'
import { classifyBelief, type Truth, truthAfter } from '../../../../src/sim/core/members/truth.ts'

const after = (change: Parameters<typeof truthAfter>[1]) =>
  (['up', 'frozen', 'down'] as const).map((before: Truth) => truthAfter(before, change)).join(' ')

test('a belief is classified against the node’s actual state', () => {
  const verdicts = (truth: Truth) =>
    Object.fromEntries(BELIEFS.map((name, belief) => [name, classifyBelief(truth, belief)]))
  const wrong = 'false-alarm'
  expect(verdicts('up')).toEqual({
    unknown: 'behind',
    live: 'right',
    stale: wrong,
    suspect: wrong,
    dead: wrong,
    removed: wrong,
  })
  expect(verdicts('frozen')).toEqual({
    unknown: 'behind',
    live: 'behind',
    stale: wrong,
    suspect: 'right',
    dead: wrong,
    removed: wrong,
  })
  expect(verdicts('down')).toEqual({
    unknown: 'none',
    live: 'behind',
    stale: 'right',
    suspect: 'behind',
    dead: 'right',
    removed: 'right',
  })
})

test('a node’s actual state follows from its previous state and the fault', () => {
  const node = 1
  expect(after({ does: 'kill', node })).toBe('down down down')
  expect(after({ does: 'crash', node })).toBe('down down down')
  // A frozen node cannot leave gracefully.
  expect(after({ does: 'leave', node })).toBe('down frozen down')
  expect(after({ does: 'restart', node, memory: false })).toBe('up up up')
  expect(after({ does: 'join', node, through: 0 })).toBe('up frozen up')
  expect(after({ does: 'freeze', node, forTicks: 0 })).toBe('frozen frozen down')
  expect(after({ does: 'thaw', node })).toBe('up up down')
})
