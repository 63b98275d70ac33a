import { expect, test } from 'vitest'
import { DEAD, LIVE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { emptyFrame } from '../../../../src/sim/trace/frame.ts'
import {
  noteBelief,
  noteDown,
  noteFrozen,
  sharedBelief,
  tallyOf,
  updateAgreed,
} from '../../../../src/sim/trace/queries/event-log.ts'

/** Four nodes that believe each other alive. */
function fourLive() {
  const frame = emptyFrame(4)
  frame.up.fill(1)
  frame.beliefs.fill(LIVE)
  return frame
}

test('a tally continues from a frame without mutating it', () => {
  const frame = fourLive()
  const tally = tallyOf(frame, [])
  noteFrozen(tally, 1, true)
  noteDown(tally, 2)
  noteBelief(tally, 0, 3, LIVE, DEAD)
  expect(frame).toEqual(fourLive())
  expect([...tally.beliefs].slice(8, 12), 'a stopped node has no beliefs').toEqual(Array(4).fill(UNKNOWN))
})

test('a belief is shared only if all running nodes hold it', () => {
  const tally = tallyOf(fourLive(), [])
  const believe = (observer: number) => noteBelief(tally, observer, 3, LIVE, DEAD)
  expect(sharedBelief(tally, 3)).toBe(LIVE)
  believe(0)
  expect(sharedBelief(tally, 3)).toBeNull()
  believe(1)
  believe(2)
  expect(sharedBelief(tally, 3)).toBe(DEAD)
})

test('convergence ends with the first wrong belief and returns when the last is corrected', () => {
  const tally = tallyOf(fourLive(), [])
  expect([tally.agreed, updateAgreed(tally)]).toEqual([true, null])
  for (const observer of [0, 1]) noteBelief(tally, observer, 3, LIVE, DEAD)
  expect([updateAgreed(tally), updateAgreed(tally)]).toEqual(['over', null])
  noteBelief(tally, 0, 3, DEAD, LIVE)
  expect(updateAgreed(tally)).toBeNull()
  noteBelief(tally, 1, 3, DEAD, LIVE)
  expect(updateAgreed(tally)).toBe('begun')
  noteFrozen(tally, 2, true)
  expect(updateAgreed(tally), 'it is unknown whether the paused node will resume').toBe('over')
})
