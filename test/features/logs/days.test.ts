/** Simulates days with several outages for each member, writes each host's log, and reads them back. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { diagnose } from '../../../src/features/logs/findings/findings.ts'
import { tableOf } from '../../../src/features/logs/findings/outage-rows.ts'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { CASES, TIMEOUT_MS } from '../../support/cases.ts'
import { logsOf } from './support.ts'

const START_MS = Date.UTC(2025, 2, 12, 22)
const SERVERS = ['srv1', 'srv2', 'srv3']
const VERDICT_S = 4

const anyFault = fc.record({
  kind: fc.constantFrom('refuted', 'unanswered', 'paused', 'restarted', 'redeployed'),
  /** Seconds since the member's previous outage ended. */
  gap: fc.oneof(fc.integer({ min: 11, max: 130 }), fc.integer({ min: 130, max: 40_000 })),
  length: fc.oneof(fc.integer({ min: 8, max: 130 }), fc.integer({ min: 130, max: 9000 })),
  /** The server that notices it first. The others follow a second later. */
  first: fc.nat(SERVERS.length - 1),
})

const anyDays = fc.record({
  clients: fc.array(
    fc.record({
      faults: fc.array(anyFault, { minLength: 2, maxLength: 8 }),
      fate: fc.constantFrom('stays', 'crashes', 'leaves'),
      hasLog: fc.boolean(),
    }),
    { minLength: 1, maxLength: 6 },
  ),
  layout: fc.constantFrom('files', 'journal', 'grafana', 'day-first'),
})

/** Returns a client's lines as `[second, host, message]`, and the rows that they record. */
function simulate(name, { faults, fate, hasLog }) {
  const [lines, rows] = [[], []]
  const own = (second, message) => hasLog && lines.push([second, name, message])
  const start = (second) => {
    own(second, 'agent: Serf agent starting')
    own(second, `serf: EventMemberJoin: ${name} 192.0.2.9`)
  }
  const byAll = (second, first, message) => {
    for (const server of SERVERS) lines.push([second + Number(server !== first), server, message])
  }
  const event = (what) => `serf: EventMember${what}: ${name} 192.0.2.9`
  const suspect = (second, first) =>
    lines.push([second, first, `memberlist: Suspect ${name} has failed, no acks received`])
  const fail = (second, first) => {
    suspect(second, first)
    const verdict = `memberlist: Marking ${name} as failed, suspect timeout reached (2 peer confirmations)`
    lines.push([second + VERDICT_S, first, verdict])
    byAll(second + VERDICT_S, first, event('Failed'))
  }
  const row = (second, length, worst, ending, reporters = SERVERS) =>
    rows.push([name, START_MS + second * 1000, length && length * 1000, worst, ending, reporters])

  start(0)
  byAll(0, SERVERS[0], event('Join'))
  let now = 0
  for (const { kind, gap, length, first: index } of faults) {
    const first = SERVERS[index]
    const refute = (second, what) => own(second, `memberlist: Refuting a ${what} message (from: ${first})`)
    now += gap
    if (kind === 'refuted' && hasLog) {
      suspect(now, first)
      refute(now + 2, 'suspect')
      row(now, 2, 'suspect', 'refuted', [first])
      now += 2
    } else if (kind === 'refuted' || kind === 'unanswered') {
      suspect(now, first)
      row(now, undefined, 'suspect', 'unknown', [first])
      // No line ends it, so only time tells it from the next.
      now += 120
    } else {
      if (kind === 'redeployed') byAll(now, first, event('Leave'))
      else fail(now, first)
      if (kind === 'paused') refute(now + length, 'dead')
      else start(now + length)
      byAll(now + length, first, event('Join'))
      const ending = kind !== 'paused' && hasLog ? 'restarted' : 'came-back'
      row(now, length, kind === 'redeployed' ? 'left' : 'dead', ending)
      now += length
    }
  }
  now += 60
  if (fate === 'crashes') {
    fail(now, SERVERS[0])
    row(now, undefined, 'dead', 'unknown')
  } else if (fate === 'leaves') {
    byAll(now, SERVERS[0], event('Leave'))
    row(now, undefined, 'left', 'left')
  }
  return { lines, rows }
}

/** Returns texts by file name. */
function write(rows, layout) {
  const lines = rows
    .toSorted(([a], [b]) => a - b)
    .map(([second, host, message]) => {
      const [, year, month, day, clock] = /(\d+)-(\d+)-(\d+)T(.{8})/.exec(
        new Date(START_MS + second * 1000).toISOString(),
      )
      const date = layout === 'day-first' ? `${day}/${month}/${year}` : `${year}/${month}/${day}`
      return { host, text: `${date} ${clock} [INFO] ${message}`, clock, day }
    })
  if (layout === 'grafana') {
    const records = lines.map(({ host, text }) => ({ line: text, fields: { pod: host } }))
    return { 'download.json': JSON.stringify(records.toReversed(), null, 2) }
  }
  const files = {}
  for (const { host, text, clock, day } of lines) {
    const [file, prefix] =
      layout === 'journal' ? ['all.log', `Mar ${day} ${clock} ${host} serf[7]: `] : [`${host}.log`, '']
    files[file] = `${files[file] ?? ''}${prefix}${text}\n`
  }
  return files
}

test(
  'every outage that a line records is a row, with its times, and there are no others',
  () =>
    fc.assert(
      fc.property(anyDays, async ({ clients, layout }) => {
        const days = clients.map((client, index) => simulate(`web${index + 1}`, client))
        const starts = SERVERS.flatMap((server) => [
          [0, server, 'agent: Serf agent starting'],
          [0, server, `serf: EventMemberJoin: ${server} 192.0.2.1`],
          // A line of the next day shows that the day comes first.
          [7200, server, 'agent: Received event: user-event: deploy'],
        ])
        const { incident } = buildIncident(
          await logsOf(write([...starts, ...days.flatMap(({ lines }) => lines)], layout)),
        )
        const { outages, findings } = diagnose(incident)
        const nameOf = (member) => incident.members[member].name
        const found = outages.map(({ member, startMs, durationMs, worst, ending, reporters }) => [
          nameOf(member),
          startMs,
          durationMs,
          worst,
          ending,
          reporters.map(nameOf),
        ])
        const byMember = found.toSorted(([a], [b]) => a.localeCompare(b))
        expect(byMember).toEqual(days.flatMap(({ rows }) => rows))

        for (const maxRows of [3, Infinity]) {
          const listed = tableOf(outages, maxRows).rows.flat()
          expect([listed.length, new Set(listed).size]).toEqual([outages.length, outages.length])
        }
        const explained = findings.flatMap((finding) => finding.outages)
        expect([explained.length, new Set(explained).size]).toEqual([outages.length, outages.length])
        const supplied = [...SERVERS, ...clients.flatMap(({ hasLog }, at) => (hasLog ? `web${at + 1}` : []))]
        const asked = findings.flatMap(({ logsNeeded = [] }) => logsNeeded.map(nameOf))
        expect(asked.filter((name) => supplied.includes(name))).toEqual([])
      }),
      { numRuns: CASES.plain },
    ),
  TIMEOUT_MS,
)
