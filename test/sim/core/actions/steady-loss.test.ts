import { expect, test } from 'vitest'
import { steadyLoss, withLoss } from '../../../../src/sim/core/actions/steady-loss.ts'

const steady = { at: 0, kind: 'loss', percent: 20 }
/** Actions other than a steady loss: losses that start later, are temporary or one-way, and another fault. */
const others = [
  { ...steady, at: 1 },
  { ...steady, forTicks: 50 },
  { ...steady, from: '0-2' },
  { ...steady, to: '3' },
  { at: 0, kind: 'kill', node: 1 },
]

test('the steady loss is the one that affects all links for the whole run', () => {
  expect(steadyLoss({ actions: others })).toBe(0)
  expect(steadyLoss({ actions: [...others, steady] })).toBe(20)
  expect(steadyLoss({ actions: [{ ...steady, from: '', to: '', forTicks: 0 }] })).toBe(20)
})

test('a new steady loss replaces the old one and keeps the other actions', () => {
  expect(withLoss([steady, ...others], 5)).toEqual([{ ...steady, percent: 5 }, ...others])
  expect(withLoss([...others, steady], 0)).toEqual(others)
  expect(withLoss([null, 'kill'], 5), 'invalid actions are left for the scenario reader').toEqual([
    { ...steady, percent: 5 },
    null,
    'kill',
  ])
})
