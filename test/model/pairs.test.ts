import { expect, test } from 'vitest'
import { beliefDiffers } from '../../src/model/pairs.ts'
import { DEAD, LIVE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import { emptyFrame } from '../../src/sim/trace/frame.ts'

/** All are up, and believe each other live. */
const frameOf = (nodes: number) => {
  const frame = emptyFrame(nodes)
  frame.up.fill(1)
  frame.beliefs.fill(LIVE)
  return frame
}

const countDifferingBeliefs = (here, there, member) =>
  [...here.up.keys()].filter((observer) => beliefDiffers(here, there, observer, member)).length

test('two runs differ where an observer that runs in both holds different beliefs', () => {
  const [here, there] = [frameOf(4), frameOf(5)]
  expect(countDifferingBeliefs(here, there, 2)).toBe(0)
  // With different cluster sizes, the same node has a different index in the list.
  there.beliefs[1 * 5 + 2] = SUSPECT
  there.beliefs[3 * 5 + 2] = DEAD
  expect(beliefDiffers(here, there, 1, 2)).toBe(true)
  expect(beliefDiffers(there, here, 1, 2)).toBe(true)
  expect(countDifferingBeliefs(here, there, 2)).toBe(2)
  here.up[3] = 0
  expect(countDifferingBeliefs(here, there, 2), 'who is dead believes nothing').toBe(1)
  expect(beliefDiffers(there, here, 4, 2), 'who is not there neither').toBe(false)
})
