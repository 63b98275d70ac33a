/** A writer that is in doubt is unknown, and no time is shortened without a warning. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { diagnose } from '../../../src/features/logs/findings/findings.ts'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { readLogs } from '../../../src/features/logs/read.ts'
import { textFile } from '../../support/text-file.ts'
import { beliefsIn, logsOf } from './support.ts'

const input = (name) => readFileSync(new URL(`./readers/${name}`, import.meta.url), 'utf8')
const writersIn = async (text) => (await logsOf(text)).events.map(({ observer }) => observer)

/** Each outage as [member, worst, seconds]. */
async function outagesIn(text) {
  const { incident } = buildIncident(await logsOf(text))
  return diagnose(incident).outages.map(({ member, worst, durationMs }) => [
    incident.members[member].name,
    worst,
    durationMs && durationMs / 1000,
  ])
}

const serf = (time, what, name = 'elm') => `${time} [INFO] serf: EventMember${what}: ${name} 192.0.2.15`
const FAILED = serf('2025/04/08 14:10:13', 'Failed')

describe('a paste', () => {
  test.each([
    '$ ssh birch cat consul.log',
    'ssh birch journalctl -u consul',
    "me@laptop:~$ ssh -p 2222 root@birch 'sudo tail /var/log/consul.log'",
  ])('gives the lines below %j to the host that it names', async (heading) => {
    expect(await writersIn(`alder:\n${FAILED}\n${heading}\n${FAILED}`)).toEqual(['alder', 'birch'])
  })

  test.each([
    'A server wrote:',
    'Meanwhile:',
    '### The other machine',
    '--- second server, later ---',
    '\nAnd this is from the leader',
    '另一台服务器：',
    'web2',
    'bash-5.1# cat consul.log',
    '/ # cat consul.log',
    '(venv) me@birch:~$ cat consul.log',
    'C:\\consul>type consul.log',
    'Error log of the other server:',
    'birch: (another server)\n------',
    'me@laptop:~$ grep 14:10:13 other.log',
  ])('does not give the lines below %j to the previous host', async (heading) => {
    expect(await writersIn(`alder:\n${FAILED}\n${heading}\n${FAILED}`)).toEqual(['alder', null])
    expect(await writersIn(`Node name: 'alder'\n${FAILED}\n${heading}\n${FAILED}`)).toEqual(['alder', null])
  })

  test.each([
    'Machine B (192.0.2.2)',
    '[web two]',
    'and on the other one',
    'Birch',
    'BIRCH',
    'Birch logs',
    'birch log',
    'Consul server 2',
    'Logs from the second node',
    'Server B shows this',
    '第二台机器',
    'birch (output truncated):',
    '=== birch (200 lines omitted) ===',
  ])('ends a heading at the informal heading %j', async (line) => {
    expect(await writersIn(`alder:\n${FAILED}\n${line}\n${FAILED}`)).toEqual(['alder', null])
  })

  test.each([
    '-- Reboot --',
    'java.io.IOException: Broken pipe\n\tat sun.nio.ch.Net.poll(Native Method)',
    'Thread pool statistics:\n  size=3',
    '==> Log data will now stream in as it occurs:\n',
    '...',
    '<snip>',
    '\n[snip]\n',
    '--- snip ---',
    '[200 lines omitted]',
    '19:signal-handler (1798351905) Received SIGTERM scheduling shutdown...',
    'Reactor stalled for 120 ms on shard 0.',
    'Killed',
    'done',
    'terminated',
    'Segmentation fault (core dumped)',
  ])('keeps its host after %j', async (output) => {
    expect(await writersIn(`alder:\n${FAILED}\n${output}\n${FAILED}`)).toEqual(['alder', 'alder'])
  })

  test('has its writers in underlined headings', async () => {
    expect(await writersIn(`alder\n---\n${FAILED}\n\nbirch\n===\n${FAILED}`)).toEqual(['alder', 'birch'])
  })

  test('has no host that declares itself failed', async () => {
    const text = input('false-restart.log')
    expect(await writersIn(text)).toEqual(['app7', null, null, null])
    expect(await writersIn(text.replace('A server wrote:\n', ''))).toEqual(['app7', null, null, null])
  })

  test('has two writers where two process ids interleave', async () => {
    const [text, a1] = [input('redis-tail-paste.log'), 'a1'.repeat(20)]
    expect(await writersIn(text)).toEqual(['cache1', 'cache1', a1, a1, 'cache1', 'cache1'])
    const bare = text.replace(/^\[ops.*\n/gm, '')
    expect(await writersIn(bare)).toEqual(['pid 101', 'pid 101', a1, a1, 'pid 101', 'pid 101'])
    const syslog = (pids) =>
      pids.map((pid, second) => serf(`Apr  8 14:10:0${second} dock serf[${pid}]:`, 'Join')).join('\n')
    expect(await writersIn(syslog([7, 8, 7]))).toEqual(['dock pid 7', 'dock pid 8', 'dock pid 7'])
    expect(await writersIn(syslog([7, 7, 8]))).toEqual(['dock', 'dock', 'dock'])
  })

  test('has one writer where a process id recurs after a start', async () => {
    const boots = [7, 8, 7].flatMap((pid, hour) => [
      serf(`Apr  8 1${hour}:00:00 dock serf[${pid}]:`, 'Join', 'dock'),
      serf(`Apr  8 1${hour}:30:00 dock serf[${pid}]:`, 'Failed'),
    ])
    expect(new Set(await writersIn(boots.join('\n')))).toEqual(new Set(['dock']))
  })
})

describe('labels', () => {
  const logcli = input('logcli-rfc1123.txt')
  test.each([
    ...[
      'grafana-one-docker-host.json',
      'query-range-pod-in-metadata.json',
      'logcli-rfc1123.txt',
      'logcli-escaped-label.txt',
    ].map((name) => [name, input(name)]),
    [
      'pretty-printed metadata',
      JSON.stringify(JSON.parse(input('query-range-pod-in-metadata.json')), null, 2),
    ],
    ['RFC 1123 with an offset', logcli.replaceAll('UTC', '+0000')],
    ['a Unix date', logcli.replace(/Tue, 04 Mar 2025 (\S+) UTC/g, 'Tue Mar  4 $1 UTC 2025')],
    ['two Docker hosts', logcli.replace(/pod="web(\d)"/g, (_, n) => `container="web${n}", host="d${n % 2}"`)],
    ['a label that quotes another', logcli.replaceAll('{', '{err="no pod=\\"x\\" }", ')],
  ])('name the writers in %s', async (_, text) => {
    expect(new Set(await writersIn(text))).toEqual(new Set(['web1', 'web2', 'web3']))
    expect(await outagesIn(text)).toEqual([
      ['web3', 'dead', 23],
      ['web1', 'suspect', undefined],
    ])
  })

  const labelled = (host, other, line = FAILED) => `2025-04-08T14:10:13Z {host="${host}", ${other}} ${line}`

  test('of unrelated lines do not choose the writer', async () => {
    const lines = [
      labelled('web1', 'container="nginx"', 'GET / 200'),
      ...['web1', 'web2'].map((host) => labelled(host, 'container="consul"')),
      labelled('web2', 'container="shop"', 'started'),
    ]
    expect(await writersIn(lines.join('\n'))).toEqual(['web1', 'web2'])
  })

  test.each([
    [['web1', 'web2', 'web1'], (index) => `${'abc'[index]}.log`],
    [['web1', 'web1'], (index) => `consul-174100000${index}.log`],
  ])('do not split the hosts %j by their files', async (hosts, fileAt) => {
    const lines = hosts.map((host, index) => labelled(host, `filename="${fileAt(index)}"`))
    expect(await writersIn(lines.join('\n'))).toEqual(hosts)
  })

  test('that all lines share name the writer, unless several hosts may have them', async () => {
    const text = input('grafana-download.txt')
    expect(new Set(await writersIn(text))).toEqual(new Set(['web1']))
    expect(await outagesIn(text)).toEqual([['web3', 'dead', 23]])
    const shared = text.replace('"pod":"web1"', '"container":"serf"')
    expect(new Set(await writersIn(shared))).toEqual(new Set([null]))
  })
})

describe('times', () => {
  test.each([
    ['4/8/2025 12:10:13 AM', '2025-04-08T00:10:13.000Z'],
    ['4/8/2025 12:10:13 PM', '2025-04-08T12:10:13.000Z'],
    ['04/28/25 14:10:13', '2025-04-28T14:10:13.000Z'],
    ['28-04-2025 14:10:13', '2025-04-28T14:10:13.000Z'],
    ['08.04.25 14:10:13', '2025-04-08T14:10:13.000Z'],
    ['08-Apr-25 14:10:13', '2025-04-08T14:10:13.000Z'],
    ['20250408 14:10:13', '2025-04-08T14:10:13.000Z'],
    ['04-28 14:10:13', '2000-04-28T14:10:13.000Z'],
  ])('%s is %s', async (written, time) => {
    expect(beliefsIn(await logsOf(serf(written, 'Failed')))).toMatchObject([{ time }])
  })

  test.each([
    ['two-digit-year.log', 'year-first'],
    ['dashed-date.log', 'day-first'],
  ])('%s covers two days, and is said to be %s', async (name, order) => {
    expect(await outagesIn(input(name))).toMatchObject([{ 2: 2 * 86_400 + 12 }])
    expect((await logsOf(input(name))).assumedDateOrder).toBe(order)
  })

  test('a date with dots and a year of two digits may have the year first', async () => {
    const text = `${serf('25.03.04 10:00:00', 'Failed')}\n${serf('25.03.06 10:00:12', 'Join')}`
    expect(await outagesIn(text)).toEqual([['elm', 'dead', 2 * 86_400 + 12]])
    expect((await logsOf(text)).assumedDateOrder).toBe('year-first')
  })

  /** Lines that alternate between a failure and a return. */
  const flaps = (day, ...times) =>
    times.map((time, index) => serf(`${day} ${time}`, index % 2 ? 'Join' : 'Failed')).join('\n')

  test.each(['2025/10/26', '2025/11/02', 'Apr  6'])(
    'a long outage keeps its length as summer time ends on %s',
    async (day) => {
      expect(await outagesIn(flaps(day, '02:40:00', '02:20:00'))).toEqual([['elm', 'dead', 2400]])
    },
  )

  test.each([
    [
      'two excerpts of one host',
      `alder:\n${flaps('2025/03/04', '10:40:00', '10:40:30', '10:00:00', '10:00:20')}`,
    ],
    ['two hosts at night', flaps('2025/03/04', '02:05:00', '02:50:00', '02:05:01', '02:50:01')],
    ['two hosts on a Monday in autumn', flaps('2025/10/27', '02:05:00', '02:50:00', '02:05:01', '02:50:01')],
    ['two lines that may be newest first', flaps('2025/03/04', '10:40:00', '10:20:00')],
  ])('%s keep their times, with a warning', async (_, text) => {
    const logs = await logsOf(text)
    expect(beliefsIn(logs).map(({ time }) => time.slice(11, 19))).toEqual(
      text.match(/\d\d:\d\d:\d\d/g).sort(),
    )
    expect(logs.files[0].clockStep).toMatchObject({ addedMs: 0 })
  })

  test('a stated order applies to a year of two digits', async () => {
    const file = textFile('a.log', input('two-digit-year.log'))
    const { value } = await readLogs([file], undefined, undefined, 'day-first')
    expect(beliefsIn(value)[0].time).toBe('2004-03-25T09:00:02.000Z')
  })

  test.each([
    ['dst.log', undefined],
    ['dst-nozone.log', { line: 2, backMs: 3_580_000, addedMs: 3_600_000 }],
  ])('the outage in %s lasts 20 s across the end of summer time', async (name, clockStep) => {
    expect(await outagesIn(input(name))).toEqual([['10.0.0.2', 'dead', 20]])
    expect((await logsOf(input(name))).files[0].clockStep).toEqual(clockStep)
  })

  test('PST is read as UTC, as in 1.0.0, unless a line of any file has PDT', async () => {
    const [summer, winter] = input('dst.log').split('\n')
    const timesIn = async (texts) => beliefsIn(await logsOf(texts)).map(({ time }) => time.slice(11, 19))
    expect(await timesIn(winter)).toEqual(['01:00:10'])
    expect(await timesIn({ 'a.log': summer, 'b.log': winter })).toEqual(['08:59:50', '09:00:10'])
  })

  test('a clock that is set back keeps a return after its failure, and leaves the length unknown', async () => {
    const text = [
      serf('2025/04/08 14:00:00', 'Join'),
      serf('2025/04/08 14:10:00', 'Failed'),
      serf('2025/04/08 14:05:00', 'Join'),
      serf('2025/04/08 14:06:00', 'Join', 'fir'),
    ].join('\n')
    const named = await logsOf(`alder:\n${text}`)
    const { incident } = buildIncident(named)
    expect(diagnose(incident).outages).toMatchObject([{ ending: 'came-back', durationMs: undefined }])
    expect(named.files[0].clockStep).toEqual({ line: 4, backMs: 300_000, addedMs: 0 })
    // Without a writer, the step may be the start of another host's log.
    expect((await logsOf(text)).files[0].clockStep).toEqual({ line: 3, backMs: 300_000, addedMs: 0 })
  })

  test('a clock that is set back hides no later outage of the same member', async () => {
    const lines = [
      ['00:00', 'Join'],
      ['10:00', 'Failed'],
      ['05:00', 'Join'],
      ['06:00', 'Failed'],
      ['08:30', 'Join'],
      ['09:00', 'Join', 'fir'],
    ]
    const text = lines.map(([time, ...rest]) => serf(`2025/04/08 14:${time}`, ...rest)).join('\n')
    expect(await outagesIn(`alder:\n${text}`)).toEqual([
      ['elm', 'dead', 150],
      ['elm', 'dead', undefined],
    ])
  })
})

test('an incident without the marks of a starting Cassandra node, as 1.0.0 saved it, restarts no peer', async () => {
  const file = new URL('./cli/recorded-facts/cassandra-writer-restarts.log', import.meta.url)
  const { incident } = buildIncident(await logsOf(readFileSync(file, 'utf8')))
  const events = incident.events.map((event) => ({ ...event, detail: undefined }))
  const endings = diagnose({ ...incident, events }).outages.map(({ ending }) => ending)
  expect(endings).toEqual(['came-back', 'came-back', 'restarted'])
})
