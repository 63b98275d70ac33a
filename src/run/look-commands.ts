import type { Pair } from './look-values.ts'
import type { LooksStore } from './looks.ts'

/** Shows a view. If it is the secondary view, the two swap places. */
export function showView(looks: LooksStore, next: string): void {
  const { view, beside } = looks.get()
  looks.set(next === beside ? { view: next, beside: view } : { view: next })
}

/** Sets the secondary view, or closes it with null. If it is the main view, the two swap places. */
export function showBeside(looks: LooksStore, next: string | null): void {
  const { view, beside } = looks.get()
  if (next !== view) looks.set({ beside: next })
  else if (beside !== null) looks.set({ view: beside, beside: view })
}

/** Selects an observer and its belief about a member. Null clears the pair. */
export function askAbout(looks: LooksStore, pair: Pair | null): void {
  looks.set(pair === null ? { pair } : { pair, selected: pair.observer })
}

/** Hides or shows one legend item. */
export function mute(looks: LooksStore, what: string, muted: boolean): void {
  const others = looks.get().muted.filter((one) => one !== what)
  looks.set({ muted: muted ? [...others, what] : others })
}
