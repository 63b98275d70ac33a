/**
 * The page's address: which page shows, and how Back and Forward move between pages. Only the query and the
 * fragment change, so it works on any static host and from a single file.
 */
import { isRunFragment, linkKindOf } from '../session/share/link.ts'
import { createStore, type Watched } from '../session/store.ts'
import { digestOfText } from '../sim/core/records/digest.ts'

export const PAGES = ['playground', 'lessons', 'experiments'] as const

/** Those that the header links to, and those below them. */
const ALL_PAGES = [...PAGES, 'worksheet'] as const

/** The value of `at` that opens the playlist editor beside the user's run. */
export const PLAYLIST = 'playlist'

/** The value of `at` that opens the lab. The address then names the lab's run instead. */
export const LAB = 'lab'

/** The value of `at` that opens the dialog for logs. */
export const LOGS = 'logs'

export interface Route {
  readonly page: (typeof ALL_PAGES)[number]
  /** The lesson, challenge or task that is open in the playground. */
  readonly lesson: string | null
  /** A position in the lesson or the page. With a plan, it is the outcome that the results show. */
  readonly at: string | null
  /** A fragment that holds the content to open: a plan, a custom lesson, or another run. */
  readonly fragment: string
  /** What a worksheet leaves out, separated by commas. */
  readonly without?: string
}

/** What each history entry stores. */
interface Entry {
  /** Shared by the entries of one session, also across reloads. Another link starts another session. */
  readonly session: number
  /** The run's fragment, for addresses that do not contain it. */
  readonly run: string
  /** See `Router`. Missing from the entries of earlier releases. */
  readonly firstLink?: string
  readonly hostTexts?: readonly string[]
}

const PLAYGROUND: Route = { page: 'playground', lesson: null, at: null, fragment: '' }

/** Parses an address. An unknown page is the playground. */
export function readRoute({ search, hash }: Pick<URL, 'search' | 'hash'>): Route {
  const kind = linkKindOf(hash)
  const query = new URLSearchParams(search)
  if (kind === 'plan') return { ...PLAYGROUND, page: 'experiments', at: query.get('at'), fragment: hash }
  // A custom lesson's link may have lost its query on the way.
  const [lesson, at] = [kind === 'ask' ? 'own' : query.get('lesson'), query.get('at')]
  if (lesson !== null) return { ...PLAYGROUND, lesson, at, fragment: isRunFragment(hash) ? '' : hash }
  const page = ALL_PAGES.find((one) => one === query.get('page')) ?? 'playground'
  const without = query.get('without')
  return { ...PLAYGROUND, page, at, ...(without && { without }) }
}

/** Returns a route's address. Other parameters of `base`, such as the language, are kept. */
export function routeUrl(target: Partial<Route>, base: string = location.href): URL {
  const { page, lesson, at, fragment, without } = { ...PLAYGROUND, ...target }
  const url = new URL(base)
  // A plan's fragment implies its page.
  const named = page === 'playground' || fragment !== '' ? null : page
  for (const [name, value] of Object.entries({ page: named, lesson, at, without: without || null })) {
    if (value === null) url.searchParams.delete(name)
    else url.searchParams.set(name, value)
  }
  url.hash = fragment
  return url
}

/** Returns a route's public URL, for shared links. The default is the playground. */
export function pageUrl(target: Partial<Route> = {}): URL {
  // The single-file build may be opened from a private location, so it is given its public URL at build time.
  return routeUrl(target, import.meta.env.VITE_ADDRESS ?? location.href)
}

export function showsOwnRun({ page, lesson }: Route): boolean {
  return page === 'playground' && lesson === null
}

export function asksForLogs(route: Route): boolean {
  return showsOwnRun(route) && route.at === LOGS
}

/** The current route, and the number of navigations since the page loaded. */
export interface Router extends Watched<Route & { readonly navigations: number }> {
  /** Identifies the link with which the page was opened, also after its address has changed and it has reloaded. */
  readonly firstLink: string
  /** Returns the digests of the scripts and captions that a frame's host has given it, also before a reload. */
  hostTexts(): readonly string[]
  /** Stores those digests in the current history entry. */
  storeHostTexts(digests: readonly string[]): void
  /** Goes to a route. With `replace`, Back skips the current one. */
  navigate(target: Partial<Route>, options?: { readonly replace?: boolean }): void
  /** Updates the address of what is already showing, such as the position in a lesson. */
  update(change: Partial<Route>): void
  /** Returns the fragment of the run that belongs to the current history entry; empty if there is none. */
  runFragment(): string
  /** Stores the run's fragment in the current history entry. Only the playground shows it in the address. */
  storeRunFragment(fragment: string, address?: string): void
  /** Whether the current history entry comes from this session, rather than from a link that was pasted. */
  isSessionEntry(): boolean
  /** Starts a new session at an entry that a link has made. Back to an earlier entry then opens that entry's run. */
  adoptEntry(): void
}

/** Reads the route from a window's address, and follows its Back and Forward. */
export function createRouter(browser: Window): Router {
  const { location, history } = browser
  const currentEntry = (): Entry | null => history.state ?? null
  const first = readRoute(location)
  const store = createStore({ ...first, navigations: 0 })
  let session = currentEntry()?.session ?? performance.timeOrigin
  const firstLink =
    currentEntry()?.firstLink ?? digestOfText(JSON.stringify([location.pathname, first, location.hash]))
  let hostTexts = currentEntry()?.hostTexts

  function runFragment(): string {
    const isContent = location.hash === store.get().fragment && !showsOwnRun(store.get())
    return (isContent ? '' : location.hash) || (currentEntry()?.run ?? '')
  }

  function arrive(next: Route): void {
    // On a phone the whole document scrolls.
    browser.scrollTo(0, 0)
    store.set({ without: undefined, ...next, navigations: store.get().navigations + 1 })
  }

  function writeRoute(next: Route, method: HistoryMethod): void {
    const run = runFragment()
    const url = routeUrl(next, location.href)
    if (showsOwnRun(next) && next.fragment === '') url.hash = run
    writeEntry(url.href, run, method)
  }

  function writeEntry(url: string, run: string, method: HistoryMethod = 'replaceState'): void {
    try {
      history[method]({ session, run, firstLink, ...(hostTexts && { hostTexts }) } satisfies Entry, '', url)
    } catch {
      // Some frames may not change their address, and Safari limits how often. The pages work without it.
    }
  }

  writeEntry(location.href, runFragment())
  browser.addEventListener('popstate', () => arrive(readRoute(location)))
  return {
    get: store.get,
    watch: store.watch,
    firstLink,
    hostTexts: () => hostTexts ?? [],
    storeHostTexts(digests) {
      hostTexts = digests
      writeEntry(location.href, runFragment())
    },
    navigate(target, { replace = false } = {}) {
      const next = { ...PLAYGROUND, ...target }
      if (routeUrl(next, location.href).href === routeUrl(store.get(), location.href).href) return
      // A frame shares its history with the host, whose Back button should leave the host's page.
      writeRoute(next, replace || browser.parent !== browser ? 'replaceState' : 'pushState')
      arrive(next)
    },
    update(change) {
      writeRoute({ ...store.get(), ...change }, 'replaceState')
      store.set(change)
    },
    runFragment,
    storeRunFragment(fragment, address = fragment) {
      writeEntry(showsOwnRun(store.get()) ? address : location.href, fragment)
    },
    isSessionEntry: () => currentEntry()?.session === session,
    adoptEntry() {
      session = performance.timeOrigin + performance.now()
      writeEntry(location.href, location.hash)
    },
  }
}

type HistoryMethod = 'pushState' | 'replaceState'

/** Await this after navigating away from a lesson, which returns to the student's run once React has removed its panel. */
export function waitForLessonToClose(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve))
}
