/**
 * The format of a lesson that a teacher wrote, and its reader. A playlist is such a lesson, in which a stop may
 * go without a question. The texts are never treated as HTML.
 */

import {
  type ChangedTime,
  readQuietly,
  readRules,
  ticksInMs,
  warnOfChangedTimes,
} from '../../formats/editions.ts'
import {
  alternativesTo,
  attempt,
  check,
  childOf,
  entriesOf,
  type Field,
  fieldNamed,
  fieldsOf,
  itemsOf,
  objectOf,
  reject,
  rejectRepeats,
  required,
  warn,
} from '../../formats/field.ts'
import { matchName } from '../../formats/names.ts'
import { readFormerScenario, readWrittenScenario } from '../../formats/scenario.ts'
import { cleanNumber, readChoice, readVersion, readWhole } from '../../formats/values.ts'
import { withFormerPreset } from '../../migrations/comparisons.ts'
import { IMPLIED_EDITION, WHOLE_ANSWERS_EDITION } from '../../migrations/editions.ts'
import { readSpeed, writeSpeed } from '../../session/player/player-state.ts'
import { FURTHEST_TICK, STEPPING, type Stepping } from '../../session/share/link.ts'
import { readViewState, type ViewState } from '../../session/view-state.ts'
import { roundTo, smallestStep } from '../../sim/core/math/decimals.ts'
import { readNumber } from '../../sim/core/parameters/parameter.ts'
import { abbreviateValue } from '../../sim/core/result.ts'
import { isRecord, type Registry, type Scenario } from '../../sim/core/scenario.ts'
import type { TimeBase } from '../../sim/core/time/clock.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'

export interface LessonJson {
  /** The rules edition whose defaults and presets its scenarios have. */
  readonly rules: number
  readonly version: 1
  readonly title: string
  readonly questions: readonly QuestionJson[]
}

/** One stop: a moment or a stretch of a run, with an optional caption and question. */
export interface QuestionJson {
  readonly scenario: object
  /** The tick at which it starts, and at which its question is asked. */
  readonly asked: number
  /** The tick or the event up to which it plays. Without it, the run stands still. */
  readonly answered?: number | { readonly news: (typeof EVENT_KINDS)[number]; readonly node: number }
  readonly view?: string
  readonly display?: DisplayJson
  /** The caption. */
  readonly scene?: string
  readonly question?: string
  /** Without it, the question is answered aloud. */
  readonly form?: AnswerFormJson
  readonly why?: string
  readonly source?: string
}

/** The playback speed, the step, and the part of the view state that belongs to a moment. */
type DisplayJson = {
  readonly [Key in (typeof DISPLAY_KEYS)[number]]?: NonNullable<ViewState[Key]>
} & {
  readonly speed?: number | 'top'
  /** Set if the stop ends on a step. */
  readonly stepping?: Stepping
}

/** The answer form and the correct answer. */
export type AnswerFormJson =
  | { readonly kind: 'choice'; readonly answers: readonly string[]; readonly right: number }
  | { readonly kind: 'number'; readonly minimum: number; readonly maximum: number; readonly right: number }
  | { readonly kind: 'nodes'; readonly right: number }
  /** `events` is in display order, and `right` lists their indices in the order in which they happen. */
  | { readonly kind: 'order'; readonly events: readonly string[]; readonly right: readonly number[] }

/** A lesson in its clean form, and the validated scenario of each question. */
export interface WrittenLesson {
  readonly lesson: LessonJson
  readonly scenarios: readonly Scenario[]
}

export const LESSON_KEYS = ['version', 'rules', 'title', 'questions'] as const
const TEXT_KEYS = ['scene', 'why', 'source'] as const
export const QUESTION_KEYS = [
  'scenario',
  'asked',
  'answered',
  'view',
  'display',
  'question',
  'form',
  ...TEXT_KEYS,
] as const
export const DISPLAY_KEYS = [
  'selected',
  'focus',
  'observer',
  'hideTruth',
  'pair',
  'followed',
  'muted',
  'beside',
  'twin',
  'compared',
  'step',
  'arrange',
  'story',
  'chart',
  'topic',
  'explained',
] as const satisfies readonly (keyof ViewState)[]
export const EVENT_KEYS = ['news', 'node'] as const
export const FORM_KEYS = {
  choice: ['kind', 'answers', 'right'],
  number: ['kind', 'minimum', 'maximum', 'right'],
  nodes: ['kind', 'right'],
  order: ['kind', 'events', 'right'],
} as const
export const EVENT_KINDS = [
  'first-noticed',
  'all-noticed',
  'false-alarm',
  'declared',
  'recovered',
] as const satisfies readonly ClusterEvent['kind'][]

export const MAX_QUESTIONS = 50
export const MAX_CHOICES = 8
export const MAX_TEXT_LENGTH = 1000
export const MAX_NUMBER = 1_000_000
/** The page shows no more decimals of a number. */
export const MAX_DECIMALS = 3
/** More rounds than this would take too long to reach the answer. */
export const MAX_ROUNDS = 5000
/** Teachers have added keys of their own, such as `author`. */
const OPEN = { isOpen: true }

/**
 * Reads and validates a lesson. `views` are the names of the page's views, if they are known. `unnamed` is the
 * rules edition of a lesson that names none, if that is known.
 */
export function readWrittenLesson(
  field: Field,
  registry: Registry,
  views?: readonly string[],
  unnamed?: number,
): WrittenLesson {
  if (!isRecord(field.value)) reject(field, 'not-a-lesson', { name: 'lesson' })
  const fields = fieldsOf(field, LESSON_KEYS, OPEN)
  const version = readVersion(fields.version)
  const rules = readLessonRules(fields.rules) ?? unnamed
  const title = readFilledText(fields.title)
  const read = itemsOf(fields.questions, 1, MAX_QUESTIONS).map((item) =>
    readQuestion(item, registry, views, rules),
  )
  const changes = read.flatMap((stop) => stop.changes)
  const changedNumbers = changes.filter(({ isPresetValue }) => !isPresetValue)
  // A preset's latency can change a right answer. Every warning names the same fix, so one about it is enough.
  warnOfChangedTimes(changedNumbers.length > 0 ? changedNumbers : changes.slice(0, 1), IMPLIED_EDITION)
  return {
    lesson: {
      rules: rules ?? IMPLIED_EDITION,
      version,
      title,
      questions: read.map(({ question }) => question),
    },
    scenarios: read.map(({ scenario }) => scenario),
  }
}

/** A stored lesson may have anything under this key, so a value that is no edition is only a warning. */
function readLessonRules(field: Field): number | null {
  if (field.value === undefined) return null
  const rules = readQuietly(field, readRules)
  if (rules === null) warn(field, 'ignored-value')
  return rules
}

function readQuestion(
  field: Field,
  registry: Registry,
  views: readonly string[] | undefined,
  rules: number | undefined,
): { question: QuestionJson; scenario: Scenario; changes: ChangedTime[] } {
  const fields = fieldsOf(field, QUESTION_KEYS, OPEN)
  const edition = rules ?? IMPLIED_EDITION
  const { clean, scenario } = readWrittenScenario(fields.scenario, registry, edition)
  const { params: timeBase, nodes } = scenario
  const maximum = Math.min(FURTHEST_TICK, MAX_ROUNDS * timeBase.ticksPerRound)
  const readTick = (tick: Field, minimum: number): number =>
    readWhole(tick, { unit: 'ticks', timeBase, minimum, maximum })
  const { answered, form } = fields
  const isGiven = ({ value }: Field): boolean => value !== undefined
  const position = cleanNumber(fields.asked, { unit: 'ticks', timeBase })
  // A still may show a merge, which lies between two ticks.
  const isMerge = !isGiven(answered) && typeof position === 'number' && position > 0 && position < maximum
  const asked = isMerge ? position : readTick(fields.asked, 0)
  const texts = TEXT_KEYS.filter((key) => isGiven(fields[key]))
  const question = {
    scenario: clean,
    asked,
    ...(isGiven(answered) && {
      answered: isRecord(answered.value) ? readEvent(answered, nodes) : readTick(answered, asked + 1),
    }),
    ...readView(fields.view, views),
    ...(isGiven(fields.display) && { display: readDisplay(fields.display, nodes, rules) }),
    ...((isGiven(fields.question) || isGiven(form)) && { question: readFilledText(fields.question) }),
    ...(isGiven(form) && { form: readForm(form, nodes, rules) }),
    ...Object.fromEntries(texts.map((key) => [key, readText(fields[key])])),
  }
  const former = rules === undefined ? readFormerScenario(fields.scenario, registry) : null
  const changes = former
    ? [...former.changes, ...changedTicks([fields.asked, answered], former.scenario.params, timeBase)]
    : []
  return { question, scenario, changes }
}

/** Returns those of a stop's ticks that were another time in the former edition. */
function changedTicks(fields: readonly Field[], former: TimeBase, current: TimeBase): ChangedTime[] {
  return fields.flatMap((field) => {
    const [formerMs, currentMs] = [former, current].map((timeBase) => {
      const ticks = readQuietly(field, (quiet) => cleanNumber(quiet, { unit: 'ticks', timeBase }))
      return typeof ticks === 'number' ? ticksInMs(ticks, timeBase) : null
    })
    return formerMs && currentMs && formerMs !== currentMs ? [{ field, formerMs, currentMs }] : []
  })
}

function readEvent(field: Field, nodes: number): NonNullable<QuestionJson['answered']> {
  const { news, node } = fieldsOf(field, EVENT_KEYS, OPEN)
  return { news: readChoice(news, EVENT_KINDS), node: readNode(node, nodes) }
}

/** As in a saved run, a value that cannot be shown is only a warning. */
function readDisplay(field: Field, nodes: number, rules?: number): DisplayJson {
  if (!isRecord(field.value)) {
    warn(field, 'ignored-value')
    return {}
  }
  const given = objectOf(entriesOf(field, ['speed', 'stepping', ...DISPLAY_KEYS], OPEN), (part, key) => {
    if (key === 'speed') return part.value === 'top' ? part.value : cleanNumber(part, { fractional: true })
    if (['selected', 'focus', 'observer'].includes(key)) return cleanNumber(part, { unit: 'member' })
    return typeof part.value === 'string' ? part.value.trim().toLowerCase() : part.value
  })
  const speed = readSpeed(given.speed)
  const stepping = STEPPING.find((one) => one === given.stepping)
  const display = {
    ...(speed && { speed: writeSpeed(speed) ?? speed }),
    ...(stepping && { stepping }),
    ...readViewState(given, nodes),
  }
  for (const [key, value] of Object.entries(given))
    if (value !== null && !(key in display)) warn(childOf(field, key), 'ignored-value')
  const twin = display.twin && withFormerPreset(display.twin, rules)
  return { ...display, ...(twin && { twin }) } as DisplayJson
}

function readView(field: Field, views: readonly string[] | undefined): { view?: string } {
  if (field.value === undefined) return {}
  const written = readText(field)
  if (views === undefined || written === '') return { view: written.toLowerCase() }
  const view = matchName(written, views)
  if (view !== undefined) return { view }
  const report = field.source.isLink ? warn : reject
  report(field, 'not-a-choice', alternativesTo(written, views))
  return {}
}

function readForm(field: Field, nodes: number, rules: number | undefined): AnswerFormJson {
  const kind = readChoice(fieldNamed(field, 'kind'), Object.keys(FORM_KEYS) as (keyof typeof FORM_KEYS)[])
  const fields = fieldsOf(field, FORM_KEYS[kind], OPEN)
  switch (kind) {
    case 'nodes':
      return { kind, right: readNode(fields.right, nodes) }
    case 'number': {
      const minimum = readAnswerNumber(fields.minimum, 0, MAX_NUMBER, rules)
      const lowest = roundTo(minimum + smallestStep(MAX_DECIMALS), MAX_DECIMALS)
      const maximum = readAnswerNumber(fields.maximum, lowest, MAX_NUMBER, rules)
      return { kind, minimum, maximum, right: readAnswerNumber(fields.right, minimum, maximum, rules) }
    }
    case 'choice': {
      const answers = readTexts(fields.answers)
      return { kind, answers, right: readIndex(fields.right, answers) }
    }
    case 'order': {
      const events = readTexts(fields.events)
      const items = itemsOf(fields.right, events.length, events.length)
      const right = items.map((item) => readIndex(item, events))
      rejectRepeats(items, right)
      return { kind, events, right }
    }
  }
}

/** While answers were whole numbers, "1,500" and "1.500" both meant 1500, and they still do. */
function readAnswerNumber(field: Field, minimum: number, maximum: number, rules = IMPLIED_EDITION): number {
  const prefersWhole = rules <= WHOLE_ANSWERS_EDITION
  const spec = { name: field.name, minimum, maximum, decimals: MAX_DECIMALS }
  return (
    (prefersWhole ? readQuietly(field, (quiet) => readWhole(quiet, { minimum, maximum })) : null) ??
    check(field, readNumber(spec, cleanNumber(required(field), spec)))
  )
}

function readNode(field: Field, nodes: number): number {
  return readWhole(field, { unit: 'member', minimum: 0, maximum: nodes - 1 })
}

/** Reads a reference to one of the texts: its index, or the text itself. */
function readIndex(field: Field, texts: readonly string[]): number {
  const { value } = required(field)
  const named = texts.findIndex((text) => typeof value === 'string' && isSameText(text, value))
  const exact = texts.indexOf(value as string)
  const byText = exact >= 0 ? exact : named
  const number = attempt(() => cleanNumber(field))
  const byIndex = texts.findIndex((_, index) => number.ok && number.value === index)
  // "1" among the answers "1", "2" and "3" could be either.
  if (byText >= 0 && byIndex >= 0 && byText !== byIndex)
    reject(field, 'two-readings', { value: abbreviateValue(value), first: byIndex, second: byText })
  if (byText >= 0 || byIndex >= 0) return Math.max(byText, byIndex)
  const details = { value: abbreviateValue(value), maximum: texts.length - 1 }
  return reject(field, 'not-an-index', { ...details, ...alternativesTo(value, texts) })
}

function isSameText(a: string, b: string): boolean {
  return a.trim().toLowerCase() === b.trim().toLowerCase()
}

/** Reads a short list of distinct texts. */
function readTexts(field: Field): readonly string[] {
  const items = itemsOf(field, 2, MAX_CHOICES)
  const texts = items.map(readFilledText)
  rejectRepeats(items, texts)
  return texts
}

function readFilledText(field: Field): string {
  const text = readText(required(field))
  return text.trim() === '' ? reject(field, 'missing-key') : text
}

/** A number or a Boolean is accepted too, as in `"answers": [1, 2, 4]`. */
function readText(field: Field): string {
  if (!['string', 'number', 'boolean'].includes(typeof field.value)) reject(field, 'not-a-text')
  const text = String(field.value)
  return text.length > MAX_TEXT_LENGTH ? reject(field, 'text-too-long', { maximum: MAX_TEXT_LENGTH }) : text
}
