/** View as: whose knowledge the page shows, and whether it hides the truth. */

import { tableOf } from '../sim/core/members/holding.ts'
import { err, type Result } from '../sim/core/result.ts'
import type { Registry } from '../sim/core/scenario.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import type { RunState } from './state.ts'
import type { Watched } from './store.ts'
import type { ViewStateStore } from './view-state.ts'

interface Source {
  readonly store: Watched<RunState>
  readonly viewState: ViewStateStore
  readonly registry: Registry
}

interface Commands extends Source {
  reportError(result: Result<never>): unknown
  dismiss(): void
}

/** Returns the node that the cluster is viewed as. It is null if the recording holds no member list for that node. */
export function observerOf({ store, viewState, registry }: Source): number | null {
  const { observer } = viewState.get()
  const { kind, replay, scenario } = store.get()
  if (observer === null || observer >= scenario.nodes || kind !== 'trace' || replay) return null
  return tableOf(scenarioDeclaration(scenario, registry)) ? null : observer
}

export function isTruthHidden(run: Source): boolean {
  return run.viewState.get().hideTruth && observerOf(run) !== null
}

/** Only the graph can hide the truth. Other views are closed, or revealing it would bring them back in its place. */
const HIDDEN = { hideTruth: true, view: 'graph', beside: null, compared: null }

/** Views the cluster as a node, with the truth hidden. Null shows all nodes again. */
export function viewAs(run: Commands, observer: number | null): void {
  if (observer === null) {
    run.viewState.set({ observer })
    showTruth(run, true)
    return
  }
  // One node cannot know how far an update has spread.
  run.viewState.dispatch({ type: 'follow', update: null })
  // Both change at once, so that the truth does not show in between.
  run.viewState.set({ observer, ...HIDDEN })
}

export function showTruth(run: Commands, isShown: boolean): void {
  run.viewState.set(isShown ? { hideTruth: false } : HIDDEN)
  if (isShown && run.store.get().error?.code === 'truth-hidden') run.dismiss()
}

/** For a command that would give the truth away. While that is hidden, this says so and returns true. */
export function refusesForSecrecy(run: Commands): boolean {
  if (!isTruthHidden(run)) return false
  run.reportError(err('truth-hidden'))
  return true
}
