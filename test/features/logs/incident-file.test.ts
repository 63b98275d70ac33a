import { readdirSync, readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { expect, test } from 'vitest'
import { inProject } from '../../../scripts/project.mjs'
import recorded from '../../../src/features/course/lessons/real-logs/incident.json' with { type: 'json' }
import { anonymize, buildIncident } from '../../../src/features/logs/incident.ts'
import { MAX_INCIDENT_EVENTS, writeIncident } from '../../../src/features/logs/incident-file.ts'
import { readLogs } from '../../../src/features/logs/read.ts'
import { readScenarioFile } from '../../../src/formats/reader.ts'
import { SCHEMAS } from '../../../src/formats/schemas.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { type Incident, isLoggedBelief, type LoggedEvent } from '../../../src/sim/trace/incident.ts'
import { contentOf, errorOf } from '../../support/files.ts'
import { textFile } from '../../support/text-file.ts'

const FOLDER = inProject('test/interop/captures/serf-outage')
const read = await readLogs(
  readdirSync(FOLDER).map((name) => textFile(name, readFileSync(`${FOLDER}/${name}`, 'utf8'))),
)
if (!read.ok) throw new Error(read.error.code)
const { incident } = buildIncident(read.value)

function textOf(one: Incident): string {
  const text = writeIncident(one)
  if (!text.ok) throw new Error(text.error.code)
  return text.value
}

const EVENT = { time: '2025-03-04T09:00:02.500Z', kind: 'dead', observer: 0, subject: 1 }
const fileWith = (event: object, rest: object = {}) => ({
  system: 'serf',
  members: [{ name: 'a' }, { name: 'b' }],
  events: [{ ...EVENT, ...event }],
  ...rest,
})

test('an incident is read as it was written, and fits its schema', () => {
  const ajv = new Ajv({ strict: true, strictRequired: false })
  for (const one of [incident, anonymize(incident)]) {
    expect(contentOf(textOf(one))).toEqual({ kind: 'incident', incident: one, warnings: [] })
    expect(ajv.validate(SCHEMAS.incident, JSON.parse(textOf(one))), ajv.errorsText()).toBe(true)
  }
})

test('every kind is written under events, and those that a stored file has under facts are merged by time', () => {
  const kinds = ['cluster-down', 'promoted', 'cluster-up', 'demoted'] as const
  const events = kinds.map((kind, timeMs) => ({ timeMs, kind, observer: 0, subject: null }))
  const one: Incident = { system: 'redis', members: [{ name: 'a' }], events }
  const file = JSON.parse(textOf(one))
  expect(file.events.map(({ kind }) => kind)).toEqual(kinds)
  const [down, promoted, up, demoted] = file.events
  for (const each of [file, { ...file, events: [down, demoted], facts: [promoted, up] }]) {
    expect(new Ajv({ strict: true, strictRequired: false }).validate(SCHEMAS.incident, each)).toBe(true)
    expect(contentOf(JSON.stringify(each))).toEqual({ kind: 'incident', incident: one, warnings: [] })
  }
})

test('times that had no zone are saved without one, and a file with zones stays in UTC', () => {
  expect(incident.unzoned).toBe(true)
  expect(JSON.parse(textOf(incident)).events[0].time).toMatch(/T14:51:43\.000$/)
  expect(contentOf(JSON.stringify(fileWith({}))).incident).not.toHaveProperty('unzoned')
})

test('an anonymised file has no name, address or line', () => {
  expect(textOf(incident)).toMatch(/web-2 127\.0\.0\.1/)
  expect(textOf(anonymize(incident))).not.toMatch(/web-|127\.0|memberlist/)
})

test('the lesson’s incident has the members and beliefs of its logs', () => {
  const beliefs = ({ events }: Incident) => events.filter(({ kind }) => isLoggedBelief(kind))
  expect(recorded.members).toEqual(incident.members.map(({ logStartMs, logEndMs, ...member }) => member))
  expect(recorded.unzoned).toBe(incident.unzoned)
  expect(beliefs(recorded as Incident)).toEqual(beliefs(incident))
})

test.each([
  ['2025-03-04 09:00:02.5', Date.UTC(2025, 2, 4, 9, 0, 2, 500)],
  ['2025-03-04T09:00:02.123456789Z', Date.UTC(2025, 2, 4, 9, 0, 2, 123)],
  ['2025-03-04T07:30:02-0130', Date.UTC(2025, 2, 4, 9, 0, 2)],
  ['2025-03-04T17:00:02+08:00', Date.UTC(2025, 2, 4, 9, 0, 2)],
])('the time %s is read', (time, timeMs) => {
  expect(contentOf(fileWith({ time }))).toMatchObject({ incident: { events: [{ timeMs }] } })
})

test('events are put in order of time', () => {
  const events = [EVENT, { ...EVENT, time: '2025-03-04T09:00:01Z', kind: 'Suspect' }]
  expect(contentOf(fileWith({}, { events }))).toMatchObject({
    incident: { events: [{ kind: 'suspect' }, { kind: 'dead' }] },
  })
})

test.each([
  [fileWith({ time: '2025-02-30T09:00:00Z' }), '“2025-02-30T09:00:00Z” is not a time'],
  [fileWith({ time: '03/04/2025 09:00:00' }), 'is not a time'],
  [fileWith({ observer: 2 }), 'between 0 and 1'],
  [fileWith({ subject: null }), '“subject” is missing'],
  [fileWith({ kind: 'deed' }), 'Did you mean “dead”?'],
  [fileWith({ line: { file: 'a', number: 1, text: {} } }), '“text” must be text'],
  [fileWith({}, { version: 2 }), 'version'],
  [fileWith({}, { events: [] }), '1 to 200,000 items, not 0'],
  [fileWith({}, { members: Array(2001).fill({ name: 'a' }) }), '1 to 2,000 items'],
  [{ events: [], findings: [] }, 'a report that the command printed'],
])('a wrong file is refused with its cause (%#)', (file, sentence) => {
  expect(errorOf(file)).toContain(sentence)
})

test('an incident is not taken for a scenario', () => {
  expect(readScenarioFile(fileWith({}), LOCAL_REGISTRY)).toMatchObject({
    error: { values: { kind: 'incident' } },
  })
})

test('what the reader would refuse is not written', () => {
  const event = incident.events[0] as LoggedEvent
  const long = { ...event, line: { file: 'a', number: 1, text: 'x'.repeat(1000) } }
  for (const events of [Array(MAX_INCIDENT_EVENTS + 1).fill(event), Array(20_000).fill(long)])
    expect(writeIncident({ ...incident, events })).toMatchObject({ error: { code: 'too-long-for-file' } })
})
