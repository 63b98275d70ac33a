/** The page's own settings, and what the parts that a link hides mean for the rest of the page. */
import type { ViewState } from './view-state.ts'

/** A page without its header is part of another page, whether `?embed=1` or `?hide=header` asked for that. */
export function isEmbedded({ hide }: ViewState): boolean {
  return hide.includes('header')
}

/** The settings that belong to the page, and so outlast a run whose view state is replaced as a whole. */
export function pageSettings({ hide, language, present }: ViewState): Partial<ViewState> {
  return { hide, language, present }
}

/** Whether the page offers the protocol, the sizes and the sliders. */
export function hasSettings(viewState: ViewState): boolean {
  return !isEmbedded(viewState) && !viewState.hide.includes('settings')
}
