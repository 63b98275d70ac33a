/** Turns the JSON of a lesson that a teacher wrote into a lesson that the page can play, and into a link. */

import { pageUrl } from '../../../../app/route.ts'
import { attempt, rootField } from '../../../../formats/field.ts'
import { withCurrentComparison, withFormerTimeout } from '../../../../migrations/comparisons.ts'
import { mayDifferSince } from '../../../../migrations/corrections.ts'
import { LAST_UNNAMED_EDITION } from '../../../../migrations/editions.ts'
import { comparisonMayDiffer } from '../../../../session/comparison/corrected-comparison.ts'
import { readSpeed } from '../../../../session/player/player-state.ts'
import { readLink, writeLink } from '../../../../session/share/link.ts'
import { smallestStep } from '../../../../sim/core/math/decimals.ts'
import { RULES_EDITION } from '../../../../sim/core/records/digest.ts'
import { err, type InputError, type Result } from '../../../../sim/core/result.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../../../sim/core/scenario.ts'
import { VIEW_NAMES } from '../../../../views/registry.ts'
import {
  type Answer,
  type AnswerForm,
  type Lesson,
  PHASES,
  type Question,
  type QuestionPhase,
} from '../../lesson.ts'
import {
  type AnswerFormJson,
  type LessonJson,
  MAX_DECIMALS,
  type QuestionJson,
  readWrittenLesson,
} from '../../lesson-file.ts'
import type { LessonText, QuestionText } from '../../lesson-text.ts'
import { endAtTick, tickAfterEvent } from '../../trace-queries.ts'

export type { LessonJson }

/** A validated custom lesson with its texts. */
export interface CustomLesson {
  readonly title: string
  readonly lesson: Lesson
  readonly texts: LessonText
  /** Its JSON for the current rules edition, for the editor. */
  readonly written: LessonJson
  /** What the lesson has that the page ignores, or that may now run differently. */
  readonly warnings: readonly InputError[]
}

/** How many rounds after the question to wait for the event: about two minutes of playback. */
const MAX_ROUNDS_TO_EVENT = 500
const DEFAULT_ROUNDS_PER_SECOND = 4

/** Validates the lesson of a link. `rules` is its edition if it names none. Never throws. */
export function readCustomLesson(raw: unknown, registry: Registry, rules?: number): Result<CustomLesson> {
  return attempt(() => {
    const root = rootField(raw, true)
    const { lesson, scenarios } = readWrittenLesson(root, registry, VIEW_NAMES, rules)
    const stops = lesson.questions.map((stop, index) => {
      const scenario = scenarios[index] as Scenario
      const twin =
        stop.display?.twin && withFormerTimeout(stop.display.twin, scenario, lesson.rules, registry)
      return { stop: twin ? { ...stop, display: { ...stop.display, twin } } : stop, scenario }
    })
    const questions = stops.map(({ stop, scenario }) => toQuestion(stop, scenario))
    const written = stops.map(({ stop, scenario }) => ({
      ...stop,
      scenario: withoutDefaults(scenario, registry),
    }))
    const mayDiffer = stops.some(
      ({ stop, scenario }) =>
        mayDifferSince(lesson.rules, scenario) ||
        comparisonMayDiffer(
          lesson.rules,
          scenario,
          withCurrentComparison(stop.display ?? {}, scenario).twin ?? null,
          registry,
        ),
    )
    return {
      title: lesson.title,
      lesson: { questions, practice: questions.at(-1) as Question },
      texts: { questions: lesson.questions.map(toTexts), practice: '' },
      written: { ...lesson, rules: RULES_EDITION, questions: written },
      warnings: [...root.source.warnings, ...(mayDiffer ? [err('corrected-rules').error] : [])],
    }
  })
}

function toQuestion(stop: QuestionJson, scenario: Scenario): Question {
  const {
    asked,
    answered = asked,
    view = 'graph',
    display: { speed, stepping, ...display } = {},
    form,
  } = stop
  const { ticksPerRound } = scenario.params
  const right: Answer = form ? [form.right].flat() : []
  const isTick = typeof answered === 'number'
  return {
    scenario,
    viewState: withCurrentComparison({ ...display, view }, scenario),
    roundsPerSecond: readSpeed(speed) ?? DEFAULT_ROUNDS_PER_SECOND,
    phases: phasesOfStop(stop),
    askedTick: asked,
    stepping,
    lastRound: isTick
      ? Math.ceil(answered / ticksPerRound)
      : Math.ceil(asked / ticksPerRound) + MAX_ROUNDS_TO_EVENT,
    form: toForm(form),
    end: isTick ? endAtTick(answered) : (played) => tickAfterEvent(played, answered.news, answered.node),
    answer: () => right,
    figures: () => ({}),
    markedNode: () => display.selected ?? null,
    claim: { minPercent: 0, holds: () => true },
  }
}

/** Only the phases in which something changes, so that no press of the clicker goes unanswered. */
function phasesOfStop({ question, answered, form, why }: QuestionJson): readonly QuestionPhase[] {
  const [asks, plays, marks] = [question !== undefined, answered !== undefined, form !== undefined]
  const has = {
    ask: asks,
    run: plays,
    stopped: plays && marks,
    reveal: plays || marks || !asks,
    why: Boolean(why),
  }
  return PHASES.filter((phase) => has[phase])
}

function toForm(form: AnswerFormJson | undefined): AnswerForm {
  switch (form?.kind) {
    case undefined:
      return { kind: 'none' }
    case 'choice':
      return { kind: 'choice', choices: form.answers.length }
    case 'number': {
      const { minimum, maximum, right } = form
      // A slider would have too many steps, and their size would give away the number of decimals.
      const isTyped = ![minimum, maximum, right].every(Number.isInteger)
      const step = smallestStep(isTyped ? MAX_DECIMALS : 0)
      return { kind: 'number', unit: 'count', minimum, maximum, step, isTyped }
    }
    case 'nodes':
      return { kind: 'nodes', except: [] }
    case 'order':
      return { kind: 'order', events: form.events.length }
  }
}

function toTexts({ scene = '', question = '', why = '', source = '', form }: QuestionJson): QuestionText {
  return {
    scene,
    question,
    why,
    source,
    happened: '',
    ...(form?.kind === 'choice' && { choices: form.answers.map((answer) => ({ answer, reply: '' })) }),
    ...(form?.kind === 'order' && { events: form.events }),
  }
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
  return writeLink('ask', JSON.stringify({ rules: RULES_EDITION, ...lesson }))
}

/** Parses a lesson from a URL fragment. Never throws. */
export function readCustomLessonFragment(fragment: string, registry: Registry): Result<CustomLesson> {
  const raw = readLink(fragment)
  if (!raw.ok) return raw
  // The right answers hold for the defaults that the lesson was made with.
  return readCustomLesson(raw.value, registry, 'rules' in raw.value ? undefined : LAST_UNNAMED_EDITION)
}
