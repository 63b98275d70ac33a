import { expect, test } from 'vitest'
import { curveStartOf } from '../../../../src/app/playground/crowd/summary.ts'
import type { CrowdState } from '../../../../src/session/crowd/crowd.ts'
import { scenarioOf } from '../../../support/play.ts'

const scenario = scenarioOf({
  nodes: 8,
  actions: [
    { at: 70, kind: 'kill', node: 4 },
    { at: 120, kind: 'restart', node: 4 },
  ],
})

test.each([
  [3, 4, 1, { round: 0, updateRound: 1 }],
  [6, 4, 1, { round: 5, updateRound: 6 }],
  // The curve follows the last update of a node that ends, and the first of one that restarts or resumes.
  [8, 4, 0, { round: 7, updateRound: 7 }],
  [8, 3, 1, { round: 7, updateRound: 8 }],
  [13, 4, 1, { round: 12, updateRound: 13 }],
  [21, 4, 1, { round: 20, updateRound: 21 }],
])('in round %i the curve of member %i starts at the most recent action', (round, member, isUp, since) => {
  const state = { scenario, marks: [0, 5, 20] } as unknown as CrowdState
  const up = new Uint8Array(8).fill(1)
  up[member] = isUp
  expect(curveStartOf(state, { round, member, up })).toEqual(since)
})
