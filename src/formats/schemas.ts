/**
 * The JSON Schemas (draft 7) of scenarios, plans and lessons, generated from the declarations. They cannot
 * express the rules that relate two values, such as that a node exists.
 */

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
} from '../features/course/lesson-file.ts'
import { type AXIS_KEYS, AXIS_NAMES } from '../features/experiments/plan-file.ts'
import { MEASURES } from '../features/experiments/sweep/measures.ts'
import { MAX_CELLS, MAX_SEED, MAX_TRIALS, type PLAN_KEYS } from '../features/experiments/sweep/plan.ts'
import {
  type INCIDENT_KEYS,
  type LINE_KEYS,
  type LOGGED_EVENT_KEYS,
  LOGGED_KINDS,
  MAX_INCIDENT_EVENTS,
  MAX_INCIDENT_MEMBERS,
  MAX_LINE_LENGTH,
  MAX_NAME_LENGTH,
  type MEMBER_KEYS,
  TIME,
} from '../features/logs/incident-file.ts'
import { enFaultFields, enFaults } from '../locales/en/faults.ts'
import { enParameters } from '../locales/en/settings.ts'
import { enViewNames } from '../locales/en/views.ts'
import { createFormat } from '../locales/format.ts'
import { parameterHint } from '../locales/label.ts'
import type { ParameterText } from '../locales/types.ts'
import { FURTHEST_TICK, STEPPING } from '../session/share/link.ts'
import type { Fault } from '../sim/core/actions/fault.ts'
import { LOSS } from '../sim/core/actions/steady-loss.ts'
import { parametersOf } from '../sim/core/parameters/cluster-parameters.ts'
import type { Parameter, Unit } from '../sim/core/parameters/parameter.ts'
import { hasGrowingDefault } from '../sim/core/parameters/timeouts.ts'
import { RULES_EDITION } from '../sim/core/records/digest.ts'
import { MAXIMUM_MEMBERS } from '../sim/core/records/event.ts'
import { DEFAULT_NODES, DEFAULT_SEED, isTargetField, MAXIMUM_ACTIONS } from '../sim/core/scenario.ts'
import { presetsOf } from '../sim/core/scenario-variation.ts'
import { NEVER } from '../sim/core/time/clock.ts'
import {
  CUSTOM_PROTOCOL,
  MAX_KINDS,
  MAX_SCRIPT_LENGTH,
  MAX_SETTING_VALUE,
  MAX_SETTINGS,
  STAMPS,
} from '../sim/core/user-code/custom-protocol.ts'
import { FAULTS } from '../sim/faults/registry.ts'
import { DECLARATIONS } from '../sim/protocols/registry.ts'
import { LOGGED_DETAILS, LOGGED_SYSTEMS } from '../sim/trace/incident.ts'
import {
  type CODE_KEYS,
  type DECLARATION_KEYS,
  mergeParameters,
  type SETTING_KEYS,
  type WRITTEN_SCENARIO_KEYS,
} from './scenario.ts'

type Schema = Readonly<Record<string, unknown>>

/** An object with exactly the keys that its reader accepts, which the compiler checks. */
function object<Keys extends readonly string[]>(
  properties: Readonly<Record<Keys[number], Schema>>,
  required: readonly Keys[number][] = [],
): Schema & { readonly properties: object } {
  return { type: 'object', properties, ...(required.length > 0 && { required }), additionalProperties: false }
}

/** The top of a file, which can name its schema. */
function file(schema: ReturnType<typeof object>): Schema {
  return { ...schema, properties: { $schema: { type: 'string' }, ...schema.properties } }
}

function list(items: Schema, minItems: number, maxItems: number): Schema {
  return { type: 'array', items, minItems, maxItems }
}

/** Applies `schema` if the key has this value, or is absent, this is its default and no preset replaces it. */
function when(key: string, value: string, schema: Schema, isDefault = false): Schema {
  const condition = {
    properties: { [key]: { const: value } },
    ...(isDefault ? { dependencies: { preset: [key] } } : { required: [key] }),
  }
  return Object.fromEntries([
    ['if', { type: 'object', ...condition }],
    ['then', { type: 'object', ...schema }],
  ])
}

function integer(minimum: number, maximum: number, unit?: Unit): Schema {
  return numeric('integer', minimum, maximum, unit)
}

/** A number, or a string such as "5s" or "n3", whose range only the reader checks. */
function numeric(type: 'integer' | 'number', minimum: number, maximum: number, unit?: Unit): Schema {
  const pattern = unit === 'member' ? '^[nN]?\\d+$' : '^[+-]?[.,]?\\d'
  return {
    anyOf: [
      { type, minimum, maximum },
      { type: 'string', pattern },
    ],
  }
}

const VERSION = { enum: [1, '1'], default: 1, description: 'The version of the format.' }
const RULES = {
  ...integer(1, RULES_EDITION),
  examples: [RULES_EDITION],
  description: 'The rules edition whose defaults and presets apply.',
}
const NODE = integer(0, MAXIMUM_MEMBERS - 1, 'member')
const MEMBERS = {
  anyOf: [{ type: 'string' }, NODE, { type: 'array', items: NODE, minItems: 1 }],
  examples: ['0-5,8'],
}
const TEXT = { type: 'string', maxLength: MAX_TEXT_LENGTH }
const FILLED_TEXT = { ...TEXT, pattern: '\\S' }
const SCENARIO_REFERENCE = { $ref: '#/definitions/scenario' }

function schemaOfValue(parameter: Parameter): Schema {
  switch (parameter.kind) {
    case 'number':
      if (parameter.unit === 'member') return NODE
      // The reader checks the decimals. Validators divide in binary, so `multipleOf: 0.01` would refuse 0.07.
      return numeric(parameter.decimals ? 'number' : 'integer', parameter.minimum, parameter.maximum)
    case 'choice':
      return { enum: parameter.choices }
    case 'switch':
      return { type: 'boolean' }
    case 'members':
      return MEMBERS
  }
}

function propertiesOf(
  parameters: readonly Parameter[],
  texts: Readonly<Record<string, ParameterText>>,
): Record<string, Schema> {
  const schemaOf = (parameter: Parameter): Schema => ({
    ...schemaOfValue(parameter),
    ...(typeof parameter.default !== 'function' &&
      !hasGrowingDefault(parameter) &&
      !isTargetField(parameter) && { default: parameter.default }),
    title: texts[parameter.name]?.label,
    description: parameterHint(texts, parameter),
  })
  return Object.fromEntries(parameters.map((parameter) => [parameter.name, schemaOf(parameter)]))
}

function actionOf({ kind, fields }: Fault): Schema {
  const required = fields.filter(isTargetField).map(({ name }) => name)
  const description = enFaults(createFormat('en'))[kind]?.does
  const properties = { at: {}, kind: { description }, ...propertiesOf(fields, enFaultFields) }
  return when('kind', kind, object(properties as Record<string, Schema>, required))
}

const ACTION = {
  type: 'object',
  properties: {
    at: { ...integer(0, NEVER - 1), description: 'The tick at which it happens, or a time such as "5s".' },
    kind: { enum: FAULTS.map(({ kind }) => kind) },
  },
  required: ['at', 'kind'],
  allOf: FAULTS.map(actionOf),
}

const NAME = { type: 'string', pattern: '^[a-zA-Z]\\w{0,29}$' }
const SETTING_VALUE = integer(0, MAX_SETTING_VALUE)
const SETTING = object<typeof SETTING_KEYS>(
  { name: NAME, default: SETTING_VALUE, minimum: SETTING_VALUE, maximum: SETTING_VALUE },
  ['name'],
)
const CODE = object<typeof CODE_KEYS>(
  {
    text: { type: 'string', maxLength: MAX_SCRIPT_LENGTH, description: 'A script in the teaching language.' },
    members: { ...MEMBERS, description: 'The nodes that run the script. The default is all.' },
    declares: object<typeof DECLARATION_KEYS>({
      stamp: { enum: STAMPS },
      settings: list(SETTING, 0, MAX_SETTINGS),
      messages: list(NAME, 0, MAX_KINDS),
    }),
    legacy: { type: 'boolean', description: 'Allows the legacy dialect, which a stored run may need.' },
  },
  ['text'],
)

const PROTOCOL_NAMES = DECLARATIONS.map(({ name }) => name)
const PRESET_NAMES = new Set(presetsOf(DECLARATIONS).map(({ name }) => name))

const SCENARIO = {
  ...file(
    object<typeof WRITTEN_SCENARIO_KEYS>({
      version: VERSION,
      rules: RULES,
      protocol: { enum: [...PROTOCOL_NAMES, CUSTOM_PROTOCOL], default: PROTOCOL_NAMES[0] },
      preset: { enum: [...PRESET_NAMES], description: 'Named settings, which `params` can override.' },
      nodes: { ...integer(1, MAXIMUM_MEMBERS), default: DEFAULT_NODES, description: 'The number of nodes.' },
      seed: {
        ...integer(0, MAX_SEED),
        default: DEFAULT_SEED,
        description: 'The same random seed gives the same run.',
      },
      params: { type: 'object', description: "The protocol's parameters." },
      actions: { ...list(ACTION, 0, MAXIMUM_ACTIONS), description: 'The faults to inject.' },
      code: CODE,
    }),
  ),
  allOf: DECLARATIONS.map((protocol, index) => {
    const params = object(propertiesOf(parametersOf(protocol), enParameters))
    return when('protocol', protocol.name, { properties: { params } }, index === 0)
  }),
}

const valuesAre = (items: Schema): Schema => ({ properties: { values: { type: 'array', items } } })
const AXIS = {
  ...object<typeof AXIS_KEYS>(
    {
      name: {
        enum: [...AXIS_NAMES, ...mergeParameters(DECLARATIONS).map(({ name }) => name)],
        description: 'What varies.',
      },
      values: {
        ...list({ anyOf: [{ type: 'number' }, { type: 'string' }, { type: 'boolean' }] }, 1, MAX_CELLS),
        uniqueItems: true,
      },
    },
    ['name', 'values'],
  ),
  allOf: [
    when('name', 'nodes', valuesAre(integer(1, MAXIMUM_MEMBERS))),
    when('name', 'loss', valuesAre(schemaOfValue(LOSS))),
    when('name', 'protocol', valuesAre({ enum: PROTOCOL_NAMES })),
    when('name', 'preset', valuesAre({ enum: [...PRESET_NAMES] })),
  ],
}

const PLAN = object<typeof PLAN_KEYS>(
  {
    version: VERSION,
    rules: RULES,
    measure: { enum: MEASURES.map(({ name }) => name), description: 'What each trial measures.' },
    scenario: SCENARIO_REFERENCE,
    across: { ...AXIS, description: 'The horizontal axis.' },
    lines: { anyOf: [AXIS, { type: 'null' }], description: 'One line for each value.' },
    clusters: {
      type: 'object',
      additionalProperties: SCENARIO_REFERENCE,
      description: 'Scenarios by name, for the axis "cluster".',
    },
    trials: {
      ...integer(1, MAX_TRIALS),
      default: 100,
      description: 'The trials for each combination of values.',
    },
    seed: { ...integer(0, MAX_SEED), default: 1 },
  },
  ['measure', 'across'],
)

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

const LOGGED_NAME = { type: 'string', minLength: 1, maxLength: MAX_NAME_LENGTH }
const LOGGED_MEMBER = {
  ...integer(0, MAX_INCIDENT_MEMBERS - 1),
  description: 'A position in "members", counted from 0.',
}
const LOGGED_EVENT = object<typeof LOGGED_EVENT_KEYS>(
  {
    time: {
      type: 'string',
      pattern: TIME.source,
      description: 'ISO 8601. If no time has a zone, they are as logged.',
    },
    kind: { enum: LOGGED_KINDS, description: "The observer's new belief, or what else the line reports." },
    observer: LOGGED_MEMBER,
    subject: { anyOf: [LOGGED_MEMBER, { type: 'null' }] },
    accuser: LOGGED_MEMBER,
    durationMs: integer(0, Number.MAX_SAFE_INTEGER),
    detail: { enum: LOGGED_DETAILS, description: 'What the line says besides its kind.' },
    process: {
      ...integer(1, MAX_INCIDENT_EVENTS),
      description: "Which of the subject's processes is meant, if it takes a new name at each start.",
    },
    line: object<typeof LINE_KEYS>(
      {
        file: LOGGED_NAME,
        number: integer(1, Number.MAX_SAFE_INTEGER),
        text: { type: 'string', maxLength: MAX_LINE_LENGTH },
      },
      ['file', 'number', 'text'],
    ),
  },
  ['time', 'kind', 'observer'],
)

const INCIDENT = object<typeof INCIDENT_KEYS>(
  {
    version: VERSION,
    system: { enum: LOGGED_SYSTEMS },
    undated: { type: 'boolean', description: 'No line had a date, so only times of day are shown.' },
    members: list(
      object<typeof MEMBER_KEYS>(
        {
          name: LOGGED_NAME,
          unnamed: {
            type: 'boolean',
            description: 'The name is that of a log file whose writer is not known.',
          },
          labelled: {
            type: 'boolean',
            description: "The name is a label, such as a container's, that was not matched to a member.",
          },
          merged: { type: 'boolean', description: 'The unnamed file mixes the lines of several hosts.' },
          quiet: { type: 'boolean', description: "The member's log was read, but has no event." },
          logStartMs: {
            type: 'integer',
            minimum: 0,
            description: "The time of the first line of the member's log, in milliseconds since 1970.",
          },
          logEndMs: { type: 'integer', minimum: 0, description: 'The time of its last line.' },
        },
        ['name'],
      ),
      1,
      MAX_INCIDENT_MEMBERS,
    ),
    events: list(LOGGED_EVENT, 1, MAX_INCIDENT_EVENTS),
    facts: {
      ...list(LOGGED_EVENT, 0, MAX_INCIDENT_EVENTS),
      description: 'Further events, which are merged with the others by time.',
    },
  },
  ['system', 'members', 'events'],
)

const heading = (kind: string): Schema => ({
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: `Gossip Playground ${kind}`,
})

export const SCHEMAS = {
  scenario: { ...heading('scenario'), ...SCENARIO },
  plan: { ...heading('plan'), ...file(PLAN), definitions: { scenario: SCENARIO } },
  lesson: { ...heading('lesson'), ...file(LESSON), definitions: { scenario: SCENARIO } },
  incident: { ...heading('incident'), ...file(INCIDENT) },
}
