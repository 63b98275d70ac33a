/** The writers and the line counts of what Loki and Grafana export. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { isLogFile } from '../../../src/features/logs/page/log-file.ts'
import { isLogText } from '../../../src/features/logs/page/log-request.ts'
import { slowTest } from '../../support/cases.ts'
import { logsOf } from './support.ts'

const RECORDS = JSON.parse(readFileSync(new URL('./outages/grafana-download.json', import.meta.url), 'utf8'))
const WRITERS = ['web1', 'web2', 'web1', 'web1', 'web1', 'web3']

async function read(texts) {
  const { incident, summary } = buildIncident(await logsOf(texts))
  const members = incident.members.map(({ name }) => name)
  return {
    members: members.toSorted(),
    writers: [
      ...new Map(incident.events.map(({ line, observer }) => [line?.number, members[observer]])).values(),
    ],
    lines: [summary.usedLines, summary.ignoredLines],
  }
}

/** The outage of web3, whatever the order of the two lines of its last second. */
async function expectOutage(text) {
  const { members, writers } = await read(text)
  expect([members, writers.toSorted()]).toEqual([['web1', 'web2', 'web3'], WRITERS.toSorted()])
}

describe.each([
  ['node_name and a shared container', (host) => ({ container: 'consul', node_name: host })],
  ['node and a shared container', (host) => ({ container: 'consul', node: host })],
  ['instance with a port', (host) => ({ container: 'consul', instance: `${host}:8500` })],
  ['kubernetes_pod_name', (host) => ({ kubernetes_pod_name: host, node_name: 'worker' })],
])('the labels %s name the writers', (_, labelsOf) => {
  const records = RECORDS.map((record) => ({ ...record, fields: labelsOf(record.fields.pod) }))

  test('in Grafana’s JSON', () => expectOutage(JSON.stringify(records)))

  test('in logcli’s output', () => {
    const lines = records.map(({ line, fields }) => {
      const labels = Object.entries(fields).map(([key, value]) => `${key}="${value}"`)
      return `{${labels.join(', ')}} ${line}`
    })
    return expectOutage(lines.join('\n'))
  })

  test('in CSV', () => {
    const rows = records.map(({ line, fields }) => [`"${line}"`, ...Object.values(fields)])
    return expectOutage([['Line', ...Object.keys(records[0].fields)], ...rows].join('\n'))
  })
})

test.each([
  ['10.0.0.1:8500', '10.0.0.1'],
  ['default/web1:consul', 'web1'],
  ['localhost:8501', 'localhost:8501'],
  ['127.0.0.1:8501', '127.0.0.1:8501'],
  ['fd00::1', 'fd00::1'],
])('the instance %s is the writer %s', async (instance, writer) => {
  const { events } = await logsOf(`{instance="${instance}"} ${RECORDS[0].line}`)
  expect(events[0].observer).toBe(writer)
})

test('a pretty-printed record counts as one line, and keeps its line number', async () => {
  const other = { ...RECORDS[0], line: '2025/03/04 09:00:30 [INFO] agent: Synced' }
  const pretty = JSON.stringify(RECORDS, null, 2)
  expect((await read(pretty)).lines).toEqual([6, 0])
  expect((await read(JSON.stringify([other, ...RECORDS], null, 2))).lines).toEqual([6, 1])
  expect((await logsOf(pretty)).events[0].line.number).toBe(42)
})

describe('the only Redis node that logs its id', () => {
  const [accused, id] = ['a1'.repeat(20), 'b2'.repeat(20)]
  const nameless = '101:M 04 Mar 2025 09:10:15.371 # Connection with replica 10.0.0.3:6379 lost.'
  const named = [
    `202:M 04 Mar 2025 09:00:00.000 * No cluster configuration found, I'm ${id}`,
    `202:M 04 Mar 2025 09:10:09.190 * Marking node ${accused} as failing (quorum reached).`,
  ].join('\n')

  test.each([
    ['goes by its file', { 'kv1.log': nameless, 'kv2.log': named }, 'kv2'],
    [
      'goes by its folder if the files share a name',
      { 'kv1/node.log': nameless, 'kv2/node.log': named },
      'kv2',
    ],
    ['keeps its id in a lone file', { 'incident.log': named }, id],
    ['keeps its id in a lone rotated file', { 'cluster.log': nameless, 'cluster.log.1': named }, id],
  ])('%s', async (_, files, name) => {
    expect((await read(files)).members).toEqual([accused, name])
  })
})

describe('a response of Loki’s query API', () => {
  const streams = ['web1', 'web3', 'web2'].map((pod) => ({
    stream: { pod },
    values: RECORDS.filter(({ fields }) => fields.pod === pod).map(({ timestamp, line }) => [
      timestamp,
      line,
    ]),
  }))
  const response = (result, indent?) =>
    JSON.stringify(
      { status: 'success', data: { resultType: 'streams', result, stats: { lines: 6 } } },
      null,
      indent,
    )
  const withMetadata = streams.map(({ stream, values }) => ({
    stream,
    values: values.map((value) => [...value, { structuredMetadata: { level: 'info' } }]),
  }))

  test.each([
    ['as sent', response(streams)],
    ['pretty-printed', response(streams, 2)],
    ['with CRLF', `${response(streams, 2)}\n`.replaceAll('\n', '\r\n')],
    ['with its labels last', response(streams.map(({ stream, values }) => ({ values, stream })))],
    ['with structured metadata', response(withMetadata)],
    ['in two pages', `${response(streams.slice(0, 1))}\n${response(streams.slice(1))}\n`],
    ['as its list of streams', JSON.stringify(streams, null, 2)],
  ])('is read whole %s', async (_, text) => {
    await expectOutage(text)
    expect((await read(text)).lines).toEqual([6, 0])
    expect([isLogText(text), await isLogFile(new File([text], 'a.json'))]).toEqual([true, true])
  })

  test('keeps its line numbers', async () => {
    const text = response(streams, 2)
    const { events } = await logsOf(text)
    // A value's bracket, time and text are on consecutive lines.
    const times = events.map(({ line }) => text.split('\n')[line.number + 1].trim().slice(1, 20))
    expect(times).toEqual(events.map(({ line }) => JSON.parse(line.text).line.slice(0, 19)))
  })

  slowTest('may be longer than the longest line, and have its own syntax in a line', async () => {
    const other = [RECORDS[0].timestamp, '09:00:30 "stream": {"pod": "x"}, ["1741078825000000000", "a"] \\']
    const long = streams.map(({ stream, values }) => ({
      stream,
      values: [...Array(5000).fill(other), ...values],
    }))
    await expectOutage(response(long))
    expect((await read(response(long))).lines).toEqual([6, 15_000])
  })

  test('loses neither a value that is cut off nor the lines that follow', async () => {
    const text = response(streams)
    expect((await read(text.slice(0, text.lastIndexOf('Suspect')))).lines).toEqual([5, 1])
    const line = '2025/03/04 09:01:00 [INFO] serf: EventMemberFailed: web2 10.0.0.2'
    expect((await read(`${text}\nLogs of web3:\n${line}\n`)).lines).toEqual([7, 1])
  })
})
