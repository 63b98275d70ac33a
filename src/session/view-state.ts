/**
 * The view state: selection, current view, caption and so on. One table of fields drives the store, the
 * validation of untrusted values, and the encoding in links and files.
 */
import type { CallStep } from '../sim/trace/queries/handler-calls.ts'
import { createStore, type Watched } from './store.ts'
import {
  type Followed,
  reduceTopic,
  TOPIC_KINDS,
  type TopicEvent,
  type TopicKind,
  type TopicState,
  topicStateOf,
} from './topic/topic-reducer.ts'

/** What one node believes of another: a cell of the matrix. */
export interface Pair {
  readonly observer: number
  readonly subject: number
}

/** Validates a node index. Like all readers here, it returns undefined for invalid input. */
export function readNode(raw: unknown, nodes: number): number | undefined {
  return isWholeBelow(raw, nodes) ? raw : undefined
}

/** Validates a pair of node indices. */
export function readPair(raw: unknown, nodes: number): Pair | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { observer, subject } = raw as Partial<Record<keyof Pair, unknown>>
  return isWholeBelow(observer, nodes) && isWholeBelow(subject, nodes) ? { observer, subject } : undefined
}

/** The belief that Why explains. */
export interface Explained extends Pair {
  /** The cursor's position when it was set. There, a choice also overrides the step and the selected pair. */
  readonly tick?: number
  /** Set if the page picked the observer, and not the user. It then applies only at `tick`. */
  readonly auto?: true
}

function readExplained(raw: unknown, nodes: number): Explained | undefined {
  const pair = readPair(raw, nodes)
  if (!pair) return undefined
  const { tick, auto } = raw as Partial<Record<keyof Explained, unknown>>
  return { ...pair, ...(isPosition(tick) && { tick }), ...(auto === true && { auto }) }
}

/** Validates a followed stamp. */
export function readFollowed(raw: unknown, nodes: number): Followed | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { member, stamp, next, round } = raw as Partial<Record<keyof Followed, unknown>>
  if (!isWholeBelow(member, nodes) || typeof stamp !== 'number' || !Number.isSafeInteger(stamp))
    return undefined
  const after = isWholeBelow(round, Number.MAX_SAFE_INTEGER) ? { round } : {}
  return { member, stamp, ...(next === true ? { next } : {}), ...after }
}

/** Validates a call step, without checking that the call has that many. */
function readCallStep(raw: unknown): CallStep | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { position, step } = raw as Partial<Record<keyof CallStep, unknown>>
  return isPosition(position) && isWholeBelow(step, Number.MAX_SAFE_INTEGER) ? { position, step } : undefined
}

/** Validates the form of a view's name. Only the page knows which views exist. */
export function readView(raw: unknown): string | undefined {
  return typeof raw === 'string' && /^[a-z-]{1,20}$/.test(raw) ? raw : undefined
}

/** More than the page has parts. The page ignores names that it does not know. */
const MAX_HIDDEN_NAMES = 32

/** Validates a list of hidden items and removes duplicates. */
export function readHiddenNames(raw: unknown): readonly string[] | undefined {
  if (!Array.isArray(raw) || raw.length > MAX_HIDDEN_NAMES) return undefined
  return [...new Set(raw.filter((name) => typeof name === 'string' && /^[a-z][a-z -]{0,39}$/.test(name)))]
}

/** A caption is a line or two. */
const MAX_CAPTION_LENGTH = 200

/** Trims and truncates a presenter's caption. */
function readCaption(raw: unknown): string | undefined {
  return typeof raw === 'string' && raw.trim() !== '' ? raw.trim().slice(0, MAX_CAPTION_LENGTH) : undefined
}

/** Validates the form of a language code. Only the page knows which are supported. */
export function readLanguage(raw: unknown): string | undefined {
  return typeof raw === 'string' && /^[a-z]{2}$/.test(raw) ? raw : undefined
}

function readSwitch(raw: unknown): boolean | undefined {
  return typeof raw === 'boolean' ? raw : undefined
}

/** What a presentation clicker's two keys step by. */
export const CLICKER_STEPS = ['message', 'round', 'event'] as const
type ClickerStep = (typeof CLICKER_STEPS)[number]

function readClickerStep(raw: unknown): ClickerStep | undefined {
  return CLICKER_STEPS.find((step) => step === raw)
}

/**
 * What the graph's positions show. `links`, the default, gives way to the infection tree while an update is followed
 * in a large mesh, and `always-links` does not.
 */
const ARRANGEMENTS = ['links', 'age', 'tree', 'always-links'] as const
export type Arrangement = (typeof ARRANGEMENTS)[number]

function readArrangement(raw: unknown): Arrangement | undefined {
  return ARRANGEMENTS.find((arrangement) => arrangement === raw)
}

/** Accepts a comparison in any format that `withCurrentComparison` knows. `readComparison` validates it when it is used. */
function readRawComparison(raw: unknown): object | undefined {
  const { changes, name } = (raw ?? {}) as Readonly<Record<string, unknown>>
  return changes || name ? (raw as object) : undefined
}

function readTopic(raw: unknown): TopicKind | undefined {
  return TOPIC_KINDS.find((topic) => topic === raw)
}

const STORY_PARTS = ['news', 'probes', 'losses', 'values', 'brackets', 'faults'] as const

/** How Space–time tells the focus member's story. Times are in ms, since compared runs may differ in their ticks. */
export interface StoryOptions {
  /** Narrows the story to one pair: this node and the focus member. */
  readonly observer?: number | undefined
  /** The nodes that get a lane. A pair is then drawn on lanes even if it has a silence to plot. */
  readonly lanes?: readonly number[] | undefined
  /** The stretch of time. By default, it follows the cursor. */
  readonly rangeMs?: readonly [from: number, to: number] | undefined
  readonly omit?: readonly (typeof STORY_PARTS)[number][] | undefined
  /** The top of the silence's axis, so that two runs can have one scale. */
  readonly maxSilenceMs?: number | undefined
  /** Counts the whole cluster's false positives under the silence, in periods of this length. */
  readonly countMs?: number | undefined
}

/** Drops the options that are invalid. A story about nodes that do not exist is invalid as a whole. */
function readStory(raw: unknown, nodes: number): StoryOptions | undefined {
  if (typeof raw !== 'object' || raw === null || Array.isArray(raw)) return undefined
  const { observer, lanes, rangeMs, omit, maxSilenceMs, countMs } = raw as Record<string, unknown>
  const isNode = (value: unknown): value is number => isWholeBelow(value, nodes)
  const isTime = (value: unknown): value is number =>
    typeof value === 'number' && value >= 0 && value < Number.MAX_SAFE_INTEGER
  if (observer !== undefined && !isNode(observer)) return undefined
  if (lanes !== undefined && !(Array.isArray(lanes) && lanes.every(isNode))) return undefined
  const [from, to]: unknown[] = Array.isArray(rangeMs) ? rangeMs : []
  const story: StoryOptions = {
    ...(observer !== undefined && { observer }),
    ...(lanes && lanes.length > 0 && { lanes: [...new Set(lanes)] }),
    ...(isTime(from) && isTime(to) && from < to && { rangeMs: [from, to] }),
    ...(Array.isArray(omit) && { omit: STORY_PARTS.filter((part) => omit.includes(part)) }),
    ...(isTime(maxSilenceMs) && maxSilenceMs >= 1 && { maxSilenceMs }),
    ...(isTime(countMs) && countMs >= 1 && { countMs }),
  }
  return Object.keys(story).length > 0 ? story : undefined
}

function readTick(raw: unknown): number | undefined {
  return isWholeBelow(raw, Number.MAX_SAFE_INTEGER) ? raw : undefined
}

function isPosition(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value < Number.MAX_SAFE_INTEGER
}

function isWholeBelow(value: unknown, bound: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < bound
}

/** The value of `view` in compare mode. */
export const COMPARE = 'compare'

/** One field of the view state. */
interface Field<T> {
  /** The default, which the page may override. */
  readonly initial: T
  /** Validates an untrusted value for a run of `nodes` nodes. Returns undefined if it is invalid. */
  readonly read: (raw: unknown, nodes: number) => T | undefined
  /** Whether the value is kept when another run is opened. */
  readonly stays: boolean
}

/** One entry per field. Links and files list the fields in this order. `TopicState` describes its own four. */
const TABLE = {
  selected: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The main view. The page supplies the default, since only it knows the views. */
  view: field({ initial: '', read: readView, stays: true }),
  /** The secondary view in a split view; never the same as the main one. */
  beside: field<string | null>({ initial: null, read: readView, stays: true }),
  /** The selected belief: what the selected node believes about a member. */
  pair: field<Pair | null>({ initial: null, read: readPair, stays: false }),
  /** The node that the cluster is viewed as, or null. See `view-as.ts`. */
  observer: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The legend items that are hidden. */
  muted: field<readonly string[]>({ initial: [], read: readHiddenNames, stays: true }),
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
  /** The unvalidated comparison with a second run, or null. Links and lesson files fix its name. */
  twin: field<object | null>({ initial: null, read: readRawComparison, stays: true }),
  /** The highlighted line of the call at the cursor; null means the first that ran. */
  step: field<CallStep | null>({ initial: null, read: readCallStep, stays: false }),
  focus: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The view that both runs show in compare mode. */
  compared: field<string | null>({ initial: null, read: readView, stays: true }),
  /** How the graph arranges its nodes. A large cluster is always arranged by age. */
  arrange: field<Arrangement>({ initial: 'links', read: readArrangement, stays: true }),
  /** Whether a presented graph shows only the focus member's row of each list, in large type. */
  oneRow: field({ initial: false, read: readSwitch, stays: false }),
  /** The pair, lanes and time that Space–time shows; null for all lanes, around the cursor. */
  story: field<StoryOptions | null>({ initial: null, read: readStory, stays: false }),
  /** The chart that the Spread view shows first, at the stage's size. */
  chart: field<string | null>({ initial: null, read: readView, stays: false }),
  topic: field<TopicKind | null>({ initial: null, read: readTopic, stays: false }),
  /** The wrongly accused member that is the focus while no other has been chosen or has failed. See `watchAccusations`. */
  accused: field<number | null>({ initial: null, read: readNode, stays: false }),
  /** The node whose belief Why explains; null leaves it to the page. See `explainedObserverOf`. */
  explained: field<Explained | null>({ initial: null, read: readExplained, stays: false }),
  /** Whether View as shows only what the observer can know. */
  hideTruth: field({ initial: false, read: readSwitch, stays: false }),
}

type FieldName = keyof typeof TABLE

/** Immutable plain data. */
export type ViewState = { readonly [Name in FieldName]: (typeof TABLE)[Name]['initial'] }

const FIELDS: { readonly [Name in FieldName]: Field<ViewState[Name]> } = TABLE
export const VIEW_STATE_KEYS = Object.keys(TABLE) as FieldName[]

type WithoutTopic = Partial<ViewState> & { readonly [Name in keyof TopicState]?: never }

export interface ViewStateStore extends Watched<ViewState> {
  /** Merges a change, and clears fields that conflict with it. */
  set(change: WithoutTopic): void
  /** Reports what happened to the reducer that decides the selection and the topic. */
  dispatch(event: TopicEvent): void
  /** Applies a part of a stored view state, such as a lesson's evidence. Omitted fields stay as they are. */
  load(saved: Partial<ViewState>): void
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
  const merge = (change: Partial<ViewState>): void => store.set(normalize({ ...store.get(), ...change }))
  const reduce = (event: TopicEvent): TopicState => reduceTopic(topicStateOf(store.get()), event)
  const set = (change: Partial<ViewState>): void => {
    const now = store.get()
    // Whatever starts or ends a comparison, such as undo, also switches the mode.
    const isSwitched = change.twin === null || (change.twin !== undefined && now.twin === null)
    merge({ ...(isSwitched && switchMode(now, Boolean(change.twin))), ...change })
  }
  const load = (saved: Partial<ViewState>): void => set({ ...saved, ...reduce({ type: 'load', saved }) })
  return {
    get: store.get,
    watch: store.watch,
    set,
    dispatch: (event) => merge(reduce(event)),
    load,
    open: (viewState) => load({ ...first, ...viewState }),
    fit(nodes) {
      const now = store.get()
      const fits = (name: FieldName): boolean =>
        now[name] === null || FIELDS[name].read(now[name], nodes) !== undefined
      load(collect((name) => (fits(name) ? undefined : first[name])))
    },
    leave: () => load(collect((name) => (FIELDS[name].stays ? undefined : first[name]))),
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

/** Returns the change that enters or leaves compare mode and keeps showing the same view. */
function switchMode({ view, compared }: ViewState, isOn: boolean): WithoutTopic {
  if (isOn === (view === COMPARE)) return {}
  return isOn ? { view: COMPARE, compared: view || null } : { view: compared ?? '', compared: null }
}

/** Enters or leaves compare mode. */
export function setComparing(viewState: ViewStateStore, isOn: boolean): void {
  viewState.set(switchMode(viewState.get(), isOn))
}

/** Ensures that the two views differ and that the pair's observer is the selected node. */
function normalize(viewState: ViewState): ViewState {
  const { view, beside, selected, pair } = viewState
  const isComparing = view === COMPARE || beside === COMPARE
  return {
    ...viewState,
    view: isComparing ? COMPARE : view,
    beside: isComparing || beside === view ? null : beside,
    pair: pair?.observer === selected ? pair : null,
    hideTruth: viewState.hideTruth && viewState.observer !== null,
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
  for (const name of VIEW_STATE_KEYS) put(name)
  return viewState
}

function field<T>(definition: Field<T>): Field<T> {
  return definition
}

/** Shows a view, for both runs in compare mode. If it is the secondary view, the two swap places. */
export function showView(viewState: ViewStateStore, next: string): void {
  const { view, beside } = viewState.get()
  if (view === COMPARE) viewState.set({ compared: next })
  else viewState.set(next === beside ? { view: next, beside: view } : { view: next })
}

/** Sets the secondary view, or closes it with null. If it is the main view, the two swap places. */
export function showSecondaryView(viewState: ViewStateStore, next: string | null): void {
  const { view, beside } = viewState.get()
  if (next !== view) viewState.set({ beside: next })
  else if (beside !== null) viewState.set({ view: beside, beside: view })
}

/** Selects an observer and its belief about a member. Null clears the pair. */
export function selectPair(viewState: ViewStateStore, pair: Pair | null): void {
  if (pair) viewState.dispatch({ type: 'select', node: pair.observer })
  viewState.set({ pair })
}

/** Hides or shows one legend item. */
export function setLegendItemHidden(viewState: ViewStateStore, what: string, muted: boolean): void {
  const others = viewState.get().muted.filter((one) => one !== what)
  viewState.set({ muted: muted ? [...others, what] : others })
}
