import { file, heading, integer, list, object, VERSION } from '../../formats/scenario-schema.ts'
import { LOGGED_DETAILS, LOGGED_SYSTEMS } from '../../sim/trace/incident.ts'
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
} from './incident-file.ts'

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

export const INCIDENT_SCHEMA = { ...heading('incident'), ...file(INCIDENT) }
