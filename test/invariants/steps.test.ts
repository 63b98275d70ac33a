/** Next step shows every change of a belief, and Back retraces it. */
import { expect } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { cloneFrame } from '../../src/sim/trace/frame.ts'
import { slowShare, someOf } from '../support/cases.ts'
import { insist, invariant } from '../support/invariant.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { pressStep } from '../support/steps.ts'

/** Enough for the timeouts of a few rounds in a busy protocol. */
const MAX_STEPS = 250

/** The entries that differ between two frames. A process that has ended holds none, and a new one starts empty. */
function changedEntries(before, after) {
  return [...after.beliefs.entries()].flatMap(([pair, belief]) => {
    const [observer, member] = [Math.floor(pair / after.nodes), pair % after.nodes]
    const isSameProcess =
      before.up[observer] === 1 && before.sinceTick[observer] === after.sinceTick[observer]
    const old = isSameProcess ? before.beliefs[pair] : 0
    const counts = observer !== member && after.up[observer] === 1 && belief !== old
    return counts ? [{ observer, member, belief }] : []
  })
}

/** Steps forward, checks each step, and expects the same positions and captions on the way back. */
async function stepThereAndBack(run, endTick, check) {
  const visited = []
  const { followsFocus } = stateOf(run)
  while (visited.length < MAX_STEPS && stateOf(run).cursorTick < endTick) {
    const before = cloneFrame(run.frame)
    const caption = await pressStep(run)
    check(changedEntries(before, run.frame), caption)
    // Once nothing more concerns the member, following ends, and the way back has more steps.
    if (stateOf(run).followsFocus !== followsFocus) return
    if (run.frame.tick === before.tick) break
    visited.push([run.frame.tick, caption])
  }
  for (const expected of visited.slice(0, -1).reverse()) {
    const caption = await pressStep(run, -1)
    expect([run.frame.tick, caption]).toEqual(expected)
  }
}

function expectNamed(run, { observer, member, belief }, caption) {
  const word = readMemberLists(run, en).stateText(belief)
  insist(
    [`n${observer}`, `n${member}`, word].every((part) => caption.includes(part)),
    () => `at ${run.frame.tick}, n${observer} comes to hold n${member} as ${word} under "${caption}"`,
  )
}

for (const { name } of someOf(DECLARATIONS.filter(detectsFailures), 2)) {
  const options = { protocols: [name], nodes: { min: 2, max: 6 }, rounds: { min: 4, max: 20 } }

  invariant(
    `${name}: every new belief is named by its step`,
    slowShare(60),
    options,
    async ({ scenario, rounds }) => {
      const run = openLocalRun(scenario)
      run.player.setFollowsFocus(false)
      await stepThereAndBack(run, rounds * scenario.params.ticksPerRound, (changes, caption) => {
        for (const change of changes) expectNamed(run, change, caption)
      })
    },
  )

  invariant(
    `${name}: following a member skips no belief about it`,
    slowShare(30),
    options,
    async ({ scenario, rounds }) => {
      const { node: focus = 0 } = scenario.actions.find(({ node }) => node < scenario.nodes) ?? {}
      const run = openLocalRun(scenario, { viewState: { focus } })
      await stepThereAndBack(run, rounds * scenario.params.ticksPerRound, (changes, caption) => {
        for (const change of changes) if (change.member === focus) expectNamed(run, change, caption)
      })
    },
  )
}
