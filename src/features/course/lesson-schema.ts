/** The JSON Schema of a lesson file. */

import {
  file,
  heading,
  integer,
  list,
  NODE,
  numeric,
  object,
  RULES,
  SCENARIO,
  SCENARIO_REFERENCE,
  type Schema,
  VERSION,
  when,
} from '../../formats/scenario-schema.ts'
import { enViewNames } from '../../locales/en/views.ts'
import { FURTHEST_TICK, STEPPING } from '../../session/share/link.ts'
import {
  type DISPLAY_KEYS,
  type EVENT_KEYS,
  EVENT_KINDS,
  type FORM_KEYS,
  type LESSON_KEYS,
  MAX_CHOICES,
  MAX_NUMBER,
  MAX_QUESTIONS,
  MAX_TEXT_LENGTH,
  type QUESTION_KEYS,
} from './lesson-file.ts'

const TEXT = { type: 'string', maxLength: MAX_TEXT_LENGTH }
const FILLED_TEXT = { ...TEXT, pattern: '\\S' }
const TICK = integer(0, FURTHEST_TICK)
const NUMBER = numeric('number', 0, MAX_NUMBER)
const TEXTS = { ...list(FILLED_TEXT, 2, MAX_CHOICES), uniqueItems: true }
const INDEX = {
  anyOf: [{ type: 'integer', minimum: 0, maximum: MAX_CHOICES - 1 }, FILLED_TEXT],
  description: 'A position, counted from 0, or the text itself.',
}
const FORMS: { readonly [Kind in keyof typeof FORM_KEYS]: Record<(typeof FORM_KEYS)[Kind][number], Schema> } =
  {
    choice: { kind: {}, answers: TEXTS, right: INDEX },
    number: { kind: {}, minimum: NUMBER, maximum: NUMBER, right: NUMBER },
    nodes: { kind: {}, right: NODE },
    order: { kind: {}, events: TEXTS, right: { ...list(INDEX, 2, MAX_CHOICES), uniqueItems: true } },
  }

const VIEW = { enum: Object.keys(enViewNames) }
const AS_SAVED = { type: 'object', description: 'As the playlist editor writes it.' }
const DISPLAY = object<['speed', 'stepping', ...typeof DISPLAY_KEYS]>({
  speed: {
    anyOf: [{ type: 'number', exclusiveMinimum: 0 }, { const: 'top' }],
    description: 'Rounds per second.',
  },
  stepping: { enum: STEPPING, description: 'Shows the step at which the stop ends, as Next step does.' },
  selected: NODE,
  focus: NODE,
  observer: NODE,
  hideTruth: { type: 'boolean', description: 'Whether to show only what the observer can know.' },
  pair: AS_SAVED,
  explained: AS_SAVED,
  followed: AS_SAVED,
  topic: { enum: ['member', 'network'], description: 'What the caption and the figures are about.' },
  muted: { type: 'array', items: { type: 'string' } },
  beside: VIEW,
  twin: AS_SAVED,
  compared: VIEW,
  step: AS_SAVED,
  arrange: {
    enum: ['links', 'age', 'tree', 'always-links'],
    description: 'How the graph arranges its nodes.',
  },
  story: AS_SAVED,
  chart: { type: 'string', description: 'The chart that fills the Spread view.' },
})

const QUESTION = object<typeof QUESTION_KEYS>(
  {
    scenario: SCENARIO_REFERENCE,
    asked: {
      anyOf: [TICK, { type: 'number', minimum: 0, maximum: FURTHEST_TICK }],
      description: 'The tick at which the stop starts and its question is asked.',
    },
    answered: {
      anyOf: [TICK, object<typeof EVENT_KEYS>({ news: { enum: EVENT_KINDS }, node: NODE }, ['news', 'node'])],
      description: 'The tick or the event up to which it plays. Without it, the run stands still.',
    },
    view: { ...VIEW, default: 'graph' },
    display: DISPLAY,
    scene: { ...TEXT, description: 'The caption, shown before the question.' },
    question: FILLED_TEXT,
    form: {
      type: 'object',
      properties: { kind: { enum: Object.keys(FORMS) } },
      required: ['kind'],
      allOf: Object.entries(FORMS).map(([kind, fields]) =>
        when('kind', kind, object(fields as Record<string, Schema>, Object.keys(fields))),
      ),
    },
    why: { ...TEXT, description: 'The explanation, shown after the answer.' },
    source: { ...TEXT, description: 'Where to read more.' },
  },
  ['scenario', 'asked'],
)
const STOP = {
  ...QUESTION,
  dependencies: { form: ['question'], answered: { type: 'object', properties: { asked: TICK } } },
}

const LESSON = object<typeof LESSON_KEYS>(
  { version: VERSION, rules: RULES, title: FILLED_TEXT, questions: list(STOP, 1, MAX_QUESTIONS) },
  ['title', 'questions'],
)

export const LESSON_SCHEMA = { ...heading('lesson'), ...file(LESSON), definitions: { scenario: SCENARIO } }
