import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { PAGE_LIMITS } from '../../../src/features/logs/errors.ts'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { readLogs } from '../../../src/features/logs/read.ts'
import { slowTest } from '../../support/cases.ts'
import { textFile } from '../../support/text-file.ts'
import { hostileLine, SHAPES } from './hostile.ts'
import { beliefsIn, expectedOf, logsOf, sample, sampleNames } from './support.ts'

const eachLine = (change) => (text) => text.trimEnd().split('\n').map(change).join('\n')
const reversed = (text) => text.trimEnd().split('\n').reverse().join('\n')
const coloured = eachLine((line) => `\x1b[0;32m${line.replace(/INFO|WARN|info/, '\x1b[1m$&\x1b[0m')}\x1b[0m`)
const quoted = eachLine((line) => `> ${line}`)
const crlf = (text) => text.replaceAll('\n', '\r\n')

/** Delivers the bytes a few at a time, so that chunks end inside lines and characters. */
const bytesFile = (bytes, chunk = 7) => ({
  name: 'a.log',
  size: bytes.length,
  stream: () =>
    ReadableStream.from(
      Array.from({ length: Math.ceil(bytes.length / chunk) }, (_, i) =>
        bytes.subarray(i * chunk, (i + 1) * chunk),
      ),
    ),
})

describe.each(sampleNames)('%s', (name) => {
  test.each(
    Object.entries({
      'as written': (text) => text,
      'with CRLF': crlf,
      'with colour codes': coloured,
      quoted,
      reversed,
      'with its paragraphs reversed': (text) =>
        text.includes('\n\n') ? text.trimEnd().split('\n\n').reverse().join('\n\n') : reversed(text),
      'with all of these': (text) => crlf(quoted(coloured(reversed(text)))),
      'as a word processor sets it': (text) =>
        text
          .replaceAll(' - ', ' – ')
          .replace(/"(.*?)"/g, '“$1”')
          .replaceAll("'", '’')
          .replaceAll(' ', '\u00a0'),
      'in a code block': (text) => `Here is what I see:\n\n\`\`\`\n${text}\`\`\`\nThanks!\n`,
    }),
  )('gives its events %s', async (_, change) => {
    expect(beliefsIn(await logsOf(change(sample(name))))).toEqual(expectedOf(name))
  })

  test('gives its events gzipped, as UTF-16 and with a code page’s bytes', async () => {
    const utf16 = Buffer.from(`\ufeff${crlf(sample(name))}`, 'utf16le')
    const legacy = Buffer.concat([
      Buffer.from(sample(name)),
      Buffer.from('\nGr\xf6\xdfe \xb9\xca\xd5\xcf\n', 'latin1'),
    ])
    for (const bytes of [gzipSync(sample(name)), utf16, Buffer.from(utf16).swap16(), legacy])
      expect(beliefsIn((await readLogs([bytesFile(bytes)])).value)).toEqual(expectedOf(name))
  })
})

const lines = async (text) =>
  beliefsIn(await logsOf(text)).map((event) => Object.values(event).map(String).join(' '))
const FAILED = 'serf: EventMemberFailed: elm 192.0.2.15'
const GO = `2025/04/08 14:10:13 [INFO] ${FAILED}`
const HCLOG = `2025-04-08T22:10:13.120+0800 [INFO]  agent.server.serf.lan: ${FAILED}`

describe('envelopes', () => {
  test.each([
    [HCLOG, '2025-04-08T14:10:13.120Z null'],
    [`Apr  8 14:10:13 alder consul: ${FAILED}`, '2000-04-08T14:10:13.000Z alder'],
    [`Apr 08 22:10:13 alder consul[8]: ${HCLOG}`, '2025-04-08T14:10:13.120Z alder'],
    [`2025-04-08T16:10:13.5+02:00 alder consul[8]: ${GO}`, '2025-04-08T14:10:13.500Z alder'],
    [
      JSON.stringify({ log: `${GO}\n`, stream: 'stderr', time: '2025-04-08T14:10:13.999888777Z' }),
      '2025-04-08T14:10:13.999Z null',
    ],
    [`[pod/consul-0/consul] 2025-04-08T14:10:13.250000000Z ${GO}`, '2025-04-08T14:10:13.250Z consul-0'],
    [`2025-04-08T14:10:13.25Z stdout F ${GO}`, '2025-04-08T14:10:13.250Z null'],
    [`consul-1  | ${HCLOG}`, '2025-04-08T14:10:13.120Z consul-1'],
    [`2025-04-08T14:10:13.25Z consul-1  | ${GO}`, '2025-04-08T14:10:13.250Z consul-1'],
    [`2025-04-08 14:10:13.250 UTC ${FAILED}`, '2025-04-08T14:10:13.250Z null'],
    [`Tue 2025-04-08 16:10:13 CEST dock consul[8]: ${FAILED}`, '2025-04-08T14:10:13.000Z dock'],
    [`2025-04-08 16:10:13.250 +0200 CEST ${FAILED}`, '2025-04-08T14:10:13.250Z null'],
    [`Apr 08 2025 16:10:13 GMT+0200 ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [`4/8/2025 10:10:13 AM EDT ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [`2025-04-08 14:10:13 CST ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [`Apr  8 14:10:13 WEST-1 consul[8]: ${FAILED}`, '2000-04-08T14:10:13.000Z WEST-1'],
    [`Apr  8 14:10:13 WEST consul[8]: ${FAILED}`, '2000-04-08T14:10:13.000Z WEST'],
    [`2025-04-08 23:10:13 JST ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [`2025-04-08T14:10:13+00:00 WEST consul[8]: ${FAILED}`, '2025-04-08T14:10:13.000Z WEST'],
    [`08.04.2025 14:10:13 ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [`alder: ${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`[alder] ${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`192.0.2.1 - ${GO}`, '2025-04-08T14:10:13.000Z 192.0.2.1'],
    [`Node 2: ${GO}`, '2025-04-08T14:10:13.000Z Node 2'],
    [`[consul-0 consul] ${GO}`, '2025-04-08T14:10:13.000Z consul-0'],
    [`Tue 2025-04-08 16:10:13 CEST dock consul.service[8]: ${GO}`, '2025-04-08T14:10:13.000Z dock'],
    [`[  812.034511] alder consul[8]: ${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`1744121413.250000 alder consul[8]: ${FAILED}`, '2025-04-08T14:10:13.250Z alder'],
    [`4月 08 22:10:13 alder consul[8]: ${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`Apr  8 14:10:13 [REDACTED] consul[8]: ${GO}`, '2025-04-08T14:10:13.000Z REDACTED'],
    [`Apr  8 14:10:13 alder daemon.info consul[8]: ${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`2025-04-08T14:10:13+00:00 alder   !INFO | consul[8]: ${FAILED}`, '2025-04-08T14:10:13.000Z alder'],
    [`<30>1 2025-04-08T14:10:13.250Z alder consul 8 - - ${FAILED}`, '2025-04-08T14:10:13.250Z alder'],
    [`I0408 14:10:13.250100 ${FAILED}`, '2000-04-08T14:10:13.250Z null'],
    [`[4/8/2025 2:10:13 PM] ${FAILED}`, '2025-04-08T14:10:13.000Z null'],
    [
      JSON.stringify({
        jsonPayload: { '@message': FAILED },
        resource: { labels: { pod_name: 'consul-0' } },
        timestamp: '2025-04-08T14:10:13.250Z',
      }),
      '2025-04-08T14:10:13.250Z consul-0',
    ],
    [`./alder.log:12:${GO}`, '2025-04-08T14:10:13.000Z alder'],
    [`consul-0 consul ${HCLOG}`, '2025-04-08T14:10:13.120Z consul-0'],
    [
      JSON.stringify({ __REALTIME_TIMESTAMP: '1744121413120000', _HOSTNAME: 'alder', MESSAGE: GO }),
      '2025-04-08T14:10:13.120Z alder',
    ],
    [
      `host1 - ${JSON.stringify({ log: JSON.stringify({ '@message': FAILED, '@timestamp': '2025-04-08T14:10:13.120Z' }) })}`,
      '2025-04-08T14:10:13.120Z host1',
    ],
  ])('%s', async (line, expected) => {
    expect(await lines(line)).toEqual([`${expected} elm dead`])
  })

  test.each([
    '==> alder.log <==',
    '### alder',
    '**alder**',
    'alder:',
    'Log of alder',
    'Logs from `alder`:',
    '--- alder ---',
    'root@alder:~# journalctl -u consul',
    '[me@alder ~]$ sudo tail -n 50 /var/log/consul.log',
    'me@laptop:~$ kubectl -n infra logs -f -c consul alder',
    '$ docker logs --tail 50 alder',
    'alder | CHANGED | rc=0 >>',
    'alder',
  ])('the heading %s names the lines below it', async (heading) => {
    const text = `${heading}\n\`\`\`\n${GO}\n\`\`\`\n\n${heading.replace('alder', 'birch')}\n${GO}\n`
    expect(beliefsIn(await logsOf(text)).map(({ observer }) => observer)).toEqual(['alder', 'birch'])
  })

  test.each([
    '`2025/04/08 14:10:13 LINE`',
    '2025/04/08 14:10:13 LINE#015',
    '"2025-04-08T14:10:13Z","LINE"',
    '{"log":"2025/04/08 14:10:13 LINE\\n","stream":"st',
    'Apr  8 14:10:13 alder consul[8]: message repeated 2 times: [ LINE]',
  ])('a name at the end of %s ends there', async (envelope) => {
    expect(beliefsIn(await logsOf(envelope.replace('LINE', 'serf: EventMemberReap: elm')))).toMatchObject([
      { subject: 'elm' },
    ])
  })

  test('a message may be wrapped anywhere after its time', async () => {
    const line = '2025/04/08 14:10:13 [INFO] memberlist: Marking elm-12 as failed, suspect timeout reached'
    for (let cut = 20; cut < line.length; cut++)
      expect(await lines(`${line.slice(0, cut)}\n${line.slice(cut)}`), line.slice(0, cut)).toEqual([
        '2025-04-08T14:10:13.000Z null elm-12 dead',
      ])
  })
})

const ID = (digit) => digit.repeat(40)
const AKKA =
  '[WARN] [akkaUnreachable][06/10/2025 08:15:04.210] [t-1] [Cluster(akka://s)] Cluster Node [akka://s@a:1] dc [east] -'

describe('messages', () => {
  test.each([
    ['2025/04/08 14:10:13 [INFO] serf: EventMemberReap (forced): elm x.x.x.126', 'null elm removed'],
    ["2025/04/08 14:10:13 [INFO] consul: member 'elm' left, deregistering", 'null elm left'],
    [
      '2025-04-08T14:10:13.000Z [INFO]  agent.server: member joined, marking health alive: member=elm partition=default',
      'null elm live',
    ],
    [
      '2025-04-08T14:10:13.000Z [INFO]  agent.server: deregistering member: member=elm partition=default reason=reaped',
      'null elm removed',
    ],
    [
      '2025-04-08T14:10:13.000Z [INFO]  nomad: memberlist: Suspect elm.global has failed, no acks received',
      'null elm.global suspect',
    ],
    [
      'time=2025-04-08T14:10:13.000Z level=DEBUG source=delegate.go:236 msg=NotifyJoin component=cluster node=01AB addr=192.0.2.1:9094',
      'null 01AB live',
    ],
    [
      '{"addr":"192.0.2.1:9094","node":"01AB","received":"NotifyLeave","ts":"2025-04-08T14:10:13Z"}',
      'null 01AB dead',
    ],
    [
      'Apr  8 14:10:13 dock1 dockerd[9]: time="2025-04-08T14:10:13Z" level=info msg="Node join event for 8013/192.0.2.4"',
      'dock1 8013 live',
    ],
    [`1:S 08 Apr 2025 14:10:13.000 . *** NODE ${ID('a')} possibly failing`, `null ${ID('a')} suspect`],
    [
      `1:M 08 Apr 2025 14:10:13.000 * Clear FAIL state for node ${ID('a')} ():replica is reachable again.`,
      `null ${ID('a')} live`,
    ],
    [
      `[701] 08 Apr 14:10:13.000 * FAIL message received from ${ID('b')} (my host) about ${ID('a')} ()`,
      `null ${ID('a')} dead`,
    ],
    [
      `pid=1 role=primary timestamp="1744121413000" level=notice message="Marking node ${ID('a')} () as failing (quorum reached)."`,
      `null ${ID('a')} dead`,
    ],
    [`1:M 1744121413000 * Marking node ${ID('a')} () as failing (quorum reached).`, `null ${ID('a')} dead`],
    [
      ' INFO [GossipTasks:1] 2025-04-08 14:10:13,000 Gossiper.java (line 8) InetAddress /192.0.2.5 is now dead.',
      'null 192.0.2.5 dead',
    ],
    ['INFO  14:10:13,000 InetAddress db1/192.0.2.5 is now DOWN', 'null db1/192.0.2.5 dead'],
    [
      'INFO  [GossipTasks:1] 2025-04-08 14:10:13,000 Gossiper.java:1 - FatClient /192.0.2.5 has been silent for 30000ms, removing from gossip',
      'null 192.0.2.5 removed',
    ],
    [
      'Apr  8 14:10:13 db1 scylla:  [shard 0] gossip - InetAddress 192.0.2.5 is now DOWN, status = shutdown',
      'db1 192.0.2.5 dead',
    ],
    [
      'INFO  2025-04-08 14:10:13,000 [shard 0:strm] gossip - failure_detector_loop: Mark node 4c13/192.0.2.5 as DOWN',
      'null 4c13/192.0.2.5 dead',
    ],
    [
      `${AKKA} Marking node as REACHABLE [Member(akka://s@[2001:db8::1]:1, Up, dc=east)].`,
      'akka://s@a:1 akka://s@[2001:db8::1]:1 live',
    ],
    [`${AKKA} Leader is moving node [akka://s@b:1] to [Up]`, 'akka://s@a:1 akka://s@b:1 live'],
    [
      `${AKKA} Marking exiting node(s) as UNREACHABLE [Member(address = akka://s@b:1, status = Exiting)]. This is expected`,
      'akka://s@a:1 akka://s@b:1 left',
    ],
  ])('%s', async (line, expected) => {
    const [event, ...rest] = await lines(line)
    expect([event.slice(25), rest]).toEqual([expected, []])
    expect(event).toMatch(line.startsWith(AKKA) ? '2025-06-10T08:15:04.210Z' : 'T14:10:13.000Z')
  })
})

describe.each(['Node 3e2f-41', 'my old Mac 2'])('the name %s keeps its spaces', (name) => {
  test.each([
    'memberlist: Suspect NAME has failed, no acks received',
    'memberlist: Marking NAME as failed, suspect timeout reached (0 peer confirmations)',
    'serf: EventMemberJoin: NAME 192.0.2.1',
    'serf: EventMemberFailed: NAME 2001:db8::1',
    'serf: EventMemberLeave (forced): NAME 192.0.2.1',
    'serf: EventMemberReap: NAME',
    'serf: EventMemberReap (forced): NAME 192.0.2.1',
    "consul: member 'NAME' failed, marking health critical",
    'agent.server: member failed, marking health critical: member="NAME" partition=default',
    'agent.server: deregistering member: member="NAME" partition=default reason=left',
    '{"@message":"member joined, marking health alive","member":"NAME"}',
    'level=debug msg=NotifyJoin node="NAME" addr=192.0.2.1:9094',
    'serf: EventMemberFailed:\nNAME 192.0.2.1',
  ])('in %s', async (message) => {
    const logs = await logsOf(`2025/04/08 14:10:13 ${message.replace('NAME', name)}`)
    expect(beliefsIn(logs)).toMatchObject([{ subject: name }])
  })
})

test.each([
  ['CEST', []],
  ['CST', ['zone']],
])('the summary says what a time in %s lacks', async (zone, missing) => {
  const { summary } = buildIncident(await logsOf(`2025-04-08 14:10:13.000 ${zone} ${FAILED}`))
  expect(summary.hosts).toMatchObject([{ missing }])
})

test('a quoted name may hold any words', async () => {
  const start = 'ts=2025-04-08T14:10:13Z caller=a.go:1 level=info'
  const text = `${start} msg="Using memberlist cluster label and node name" node="Mac (2)"
${start} msg="Suspect elm has failed, no acks received"`
  expect(await lines(text)).toEqual(['2025-04-08T14:10:13.000Z Mac (2) elm suspect'])
})

test.each([
  'EventMemberFailed: elm x.x.x.126',
  'EventMemberFailed: elm <redacted> 192.0.2.1',
  'EventMemberFailed: elm IP at 14:10:13',
  'EventMemberFailed: elm x.x.x.126 from 192.0.2.1',
  'EventMemberReap: elm <- here',
  'EventMemberReap: elm x.x.x.126',
  'EventMemberReap: elm subsystem=serf',
  'level=info msg="EventMemberReap: elm" node=alder',
])('the words after the name in %s are not part of it', async (message) => {
  expect(beliefsIn(await logsOf(`2025/04/08 14:10:13 serf: ${message}`))).toMatchObject([{ subject: 'elm' }])
})

test.each([
  ['memberlist: failed to receive: No installed keys could decrypt the message from=192.0.2.1:3', 'rejected'],
  ['memberlist: failed to receive: Remote state is encrypted and encryption is not configured', 'rejected'],
  [
    'memberlist: Push/Pull with a failed: Encryption is configured but remote state is not encrypted',
    'rejected',
  ],
  ['memberlist: Compound request had 2 truncated messages from=192.0.2.1:3', 'rejected'],
  ['memberlist: Got invalid checksum for UDP packet: 1f, 2e', 'rejected'],
  ['serf: Intent queue depth: 412', 'overloaded'],
  ['serf: Attempting re-join to previously known node: a: 192.0.2.1:3', 'started'],
  ['Node /192.0.2.5 state jump to shutdown', 'stopped'],
  ['Cluster Node [akka://s@a:1] - Welcome from [akka://s@b:1]', 'started'],
  ['heartbeat interval is growing too large for address akka://s@b:1: 2100 millis', 'late-reply'],
])('%s changes no belief, and is read as %s', async (message, kind) => {
  expect((await logsOf(`2025/04/08 14:10:13 ${message}`)).events).toMatchObject([{ kind }])
})

describe('the writer', () => {
  const observers = async (text) => beliefsIn(await logsOf(text)).map(({ observer }) => observer)

  test('is the first member to join after a start, without its datacenter', async () => {
    const join = (name) => `2025/04/08 14:10:01 [INFO] serf: EventMemberJoin: ${name} 192.0.2.1\n`
    const text = `==> Starting Consul agent...\n${join('alder.dc1')}${join('alder')}${join('elm')}${GO}`
    expect(await observers(text)).toEqual(['alder', 'alder', 'alder', 'alder'])
    expect(await observers(reversed(text))).toEqual(['alder', 'alder', 'alder', 'alder'])
  })

  test('is told apart by process id in a merged Redis log', async () => {
    const line = (pid, message) => `${pid}:M 08 Apr 2025 14:10:13.000 * ${message}\n`
    const fail = `Marking node ${ID('c')} as failing (quorum reached).`
    const text =
      line(1, `Node configuration loaded, I'm ${ID('a')}`) +
      line(2, `Node configuration loaded, I'm ${ID('b')}`) +
      line(1, fail) +
      line(2, fail)
    expect(await observers(text)).toEqual([ID('a'), ID('b')])
  })

  test('is not taken from the previous line where agents are merged by time', async () => {
    const start = (name) =>
      `2025/04/08 14:10:01 [INFO] agent: Serf agent starting\n2025/04/08 14:10:01 [INFO] serf: EventMemberJoin: ${name} 192.0.2.1\n`
    expect(await observers(`${start('a')}${start('b')}${GO}`)).toEqual(['a', 'b', null])
    expect(await observers(`${start('a')}${GO}\n${start('b')}${GO}`)).toEqual(['a', 'b', 'a', 'b'])
  })

  test('of an Akka line that names none is not guessed in a log of several nodes', async () => {
    const up = (node) =>
      `12:00:00 Cluster Node [akka://s@${node}:1] - Leader is moving node [akka://s@x:1] to [Up]\n`
    const sbr = (source) => `12:00:00 ${source} SBR is downing [akka://s@x:1]\n`
    const text = up('a') + sbr('') + up('a') + sbr('') + sbr('[akka://s@c:1/system/cluster]') + up('b')
    const { events } = await logsOf(text)
    expect(events.filter(({ kind }) => kind === 'accused').map(({ observer }) => observer)).toEqual([
      null,
      null,
      'akka://s@c:1',
    ])
  })

  test('is asked for only if the log does not say', async () => {
    const namedBy = async (name) =>
      buildIncident(await logsOf(sample(name))).summary.hosts.map((host) => host.namedBy)
    expect(await namedBy('loki-logfmt')).toEqual(['log'])
    expect(await namedBy('serf-tcp-blocked')).toEqual(['none'])
    expect(await namedBy('redis-merged-by-hand')).toEqual(['label', 'label'])
  })

  test.each([
    ['an exception', `${GO}\n\njava.lang.NullPointerException\n${GO}`, [null, null]],
    ['stray output', `${GO}\n# Keyspace\nResult:\n${GO}`, [null, null]],
    ['numbered headings', `Container 1:\n${GO}\nContainer 2:\n${GO}`, ['Container 1', 'Container 2']],
    ['addresses as headings', `192.0.2.1\n${GO}\n192.0.2.2\n${GO}`, ['192.0.2.1', '192.0.2.2']],
    ['a wrapped address', `alder:\n${GO.replace(' 192', '\n192')}\n${GO}`, ['alder', 'alder']],
    ['sentences', `I see these logs on startup:\n${GO}\nAnd the log of web-2:\n${GO}`, [null, 'web-2']],
    ['a copied file', `me@laptop:~$ cat alder.log\n${GO}`, [null]],
    ['a label selector', `$ kubectl logs -l app=consul\n${GO}`, [null]],
    ['one file name', `==> a/system.log <==\n${GO}\n==> b/system.log <==\n${GO}`, ['a/system', 'b/system']],
    [
      "another host's banner",
      `c1 | 2025/04/08 14:10:01 [INFO] agent:\nc2 | Node name: 'beta'\nc1 | ${GO}\nc2 | ${GO}`,
      ['c1', 'beta'],
    ],
    ['a late join', `==> Starting Consul agent...\n${GO}\n${GO.replace('Failed', 'Join')}`, [null, null]],
    ['a line without a time', `2025/04/08 14:10:01 [INFO] agent: x\n[INFO] ${FAILED}\n${GO}`, [null]],
    [
      'an unknown process',
      `1:M 08 Apr 14:10:13.000 * I'm ${ID('a')}\n2:M 08 Apr 14:10:14.000 * Marking node ${ID('a')} as failing`,
      [null],
    ],
  ])('is right after %s', async (_, text, expected) => {
    expect(await observers(text)).toEqual(expected)
  })

  test('differs between files of the same name', async () => {
    const { value } = await readLogs([textFile('consul.log', GO), textFile('consul.log', GO)])
    expect(buildIncident(value).summary.hosts.map(({ id }) => id)).toEqual(['consul.log', 'consul.log (2)'])
  })
})

test.each(
  Object.entries({
    'akka-classic-wrapped': ['akka'],
    'alertmanager-logfmt': ['alertmanager'],
    'cassandra-pause': ['cassandra'],
    'consul-compose-half-cut': ['consul'],
    'consul-json-kubectl': ['consul'],
    'consul-old-restart': ['consul'],
    'consul-syslog-two-pools': ['consul', 'consul-wan'],
    'consul-udp-blocked': ['consul'],
    'dockerd-swarm': ['swarm'],
    'loki-logfmt': ['loki'],
    'pekko-logback-starved': ['pekko'],
    'redis-merged-by-hand': ['redis'],
    'serf-interface-down': ['serf'],
    'valkey-logfmt': ['valkey'],
  }),
)('%s is recognised as %s', async (name, pools) => {
  expect(buildIncident(await logsOf(sample(name))).summary.pools).toEqual(pools)
})

test("Consul's and Nomad's lines in one syslog are two pools", async () => {
  const text = `Apr  8 14:10:13 alder consul[8]: ${FAILED}\nApr  8 14:10:14 alder nomad[9]: ${FAILED.replace('elm', 'elm.global')}`
  expect(buildIncident(await logsOf(text)).summary.pools).toEqual(['consul', 'nomad'])
})

test.each([
  ['swarm', `Apr  8 14:10:13 a docker[9]: time="2025-04-08T14:10:13Z" level=info msg="${GO}\\n"`],
  ['consul', `${GO}\n2025/04/08 14:10:14 [INFO] agent: (LAN) joined: 1 Err: <nil>`],
  [
    'loki',
    'ts=2025-04-08T14:10:13Z caller=log.go:245 level=info msg="Suspect a has failed, no acks received"',
  ],
  [
    'consul',
    `2025/04/08 14:10:01 [WARN] agent: check failed: 192.0.2.1:4648 refused\n${GO}\n2025/04/08 14:10:14 [INFO] consul: member 'elm' failed, marking health critical`,
  ],
])('only %s is recognised in %s', async (system, text) => {
  expect(buildIncident(await logsOf(text)).summary.pools).toEqual([system])
})

test.each([
  [
    'New Year',
    `Dec 31 23:59:58 a consul: ${FAILED}\nDec 31 23:59:59 a consul: ${FAILED}\nDec 31 23:59:59.5 a consul: ${FAILED}\nJan  1 00:00:05 a consul: ${FAILED}`,
  ],
  [
    'midnight',
    ['23:59:58', '23:59:59', '00:00:01', '00:00:05']
      .map((time) => `INFO  ${time},000 InetAddress /a is now DOWN`)
      .join('\n'),
  ],
  ['a missing year', `b | ${GO}\nApr  8 14:10:20 a consul: ${FAILED}`],
])('seven seconds across %s stay seven seconds', async (_, text) => {
  const { summary } = buildIncident(await logsOf(text))
  expect(summary.lastMs - summary.firstMs).toBe(7000)
})

test('counts the lines, and links each event to its own', async () => {
  const { incident, summary } = buildIncident(await logsOf(sample('cassandra-pause')))
  expect(summary).toMatchObject({ usedLines: 6, ignoredLines: 1 })
  const all = sample('cassandra-pause').split('\n')
  for (const { line } of incident.events) expect(line.text).toBe(all[line.number - 1])
})

describe('refusals', () => {
  const refusalOf = async (bytes, limits = {}) =>
    (await readLogs([bytesFile(Buffer.from(bytes), 4096)], undefined, { ...PAGE_LIMITS, ...limits })).error
  const many = Array.from({ length: 20 }, (_, i) => GO.replace('elm', `elm${i}`)).join('\n')

  test.each([
    ['too-large', many, { bytes: 100 }],
    ['too-large', gzipSync(`${GO}\n`.repeat(1000)), { bytes: 10_000 }],
    ['line-too-long', `${GO}\n${'x'.repeat(20_000)}`, { lineLength: 10_000 }],
    ['too-many-members', many, { members: 19 }],
    ['too-many-events', many, { events: 19 }],
    ['damaged-gzip', gzipSync(many).subarray(0, 60)],
    ['archive', 'PK\x03\x04 more'],
    ['archive', gzipSync(`${'\0'.repeat(257)}ustar`)],
    ['not-text', Uint8Array.from({ length: 600 }, (_, i) => i)],
    ['no-times', FAILED],
    ['no-events', ''],
  ])('%s', async (code, bytes, limits) => {
    expect((await refusalOf(bytes, limits)).code).toBe(code)
  })

  test('members whose names are in a code page are not taken for one', async () => {
    const text = [GO, GO.replace('elm', 'café'), GO.replace('elm', 'cafè')].join('\n')
    expect(await refusalOf(Buffer.from(text, 'latin1'))).toEqual({
      code: 'garbled-name',
      file: 'a.log',
      line: 2,
    })
    expect(await refusalOf(text)).toBeUndefined()
  })

  test('logs at the limits are read', async () => {
    expect(await refusalOf(many, { members: 20, events: 20, bytes: many.length })).toBeUndefined()
  })

  test('a log without membership lines names its system', async () => {
    const text =
      'ts=2025-10-07T06:11:01.500Z caller=cluster.go:700 level=info component=cluster msg="gossip settled"'
    expect(await refusalOf(text)).toEqual({ code: 'no-events', system: 'alertmanager', skipped: [] })
  })
})

// A pattern that backtracks exponentially would not finish. The benchmark finds those that are merely slow.
slowTest('hostile lines do not hide the event after them', async () => {
  const hostile = SHAPES.map((shape) => hostileLine(shape, 30_000))
  expect((await lines(`${hostile.join('')}\nalder: ${GO}`)).at(-1)).toBe(
    '2025-04-08T14:10:13.000Z alder elm dead',
  )
})
