import { MAX_SEED } from '../features/experiments/sweep/plan.ts'
import { enFaultFields, enFaults } from '../locales/en/faults.ts'
import { enParameters } from '../locales/en/settings.ts'
import { createFormat } from '../locales/format.ts'
import { parameterHint } from '../locales/label.ts'
import type { ParameterText } from '../locales/types.ts'
import type { Fault } from '../sim/core/actions/fault.ts'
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
import type { CODE_KEYS, DECLARATION_KEYS, SETTING_KEYS, WRITTEN_SCENARIO_KEYS } from './scenario.ts'

export type Schema = Readonly<Record<string, unknown>>

/** An object with exactly the keys that its reader accepts, which the compiler checks. */
export function object<Keys extends readonly string[]>(
  properties: Readonly<Record<Keys[number], Schema>>,
  required: readonly Keys[number][] = [],
): Schema & { readonly properties: object } {
  return { type: 'object', properties, ...(required.length > 0 && { required }), additionalProperties: false }
}

/** The top of a file, which can name its schema. */
export function file(schema: ReturnType<typeof object>): Schema {
  return { ...schema, properties: { $schema: { type: 'string' }, ...schema.properties } }
}

export function list(items: Schema, minItems: number, maxItems: number): Schema {
  return { type: 'array', items, minItems, maxItems }
}

/** Applies `schema` if the key has this value, or is absent, this is its default and no preset replaces it. */
export function when(key: string, value: string, schema: Schema, isDefault = false): Schema {
  const condition = {
    properties: { [key]: { const: value } },
    ...(isDefault ? { dependencies: { preset: [key] } } : { required: [key] }),
  }
  return Object.fromEntries([
    ['if', { type: 'object', ...condition }],
    ['then', { type: 'object', ...schema }],
  ])
}

export function integer(minimum: number, maximum: number, unit?: Unit): Schema {
  return numeric('integer', minimum, maximum, unit)
}

/** A number, or a string such as "5s" or "n3", whose range only the reader checks. */
export function numeric(type: 'integer' | 'number', minimum: number, maximum: number, unit?: Unit): Schema {
  const pattern = unit === 'member' ? '^[nN]?\\d+$' : '^[+-]?[.,]?\\d'
  return {
    anyOf: [
      { type, minimum, maximum },
      { type: 'string', pattern },
    ],
  }
}

export const VERSION = { enum: [1, '1'], default: 1, description: 'The version of the format.' }
export const RULES = {
  ...integer(1, RULES_EDITION),
  examples: [RULES_EDITION],
  description: 'The rules edition whose defaults and presets apply.',
}
export const NODE = integer(0, MAXIMUM_MEMBERS - 1, 'member')
const MEMBERS = {
  anyOf: [{ type: 'string' }, NODE, { type: 'array', items: NODE, minItems: 1 }],
  examples: ['0-5,8'],
}
export const SCENARIO_REFERENCE = { $ref: '#/definitions/scenario' }

export function schemaOfValue(parameter: Parameter): Schema {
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

export const PROTOCOL_NAMES = DECLARATIONS.map(({ name }) => name)
export const PRESET_NAMES = new Set(presetsOf(DECLARATIONS).map(({ name }) => name))

export const SCENARIO = {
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

export const heading = (kind: string): Schema => ({
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: `Gossip Playground ${kind}`,
})
