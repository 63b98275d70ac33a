import { expect, test } from 'vitest'
import { startOver } from '../../../src/app/playground/start-over.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'

test.each([5, 12])(
  'undoing Start over restores the caption and the followed update of %i nodes',
  async (nodes) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
    await run.player.seek(80)
    const own = { caption: 'Watch the last node', followed: { member: nodes - 1, stamp: 1000, next: true } }
    run.viewState.load(own)
    startOver(openPage(run))
    expect(run.viewState.get()).toMatchObject({ caption: null, followed: null })
    run.viewState.set({ caption: 'A new start' })
    await run.undo()
    expect(run.viewState.get()).toMatchObject(own)
    await run.redo()
    expect(run.viewState.get()).toMatchObject({ caption: 'A new start', followed: null })
    await run.undo()
    expect(run.viewState.get()).toMatchObject(own)
  },
)
