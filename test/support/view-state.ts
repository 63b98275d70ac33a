import { createViewState, type ViewState } from '../../src/session/view-state.ts'

/** How a run is looked at by a page that opens these looks. */
export function viewStateFrom(opened: Partial<ViewState>): ViewState {
  const viewState = createViewState({ view: 'graph' })
  viewState.open(opened)
  return viewState.get()
}
