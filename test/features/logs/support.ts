import { readdirSync, readFileSync } from 'node:fs'
import { diagnose } from '../../../src/features/logs/findings/findings.ts'
import { buildIncident, correctedEvents } from '../../../src/features/logs/incident.ts'
import { readLogs } from '../../../src/features/logs/read.ts'
import { isLoggedBelief } from '../../../src/sim/trace/incident.ts'
import { textFile } from '../../support/text-file.ts'

export const SAMPLES = new URL('./samples/', import.meta.url)
export const sampleNames = readdirSync(SAMPLES)
  .filter((file) => file.endsWith('.log'))
  .map((file) => file.slice(0, -4))
export const sample = (name) => readFileSync(new URL(`${name}.log`, SAMPLES), 'utf8')
export const expectedOf = (name) =>
  JSON.parse(readFileSync(new URL(`${name}.expected.json`, SAMPLES), 'utf8'))

/** Reads one text, or texts by file name. */
export async function logsOf(texts) {
  const files = Object.entries(typeof texts === 'string' ? { 'a.log': texts } : texts)
  const read = await readLogs(files.map(([name, text]) => textFile(name, text)))
  if (!read.ok) throw new Error(read.error.code)
  return read.value
}

export const beliefsIn = (logs) =>
  correctedEvents(logs, {})
    .filter(({ kind }) => isLoggedBelief(kind))
    .map(({ timeMs, observer, subject, kind }) => ({
      time: new Date(timeMs).toISOString(),
      observer,
      subject,
      becomes: kind,
    }))

/** Each finding as "kind members / others". */
export async function findingsIn(texts, corrections?) {
  const { incident } = buildIncident(await logsOf(texts), corrections)
  const names = (list) => list.map((member) => incident.members[member].name).join(',')
  return diagnose(incident).findings.map(({ kind, members, others }) =>
    `${kind} ${names(members)} / ${names(others)}`.trim(),
  )
}

/** The events without their lines, from which members, outages and findings follow. Or else the refusal. */
export async function eventsIn(text) {
  const read = await readLogs([textFile('a.log', text)])
  return read.ok ? read.value.events.map(({ line, section, ...event }) => event) : read.error
}
