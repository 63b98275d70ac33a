import type { Pair } from './look-values.ts'
import type { ViewStateStore } from './looks.ts'

/** Shows a view. If it is the secondary view, the two swap places. */
export function showView(viewState: ViewStateStore, next: string): void {
  const { view, beside } = viewState.get()
  viewState.set(next === beside ? { view: next, beside: view } : { view: next })
}

/** Sets the secondary view, or closes it with null. If it is the main view, the two swap places. */
export function showSecondaryView(viewState: ViewStateStore, next: string | null): void {
  const { view, beside } = viewState.get()
  if (next !== view) viewState.set({ beside: next })
  else if (beside !== null) viewState.set({ view: beside, beside: view })
}

/** Selects an observer and its belief about a member. Null clears the pair. */
export function selectPair(viewState: ViewStateStore, pair: Pair | null): void {
  viewState.set(pair === null ? { pair } : { pair, selected: pair.observer })
}

/** Hides or shows one legend item. */
export function setLegendItemHidden(viewState: ViewStateStore, what: string, muted: boolean): void {
  const others = viewState.get().muted.filter((one) => one !== what)
  viewState.set({ muted: muted ? [...others, what] : others })
}
