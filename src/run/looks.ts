/**
 * The view state: selection, current view, caption and so on. One table of fields drives the store, the
 * validation of untrusted values, and the encoding in links and files.
 */
import type { CallStep } from '../trace/questions/calls.ts'
import {
  type ClickerStep,
  type Followed,
  type Pair,
  readCallStep,
  readCaption,
  readClickerStep,
  readFollowed,
  readHiddenNames,
  readLanguage,
  readNode,
  readPair,
  readSwitch,
  readTick,
  readTwin,
  readView,
} from './look-values.ts'
import { createStore, type Watched } from './store.ts'

/** One field of the view state. */
interface Field<T> {
  /** The default, which the page may override. */
  readonly initial: T
  /** Validates an untrusted value for a run of `nodes` nodes. Returns undefined if it is invalid. */
  readonly read: (raw: unknown, nodes: number) => T | undefined
  /** Whether the value is kept when another run is opened. */
  readonly stays: boolean
}

/** One entry per field. Links and files list the fields in this order. */
const TABLE = {
  /** The selected node. */
  selected: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The main view. The page supplies the default, since only it knows the views. */
  view: field({ initial: '', read: readView, stays: true }),
  /** The secondary view in a split view; never the same as the main one. */
  beside: field<string | null>({ initial: null, read: readView, stays: true }),
  /** The selected belief: what the selected node believes about a member. */
  pair: field<Pair | null>({ initial: null, read: readPair, stays: false }),
  /** The node whose member list is shown in place of the actual state, or null. */
  observer: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The legend items that are hidden. */
  muted: field<readonly string[]>({ initial: [], read: readHiddenNames, stays: true }),
  /** The stamp whose spread is being followed. */
  followed: field<Followed | null>({ initial: null, read: readFollowed, stays: false }),
  /** The presenter's caption. */
  caption: field<string | null>({ initial: null, read: readCaption, stays: false }),
  /** The names of the hidden parts of the page. */
  hide: field<readonly string[]>({ initial: [], read: readHiddenNames, stays: true }),
  /** Presentation mode: only the view, in large type. */
  present: field({ initial: false, read: readSwitch, stays: true }),
  /** The language that the link asks for; null leaves it to the reader. */
  language: field<string | null>({ initial: null, read: readLanguage, stays: true }),
  /** What a presentation clicker steps by. */
  clicker: field<ClickerStep>({ initial: 'round', read: readClickerStep, stays: true }),
  /** The tick at which the goal of a challenge is marked. */
  goal: field<number | null>({ initial: null, read: readTick, stays: false }),
  /** The unvalidated comparison with a second run, or null. */
  twin: field<object | null>({ initial: null, read: readTwin, stays: true }),
  /** The highlighted line of the call at the cursor; null means the first that ran. */
  step: field<CallStep | null>({ initial: null, read: readCallStep, stays: false }),
  /** The member whose entry is highlighted in every list, if that is not the selected node; see `focusMember`. */
  focus: field<number | null>({ initial: null, read: readNode, stays: false }),
}

type FieldName = keyof typeof TABLE

/** Immutable plain data. */
export type ViewState = { readonly [Name in FieldName]: (typeof TABLE)[Name]['initial'] }

const FIELDS: { readonly [Name in FieldName]: Field<ViewState[Name]> } = TABLE
const NAMES = Object.keys(TABLE) as FieldName[]

export interface ViewStateStore extends Watched<ViewState> {
  /** Merges a change, and clears fields that conflict with it. */
  set(change: Partial<ViewState>): void
  /** Applies the view state of a link or file. Omitted fields return to their defaults. */
  open(viewState: Partial<ViewState>): void
  /** Resets the fields that refer to nodes beyond `nodes`. */
  fit(nodes: number): void
  /** Resets the fields that belong to the run being closed. */
  leave(): void
}

/** Creates the store. `page` overrides the defaults. */
export function createViewState(page: Partial<ViewState> = {}): ViewStateStore {
  const first = normalize({ ...(collect((name) => FIELDS[name].initial) as ViewState), ...page })
  const store = createStore(first)
  const set = (change: Partial<ViewState>): void => store.set(normalize({ ...store.get(), ...change }))
  return {
    get: store.get,
    watch: store.watch,
    set: (change) => set({ ...refocus(store.get(), change), ...change }),
    open: (viewState) => set({ ...first, ...viewState }),
    fit(nodes) {
      const now = store.get()
      set(collect((name) => (FIELDS[name].read(now[name], nodes) === undefined ? first[name] : undefined)))
    },
    leave: () => set(collect((name) => (FIELDS[name].stays ? undefined : first[name]))),
  }
}

/** Reads the view state from untrusted input, omitting invalid fields. */
export function readViewState(raw: object, nodes: number): Partial<ViewState> {
  const given = raw as Partial<Record<FieldName, unknown>>
  return collect((name) => FIELDS[name].read(given[name], nodes))
}

/** Omits the fields that have their default value, for links. */
export function compactViewState(viewState: Partial<ViewState>): Partial<ViewState> {
  const isDefault = (name: FieldName): boolean =>
    JSON.stringify(viewState[name]) === JSON.stringify(FIELDS[name].initial)
  return collect((name) => (isDefault(name) ? undefined : viewState[name]))
}

/** Selecting or following a node moves the focus to it, and it stays there when the node is deselected. */
function refocus({ selected, focus }: ViewState, change: Partial<ViewState>): Partial<ViewState> {
  if (change.followed) return { focus: change.followed.member === selected ? null : change.followed.member }
  if (change.selected === undefined || change.selected === selected) return {}
  return { focus: change.selected === null ? (focus ?? selected) : null }
}

/** Ensures that the two views differ and that the pair's observer is the selected node. */
function normalize(viewState: ViewState): ViewState {
  const { view, beside, selected, pair } = viewState
  return {
    ...viewState,
    beside: beside === view ? null : beside,
    pair: pair?.observer === selected ? pair : null,
  }
}

/** Builds an object from `read`'s result for each field, omitting undefined. */
function collect(
  read: <Name extends FieldName>(name: Name) => ViewState[Name] | undefined,
): Partial<ViewState> {
  const viewState: { -readonly [Name in FieldName]?: ViewState[Name] } = {}
  const put = <Name extends FieldName>(name: Name): void => {
    const value = read(name)
    if (value !== undefined) viewState[name] = value
  }
  for (const name of NAMES) put(name)
  return viewState
}

function field<T>(definition: Field<T>): Field<T> {
  return definition
}
