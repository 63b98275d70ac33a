/** A link or a file opens what was on the screen. */
import { expect, test } from 'vitest'
import { stepAtCursor } from '../../../src/model/simulated/current-step.ts'
import { readFragment } from '../../../src/session/share/link.ts'
import { openFile, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const SCENARIO = scenarioOf({ nodes: 5, actions: [{ at: 40, kind: 'kill', node: 3 }] })

async function follow(run, overrides?) {
  const opened = openLocalRun(scenarioOf({ nodes: 3 }))
  await opened.openLink(readFragment(run.fragment(overrides).value, run.registry).value)
  return opened
}

test.each([true, false])(
  'each step is shared as that step (keeping to the topic: %s)',
  async (followsFocus) => {
    const run = openLocalRun(SCENARIO)
    await run.player.seek(40)
    run.player.setFollowsFocus(followsFocus)
    const positions = []
    for (let steps = 0; steps < 8; steps++) {
      await run.player.stepMessage(1)
      const step = stepAtCursor(run)
      positions.push(step.after)
      expect(stepAtCursor(await follow(run)), 'link').toEqual(step)
      const opened = openLocalRun(scenarioOf({ nodes: 3 }))
      await openFile(opened, run.fileText().value)
      expect(stepAtCursor(opened), 'file').toEqual(step)
    }
    expect(positions.some(Number.isInteger), 'a step ends with its tick').toBe(true)
    const fromStart = await follow(run, { tick: 0, digest: null })
    expect(fromStart.player.store.get().lastMove).toBe('other')
  },
)

test('a link with options leaves out a challenge’s goal, like any other', async () => {
  const run = openLocalRun(SCENARIO)
  run.viewState.set({ goal: 70 })
  const opened = await follow(run, { viewState: { ...run.viewState.get(), present: true } })
  expect(opened.viewState.get()).toMatchObject({ present: true, goal: null })
})
