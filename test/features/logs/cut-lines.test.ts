/** A log with lines that were cut off is refused with a line, and a whole log is read. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { eventsIn, sample, sampleNames } from './support.ts'

const EXCERPTS = [
  'cli/misleading-inputs/scylla-removed.log',
  'cli/other-lines/down-reason.log',
  'cli/other-lines/down-time.log',
  'cli/other-lines/gc.log',
  'cli/other-lines/phantom.log',
  'cli/public-reports/reconnect.log',
  'cli/recorded-facts/cassandra-gossip-off.log',
  'incidents/recorded/redis-rolling-restart-5.log',
  'outages/akka-leaving.log',
  'outages/own-leave.log',
  'outages/two-excerpts.log',
  'outages/two-outages.log',
]

describe('a log that was cut at a column', () => {
  const cut = (text, width) => text.replace(new RegExp(`(?<=^.{${width}}).+`, 'gm'), '')

  const logs = [
    ...sampleNames.map((name) => [name, sample(name)]),
    ...EXCERPTS.map((path) => [path, readFileSync(new URL(path, import.meta.url), 'utf8')]),
  ]

  test.each(logs)('%s is refused, unless it gives the same events', async (name, text) => {
    const factsIn = (events) => events.map(({ kind, subject, durationMs }) => [kind, subject, durationMs])
    // At 80 columns, this sample's message and the list below it look like one wrapped line.
    const widths = name === 'akka-classic-wrapped' ? [100, 120] : [80, 100, 120, 132, 160]
    for (const width of widths) {
      const events = await eventsIn(cut(text, width))
      if (events.code) expect(events.code).toMatch(/^(cut-line|no-events|no-times)$/)
      else expect(factsIn(events), `${width} columns`).toEqual(factsIn(await eventsIn(text)))
    }
  })

  test('is known by three kinds of line, even below a longer remark', async () => {
    const lines = [
      'raft: Failed to contact a: timeout',
      'agent: Synced (all checks) of it',
      'serf: attempting reconnect to web-12',
    ]
    const log = cut(lines.map((line) => `2026/03/04 09:10:00 [INFO] ${line}`).join('\n'), 59)
    expect(await eventsIn(`${'This is what I see. '.repeat(5)}\n\n${log}`)).toMatchObject({
      code: 'cut-line',
      line: 3,
    })
  })

  const serf = (what) => `2026/03/04 09:10:00 [INFO] serf: EventMember${what}`
  const services = ['db-1', 'web-1', 'seed-1']

  test.each([
    ['Compose’s padded prefixes', services.map((name) => `${name.padEnd(7)}| ${serf('Failed: web-3')}`), 3],
    [
      'events of equal length',
      ['Failed: web-9 10.0.0.9', 'Join: web-10 10.0.0.10', 'Update: web-8888888888'].map(serf),
      2,
    ],
    [
      'a table',
      ['Failed: a 10.0.0.1', 'Join: a 10.0.0.1', 'Leave: a 10.0.0.1'].map(
        (one) => `${serf(one).padEnd(80)}|`,
      ),
      3,
    ],
  ])('is not one with %s', async (_, lines, count) =>
    expect(await eventsIn(lines.join('\n'))).toHaveLength(count),
  )

  test('invents no member', async () => {
    const log = ['Failed', 'Join'].map(
      (what) => `2026/03/04 09:10:00 [INFO] serf: EventMember${what}: consul-3 10.0.0.3`,
    )
    expect(await eventsIn(cut(log.join('\n'), 57))).toEqual({ code: 'cut-line', file: 'a.log', line: 1 })
    const command = 'me@alder:~$ journalctl -u consul --since yesterday | grep EventMember'
    expect(await eventsIn(`${command}\n${cut(log.join('\n'), 57)}`)).toMatchObject({
      code: 'cut-line',
      line: 2,
    })
    expect(await eventsIn(log.map((line) => line.padEnd(100)).join('\n'))).toHaveLength(2)
    expect(await eventsIn([log[0], log[1].replace('consul-3', 'consul-312')].join('\n'))).toHaveLength(2)
  })
})

describe('a single line', () => {
  const at = (message) => `2026/03/04 09:10:00 [INFO] ${message}`
  const FAILED = at('serf: EventMemberFailed: cedar 10.0.0.3')
  const LONG = at(`agent: Synced ${'service '.repeat(30)}`.trim())
  const ID = 'a1'.repeat(20)

  test.each([
    'memberlist: Suspect cedar has fai',
    'memberlist: Suspect cedar has…',
    'memberlist: Marking cedar as failed, suspect timeout rea',
    'memberlist: Failed to send ping: write udp 10.0.0.1:1->10.0.0.2:1: use of clo',
    `* Marking node ${ID.slice(0, 30)}`,
    `* Marking node ${ID} (ced`,
    `* Marking node ${ID}...`,
    '- InetAddress /10.0.0.3 is now DO',
    '- InetAddress /10.0.0.3 is now DOWN, status = shut',
    '- Not marking nodes down due to local pause of 84',
    'Cluster Node [akka://s@a:1] - Marking node as UNREACH',
  ])('that ends in %j is refused, although another line is longer', async (message) => {
    for (const below of [FAILED, 'Then I restarted it.'])
      expect(await eventsIn([LONG, at(message), below].join('\n'))).toMatchObject({
        code: 'cut-line',
        line: 2,
      })
  })

  test.each([
    'msg="serf: EventMemberFailed: ced',
    'Cluster Node [akka://s@a:1] - Marking node as UNREACHABLE [Member(akka://s@10.0',
    'SBR is downing [akka://s@10.0',
  ])('that ends in %j invents no member', async (message) =>
    expect(await eventsIn(at(message))).toMatchObject({ code: 'cut-line', line: 1 }),
  )

  test.each([
    'agent: Node info in sync',
    '- (Re)initializing CredentialsCache (validity period/update interval/max entries) (2000/2000/1000)',
    'systemd[1]: Starting Nomad...',
    'systemd[1]: Started node_exporter.service - Node Exporter.',
    'memberlist: Push/Pull with cedar failed: EOF',
    '{"@message":"Node registered","@module":"agent"}',
    'agent: Registered Node consul-server-1',
    'memberlist: Marking cedar as failed, suspect timeout reached',
    'memberlist: Refuting a suspect message',
    '- InetAddress /10.0.0.3 is now DOWN',
    '- InetAddress /10.0.0.3 is now DOWN, status = NORMAL',
    '- Node /10.0.0.3 state jump to NORMAL',
    '- Not marking nodes down due to local pause of 8400000000 > 5000000000',
    'Cluster Node [akka://s@a:1] - Marking node(s) as UNREACHABLE [Member(akka://s@b:1, Up),',
  ])('that ends in %j is whole', async (message) =>
    expect(await eventsIn([FAILED, at(message)].join('\n'))).toBeInstanceOf(Array),
  )

  test('that opens a list is refused if the list is missing', async () => {
    const opening = at('Cluster Node [akka://s@a:1] - Marking node(s) as UNREACHABLE [')
    expect(await eventsIn([FAILED, opening, FAILED].join('\n'))).toMatchObject({ code: 'cut-line', line: 2 })
  })

  test('is refused late in a long log too', async () => {
    const log = `${FAILED}\n`.repeat(3000) + at(`* Marking node ${ID}`)
    expect(await eventsIn(log)).toMatchObject({ code: 'cut-line', line: 3001 })
  })
})

test('the output of systemctl status is refused if it has shortened lines', async () => {
  const lines = [
    'Mar 04 09:10:00 alder consul[71]: serf: EventMemberFailed: consul-se...0.0.3',
    'Hint: Some lines were ellipsized, use -l to show in full.',
  ]
  expect(await eventsIn(lines.join('\n'))).toMatchObject({ code: 'cut-line', line: 2 })
})
