import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { outagesOf } from '../../../../src/features/logs/findings/outages.ts'
import { buildIncident } from '../../../../src/features/logs/incident.ts'
import { someOf } from '../../../support/cases.ts'
import { logsOf } from '../support.ts'
import { EXCERPTS, recordedIncidents } from './incidents.ts'

const pasteOf = (name) => readFileSync(new URL(`./recorded/${name}`, import.meta.url), 'utf8')

async function read(texts) {
  // A healthy Redis cluster logs nothing about its members.
  const logs = await logsOf(texts).catch((error) => {
    expect(error.message).toBe('no-events')
  })
  if (!logs) return null
  const { incident } = buildIncident(logs)
  return { members: incident.members.map(({ name }) => name), outages: outagesOf(incident) }
}

test.each(someOf(recordedIncidents(), 5))(
  '$name has the same outages pasted as in separate files',
  async ({ name, logs }) => {
    expect(await read(pasteOf(name))).toEqual(await read(EXCERPTS.Complete(logs)[0].files))
  },
)

test('a rolling restart of five Redis nodes is five planned outages', async () => {
  const { members, outages } = await read(pasteOf('redis-rolling-restart-5.log'))
  expect(members).toHaveLength(5)
  expect(outages).toMatchObject(Array(5).fill({ isPlanned: true, ending: 'restarted' }))
})
