/** The page's own settings, and what the parts that a link hides mean for the rest of the page. */
import type { ViewState, ViewStateStore } from './view-state.ts'

/** A page without its header is part of another page, whether `?embed=1` or `?hide=header` asked for that. */
export function isEmbedded({ hide }: ViewState): boolean {
  return hide.includes('header')
}

/** The settings that belong to the page, and so outlast a run whose view state is replaced as a whole. */
export function pageSettings({ hide, language, present }: ViewState): Partial<ViewState> {
  return { hide, language, present }
}

/** Replaces the view state, but keeps the page's settings and what the clicker steps by. */
export function replaceView(run: { readonly viewState: ViewStateStore }, view: Partial<ViewState>): void {
  const now = run.viewState.get()
  run.viewState.open({ ...view, ...pageSettings(now), clicker: now.clicker })
}

/** Whether the page offers the protocol, the sizes and the sliders. */
export function hasSettings(viewState: ViewState): boolean {
  return !isEmbedded(viewState) && !viewState.hide.includes('settings')
}

/** Whether the playground has its side panel. A presented slide has only the picture. */
export function showsPanel(viewState: ViewState): boolean {
  return !viewState.hide.includes('panel') && !(viewState.present && isEmbedded(viewState))
}
