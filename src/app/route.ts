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

export interface Route {
  readonly page: (typeof ALL_PAGES)[number]
  /** The lesson, challenge or task that is open in the playground. */
  readonly lesson: string | null
  /** A position in the lesson or the page. */
  readonly at: string | null
  /** A fragment that holds the content to open: a plan, a custom lesson, or another run. */
  readonly fragment: string
}

/** What each history entry stores. */
interface Entry {
  /** Shared by the entries of one session, also across reloads. Another link starts another session. */
  readonly session: number
  /** The run's fragment, for addresses that do not contain it. */
  readonly run: string
  /** See `firstLinkDigest`. Missing from the entries of earlier releases. */
  readonly firstLink?: string
}

const PLAYGROUND: Route = { page: 'playground', lesson: null, at: null, fragment: '' }

const store = createStore({ ...PLAYGROUND, navigations: 0 })

/** The current route, and the number of navigations since the page loaded. */
export const route: Watched<Route & { readonly navigations: number }> = store

let session = 0
let firstLink = ''

/** Reads the route from the address, and follows Back and Forward. */
export function startRouting(): void {
  session = currentEntry()?.session ?? performance.timeOrigin
  const first = readRoute(location)
  firstLink =
    currentEntry()?.firstLink ?? digestOfText(JSON.stringify([location.pathname, first, location.hash]))
  store.set(first)
  writeEntry(location.href, runFragment())
  addEventListener('popstate', () => arrive(readRoute(location)))
}

/** Identifies the link with which the page was opened, also after its address has changed and it has reloaded. */
export function firstLinkDigest(): string {
  return firstLink
}

/** Parses an address. An unknown page is the playground. */
export function readRoute({ search, hash }: Pick<URL, 'search' | 'hash'>): Route {
  const kind = linkKindOf(hash)
  if (kind === 'plan') return { ...PLAYGROUND, page: 'experiments', fragment: hash }
  const query = new URLSearchParams(search)
  // A custom lesson's link may have lost its query on the way.
  const [lesson, at] = [kind === 'ask' ? 'own' : query.get('lesson'), query.get('at')]
  if (lesson !== null) return { ...PLAYGROUND, lesson, at, fragment: isRunFragment(hash) ? '' : hash }
  return { ...PLAYGROUND, page: ALL_PAGES.find((page) => page === query.get('page')) ?? 'playground', at }
}

/** Returns a route's address. Other parameters of `base`, such as the language, are kept. */
export function routeUrl(target: Partial<Route>, base: string = location.href): URL {
  const { page, lesson, at, fragment } = { ...PLAYGROUND, ...target }
  const url = new URL(base)
  // A plan's fragment implies its page.
  const named = page === 'playground' || fragment !== '' ? null : page
  for (const [name, value] of Object.entries({ page: named, lesson, at })) {
    if (value === null) url.searchParams.delete(name)
    else url.searchParams.set(name, value)
  }
  url.hash = fragment
  return url
}

/** Goes to a route. With `replace`, Back skips the current one. */
export function navigate(target: Partial<Route>, { replace = false } = {}): void {
  const next = { ...PLAYGROUND, ...target }
  if (routeUrl(next).href === routeUrl(store.get()).href) return
  // A frame shares its history with the host, whose Back button should leave the host's page.
  writeRoute(next, replace || parent !== window ? 'replaceState' : 'pushState')
  arrive(next)
}

/** Updates the address of what is already showing, such as the position in a lesson. */
export function updateRoute(change: Partial<Route>): void {
  writeRoute({ ...store.get(), ...change }, 'replaceState')
  store.set(change)
}

/** Opens a lesson, or returns to the user's own run if `lesson` is null. */
export function openLesson(lesson: string | null): void {
  navigate({ lesson })
}

/** Returns the fragment of the run that belongs to the current history entry; empty if there is none. */
export function runFragment(): string {
  const isContent = location.hash === store.get().fragment && !showsOwnRun(store.get())
  return (isContent ? '' : location.hash) || (currentEntry()?.run ?? '')
}

/** Stores the run's fragment in the current history entry. Only the playground shows it in the address. */
export function storeRunFragment(fragment: string, address = fragment): void {
  writeEntry(showsOwnRun(store.get()) ? address : location.href, fragment)
}

/** Whether the current history entry comes from this session, rather than from a link that was pasted. */
export function isSessionEntry(): boolean {
  return currentEntry()?.session === session
}

/** Starts a new session at an entry that a link has made. Back to an earlier entry then opens that entry's run. */
export function adoptEntry(): void {
  session = performance.timeOrigin + performance.now()
  writeEntry(location.href, location.hash)
}

export function showsOwnRun({ page, lesson }: Route): boolean {
  return page === 'playground' && lesson === null
}

function currentEntry(): Entry | null {
  return history.state ?? null
}

function arrive(next: Route): void {
  // On a phone the whole document scrolls.
  scrollTo(0, 0)
  store.set({ ...next, navigations: store.get().navigations + 1 })
}

type HistoryMethod = 'pushState' | 'replaceState'

function writeRoute(next: Route, method: HistoryMethod): void {
  const run = runFragment()
  const url = routeUrl(next)
  if (showsOwnRun(next) && next.fragment === '') url.hash = run
  writeEntry(url.href, run, method)
}

function writeEntry(url: string, run: string, method: HistoryMethod = 'replaceState'): void {
  try {
    history[method]({ session, run, firstLink } satisfies Entry, '', url)
  } catch {
    // Some frames may not change their address, and Safari limits how often. The pages work without it.
  }
}
