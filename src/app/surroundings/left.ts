/**
 * What a tab showed when it was left, for whoever comes back to it or loads it again. The address lags behind while a run
 * plays, and holds one branch of it; where the browser keeps nothing, it has to do.
 */
export interface Left {
  /** The address without its fragment: a lesson has another, and so has another copy of the page on the same host. */
  readonly place: string
  /** The fragment that the address had. */
  readonly address: string
  /** The last few that it had before. A reload takes the address of its start, and the page lives on until another comes. */
  readonly former?: readonly string[]
  /** The one of the very moment. */
  readonly fragment: string
  /** The run as a file, when it has other branches. */
  readonly file: string | null
}

const KEY = 'gossip-playground-left'

/** Where the page is, whatever is on it. */
const here = (): string => location.pathname + location.search

/** What was left at this address; null for who comes to it anew. */
export function readLeft(): Left | null {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (arrival?.type === 'navigate') return null
  try {
    const left = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Left | null
    if (left?.place !== here()) return null
    return [left.address, left.fragment, ...(left.former ?? [])].includes(location.hash) ? left : null
  } catch {
    return null
  }
}

/** Nothing is left for whoever comes next. */
export function forgetLeft(): void {
  try {
    sessionStorage.removeItem(KEY)
  } catch {
    // Where nothing can be kept there is nothing to forget.
  }
}

/** Keeps what is left, where the browser lets the page. */
export function writeLeft(left: Omit<Left, 'place'>): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ ...left, place: here() }))
  } catch {
    // Too much to keep is left without its other branches, and the address is always there.
    if (left.file !== null) writeLeft({ ...left, file: null })
  }
}
