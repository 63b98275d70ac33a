/** What the `logs` command makes of outages, and of the tools' exports. The results are model-labelled. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { diagnose } from '../../../../src/features/logs/findings/findings.ts'
import { anonymize, buildIncident, correctIncident } from '../../../../src/features/logs/incident.ts'
import { writeIncident } from '../../../../src/features/logs/incident-file.ts'
import { isLogFile } from '../../../../src/features/logs/page/log-file.ts'
import { isLogText } from '../../../../src/features/logs/page/log-request.ts'
import { readFile } from '../../../../src/formats/reader.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { beliefsIn, logsOf } from '../support.ts'

const FOLDER = inProject('test/features/logs/outages')
const pathsOf = (name) =>
  name.includes('.')
    ? [join(FOLDER, name)]
    : readdirSync(join(FOLDER, name)).map((file) => join(FOLDER, name, file))
const contentOf = (name) => readFileSync(join(FOLDER, name), 'utf8')

async function run(args, stdin?) {
  const text = (await cli(['logs', ...args], { stdin })).stdout
  const report = JSON.parse((await cli(['logs', ...args, '--json'], { stdin })).stdout)
  const rows = report.outages.map(({ member, start, durationMs, worst, ending }) =>
    [member, start.slice(11, 19), durationMs === null ? '?' : durationMs / 1000, worst, ending].join(' '),
  )
  return { text, rows, ...report }
}
const read = (name) => run(pathsOf(name))
const paste = (lines, ...args) => run(['-', ...args], [lines].flat().join('\n'))

/** A line of a host, so many seconds after 09:00. */
const at = (second, host, message) =>
  `${host} | ${new Date(Date.UTC(2025, 2, 4, 9, 0, second)).toISOString()} [INFO] ${message}`
const suspect = (name) => `memberlist: Suspect ${name} has failed, no acks received`
const failed = (name) => `serf: EventMemberFailed: ${name} 192.0.2.1`
const joined = (name) => `serf: EventMemberJoin: ${name} 192.0.2.1`

describe('the table', () => {
  test('has both outages of a member, and no finding repeats them in the text', async () => {
    const { text, outages, findings } = await read('two-outages.log')
    expect(outages).toMatchObject([
      { member: 'db2', start: '2025-03-04T02:10:00.000Z', end: '2025-03-04T02:10:12.000Z' },
      { member: 'db2', start: '2025-03-04T09:30:00.000Z', end: '2025-03-04T10:45:12.000Z' },
    ])
    expect(text).toMatch(
      /db2 +02:10:00 +12 s +dead +two-outages.log +came back\n +db2 +09:30:00 +1 h 15 min 12 s .*\n\nNo cause was recognised/,
    )
    expect(findings).toMatchObject([
      { outages: [0, 1], durationMs: 4_512_000, hypothesis: expect.stringMatching(/09:30:00/) },
    ])
  })

  test('has one row for many members at once, and they have one finding', async () => {
    const rack = ['r1', 'r2', 'r3', 'r4']
    const { text, findings } = await paste(
      rack.flatMap((name, index) =>
        ['a', 'b'].flatMap((host) => [at(index, host, failed(name)), at(300, host, joined(name))]),
      ),
    )
    expect(text).toMatch(/\n {2}4 members +09:00:00 +≤ 5 min .*\n {4}r1 /)
    expect(findings).toMatchObject([{ kind: 'lost-together', members: rack, outages: [0, 1, 2, 3] }])
  })

  test.each([
    ['each overlaps only the next', [0, 22, 20, 42, 40, 62, 60, 82], 0],
    ['they begin within 30 seconds, but are never all down', [0, 12, 10, 22, 20, 32], 0],
    ['they follow one another during a long one', [0, 9000, 25, 35, 50, 60, 75, 85], 0],
    ['they begin too far apart', [0, 900, 25, 900, 50, 900], 0],
    ['three follow an earlier one', [0, 900, 29, 900, 31, 900, 33, 900], 3],
  ])('joins only members that are lost at once, if %s', async (_, seconds, together) => {
    const { text, findings } = await paste(
      seconds.map((second, index) => at(second, 'a', (index % 2 ? joined : failed)(`m${index >> 1}`))).sort(),
    )
    expect(Number(/\n {2}(\d) members/.exec(text)?.[1] ?? 0)).toBe(together)
    expect(findings.find(({ kind }) => kind === 'lost-together')?.members.length ?? 0).toBe(together)
  })

  test('gives no date if no line has one, even past midnight and after saving', async () => {
    const lines = [`23:59:48 [INFO] ${failed('x')}`, `00:00:11 [INFO] ${joined('x')}`]
    const { text } = await paste(lines)
    expect(text).toMatch(/\n {2}x +23:59:48 +23\ss/)
    expect(text).not.toMatch(/Jan\b|2000-/)
    const { incident } = buildIncident(await logsOf(lines.join('\n')))
    const saved = readFile(writeIncident(anonymize(incident)).value, ['incident'], {
      registry: LOCAL_REGISTRY,
    })
    expect(saved.value.incident.undated).toBe(true)
    const dated = await paste([`Jan  1 ${lines[0]}`, `Jan  2 ${lines[1]}`])
    expect(dated.text).toMatch(/1\sJan 23:59:48/)
  })

  test('is summarised by member when it is long, and says what it left out', async () => {
    const { text, outages } = await paste(
      Array.from({ length: 60 }, (_, index) => [
        at(1000 * index, 'a', failed(`m${index % 2}`)),
        at(1000 * index + 20 + index, 'a', joined(`m${index % 2}`)),
      ]).flat(),
    )
    expect(outages).toHaveLength(60)
    expect(text).toMatch(/60, summarised by member.*\n.*\n {2}m1 ×30 .*≤ 1 min 19 s/)
    expect(text).toContain('Left out: 50 of them, the shortest of each row. --json lists all.')
    expect(text.match(/No cause was recognised/g), 'the general advice').toHaveLength(1)
  })

  test.each([
    [
      'an observer that holds a member dead long after another saw it back',
      [
        at(0, 'a', failed('x')),
        at(900, 'b', failed('x')),
        at(920, 'b', joined('x')),
        at(3600, 'a', joined('x')),
      ],
      ['x 09:00:00 3600 dead came-back', 'x 09:15:00 20 dead came-back'],
    ],
    [
      'an observer that was restarted meanwhile',
      [
        ...['a', 'b'].map((host) => at(0, host, failed('x'))),
        at(20, 'b', joined('x')),
        at(3600, 'a', joined('a')),
        at(3601, 'a', joined('x')),
      ],
      ['x 09:00:00 20 dead came-back'],
    ],
    [
      'a refutation that comes too late',
      [
        at(0, 'a', suspect('x')),
        at(3, 'x', 'memberlist: Refuting a suspect message (from: a)'),
        at(4, 'a', failed('x')),
        at(30, 'a', joined('x')),
      ],
      ['x 09:00:00 30 dead came-back'],
    ],
    [
      'a log without its joins',
      [0, 3600].flatMap((second) => [at(second, 'a', suspect('x')), at(second + 4, 'a', failed('x'))]),
      ['x 09:00:00 ? dead unknown', 'x 10:00:00 ? dead unknown'],
    ],
    [
      'a new leader that restates a failure, and its own join',
      [
        at(0, 'a', failed('x')),
        at(900, 'a', "consul: member 'x' failed, marking health critical"),
        at(1800, 'a', joined('x')),
        at(1801, 'x', "consul: member 'x' joined, marking health alive"),
      ],
      ['x 09:00:00 1800 dead came-back'],
    ],
    [
      'two leaves without the join between them',
      [
        ...[0, 21_600].flatMap((second) =>
          ['a', 'b'].map((host) => at(second, host, 'serf: EventMemberLeave: x 192.0.2.1')),
        ),
        at(21_640, 'a', joined('x')),
      ],
      ['x 09:00:00 ? left left', 'x 15:00:00 40 left came-back'],
    ],
    [
      'a leader that restates a leave',
      [
        at(0, 'a', 'serf: EventMemberLeave: x 192.0.2.1'),
        at(900, 'a', "consul: member 'x' left, deregistering"),
        at(1800, 'a', joined('x')),
      ],
      ['x 09:00:00 1800 left came-back'],
    ],
    [
      'a failed member that is forced to leave',
      [at(0, 'a', failed('x')), at(600, 'a', 'serf: EventMemberLeave (forced): x 192.0.2.1')],
      ['x 09:00:00 ? dead left'],
    ],
  ])('is right for %s', async (_, lines, expected) => {
    expect((await paste(lines)).rows).toEqual(expected)
  })
})

describe('a finding says', () => {
  test('that a dead message was refuted, and does not call the file a member', async () => {
    const { text, outages, findings } = await read('refuted-death.log')
    expect(outages.map(({ worst }) => worst)).toEqual(['dead', 'suspect', 'suspect', 'suspect', 'suspect'])
    expect(findings).toMatchObject([{ members: ['the writer of refuted-death.log'] }])
    expect(text).toMatch(/17:37:51 .* dead .* refuted/)
    expect(text).not.toMatch(/no line marks/i)
  })

  test('that a member restarted three times', async () => {
    const { rows, findings, advice } = await read('crash-loop')
    expect(rows).toEqual([0, 1, 2].map((minute) => `web2 09:0${minute}:02 15 dead restarted`))
    expect(findings).toMatchObject([{ title: 'web2 had 3 outages', causes: ['restart'], logsNeeded: [] }])
    expect(advice).toBe('')
  })

  test('that a Redis node replicates another master', async () => {
    const { text, findings, events, hostNames } = await read('redis-paused')
    expect(hostNames[events[0].subject]).toBe('cache1')
    expect(findings).toMatchObject([
      { members: ['cache1'], others: ['cache2'], causes: ['pause', 'cut-off'], logsNeeded: [] },
    ])
    expect(text).toMatch(/cache1 now replicates another master/)
    expect(text.replace(/^ {5}.*/gm, '')).not.toMatch(/a1a1|b2b2|restart|full log/)
  })

  test('no log is needed that was given, even if it has no event', async () => {
    const [cache1, cache2] = ['cache1', 'cache2'].map((host) => contentOf(`redis-paused/${host}.log`))
    for (const own of [cache1.replace(/101(?=.*Configuration change)/, '102'), cache1.split('\n')[0]]) {
      const { incident } = buildIncident(await logsOf({ 'cache1.log': own, 'cache2.log': cache2 }))
      expect(diagnose(incident).findings).toMatchObject([{ logsNeeded: [] }])
    }
  })

  test('that names with different suffixes are one pod', async () => {
    const { rows, findings } = await read('pod-restarts.log')
    expect(rows).toEqual([
      'loki-compactor-0 02:10:00 ? dead restarted',
      'loki-compactor-0 02:30:00 ? dead restarted',
      'loki-compactor-0 02:50:00 ? dead unknown',
    ])
    expect(findings).toMatchObject([{ members: ['loki-compactor-0'], outages: [0, 1, 2] }])
  })

  test.each([
    ['02:11:00', '60'],
    ['02:09:58', '?'],
  ])('how long a pod was away, if its own log has a start at %s', async (time, seconds) => {
    const start = `ts=2025-03-04T${time}.07Z caller=memberlist_client.go:437 msg="Using memberlist cluster node name" name=loki-compactor-0-5e6f7a8b`
    const { rows } = await paste(['querier-0:', contentOf('pod-restarts.log'), 'loki-compactor-0:', start])
    expect(rows[0]).toBe(`loki-compactor-0 02:10:00 ${seconds} dead restarted`)
  })

  test.each(['status = Leaving', 'Exiting'])(
    'that an Akka member was already leaving: %s',
    async (status) => {
      const { text, findings } = await paste(
        contentOf('akka-leaving.log').replaceAll('status = Leaving', status),
      )
      expect(findings).toMatchObject([{ kind: 'planned', members: ['akka://shop@10.0.0.9:2551'] }])
      expect(text).toMatch(/09:00:01 .*\(planned\)/)
    },
  )

  const other = (second) => at(second, 'x', 'agent: Synced node info')
  const start = (second) => [at(second, 'x', 'agent: Serf agent starting'), at(second, 'x', joined('x'))]

  test.each([
    ['is a month older', [other(-2_600_000)], false],
    ['ends with its start', start(-7200), false],
    ['ends during the outage', [...start(-7200), other(100)], false],
    ['begins during the outage', [other(100), other(400)], false],
    ['spans the outage', [...start(-7200), other(400)], true],
    ['spans the outage without an event', [other(-10), other(400)], true],
  ])('whether a restart is ruled out by an own log that %s', async (_, own, isRuledOut) => {
    const accuser = [at(0, 'a', suspect('x')), at(4, 'a', failed('x')), at(300, 'a', joined('x'))].join('\n')
    for (const text of [own.join('\n'), own.join('\n').replaceAll('x | ', '')]) {
      const { incident } = buildIncident(await logsOf({ 'a.log': accuser, 'x.log': text }))
      const saved = readFile(writeIncident(incident).value, ['incident'], { registry: LOCAL_REGISTRY })
      for (const one of [incident, correctIncident(saved.value.incident, {}).incident]) {
        const [{ ownLog, causes }] = diagnose(one).findings
        expect([ownLog, causes.includes('restart')]).toEqual(
          isRuledOut ? ['silent', false] : [undefined, true],
        )
      }
    }
  })

  test('which hosts of a merged paste cannot send, and not that one observer lost two members', async () => {
    const { text, findings } = await paste(
      [1, 2].flatMap((host) => [
        `2025/03/04 09:00:0${host} [ERR] memberlist: Failed to send ping: write udp 192.0.2.${host}:8301->192.0.2.9:8301: sendto: operation not permitted`,
        `2025/03/04 09:00:0${host} [INFO] ${suspect(`web${host}`)}`,
      ]),
    )
    expect(findings.filter(({ kind }) => kind === 'cannot-send').map(({ title }) => title)).toEqual([
      '192.0.2.1 could not send packets',
      '192.0.2.2 could not send packets',
    ])
    expect(text).not.toContain('The same observers')
  })

  test.each([
    [[300], 'restarted'],
    [[60, 63, 300], 'restarted 3 times'],
  ])('how often a member started during one outage: %j', async (seconds, ended) => {
    const rejoin = (second) =>
      at(second + 1, 'x', 'serf: Re-joined to previously known node: a: 192.0.2.2:7946')
    const { findings } = await paste([
      ...start(-3600),
      at(0, 'a', failed('x')),
      ...seconds.flatMap((second) => [...start(second), rejoin(second)]),
      at(301, 'a', joined('x')),
    ])
    expect(findings).toMatchObject([
      { causes: ['restart'], hypothesis: expect.stringContaining(`Ended: ${ended}.`) },
    ])
  })

  test.each([
    (time, message) => `ts=2025-03-04T${time}Z level=info msg="${message}"`,
    (time, message) => `2025/03/04 ${time} [INFO] memberlist: ${message}`,
  ])('that suffixes are one pod’s in a log that does not show Loki (%#)', async (line) => {
    const verdict = (suffix) =>
      `Marking ingester-0-${suffix} as failed, suspect timeout reached (2 peer confirmations)`
    const { rows } = await paste([
      line('02:10:00', verdict('1a2b3c4d')),
      line('02:30:00', verdict('5e6f7a8b')),
    ])
    expect(rows).toEqual(['ingester-0 02:10:00 ? dead restarted', 'ingester-0 02:30:00 ? dead unknown'])
  })

  test('that an unreachable Akka member is still away when it is then marked as leaving', async () => {
    const marking = (host, second, status) =>
      `2025-03-04T09:00:0${second}Z Cluster Node [akka://shop@10.0.0.${host}:2551] - Marking node as UNREACHABLE [Member(address = akka://shop@10.0.0.9:2551, status = ${status})].`
    const { outages } = await paste([marking(1, 1, 'Up'), marking(2, 3, 'Leaving')])
    expect(outages).toMatchObject([{ end: null, ending: 'unknown', isPlanned: false, isOngoing: true }])
  })

  test('that only the newcomer quit in a name conflict', async () => {
    const { rows, findings } = await read('name-conflict')
    expect(rows).toEqual([])
    expect(findings).toMatchObject([
      { kind: 'conflict', hypothesis: expect.stringContaining('Only the newcomer quit') },
    ])
  })

  test('that pings from loopback point to a wrong advertised address, and others do not', async () => {
    expect((await read('own-address.log')).findings).toMatchObject([
      {
        causes: ['wrong-address', 'conflict'],
        hypothesis: expect.stringContaining('advertised address may be wrong'),
      },
    ])
    const { text } = await paste(contentOf('own-address.log').replace(/\[::1?\]/g, '192.0.2.7'))
    expect(text).not.toContain('advertised')
  })

  test.each(readdirSync(FOLDER).filter((name) => !name.endsWith('.conf')))(
    'the same of %s after it is saved without names',
    async (name) => {
      const texts = pathsOf(name).map((path) => [path, readFileSync(path, 'utf8')])
      const { incident } = buildIncident(await logsOf(Object.fromEntries(texts)))
      const saved = readFile(writeIncident(anonymize(incident)).value, ['incident'], {
        registry: LOCAL_REGISTRY,
      })
      expect(diagnose(saved.value.incident)).toEqual(diagnose(incident))
    },
  )
})

describe('exports', () => {
  const download = contentOf('grafana-download.json')
  const records = JSON.parse(download)

  test.each([
    ['Grafana’s download', download],
    ['the same, pretty-printed', JSON.stringify(records, null, 2)],
    ['the same, with tabs and CRLF', JSON.stringify(records, null, '\t').replaceAll('\n', '\r\n')],
    ['its records, through jq', records.map((one) => JSON.stringify(one, null, 2)).join('\n')],
    ['the same with host labels', download.replaceAll('"pod"', '"host"')],
    ['the same below a comment', `// web3's outage\n${JSON.stringify(records, null, 2)}`],
    ['logcli', contentOf('logcli.txt')],
    ['logcli with more labels', contentOf('logcli.txt').replaceAll('{pod', '{component="agent", instance')],
  ])('%s gives its writers from the labels', async (_, text) => {
    const { events, rows, outages } = await paste(text)
    expect(events.map(({ observer }) => observer)).toEqual(['web1', 'web2', 'web1', 'web1', 'web1'])
    expect([rows, outages[0].reporters]).toEqual([['web3 09:00:02 23 dead came-back'], ['web1', 'web2']])
    expect([isLogText(text), await isLogFile(new File([text], 'a.json'))]).toEqual([true, true])
  })

  test('a download may be longer than the longest line, and have braces and escapes in its text', async () => {
    const other = { ...records[0], line: '2025/03/04 09:00:30 [INFO] agent: {"a": "\\"} \\' }
    const logs = await logsOf(JSON.stringify([...Array(9000).fill(other), ...records]))
    expect([logs.files[0].lines, beliefsIn(logs).length]).toEqual([9006, 5])
  })

  test('a log that only begins with JSON keeps its lines and their numbers', async () => {
    const { events } = await logsOf(`{\n  "datacenter": "dc1"\n}\n${contentOf('two-outages.log')}`)
    expect(events[0].line).toMatchObject({ number: 4, text: contentOf('two-outages.log').split('\n')[0] })
  })

  test('one line decides the order of day and month for its file, even if it is not about members', async () => {
    const { text, outages } = await read('day-first.log')
    expect(outages).toMatchObject([{ start: '2025-03-12T23:59:48.000Z', durationMs: 23_000 }])
    expect(text).not.toContain('--dates')
    const other = await paste([
      `12/03/2025 23:59:48 ${failed('x')}`,
      '13/03/2025 00:00:00 [INFO] agent: Synced',
    ])
    expect([other.events[0].time, other.assumedDateOrder]).toEqual(['2025-03-12T23:59:48.000Z', undefined])
  })

  test('if no line decides, the assumed order is named and can be changed', async () => {
    const lines = [`11/03/2025 23:59:48 ${failed('x')}`, `12/03/2025 00:00:11 ${joined('x')}`]
    const assumed = await paste(lines)
    expect(assumed.text).toContain('so day first was assumed. If that is wrong, add --dates month-first.')
    expect(assumed.outages).toMatchObject([{ durationMs: 23_000 }])
    expect((await paste(lines, '--dates=month-first')).outages[0].end).toBe('2025-12-03T00:00:11.000Z')
  })

  test.each([
    ['192.0.2.2', false],
    ['192.0.2.1', true],
    ['127.0.0.1', true],
  ])('a paste with the local addresses 192.0.2.1 and %s is one host’s log: %s', async (address, isOne) => {
    const lines = [
      'memberlist: Failed fallback ping: read tcp 192.0.2.1:5->192.0.2.8:7946: i/o timeout',
      suspect('x'),
      `memberlist: failed to receive: read tcp ${address}:7946->192.0.2.9:5: i/o timeout`,
      suspect('y'),
    ]
    const { text, findings } = await paste(
      lines.map((line, second) => `2025/03/04 09:00:0${second} [INFO] ${line}`),
    )
    expect(findings.some(({ kind }) => kind === 'accuses-many')).toBe(false)
    expect(text.includes('is not one host’s log')).toBe(!isOne)
  })
})

slowTest('advice to shorten a timeout states its assumption in the same sentence', async () => {
  const { stdout } = await cli([
    'advise',
    ...pathsOf('akka-tuned.conf'),
    '--nodes=3',
    '--trials=10',
    '--jobs=1',
    '--json',
  ])
  expect(JSON.parse(stdout).sentence).toMatch(
    /^If no process pauses for longer than 10\ss and loss stays at \d+% or less, set acceptable-heartbeat-pause = 15\s?s:/,
  )
})
