/** Kinds of logs and configurations that occur in public bug reports. The files are made up. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { parseEntry } from '../../../../src/features/logs/parsing/parse.ts'
import { readLogs } from '../../../../src/features/logs/read.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { textFile } from '../../../support/text-file.ts'

const input = (name) => readFileSync(new URL(`./public-reports/${name}`, import.meta.url), 'utf8')
const textOf = async (stdin) => (await cli('logs -', { stdin })).stdout
const reportOf = async (stdin) => JSON.parse((await cli('logs - --json', { stdin })).stdout)

describe('a logger that quotes its arguments', () => {
  const log = input('serilog.log')

  test.each(['"', "'", '\\"'])('with %s is read as without the quotes', async (quote) => {
    const { events, outages } = await reportOf(log.replaceAll('"', quote))
    expect(events).toEqual((await reportOf(log.replaceAll('"', ''))).events)
    expect(outages[1]).toMatchObject({
      member: 'akka.tcp://shop@cedar:5050',
      worst: 'dead',
      reporters: ['akka.tcp://shop@alder:4053'],
    })
  })

  test.each([
    'Leader is moving node ["akka://shop@birch:1"] to ["Up"]',
    'Scheduled sending of heartbeat was delayed. Previous heartbeat was sent ["4200"] ms ago',
    'heartbeat interval is growing too large for address "akka://shop@birch:1": "2500" millis',
    'SBR took decision "DownUnreachable" and is downing ["akka://shop@birch:1"]',
  ])('is understood in: %s', (message) => {
    expect(parseEntry(message)).toHaveLength(1)
    expect(parseEntry(message)).toEqual(parseEntry(message.replaceAll('"', '')))
  })
})

test.each(['19170,2226', '19170.2226', '"19170,2226"', '19169.9', '19170'])(
  'Akka.NET’s pause of [%s] ms is read to the millisecond',
  (duration) => {
    const message = `Scheduled sending of heartbeat was delayed. Previous heartbeat was sent [${duration}] ms ago`
    expect(parseEntry(message)).toMatchObject([{ kind: 'paused', durationMs: 19_170 }])
  },
)

test('a pause with a decimal comma is reported with its member', async () => {
  expect(await textOf(input('fractional-pause.log'))).toMatch(/10\.0\.0\.11.* paused for 19\.2 s/)
})

describe("Serf's attempt to reconnect", () => {
  const line = (time, message) => `db1 | 2025/02/11 ${time} [INFO] serf: ${message}\n`
  const reconnect = (time, member = 'db2') => line(time, `attempting reconnect to ${member} 192.0.2.2:7946`)
  const failed = line('09:00:00', 'EventMemberFailed: db2 192.0.2.2')
  const joined = line('09:01:00', 'EventMemberJoin: db2 192.0.2.2')

  test('shows a failure from before the log', async () => {
    expect((await reportOf(input('reconnect.log'))).outages).toMatchObject([
      { member: 'admin-4.prod', worst: 'dead', reporters: ['admin-1'], beganEarlier: true, isOngoing: true },
    ])
    expect(await textOf(input('reconnect.log'))).toMatch(
      /before 14:01:12.*from around 14:01:12.*stepping down/s,
    )
  })

  test("gives only a minimum for the outage's length", async () => {
    expect(await textOf(reconnect('09:00:30') + joined)).toMatch(/before 09:00:30 +≥\s30\ss/)
  })

  test('that succeeds at once gives no length', async () => {
    expect(await textOf(reconnect('09:01:00') + joined)).toMatch(/before 09:01:00 +not known/)
  })

  test('does not divide a group of members that failed together', async () => {
    const fail = (time, member) => line(time, `EventMemberFailed: ${member}`)
    const log = fail('09:00:00', 'a') + reconnect('09:00:01') + fail('09:00:02', 'b') + fail('09:00:03', 'c')
    expect(await textOf(log)).toMatch(/3 members +09:00:00/)
  })

  test('does not hide a logged failure in another pool', async () => {
    const inPool = (pool, text) => text.replace('serf:', `agent.server.serf.${pool}: serf:`)
    const log = inPool('wan', failed) + inPool('lan', reconnect('09:00:30', 'old'))
    expect((await reportOf(log)).outages).toMatchObject([{ member: 'db2' }])
  })

  test('adds nothing to a logged failure, even just after the return', async () => {
    const { events, outages } = await reportOf(
      failed + reconnect('09:00:30') + joined + reconnect('09:01:00'),
    )
    expect(await reportOf(failed + joined)).toMatchObject({ events, outages })
  })

  test('does not show that several members failed at once', async () => {
    const { findings } = await reportOf(['a', 'b', 'c'].map((name) => reconnect('09:00:30', name)).join(''))
    expect(findings.map(({ members, lostWith }) => [...members, ...lostWith])).toEqual([['a'], ['b'], ['c']])
  })

  test.each([
    ['db 2 [2001:db8::2]:7946', 'db 2'],
    ['db2 <redacted>', 'db2'],
  ])('names the member in "%s"', (target, subject) => {
    expect(parseEntry(`serf: attempting reconnect to ${target}`)).toMatchObject([{ subject }])
  })

  test('does not count towards the limits on events and members', async () => {
    const file = textFile('db1.log', failed + reconnect('09:00:30', 'old').repeat(5) + joined)
    const logs = await readLogs([file], undefined, { bytes: 1e6, lineLength: 1000, members: 2, events: 2 })
    expect(logs.value.events.map(({ kind }) => kind)).toEqual(['dead', 'live'])
  })
})

describe('a detector that is not modelled', () => {
  const KEY = 'cluster.failure-detector.implementation-class'
  const [PHI, DEADLINE] = ['akka.remote.PhiAccrualFailureDetector', 'akka.remote.DeadlineFailureDetector']

  test('stops the advice', async () => {
    const { code, stderr } = await cli('advise - --nodes 3 --trials 1 --jobs 1', {
      stdin: input('deadline.conf'),
    })
    expect(code).toBe(2)
    expect(stderr).toContain('Line 6: this selects a failure detector that is not modelled.')
  })

  test.each([
    [`pekko.${KEY} = "com.example.OwnPhiAccrualFailureDetector"`, [1]],
    [`java -Dakka.${KEY}=${DEADLINE}`, [1]],
    [`shop.akka.${KEY} = "${DEADLINE}"\nakka.${KEY} = "${PHI}"`, [1]],
    [`akka.${KEY} = "${DEADLINE}"\nakka.${KEY} = "${PHI}"`, []],
    [`akka.${KEY} = "Akka.Remote.PhiAccrualFailureDetector, Akka.Remote"`, []],
    [`pekko.${KEY} = "org.apache.pekko.remote.PhiAccrualFailureDetector"`, []],
    [`akka.remote.transport-failure-detector.implementation-class = "${DEADLINE}"`, []],
  ])('in %j is refused at the lines %j', (text, lines) => {
    const { errors, warnings } = readConfig(text)
    expect(warnings).toEqual([])
    expect(errors).toEqual(lines.map((line) => ({ code: 'detector', line })))
  })
})

slowTest('--pauses-per-day takes a decimal comma', async () => {
  const advise = (count) =>
    cli(`advise --system redis --nodes 3 --trials 1 --jobs 1 --pauses-per-day ${count}`)
  const { stdout } = await advise('0,5')
  expect(stdout).toContain('0.5')
  expect(stdout).toBe((await advise('0.5')).stdout)
})

test.each([
  ['1,5s', 1500],
  ['-1.500s', -1500],
  ['٨s', 8000],
  ['1m30s', 90_000],
  ['+2d', 172_800_000],
])('--offset reads %s as the fields do', async (offset, offsetMs) => {
  const { stdout } = await cli(`logs - --json --offset admin-1=${offset}`, { stdin: input('reconnect.log') })
  expect(Date.parse(JSON.parse(stdout).events[0].time) - Date.parse('2024-03-14T14:01:12Z')).toBe(offsetMs)
})
