/** A structured line's time is that of its field, wherever the field stands. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parseEntry } from '../../../src/features/logs/parsing/parse.ts'
import { stampOf } from '../../../src/features/logs/time/activity.ts'
import { cli } from '../../support/cli.ts'
import { beliefsIn, logsOf } from './support.ts'

const TIME = '2024-02-06T10:14:41.552Z'
const MS = Date.parse(TIME)
const OTHER = '2021-01-01T01:01:01.111Z'
const FAILED = 'memberlist: Marking birch as failed, suspect timeout reached'

const logfmt = (pairs) =>
  pairs.map(([key, value]) => `${key}=${/ /.test(value) ? `"${value}"` : value}`).join(' ')
const json = (pairs) => JSON.stringify(Object.fromEntries(pairs))
const timesOf = (text) => [parseEntry(text)[0].time?.ms, stampOf({ text })?.time.ms]

test('the Alertmanager inside Grafana has its outage', async () => {
  const stdin = readFileSync(new URL('./readers/grafana.log', import.meta.url), 'utf8')
  const { outages } = JSON.parse((await cli('logs - --json', { stdin })).stdout)
  expect(outages).toHaveLength(1)
  expect(JSON.stringify(outages)).toContain(TIME)
})

describe.each([
  ['logfmt', logfmt],
  ['JSON', json],
  ['logfmt in Docker', (pairs) => JSON.stringify({ log: logfmt(pairs), time: '2024-02-06T10:14:42.1Z' })],
])('in %s', (_, write) => {
  test.each(['t', 'ts', 'time', 'timestamp'])('%s can stand anywhere', async (key) => {
    const pairs = Object.entries({ logger: 'a', received: 'NotifyLeave', node: 'birch', level: 'debug' })
    for (const value of [TIME, '2024-02-06T11:14:41.552+01:00', MS, MS / 1000])
      for (let at = 0; at <= pairs.length; at++) {
        const line = write(pairs.toSpliced(at, 0, [key, value]))
        expect(beliefsIn(await logsOf(line)), line).toMatchObject([{ time: TIME, subject: 'birch' }])
      }
  })

  test.each([`silent since ${OTHER}: ${FAILED}`, `${FAILED} at ${OTHER}`, `after t=${OTHER} ${FAILED}`])(
    'the time is not that in "%s"',
    (msg) => {
      const pairs = Object.entries({ level: 'info', msg, until: OTHER })
      for (let at = 0; at <= pairs.length; at++) {
        const line = write(pairs.toSpliced(at, 0, ['t', TIME]))
        expect(timesOf(line), line).toEqual([MS, MS])
        expect(parseEntry(line)[0].label, line).toBeUndefined()
      }
    },
  )
})

test.each([
  `message="${FAILED}" level=info ts=${TIME}`,
  `node=birch received=NotifyLeave t=${TIME}`,
  `level=info msg="${FAILED}" retrying t=${TIME}`,
  `level=info ts=${TIME} msg="${FAILED}" err=expired at time=${OTHER}`,
  `level=info ts=${TIME} msg="${FAILED}" t=5s`,
  `{"time":"${OTHER}","log":"${TIME} [INFO] ${FAILED}"}`,
])('%s has one time of its own', (line) => expect(timesOf(line)).toEqual([MS, MS]))

test('another field does not stand in for a missing time', () => {
  expect(timesOf(`level=info msg="${FAILED}" start=${OTHER}`)).toEqual([undefined, undefined])
})

test.each([
  `<30>${TIME} alder consul[1]: ${FAILED}`,
  `alder | ${TIME} [INFO] ${FAILED}`,
  `alder: ${TIME} ${FAILED}`,
])('a whole line in `msg` keeps its writer and its time: %s', (msg) => {
  const [statement] = parseEntry(JSON.stringify({ '@timestamp': OTHER, msg }))
  expect(statement).toMatchObject({ label: 'alder', time: { ms: MS } })
})
