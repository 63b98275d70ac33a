/** The layout's media queries, and a hook that tracks one. */
import { useCallback, useSyncExternalStore } from 'react'

/** Wide enough for two views side by side. On narrower screens they are swipeable pages. */
export const WIDE = '(min-width: 61rem)'

/** Wide enough to read code in half of the space that the side panel leaves. */
export const EXTRA_WIDE = '(min-width: 110rem)'

/** A phone. */
export const NARROW = '(max-width: 44rem)'

/** A phone, upright or on its side. Its header has room for the main controls only. */
export const COMPACT = `${NARROW}, (max-height: 28rem)`

/** A window in which the picture needs all the height that it can get. */
export const SHORT = '(max-height: 50rem)'

/** Too small for the fault lanes below the timeline: see lanes.css. */
export const NO_LANES =
  '(max-width: 44rem) and (max-height: 38rem), (max-width: 30rem) and (max-height: 50rem)'

/** Disables gliding and in-flight animations. */
export const REDUCED_MOTION = '(prefers-reduced-motion: reduce)'

const lastMatches = new Map<string, boolean>()

/** Ignores the size of the paper, so that printing does not change which views are shown. */
function matchesOnScreen(query: string): boolean {
  if (!lastMatches.has(query) || !matchMedia('print').matches)
    lastMatches.set(query, matchMedia(query).matches)
  return lastMatches.get(query) === true
}

/** Whether the media query matches. Re-renders when that changes. */
export function useMedia(query: string): boolean {
  const watch = useCallback(
    (watcher: () => void) => {
      const list = matchMedia(query)
      list.addEventListener('change', watcher)
      return () => list.removeEventListener('change', watcher)
    },
    [query],
  )
  return useSyncExternalStore(
    watch,
    () => matchesOnScreen(query),
    () => false,
  )
}
