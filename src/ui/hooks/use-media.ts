/** A hook that tracks a media query, such as those of layouts.ts. */
import { useCallback, useSyncExternalStore } from 'react'

/** Disables gliding and in-flight animations. */
export const REDUCED_MOTION = '(prefers-reduced-motion: reduce)'

const lastMatches = new Map<string, boolean>()
const lists = new Map<string, MediaQueryList>()

/** Every render asks, and `matchMedia` would parse the query each time. */
function matches(query: string): boolean {
  const list = lists.get(query) ?? matchMedia(query)
  lists.set(query, list)
  return list.matches
}

/** Ignores the size of the paper, so that printing does not change which views are shown. */
function matchesOnScreen(query: string): boolean {
  if (!lastMatches.has(query) || !matches('print')) lastMatches.set(query, matches(query))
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
