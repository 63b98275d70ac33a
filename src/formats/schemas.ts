/**
 * The JSON Schemas (draft 7) of the files that people write, generated from the declarations. They cannot
 * express the rules that relate two values, such as that a node exists.
 */

import { LESSON_SCHEMA } from '../features/course/lesson-schema.ts'
import { PLAN_SCHEMA } from '../features/experiments/plan-schema.ts'
import { INCIDENT_SCHEMA } from '../features/logs/incident-schema.ts'
import { heading, SCENARIO } from './scenario-schema.ts'

export const SCHEMAS = {
  scenario: { ...heading('scenario'), ...SCENARIO },
  plan: PLAN_SCHEMA,
  lesson: LESSON_SCHEMA,
  incident: INCIDENT_SCHEMA,
}
