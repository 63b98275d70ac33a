/**
 * A lesson that a teacher wrote, as JSON in a file or a link. It is a stranger's data until it was read: what it runs is
 * checked like any scenario, and when it has its answer is one of a short list of conditions. It holds texts, and no HTML.
 */
import { bad, good, inBrief, type Result } from '../../../core/problem.ts'
import { isRecord, type Registry, readScenario, type Scenario } from '../../../core/scenario.ts'
import { atTick, newsAbout } from '../../../lessons/evidence.ts'
import type { Answer, Form, Lesson, Played, Question } from '../../../lessons/lesson.ts'
import type { LessonWords, QuestionWords } from '../../../lessons/lesson-text.ts'
import { FURTHEST_TICK } from '../../../run/share/link.ts'
import type { News } from '../../../trace/questions/news.ts'

/** One question, as it is written. */
export interface WrittenQuestion {
  readonly scenario: object
  /** The tick at which it is asked. */
  readonly asked: number
  /** The tick at which it has its answer, or the news that are the answer. */
  readonly answered: number | { readonly news: string; readonly node: number }
  readonly view?: string
  readonly scene?: string
  readonly question: string
  readonly form: WrittenForm
  readonly why?: string
  readonly source?: string
}

/** How one answers, and what is right. */
export type WrittenForm =
  | { readonly kind: 'choice'; readonly answers: readonly string[]; readonly right: number }
  | { readonly kind: 'number'; readonly minimum: number; readonly maximum: number; readonly right: number }
  | { readonly kind: 'nodes'; readonly right: number }
  | OrderedForm

/** Events as they are shown, and their places in the order in which they happen. */
interface OrderedForm {
  readonly kind: 'order'
  readonly events: readonly string[]
  readonly right: readonly number[]
}

export interface WrittenLesson {
  readonly version: 1
  readonly title: string
  readonly questions: readonly WrittenQuestion[]
}

/** A lesson that can be played, and what it says. */
export interface OwnLesson {
  readonly title: string
  readonly lesson: Lesson
  readonly texts: LessonWords
}

const MOST_QUESTIONS = 20
const MOST_ANSWERS = 8
const MOST_CHARACTERS = 1000
/** Who asks for more rounds than these waits too long for an answer. */
const MOST_ROUNDS = 5000
/** So many rounds after it was asked, a class no longer waits for news: they are two minutes of playing. */
const MOST_ROUNDS_TO_NEWS = 500
const NEWS: readonly News['kind'][] = ['first-noticed', 'all-noticed', 'false-alarm', 'declared', 'recovered']

/** Reads a lesson; never throws. */
export function readOwnLesson(raw: unknown, registry: Registry): Result<OwnLesson> {
  if (!isRecord(raw)) return bad('not-a-lesson', { name: 'lesson' })
  if (raw.version !== 1) return bad('unknown-version', { value: inBrief(raw.version) })
  const { title, questions } = raw
  if (!isText(title) || title.trim() === '') return bad('not-a-lesson', { name: 'title' })
  if (!Array.isArray(questions) || questions.length === 0 || questions.length > MOST_QUESTIONS)
    return bad('not-a-lesson', { name: 'questions' })
  const read: (readonly [Question, QuestionWords])[] = []
  for (const item of questions) {
    const one = readQuestion(item, registry)
    if (!one.ok) return one
    read.push(one.value)
  }
  const [last] = read.at(-1) as readonly [Question, QuestionWords]
  return good({
    title,
    lesson: { questions: read.map(([question]) => question), turn: last },
    texts: { questions: read.map(([, words]) => words), turn: '' },
  })
}

function readQuestion(raw: unknown, registry: Registry): Result<readonly [Question, QuestionWords]> {
  if (!isRecord(raw)) return bad('not-a-lesson', { name: 'questions' })
  const scenario = readScenario(raw.scenario, registry)
  if (!scenario.ok) return scenario
  const { ticksPerRound } = scenario.value.params
  const mostTicks = Math.min(FURTHEST_TICK, MOST_ROUNDS * ticksPerRound)
  const { asked, view = 'graph', scene = '', question, why = '', source = '' } = raw
  if (!isWhole(asked, 0, mostTicks)) return bad('not-a-lesson', { name: 'asked' })
  const end = readEnd(raw.answered, asked, scenario.value, mostTicks)
  if (end === null) return bad('not-a-lesson', { name: 'answered' })
  if (!isText(view)) return bad('not-a-lesson', { name: 'view' })
  const texts = { scene, question, why, source }
  for (const [name, text] of Object.entries(texts))
    if (!isText(text) || (name === 'question' && text.trim() === '')) return bad('not-a-lesson', { name })
  const form = readForm(raw.form, scenario.value.nodes)
  if (form === null) return bad('not-a-lesson', { name: 'form' })
  const lastRound =
    typeof raw.answered === 'number'
      ? Math.ceil(raw.answered / ticksPerRound)
      : Math.ceil(asked / ticksPerRound) + MOST_ROUNDS_TO_NEWS
  return good([
    {
      scenario: scenario.value,
      looks: { view },
      roundsPerSecond: 4,
      askedTick: asked,
      lastRound,
      form: form.form,
      end,
      answer: () => form.right,
      figures: () => ({}),
      claim: { ofHundred: 0, holds: () => true },
    },
    // What was checked above are texts.
    { ...(texts as Omit<QuestionWords, 'happened'>), happened: '', ...form.words },
  ])
}

/** When the run has the answer: at a tick after it was asked, or with some news of a node. */
function readEnd(
  raw: unknown,
  asked: number,
  { nodes }: Scenario,
  mostTicks: number,
): ((played: Played) => number | null) | null {
  if (isWhole(raw, asked + 1, mostTicks)) return atTick(raw)
  if (!isRecord(raw)) return null
  const kind = NEWS.find((one) => one === raw.news)
  const { node } = raw
  if (kind === undefined || !isWhole(node, 0, nodes - 1)) return null
  return (played) => newsAbout(played, kind, node)
}

interface ReadForm {
  readonly form: Form
  readonly right: Answer
  /** What the form says. */
  readonly words: Pick<QuestionWords, 'choices' | 'events'>
}

function readForm(raw: unknown, nodes: number): ReadForm | null {
  if (!isRecord(raw)) return null
  const { kind, right, answers, events, minimum, maximum } = raw
  if (kind === 'nodes' && isWhole(right, 0, nodes - 1))
    return { form: { kind, except: [] }, right: [right], words: {} }
  if (kind === 'order') {
    const all = readTexts(events)
    if (all === null || !isOrderOf(right, all.length)) return null
    return { form: { kind, events: all.length }, right, words: { events: all } }
  }
  if (kind === 'number' && isWhole(minimum, 0, 1e6) && isWhole(maximum, minimum + 1, 1e6))
    return isWhole(right, minimum, maximum)
      ? { form: { kind, unit: 'count', minimum, maximum, step: 1 }, right: [right], words: {} }
      : null
  const all = readTexts(answers)
  if (kind !== 'choice' || all === null || !isWhole(right, 0, all.length - 1)) return null
  const choices = all.map((answer) => ({ answer, reply: '' }))
  return { form: { kind, choices: all.length }, right: [right], words: { choices } }
}

/** A few texts, each another; null when they are none. */
function readTexts(raw: unknown): readonly string[] | null {
  if (!Array.isArray(raw) || raw.length < 2 || raw.length > MOST_ANSWERS) return null
  if (!raw.every((text) => isText(text) && text.trim() !== '') || new Set(raw).size < raw.length) return null
  return raw
}

/** Whether something names each of so many places once. */
function isOrderOf(raw: unknown, count: number): raw is readonly number[] {
  if (!Array.isArray(raw) || raw.length !== count || new Set(raw).size < count) return false
  return raw.every((place) => isWhole(place, 0, count - 1))
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= MOST_CHARACTERS
}

function isWhole(value: unknown, least: number, most: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most
}
