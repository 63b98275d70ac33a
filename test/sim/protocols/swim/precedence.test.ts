/** Checks the precedence tables against the written rules, cell by cell. */
import { describe, expect, test } from 'vitest'
import {
  type HeldState,
  type IncarnationAge,
  type UpdateAction,
  type UpdateType,
  updateAction,
} from '../../../../src/sim/protocols/swim/precedence.ts'

const WORDS: readonly UpdateType[] = ['alive', 'suspect', 'dead']
const OTHERS: readonly HeldState[] = ['alive', 'suspect', 'dead', 'left']
const AGES = { older: -1, same: 0, newer: 1 } as const

type Rule = (word: UpdateType, held: HeldState, age: number) => UpdateAction

/** Das, Gupta and Motivala 2002, section 4.2, with the playground's rule for a deleted member. */
const paper: Rule = (word, held, age) => {
  if (word === 'dead') return held === 'alive' || held === 'suspect' ? 'mark-dead' : 'ignore'
  if (held === 'dead' || held === 'left') return word === 'alive' && age > 0 ? 'readmit' : 'ignore'
  if (word === 'alive') return age > 0 ? 'mark-alive' : 'ignore'
  // A second suspicion at the same incarnation is only a confirmation.
  if (held === 'suspect') return age > 0 ? 'suspect' : age === 0 ? 'confirm' : 'ignore'
  return age >= 0 ? 'suspect' : 'ignore'
}

/** hashicorp/memberlist, state.go. */
const memberlist: Rule = (word, held, age) => {
  if (word === 'alive') return age > 0 ? 'mark-alive' : 'ignore'
  if (age < 0 || held === 'dead' || held === 'left') return 'ignore'
  if (word === 'dead') return 'mark-dead'
  return held === 'suspect' ? 'confirm' : 'suspect'
}

for (const [dialect, rule] of [
  ['paper', paper],
  ['memberlist', memberlist],
] as const)
  describe(`the ${dialect} dialect`, () => {
    for (const word of WORDS)
      for (const held of OTHERS)
        for (const [age, sign] of Object.entries(AGES))
          test(`${word}, ${age}, about a member held ${held}: ${rule(word, held, sign)}`, () => {
            expect(updateAction({ dialect }, word, held, age as IncarnationAge)).toBe(rule(word, held, sign))
          })

    test('adds an unknown member only on an alive', () => {
      for (const age of ['older', 'same', 'newer'] as const)
        expect(WORDS.map((word) => updateAction({ dialect }, word, 'unknown', age))).toEqual([
          'add',
          'ignore',
          'ignore',
        ])
    })

    test('refutes any accusation that is not out of date', () => {
      for (const word of ['suspect', 'dead'] as const)
        expect(
          (['older', 'same', 'newer'] as const).map((age) => updateAction({ dialect }, word, 'self', age)),
        ).toEqual(['ignore', 'refute', 'refute'])
    })

    test('never lets an update bring back a member that has itself left', () => {
      for (const word of WORDS)
        for (const age of ['older', 'same', 'newer'] as const)
          expect(updateAction({ dialect }, word, 'gone', age)).toBe('ignore')
    })
  })

describe('memberlist', () => {
  const from = (held: HeldState): UpdateAction =>
    updateAction({ dialect: 'memberlist' }, 'alive', held, 'elsewhere')

  test('treats another address as a conflict, unless the name is free', () => {
    expect([from('alive'), from('suspect'), from('self')]).toEqual(['conflict', 'conflict', 'conflict'])
    expect([from('dead'), from('left')]).toEqual(['reclaim', 'mark-alive'])
  })

  test('disputes an alive about itself at its own incarnation', () => {
    const about = (age: IncarnationAge): UpdateAction =>
      updateAction({ dialect: 'memberlist' }, 'alive', 'self', age)
    expect([about('older'), about('same'), about('newer')]).toEqual(['ignore', 'dispute', 'refute'])
  })
})

test.each([
  ['paper', 'alive', 'ignore ignore ignore'],
  ['paper', 'suspect', 'ignore ignore ignore'],
  ['paper', 'dead', 'mark-dead mark-dead mark-dead'],
  ['memberlist', 'alive', 'ignore ignore ignore'],
  ['memberlist', 'suspect', 'ignore refute refute'],
  ['memberlist', 'dead', 'ignore mark-dead mark-dead'],
] as const)('in the %s dialect a leaving member handles %s about itself as: %s', (dialect, word, actions) => {
  const found = Object.keys(AGES).map((age) =>
    updateAction({ dialect }, word, 'leaving', age as IncarnationAge),
  )
  expect(found.join(' ')).toBe(actions)
})

test('in the paper a member ignores an alive about itself', () => {
  for (const age of ['older', 'same', 'newer', 'elsewhere'] as const)
    expect(updateAction({ dialect: 'paper' }, 'alive', 'self', age)).toBe('ignore')
})
