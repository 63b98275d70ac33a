import { createViewState, type ViewState } from '../../src/run/looks.ts'

/** How a run is looked at by a page that opens these looks. */
export function viewStateFrom(opened: Partial<ViewState>): ViewState {
  const viewState = createViewState({ view: 'graph' })
  viewState.open(opened)
  return viewState.get()
}
