import { mergeParameters } from '../../formats/scenario.ts'
import {
  file,
  heading,
  integer,
  list,
  object,
  PRESET_NAMES,
  PROTOCOL_NAMES,
  RULES,
  SCENARIO,
  SCENARIO_REFERENCE,
  type Schema,
  schemaOfValue,
  VERSION,
  when,
} from '../../formats/scenario-schema.ts'
import { LOSS } from '../../sim/core/actions/steady-loss.ts'
import { MAXIMUM_MEMBERS } from '../../sim/core/records/event.ts'
import { DECLARATIONS } from '../../sim/protocols/registry.ts'
import { type AXIS_KEYS, AXIS_NAMES } from './plan-file.ts'
import { MEASURES } from './sweep/measures.ts'
import { MAX_CELLS, MAX_SEED, MAX_TRIALS, type PLAN_KEYS } from './sweep/plan.ts'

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

export const PLAN_SCHEMA = { ...heading('plan'), ...file(PLAN), definitions: { scenario: SCENARIO } }
