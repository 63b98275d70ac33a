/**
 * Custom lessons: JSON that a teacher wrote, in a file or a link. It is untrusted input. Its scenarios are
 * validated like any other, its end condition comes from a short fixed list, and its texts are never treated
 * as HTML.
 */

import type { Answer, AnswerForm, Lesson, Question, ScenarioTrace } from '../../../lessons/lesson.ts'
import type { LessonText, QuestionText } from '../../../lessons/lesson-text.ts'
import { endAtTick, tickAfterEvent } from '../../../lessons/trace-queries.ts'
import { FURTHEST_TICK, readLink, writeLink } from '../../../session/share/link.ts'
import { abbreviateValue, err, ok, type Result } from '../../../sim/core/result.ts'
import { isRecord, type Registry, readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import type { ClusterEvent } from '../../../sim/trace/queries/cluster-event.ts'
import { pageUrl } from '../../page-url.ts'

/** A question as it appears in the JSON. */
export interface QuestionJson {
  readonly scenario: object
  /** The tick at which it is asked. */
  readonly asked: number
  /** The tick at which it is answered, or the event that answers it. */
  readonly answered: number | { readonly news: string; readonly node: number }
  readonly view?: string
  readonly scene?: string
  readonly question: string
  readonly form: AnswerFormJson
  readonly why?: string
  readonly source?: string
}

/** The answer form and the correct answer. */
export type AnswerFormJson =
  | { readonly kind: 'choice'; readonly answers: readonly string[]; readonly right: number }
  | { readonly kind: 'number'; readonly minimum: number; readonly maximum: number; readonly right: number }
  | { readonly kind: 'nodes'; readonly right: number }
  | OrderedForm

/** `events` is in display order, and `right` lists their indices in the order in which they happen. */
interface OrderedForm {
  readonly kind: 'order'
  readonly events: readonly string[]
  readonly right: readonly number[]
}

export interface LessonJson {
  readonly version: 1
  readonly title: string
  readonly questions: readonly QuestionJson[]
}

/** A validated custom lesson with its texts. */
interface CustomLesson {
  readonly title: string
  readonly lesson: Lesson
  readonly texts: LessonText
}

const MAX_QUESTIONS = 20
const MAX_CHOICES = 8
const MAX_TEXT_LENGTH = 1000
/** More rounds than this would take too long to reach the answer. */
const MAX_ROUNDS = 5000
/** How many rounds after the question to wait for the event: about two minutes of playback. */
const MAX_ROUNDS_TO_EVENT = 500
const EVENT_KINDS: readonly ClusterEvent['kind'][] = [
  'first-noticed',
  'all-noticed',
  'false-alarm',
  'declared',
  'recovered',
]

/** Validates a custom lesson. Never throws. */
export function readCustomLesson(raw: unknown, registry: Registry): Result<CustomLesson> {
  if (!isRecord(raw)) return err('not-a-lesson', { name: 'lesson' })
  if (raw.version !== 1) return err('unknown-version', { value: abbreviateValue(raw.version) })
  const { title, questions } = raw
  if (!isText(title) || title.trim() === '') return err('not-a-lesson', { name: 'title' })
  if (!Array.isArray(questions) || questions.length === 0 || questions.length > MAX_QUESTIONS)
    return err('not-a-lesson', { name: 'questions' })
  const read: (readonly [Question, QuestionText])[] = []
  for (const item of questions) {
    const one = readQuestion(item, registry)
    if (!one.ok) return one
    read.push(one.value)
  }
  const [last] = read.at(-1) as readonly [Question, QuestionText]
  return ok({
    title,
    lesson: { questions: read.map(([question]) => question), turn: last },
    texts: { questions: read.map(([, words]) => words), turn: '' },
  })
}

function readQuestion(raw: unknown, registry: Registry): Result<readonly [Question, QuestionText]> {
  if (!isRecord(raw)) return err('not-a-lesson', { name: 'questions' })
  const scenario = readScenario(raw.scenario, registry)
  if (!scenario.ok) return scenario
  const { ticksPerRound } = scenario.value.params
  const maxTicks = Math.min(FURTHEST_TICK, MAX_ROUNDS * ticksPerRound)
  const { asked, view = 'graph', scene = '', question, why = '', source = '' } = raw
  if (!isIntegerIn(asked, 0, maxTicks)) return err('not-a-lesson', { name: 'asked' })
  const end = readEnd(raw.answered, asked, scenario.value, maxTicks)
  if (end === null) return err('not-a-lesson', { name: 'answered' })
  if (!isText(view)) return err('not-a-lesson', { name: 'view' })
  const texts = { scene, question, why, source }
  for (const [name, text] of Object.entries(texts))
    if (!isText(text) || (name === 'question' && text.trim() === '')) return err('not-a-lesson', { name })
  const form = readForm(raw.form, scenario.value.nodes)
  if (form === null) return err('not-a-lesson', { name: 'form' })
  const lastRound =
    typeof raw.answered === 'number'
      ? Math.ceil(raw.answered / ticksPerRound)
      : Math.ceil(asked / ticksPerRound) + MAX_ROUNDS_TO_EVENT
  return ok([
    {
      scenario: scenario.value,
      viewState: { view },
      roundsPerSecond: 4,
      askedTick: asked,
      lastRound,
      form: form.form,
      end,
      answer: () => form.right,
      figures: () => ({}),
      claim: { minPercent: 0, holds: () => true },
    },
    // The loop above checked that these are strings.
    { ...(texts as Omit<QuestionText, 'happened'>), happened: '', ...form.words },
  ])
}

/**
 * Parses the end condition: a tick after `asked`, or an event about a node. Returns null if it is invalid.
 */
function readEnd(
  raw: unknown,
  asked: number,
  { nodes }: Scenario,
  maxTicks: number,
): ((played: ScenarioTrace) => number | null) | null {
  if (isIntegerIn(raw, asked + 1, maxTicks)) return endAtTick(raw)
  if (!isRecord(raw)) return null
  const kind = EVENT_KINDS.find((one) => one === raw.news)
  const { node } = raw
  if (kind === undefined || !isIntegerIn(node, 0, nodes - 1)) return null
  return (played) => tickAfterEvent(played, kind, node)
}

interface ParsedForm {
  readonly form: AnswerForm
  readonly right: Answer
  /** The texts of the choices or events. */
  readonly words: Pick<QuestionText, 'choices' | 'events'>
}

function readForm(raw: unknown, nodes: number): ParsedForm | null {
  if (!isRecord(raw)) return null
  const { kind, right, answers, events, minimum, maximum } = raw
  if (kind === 'nodes' && isIntegerIn(right, 0, nodes - 1))
    return { form: { kind, except: [] }, right: [right], words: {} }
  if (kind === 'order') {
    const all = readTexts(events)
    if (all === null || !isPermutation(right, all.length)) return null
    return { form: { kind, events: all.length }, right, words: { events: all } }
  }
  if (kind === 'number' && isIntegerIn(minimum, 0, 1e6) && isIntegerIn(maximum, minimum + 1, 1e6))
    return isIntegerIn(right, minimum, maximum)
      ? { form: { kind, unit: 'count', minimum, maximum, step: 1 }, right: [right], words: {} }
      : null
  const all = readTexts(answers)
  if (kind !== 'choice' || all === null || !isIntegerIn(right, 0, all.length - 1)) return null
  const choices = all.map((answer) => ({ answer, reply: '' }))
  return { form: { kind, choices: all.length }, right: [right], words: { choices } }
}

/** Parses a short list of distinct, non-empty strings. Returns null if it is invalid. */
function readTexts(raw: unknown): readonly string[] | null {
  if (!Array.isArray(raw) || raw.length < 2 || raw.length > MAX_CHOICES) return null
  if (!raw.every((text) => isText(text) && text.trim() !== '') || new Set(raw).size < raw.length) return null
  return raw
}

/** Returns whether `raw` is a permutation of 0 to count − 1. */
function isPermutation(raw: unknown, count: number): raw is readonly number[] {
  if (!Array.isArray(raw) || raw.length !== count || new Set(raw).size < count) return false
  return raw.every((index) => isIntegerIn(index, 0, count - 1))
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MAX_TEXT_LENGTH
}

function isIntegerIn(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
}

// A custom lesson as a link. The fragment holds the whole lesson, so nothing is sent anywhere.

/** The value of `?lesson=` for a lesson that is in the link itself. */
export const CUSTOM_LESSON = 'own'

/** Returns the public URL that opens the lesson. */
export function customLessonLink(lesson: LessonJson): string {
  const url = pageUrl()
  url.search = `?lesson=${CUSTOM_LESSON}`
  url.hash = customLessonFragment(lesson)
  return url.href
}

/** Encodes a lesson as a URL fragment. The whole lesson is in the link, so nothing is sent to a server. */
export function customLessonFragment(lesson: object): string {
  return writeLink('ask', JSON.stringify(lesson))
}

/** Parses a lesson from a URL fragment. Never throws. */
export function readCustomLessonFragment(fragment: string, registry: Registry): Result<CustomLesson> {
  const raw = readLink(fragment)
  return raw.ok ? readCustomLesson(raw.value, registry) : raw
}
