/** One host's log counts as one, whether it comes in rotated files or as lines that grep has picked from its folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { cli } from '../../../support/cli.ts'

/** Reads the files, and returns each outage as its length in seconds and its reporters. */
async function read(files: Record<string, string[]>, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'logs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, lines] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), lines.join('\n'))
  }
  const { stdout, stderr } = await cli(['logs', folder, '--json', ...flags])
  const report = stdout ? JSON.parse(stdout) : undefined
  const outages = report?.outages.map(({ durationMs, reporters }) =>
    [durationMs / 1000, ...reporters.sort()].join(' '),
  )
  return { report, stderr, outages }
}

const line = (time, text, level = 'INFO ') =>
  `${level} [GossipStage:1] 2026-03-04 ${time},000 Gossiper.java:1120 - ${text}`
const down = (minute) => [
  line(`${minute}:00`, 'InetAddress /10.0.0.3:7000 is now DOWN'),
  line(`${minute}:30`, 'InetAddress /10.0.0.3:7000 is now UP'),
]

test.each([
  ['system.log.1', 'system.log'],
  ['system.log.120', 'system.log'],
  ['system.log-20260304', 'system.log'],
  ['system.2026-03-04.0.log', 'system.log'],
  ['app-2026-03-04-1.log', 'app.log'],
  ['cassandra-20260304.log', 'cassandra.log'],
  ['syslog.1', 'syslog'],
  ['messages-20260304', 'messages'],
])('%s and %s are one host’s log', async (older, newer) => {
  const { outages } = await read({ [newer]: down('15:21'), [older]: down('09:10') })
  expect(outages).toEqual([`30 ${newer}`, `30 ${newer}`])
})

test.each([
  ['they cover the same time', 'system.log.1', 'system.log.2', '09:10'],
  ['they are in different folders', 'a/system.log.1', 'b/system.log', '15:21'],
  ['they end in addresses', 'system.log.10.0.0.1', 'system.log.10.0.0.2', '15:21'],
  ['they end in ports', 'system.log.7001', 'system.log.7002', '15:21'],
  ['their numbers may be those of hosts', 'node.1.log', 'node.2.log', '15:21'],
])('files are different hosts’ logs if %s', async (_, one, other, minute) => {
  const { outages } = await read({ [one]: down('09:10'), [other]: down(minute) }, `--offset=${one}=0s`)
  expect(new Set(outages.flatMap((outage) => outage.split(' ').slice(1))).size).toBe(2)
})

describe('the oldest file names the writer', () => {
  const [alder, birch, cedar] = ['a', 'b', 'c'].map((letter) => letter.repeat(40))
  const redis = (time, text) => `812:M 04 Mar 2026 ${time}.000 * ${text}`
  const logOf = (host, id, minute) => ({
    [`${host}/redis.log.2`]: [redis('04:00:00', `Node configuration loaded, I'm ${id}`)],
    [`${host}/redis.log.1`]: [
      redis(`${minute}:00`, `Marking node ${cedar} as failing (quorum reached).`),
      redis(`${minute}:00`, 'Cluster state changed: fail'),
    ],
    [`${host}/redis.log`]: [
      redis(`${minute}:30`, `Clear FAIL state for node ${cedar}: is reachable again.`),
      redis(`${minute}:30`, 'Cluster state changed: ok'),
    ],
  })

  test('of the others too, so an outage may end in the next file', async () => {
    const { outages, report } = await read({
      ...logOf('alder', alder, '09:10'),
      ...logOf('birch', birch, '09:10'),
    })
    expect(outages).toEqual(['30 alder birch'])
    expect(report.facts.map(({ title, text }) => `${title} ${text}`).join()).toMatch(/alder and birch.*30.s/)
  })

  test('and its offset applies to all of them', async () => {
    const files = { ...logOf('alder', alder, '09:10'), ...logOf('birch', birch, '09:14') }
    expect((await read(files)).stderr).toMatch(/4.min/)
    expect((await read(files, '--offset=birch=-4m')).outages).toEqual(['30 alder birch'])
  })
})

test('an offset also moves the quoted lines of a rotated file without events', async () => {
  const warning = line('09:13:55', 'disk is full', 'WARN ')
  const files = { 'a.log': down('09:10'), 'b.log.1': [warning], 'b.log': down('09:14') }
  const { report } = await read(files, '--offset=b=-4m')
  expect(report.outages).toMatchObject([{ otherLines: [{ text: warning }] }])
})

test('grep’s folders tell Cassandra’s hosts apart', async () => {
  const grep = (minutes) => ({
    'found.txt': Object.entries(minutes).flatMap(([host, minute]) =>
      down(minute).map((text) => `${host}/system.log:${text}`),
    ),
  })
  expect((await read(grep({ alder: '09:10', birch: '09:10' }))).outages).toEqual([
    '30 alder/system birch/system',
  ])
  expect((await read(grep({ alder: '09:10', birch: '09:14' }))).stderr).toMatch(
    /birch\/system logs an outage 4.min after/,
  )
})

test.each([
  ['a.log-', 'a.log:', 'a'],
  ['a.log-12-', 'a.log:13:', 'a'],
  ['a.log.1-12-', 'a.log:13:', 'a'],
  ['a.log-2026-03-04:', 'a.log:', 'a'],
  ['a.log-20260304.gz:12:', 'a.log:', 'a'],
])('grep’s %s and %s are one host', async (before, after, host) => {
  const formats = [
    down('09:10'),
    ['Failed', 'Join'].map(
      (what, at) => `2026-03-04T09:10:${3 * at}0Z [INFO] serf: EventMember${what}: c 10.0.0.3`,
    ),
  ]
  for (const [failed, back] of formats) {
    const { report, outages } = await read({ 'found.txt': [before + failed, after + back] })
    expect(outages).toEqual([`30 ${host}`])
    expect(report.events.map(({ observer }) => observer)).toEqual([host, host])
  }
})

test('grep’s step from one rotated file to an older one is no step of the clock', async () => {
  const grep = (older) => [
    ...down('15:21').map((text) => `a.log:${text}`),
    ...down('09:10').map((text) => `${older}:${text}`),
  ]
  const textOf = async (older) => (await cli('logs -', { stdin: grep(older).join('\n') })).stdout
  expect(await textOf('a.log')).toContain('steps back')
  for (const older of ['a.log.1', 'a.log-20260304.gz'])
    expect(await textOf(older)).toMatch(/^(?!.*steps back).*Outages: +2 /s)
})

test('nor do such steps make the lines pass for newest first', async () => {
  const [first, second] = [down('09:10'), down('15:21')]
  const lines = [`a.log:${second[1]}`, `a.log.1:${first[1]}`, `a.log.1:${second[0]}`, `a.log.2:${first[0]}`]
  expect((await cli('logs -', { stdin: lines.join('\n') })).stdout).not.toContain('steps back')
  expect((await read({ 'found.txt': lines })).outages).toEqual(['30 a', '30 a'])
})
