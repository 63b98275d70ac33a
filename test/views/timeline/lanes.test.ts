import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { groupLabels } from '../../../src/views/timeline/lanes.tsx'

const labelsOf = (...actions) =>
  groupLabels(
    actions.map((action) => ({ action })),
    { roundMs: 250, ticksPerRound: 10 },
    en,
  )
const kill = (node) => ({ kind: 'kill', node })

test('a group names its actions, or else their kinds', () => {
  expect(labelsOf(kill(1), { kind: 'delete', node: 0, key: 'a' }, kill(2))).toEqual([
    'Kill n1 · Delete a at n0 · Kill n2',
    'Kill ×2 · Delete a key',
  ])
})

test('nodes are counted only if each has one action', () => {
  expect(labelsOf(...[1, 2, 3, 4].map(kill))).toEqual(['Kill: 4 nodes'])
  expect(labelsOf(...[1, 2, 1, 2].map(kill))).toEqual(['Kill ×4'])
})
