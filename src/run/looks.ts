/** How a run is looked at: one table of fields, which drives the state, links, files and what becomes of it. */
import type { CallStep } from '../trace/questions/calls.ts'
import {
  type ClickerStep,
  type Followed,
  type Pair,
  readCallStep,
  readCaption,
  readClickerStep,
  readFollowed,
  readLanguage,
  readNode,
  readPair,
  readSigns,
  readSwitch,
  readTick,
  readTwin,
  readView,
} from './look-values.ts'
import { createStore, type Watched } from './store.ts'

/** A field of the looks. */
interface Look<T> {
  /** What it is when nobody says otherwise; the page may say so. */
  readonly initial: T
  /** What a stranger's value means in a run of so many nodes; undefined when it means nothing. */
  readonly read: (raw: unknown, nodes: number) => T | undefined
  /** Whether it stays as it is when another run is opened. */
  readonly stays: boolean
}

/** One row adds a field. Links and files name the fields in this order. */
const TABLE = {
  /** The chosen node. */
  selected: row<number | null>({ initial: null, read: readNode, stays: false }),
  /** Which view is on the page. Only the page knows their names, so it says which is the first. */
  view: row({ initial: '', read: readView, stays: true }),
  /** Which view stands beside it, where there is room for two; never the same. */
  beside: row<string | null>({ initial: null, read: readView, stays: true }),
  /** What is asked about: what the chosen node believes of another. */
  pair: row<Pair | null>({ initial: null, read: readPair, stays: false }),
  /** The node whose member list is shown as if it were the truth; null shows the cluster as it is. */
  observer: row<number | null>({ initial: null, read: readNode, stays: false }),
  /** What the legend has put out of sight. */
  muted: row<readonly string[]>({ initial: [], read: readSigns, stays: true }),
  /** The stamp that is watched as it spreads. */
  followed: row<Followed | null>({ initial: null, read: readFollowed, stays: false }),
  /** What a presenter wrote over the picture. */
  caption: row<string | null>({ initial: null, read: readCaption, stays: false }),
  /** Which parts of the page are not there; only the page knows their names. */
  hide: row<readonly string[]>({ initial: [], read: readSigns, stays: true }),
  /** Whether the page is shown to a room: the picture alone, in large letters. */
  present: row({ initial: false, read: readSwitch, stays: true }),
  /** The language that whoever shared the run wants it to be read in; null leaves it to the reader. */
  language: row<string | null>({ initial: null, read: readLanguage, stays: true }),
  /** How far a presenter's clicker goes. */
  clicker: row<ClickerStep>({ initial: 'round', read: readClickerStep, stays: true }),
  /** The tick at which the goal of a challenge is marked. */
  goal: row<number | null>({ initial: null, read: readTick, stays: false }),
  /** The comparison with the run that stands beside this one, a stranger's data until it was read; null while none does. */
  twin: row<object | null>({ initial: null, read: readTwin, stays: true }),
  /** The line that is lit of the call at the cursor; null is the first that ran. */
  step: row<CallStep | null>({ initial: null, read: readCallStep, stays: false }),
  /** The member whose entry is highlighted in every list, if that is not the selected node; see `focusOf`. */
  focus: row<number | null>({ initial: null, read: readNode, stays: false }),
}

type LookName = keyof typeof TABLE

/** How a run is looked at. Plain data, replaced and never changed. */
export type Looks = { readonly [Name in LookName]: (typeof TABLE)[Name]['initial'] }

const LOOKS: { readonly [Name in LookName]: Look<Looks[Name]> } = TABLE
const NAMES = Object.keys(TABLE) as LookName[]

/** The looks, which whoever shows or chooses something changes. */
export interface LooksStore extends Watched<Looks> {
  /** Changes what is named; what contradicts it gives way. */
  set(change: Partial<Looks>): void
  /** Looks at the run as a link or a file says; what it leaves out is as it is at first. */
  open(looks: Partial<Looks>): void
  /** Lets go of nodes that are not there any more, because there are only so many. */
  fit(nodes: number): void
  /** Lets go of what concerns a run that is left for another. */
  leave(): void
}

/** The looks as they are at first; `page` is what the page starts with. */
export function createLooks(page: Partial<Looks> = {}): LooksStore {
  const first = agreed({ ...(collect((name) => LOOKS[name].initial) as Looks), ...page })
  const store = createStore(first)
  const set = (change: Partial<Looks>): void => store.set(agreed({ ...store.get(), ...change }))
  return {
    get: store.get,
    watch: store.watch,
    set: (change) => set({ ...refocus(store.get(), change), ...change }),
    open: (looks) => set({ ...first, ...looks }),
    fit(nodes) {
      const now = store.get()
      set(collect((name) => (LOOKS[name].read(now[name], nodes) === undefined ? first[name] : undefined)))
    },
    leave: () => set(collect((name) => (LOOKS[name].stays ? undefined : first[name]))),
  }
}

/** The looks that a stranger's data say of a run of so many nodes; what means nothing is left out. */
export function readLooks(raw: object, nodes: number): Partial<Looks> {
  const given = raw as Partial<Record<LookName, unknown>>
  return collect((name) => LOOKS[name].read(given[name], nodes))
}

/** The looks without what is as it is at first, for links. */
export function leanLooks(looks: Partial<Looks>): Partial<Looks> {
  const isUsual = (name: LookName): boolean =>
    JSON.stringify(looks[name]) === JSON.stringify(LOOKS[name].initial)
  return collect((name) => (isUsual(name) ? undefined : looks[name]))
}

/** Selecting or following a node moves the focus to it, and it stays there when the node is deselected. */
function refocus({ selected, focus }: Looks, change: Partial<Looks>): Partial<Looks> {
  if (change.followed) return { focus: change.followed.member === selected ? null : change.followed.member }
  if (change.selected === undefined || change.selected === selected) return {}
  return { focus: change.selected === null ? (focus ?? selected) : null }
}

/** Two views side by side are not the same, and whoever is asked about another is chosen. */
function agreed(looks: Looks): Looks {
  const { view, beside, selected, pair } = looks
  return {
    ...looks,
    beside: beside === view ? null : beside,
    pair: pair?.observer === selected ? pair : null,
  }
}

/** What `read` says of each field; fields of which it says nothing are left out. */
function collect(read: <Name extends LookName>(name: Name) => Looks[Name] | undefined): Partial<Looks> {
  const looks: { -readonly [Name in LookName]?: Looks[Name] } = {}
  const put = <Name extends LookName>(name: Name): void => {
    const value = read(name)
    if (value !== undefined) looks[name] = value
  }
  for (const name of NAMES) put(name)
  return looks
}

function row<T>(look: Look<T>): Look<T> {
  return look
}
