/** The commands of the buttons that show with the graph. Keyboard shortcuts share them. */

import { capabilitiesOf } from '../../model/capabilities.ts'
import type { Session } from '../../session/session.ts'
import { showSecondaryView } from '../../session/view-state.ts'
import { DEFAULT_VIEW, secondaryViewOf, supportedViews, viewAfter, viewByName } from '../../views/registry.ts'

/** Plays or pauses. During a long seek, play starts on arrival and pause cancels the seek. */
export function togglePlay({ controls }: Session): void {
  if (controls.store.get().playing) controls.pause()
  else controls.play()
}

/** Toggles presentation mode: only the view, in large type. An open menu would stay over the view, so it closes. */
export function togglePresenting(run: Session): void {
  document.querySelector<HTMLElement>('.menu:popover-open')?.hidePopover()
  run.viewState.set({ present: !run.viewState.get().present })
}

/** Toggles the split view. */
export function toggleSplitView(run: Session): void {
  const viewState = supportedViews(run)
  const partner =
    viewByName(viewState.view) === DEFAULT_VIEW
      ? viewAfter(viewState.view, capabilitiesOf(run))
      : DEFAULT_VIEW.name
  showSecondaryView(run.viewState, secondaryViewOf(viewState) === null ? partner : null)
}
