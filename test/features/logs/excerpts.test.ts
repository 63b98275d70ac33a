/** Pastes of several hosts' lines, under headings that name no host. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { observationsOf } from '../../../src/features/logs/findings/observations.ts'
import { outagesOf } from '../../../src/features/logs/findings/outages.ts'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { logsOf } from './support.ts'

const input = (name) => readFileSync(new URL(`./outages/${name}`, import.meta.url), 'utf8')
const incidentOf = async (text) => buildIncident(await logsOf(text)).incident
const downtimesOf = (incident) => observationsOf(incident, new Set()).map(({ durationMs }) => durationMs)

test('two excerpts of one failure give one outage, and one downtime that covers both', async () => {
  const text = input('two-excerpts.log')
  const incident = await incidentOf(text)
  expect(outagesOf(incident)).toHaveLength(1)
  expect(downtimesOf(incident)).toEqual([70_000])
  expect(observationsOf(incident, new Set())[0].evidence).toHaveLength(4)
  expect(downtimesOf(await incidentOf(text.split('\n\n').at(-1)))).toEqual([48_000])
})

test('excerpts that are an hour apart give two of each', async () => {
  const incident = await incidentOf(input('two-excerpts.log').replace(/08(?=:10:20|:11:08)/g, '09'))
  expect(outagesOf(incident)).toHaveLength(2)
  expect(downtimesOf(incident)).toEqual([70_000, 48_000])
})

test.each([
  ['08:10:00', 31_000],
  ['08:00:00', 631_000],
])('a member that left at %s and refutes that on its return was never accused', async (time, durationMs) => {
  const incident = await incidentOf(input('own-leave.log').replace('08:10:00', time))
  const member = incident.members.findIndex(({ name }) => name === 'app-2')
  expect(outagesOf(incident)).toMatchObject([{ member, worst: 'left', isPlanned: true, durationMs }])
})

test('a leave does not explain a refuted suspicion', async () => {
  expect(outagesOf(await incidentOf(input('own-leave.log').replace('a dead', 'a suspect')))).toHaveLength(2)
})
