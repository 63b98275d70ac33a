/** The commands that buttons and keyboard shortcuts share. The scripting API acts on the same run. */

import { capabilitiesOf } from '../../model/capabilities.ts'
import { nextUpdateOf } from '../../model/simulated/followed.ts'
import type { SkipUnit } from '../../session/player/controls.ts'
import type { Run, RunHandle, Session, SessionHandle } from '../../session/session.ts'
import { observerOf, refusesForSecrecy, viewAs } from '../../session/view-as.ts'
import { showSecondaryView, showView } from '../../session/view-state.ts'
import { isCall } from '../../sim/core/actions/chosen-calls.ts'
import { tableOf } from '../../sim/core/members/holding.ts'
import { closeMenu } from '../../ui/overlays/menu.tsx'
import {
  DEFAULT_VIEW,
  secondaryViewOf,
  shownView,
  supportedViews,
  viewAfter,
  viewByName,
} from '../../views/registry.ts'
import type { Page } from '../page.ts'
import { faultContextOf } from './faults/fault-choices.ts'
import { whenOpen } from './when-open.ts'

/** Plays or pauses. During a long seek, play starts on arrival and pause cancels the seek. */
export function togglePlay(page: Page): void {
  const { controls } = page.run
  if (controls.store.get().playing) controls.pause()
  else play(page)
}

// What runs is what is in the editor. So an edit starts before the cursor moves forward, and its error stops the move.

function play({ run, editor }: Page): void {
  const { runEdit } = editor.get()
  if (runEdit) void run.player.playAfter(runEdit())
  else run.controls.play()
}

/** Moves to the next round, step or event. */
export async function skipForward({ run, editor }: Page, unit: SkipUnit): Promise<void> {
  const { runEdit } = editor.get()
  if (runEdit === null || (await runEdit()).ok) run.controls.skip(1, unit)
}

/** Toggles presentation mode: only the view, in large type. An open menu would stay over the view, so it closes. */
export function togglePresenting(run: SessionHandle): void {
  closeMenu()
  run.viewState.set({ present: !run.viewState.get().present })
}

/** Toggles the split view. */
export function toggleSplitView(run: SessionHandle): void {
  const viewState = supportedViews(run)
  const partner =
    viewByName(viewState.view) === DEFAULT_VIEW
      ? viewAfter(viewState.view, capabilitiesOf(run))
      : DEFAULT_VIEW.name
  showSecondaryView(run.viewState, secondaryViewOf(viewState) === null ? partner : null)
}

/** Kills a node that is up, or restarts one that is down. */
export function killOrRestart(run: Run, node: number): void {
  if (refusesForSecrecy(run)) return
  void run.inject({ kind: faultContextOf(run).truths[node] === 'down' ? 'restart' : 'kill', node })
}

/** Adds a node, which joins through the first running one and becomes the focus member. */
export function addNode(run: Run): void {
  const running = faultContextOf(run).truths.indexOf('up')
  // Otherwise the panel's buttons would still act on the selected node.
  run.viewState.dispatch({ type: 'select', node: null })
  void run.inject({ kind: 'join', node: run.store.get().wantedScenario.nodes, through: Math.max(0, running) })
}

/** Follows a member's next stamp, or stops following that member. */
export function toggleFollow(run: Run, member: number): void {
  if (!capabilitiesOf(run).hasStamps || observerOf(run) !== null) return
  const followed = run.viewState.get().followed?.member === member
  void whenOpen(run, () =>
    run.viewState.dispatch({
      type: 'follow',
      update: followed ? null : nextUpdateOf(run, run.frame, member),
    }),
  )
}

/** Removes all scheduled faults as one undo step. Calls are not faults, and stay. */
export function clearSchedule(run: RunHandle): void {
  void run.reviseBy(({ actions }) =>
    actions.filter((action) => !isCall(action)).map((old) => ({ old, next: null })),
  )
}

/** Selects the next faster or slower speed. */
export function changeSpeed({ controls }: SessionHandle, by: 1 | -1): void {
  const { speeds, speed } = controls
  const next = speeds[Math.max(speeds.indexOf(speed) + by, 0)]
  if (next !== undefined) controls.setSpeed(next)
}

/** Plays in a direction, or speeds up if already playing that way. */
export function playFaster(page: Page, backward: boolean): void {
  const { run } = page
  const { playing, backward: now } = run.controls.store.get()
  if (playing && now === backward) changeSpeed(run, 1)
  else if (backward) run.controls.play(true)
  else play(page)
}

/** Switches to the next view. */
export function showNextView(run: Session): void {
  showView(run.viewState, viewAfter(shownView(supportedViews(run)).name, capabilitiesOf(run)))
}

/** Views the cluster as the selected node, or shows all nodes again. */
export function toggleObserver(run: Run): void {
  if (tableOf(run.protocol)) return
  const { observer, selected } = run.viewState.get()
  viewAs(run, observer === null ? selected : null)
}
