/** The ways back to a run that the user knows. Each is one undo step. */

import { defaultScenario } from '../../session/default-scenario.ts'
import { OPENING } from '../../session/opening.ts'
import type { SessionHandle } from '../../session/session.ts'
import type { ViewState } from '../../session/view-state.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { DEFAULT_VIEW } from '../../views/registry.ts'
import type { Page } from '../page.ts'
import { closeGuide, FRESH_GUIDE } from './guide/guide-state.ts'

/** By this tick the default twelve nodes all know each other. */
const JOINED_TICK = 80

/** Returns to the opening run, and offers the guide from its start. */
export function startOver({ run, guide }: Page): void {
  openInGraph(run, defaultScenario(run.registry, OPENING.nodes), OPENING.tick)
  run.setProtocolSettings({})
  guide.set(FRESH_GUIDE)
}

export function returnToGuide(page: Page): void {
  const { lastOnPath } = page.guide.get()
  if (lastOnPath) openInGraph(page.run, lastOnPath.scenario, lastOnPath.tick, lastOnPath.viewState)
  else startOver(page)
}

/** Leaves the user with a cluster that has neither the guide's dead node nor its timeout. */
export function finishGuide({ run, guide }: Page): void {
  closeGuide(guide)
  openInGraph(run, defaultScenario(run.registry), JOINED_TICK)
}

function openInGraph(
  run: SessionHandle,
  scenario: Scenario,
  tick: number,
  shown: Partial<ViewState> = {},
): void {
  run.controls.pause()
  void run.load(scenario, {
    tick,
    isUndoable: true,
    viewState: { view: DEFAULT_VIEW.name, beside: null, twin: null, muted: [], arrange: 'links', ...shown },
  })
}
