import { createViewState, type ViewState } from '../../src/session/view-state.ts'

/** Returns the view state of a page that is opened with these settings. */
export function viewStateFrom(opened: Partial<ViewState>): ViewState {
  const viewState = createViewState({ view: 'graph' })
  viewState.open(opened)
  return viewState.get()
}
