import { describe, expect, test } from 'vitest'
import { SHOWN_KINDS } from '../../../../src/features/logs/findings/finding.ts'
import { diagnose } from '../../../../src/features/logs/findings/findings.ts'
import { anonymize, buildIncident, correctIncident } from '../../../../src/features/logs/incident.ts'
import { hypothesisFor, scenarioFor } from '../../../../src/features/logs/scenario.ts'
import { DEAD } from '../../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { play, traceOf } from '../../../support/play.ts'
import { findingsIn, logsOf, sample, sampleNames } from '../support.ts'

/** Serf lines from `[second, host, message]`. */
const serf = (...rows) =>
  rows
    .map(
      ([second, host, message]) =>
        `${host} | ${new Date(1.7e12 + second * 1000 + 1).toISOString()} [INFO] ${message}`,
    )
    .join('\n')
const suspect = (name) => `memberlist: Suspect ${name} has failed, no acks received`
const failed = (name) => `serf: EventMemberFailed: ${name} 192.0.2.1`
const joined = (name) => `serf: EventMemberJoin: ${name} 192.0.2.1`
const incidentOf = async (text, corrections?) => buildIncident(await logsOf(text), corrections)

const REDIS_ID = '1fbdcd04a3eb6ecb2d7f1d7ea4bfbdaf0cc47591'
const SPLIT = serf(
  ...['a', 'b'].flatMap((host) => ['c', 'd', 'e', 'gone'].map((name) => [5, host, failed(name)])),
  ...['a', 'b', 'gone'].map((name) => [6, 'c', failed(name)]),
  [45, 'a', joined('c')],
)
const FLAP = serf(
  ...[0, 61, 120, 182].flatMap((second) => [
    [second, 'a', failed('b')],
    [second + 20, 'a', joined('b')],
  ]),
)

test.each([
  [
    'akka-classic-wrapped',
    ['cedar', 'elm'].map((host) => `accused akka.tcp://shop@${host}:2552 / akka.tcp://shop@birch:2552`),
  ],
  ['cassandra-pause', ['accused 192.0.2.53:7000 / a.log', 'paused a.log /']],
  [
    'consul-compose-half-cut',
    [
      'accused-by-many agent_1 (67f4af358a5f) / agent_3 (686724df7084),agent_2',
      'accused fb3d80f252c7 / agent_3 (686724df7084)',
    ],
  ],
  ['consul-json-kubectl', ['accused-by-many consul-server-2 / consul-server-0,consul-server-1']],
  ['consul-old-restart', ['flapping birch / a.log']],
  ['consul-udp-blocked', ['udp-blocked a.log / alder,birch,cedar']],
  ['pekko-logback-starved', ['paused pekko://shop@192.0.2.63:17355 /']],
  [
    'redis-merged-by-hand',
    [`accused-by-many ${REDIS_ID} / EAST (bd6d1cbf7d5571425684780c1eb12deacbd8728a),WEST`],
  ],
  ['serf-interface-down', ['cannot-send a.log /']],
  ['serf-tcp-blocked', ['tcp-blocked birch / a.log']],
])('%s suggests %s', async (name, expected) => {
  expect(await findingsIn(sample(name))).toEqual(expected)
})

test.each([
  ['cassandra-pause', 'paused', ['192.0.2.52:7000']],
  ['consul-udp-blocked', 'udp-blocked', ['a.log']],
  ['pekko-logback-starved', 'paused', ['pekko://shop@192.0.2.63:17355']],
  ['serf-interface-down', 'cannot-send', ['alder']],
])('in %s, the finding %s explains the outage of %s', async (name, kind, expected) => {
  const { incident } = await incidentOf(sample(name))
  const { outages } = diagnose(incident).findings.find((finding) => finding.kind === kind)
  expect(outages.map(({ member }) => incident.members[member].name)).toEqual(expected)
})

describe('findings', () => {
  test('a split explains the accusations across it, but not a member that both sides lost', async () => {
    expect(await findingsIn(SPLIT)).toEqual(['split a,b / c,d,e', 'accused-by-many gone / a,b,c'])
    expect(diagnose((await incidentOf(SPLIT)).incident).findings[0].durationMs).toBe(40_000)
  })

  test('a side of a split includes the members that are only suspected from the other side', async () => {
    expect((await findingsIn(`${SPLIT}\n${serf([46, 'a', suspect('f')])}`))[0]).toBe('split a,b / c,d,e,f')
  })

  test('a flap has a period only if it is regular', async () => {
    expect(diagnose((await incidentOf(FLAP)).incident).findings).toMatchObject([
      { kind: 'flapping', failures: 4, periodMs: 61_000 },
    ])
    const irregular = serf(
      ...[0, 30, 300, 400].flatMap((second) => [
        [second, 'a', failed('b')],
        [second + 5, 'a', joined('b')],
      ]),
    )
    expect(diagnose((await incidentOf(irregular)).incident).findings).toMatchObject([
      { kind: 'flapping', periodMs: undefined },
    ])
  })

  test('a flap shows in its verdicts alone, where no recovery is logged', async () => {
    const text = serf(...[0, 60, 120].map((second) => [second, 'a', failed('b')]))
    expect(await findingsIn(text)).toEqual(['flapping b / a'])
  })

  test('a member that cannot send is blamed although TCP keeps its peers alive', async () => {
    const text = serf(
      [0, 'a', 'memberlist: Failed to send UDP ping: sendto: no route to host'],
      [1, 'a', 'memberlist: Was able to connect to b over TCP but UDP probes failed'],
    )
    expect(await findingsIn(text)).toEqual(['cannot-send a /'])
  })

  test('the first to detect two real crashes is not blamed for them', async () => {
    const text = serf(
      [0, 'a', suspect('x')],
      [1, 'a', suspect('y')],
      ...['a', 'b'].flatMap((host) => [
        [5, host, failed('x')],
        [6, host, failed('y')],
      ]),
    )
    expect(await findingsIn(text)).toEqual(['accused-by-many x / a,b', 'accused-by-many y / a,b'])
  })

  test.each([
    ['covers both outages', -60, 60, true],
    ['starts after them', 25, 300, false],
    ['ends with the last accusation', -60, 12, false],
  ])(
    'an accuser is doubted only by a log that covers the time: one that %s',
    async (_, from, to, isDoubted) => {
      const found = await findingsIn({
        'a.log': serf(
          [0, 'a', suspect('x')],
          [5, 'a', failed('x')],
          [7, 'a', suspect('y')],
          [12, 'a', failed('y')],
        ),
        'b.log': serf([from, 'b', joined('b')], [to, 'b', 'agent: Synced node info']),
      })
      expect(found.includes('accuses-many a / x,y')).toBe(isDoubted)
    },
  )

  test('an observer whose peers confirm its suspicions is not blamed for them', async () => {
    const marking = (name) =>
      `memberlist: Marking ${name} as failed, suspect timeout reached (2 peer confirmations)`
    const text = serf(
      [0, 'a', suspect('x')],
      [1, 'a', suspect('y')],
      [5, 'a', marking('x')],
      [6, 'a', marking('y')],
    )
    expect(await findingsIn(text)).toEqual(['accused-by-many x / a', 'accused-by-many y / a'])
  })

  test('UDP is blamed on the member that all failing links share', async () => {
    const warning =
      'memberlist: Was able to connect to x but other probes failed, network may be misconfigured'
    expect(await findingsIn(serf([0, 'a', warning], [1, 'b', warning]))).toEqual(['udp-blocked x / a,b'])
  })

  test('a name conflict is found without any change of belief', async () => {
    const text = serf([
      0,
      'a',
      'memberlist: Conflicting address for x.y. Mine: 192.0.2.1:7946 Theirs: 192.0.2.2:7946 Old state: 0',
    ])
    expect(await findingsIn(text)).toEqual(['conflict x.y /'])
  })

  const refutes = (from) => `memberlist: Refuting a suspect message${from ? ` (from: ${from})` : ''}`
  const byAll = (second, message) => ['a', 'b', 'c'].map((host) => [second, host, message])

  test.each([
    [
      'joins',
      [],
      [
        [0, 'a', joined('b')],
        [0, 'b', joined('a')],
      ],
    ],
    [
      'a restarted member that refutes its old tags',
      [],
      [
        [0, 'a', joined('a')],
        [1, 'a', 'memberlist: Refuting an alive message'],
      ],
    ],
    [
      'a leave',
      ['planned b: shutdown'],
      [
        [0, 'a', joined('b')],
        [9, 'a', 'serf: EventMemberLeave: b 192.0.2.1'],
      ],
    ],
    [
      'an announced shutdown',
      ['planned x: shutdown'],
      [[0, 'x', 'serf: Shutdown without a Leave'], ...byAll(5, failed('x'))],
    ],
    [
      "Cassandra's clean stop",
      ['planned x: shutdown'],
      [...byAll(0, 'InetAddress /x is now DOWN'), ...byAll(0.1, 'Node /x state jump to shutdown')],
    ],
    [
      'a decommission',
      ['planned x: shutdown'],
      [
        [0, 'a', 'Removing tokens [-91, 7] for /x'],
        [300, 'a', 'InetAddress /x is now DOWN'],
      ],
    ],
    [
      'a crash soon after a planned restart',
      ['accused-by-many x: pause crash cut-off', 'planned x: shutdown'],
      [[0, 'a', 'serf: EventMemberLeave: x 192.0.2.1'], [5, 'a', joined('x')], ...byAll(40, suspect('x'))],
    ],
    [
      'the forced removal of a failed member',
      ['accused-by-many x: pause crash cut-off'],
      [...byAll(0, suspect('x')), [60, 'a', 'serf: EventMemberLeave (forced): x 192.0.2.1']],
    ],
    [
      'an unannounced restart',
      ['accused x: restart'],
      [
        [0, 'a', 'InetAddress /x is now DOWN'],
        [9, 'a', 'Node /x has restarted, now UP'],
      ],
    ],
    [
      'a failure that a new leader logs again',
      ['accused b: crash pause cut-off others'],
      [
        [0, 'a', failed('b')],
        [40, 'a', "consul: member 'b' failed, marking health critical"],
      ],
    ],
    [
      'one lost probe',
      ['accused b: pause packet-loss others'],
      [
        [0, 'a', suspect('b')],
        [1, 'b', refutes('a')],
      ],
    ],
    ['a refutation alone', ['accused b: pause packet-loss restart others'], [[1, 'b', refutes()]]],
    [
      'a crash after a refuted suspicion',
      ['accused-by-many x: pause crash cut-off'],
      [[0, 'a', suspect('x')], [1, 'x', refutes('a')], ...byAll(30, suspect('x'))],
    ],
    [
      'an accused member whose log goes on',
      ['accused-by-many x: cut-off pause'],
      [...byAll(0, suspect('x')), [3, 'x', suspect('a')]],
    ],
    [
      'suspicions hours apart',
      ['accused b: pause crash cut-off others', 'accused c: pause crash cut-off others'],
      [
        [0, 'a', suspect('b')],
        [9000, 'a', suspect('c')],
      ],
    ],
    [
      'one log that accuses two',
      ['accused b: pause crash partition cut-off others', 'accused c: pause crash partition cut-off others'],
      [
        [0, 'a', suspect('b')],
        [1, 'a', suspect('c')],
      ],
    ],
    [
      'TCP errors towards a dead member',
      ['accused x: pause crash cut-off others'],
      [
        [0, 'a', suspect('x')],
        ...[1, 31].map((second) => [
          second,
          'a',
          'memberlist: Push/Pull with x failed: dial tcp: i/o timeout',
        ]),
      ],
    ],
    ["a Redis minority's log", ['cluster-down a: cut-off others'], [[0, 'a', 'Cluster state changed: fail']]],
  ])('and their causes for %s', async (_, expected, rows) => {
    const { incident } = await incidentOf(serf(...rows))
    const found = diagnose(incident).findings.map(
      ({ kind, members, causes }) => `${kind} ${incident.members[members[0]].name}: ${causes.join(' ')}`,
    )
    expect(found).toEqual(expected)
  })

  test('a file that repeats a verdict merges several hosts, and is not blamed', async () => {
    const text = ['x', 'y', 'x', 'y'].map(
      (name, second) => `INFO 12:00:0${second} InetAddress /${name} is now DOWN`,
    )
    expect(await findingsIn(text.join('\n'))).toEqual([
      'accused-by-many x / a.log',
      'accused-by-many y / a.log',
    ])
  })
})

describe('corrections', () => {
  const text = serf([10, 'a', suspect('b')], [7, 'b', 'memberlist: Refuting a suspect message (from: a)'])

  test('a refutation before its suspicion is pointed out, until the clock is corrected', async () => {
    expect((await incidentOf(text)).summary.inversions).toEqual([{ effect: 0, cause: 1, earlyMs: 3000 }])
    expect((await incidentOf(text, { offsetsMs: new Map([['b', 3500]]) })).summary.inversions).toEqual([])
  })

  test("a saved incident's clocks are corrected alike", async () => {
    const saved = anonymize((await incidentOf(text)).incident)
    expect(correctIncident(saved, {})).toMatchObject({
      incident: saved,
      summary: { inversions: [{ earlyMs: 3000 }] },
    })
    const { incident, summary } = correctIncident(saved, { offsetsMs: new Map([['node-2', 3500]]) })
    expect(incident.events.map(({ kind }) => kind)).toEqual(['suspect', 'accused'])
    expect([summary.inversions, summary.lastMs - summary.firstMs]).toEqual([[], 500])
  })

  test('naming a writer merges it with that member', async () => {
    const writers = new Map([['EAST', 'bd6d1cbf7d5571425684780c1eb12deacbd8728a']])
    const { incident, summary } = await incidentOf(sample('redis-merged-by-hand'), { writers })
    expect(incident.members).toHaveLength(3)
    expect(summary.inversions).toMatchObject([{ earlyMs: 5 }])
  })

  test('in the WAN pool a host is the member with its datacenter', async () => {
    const wan = `${sample('consul-syslog-two-pools')}Apr  8 14:11:01 elm consul[1]: 2025/04/08 14:11:01 [INFO] memberlist: Suspect alder.north has failed`
    const { incident } = await incidentOf(wan, { pool: 'consul-wan' })
    expect(incident.members.map(({ name }) => name)).toEqual(['alder.north', 'elm.north'])
  })
})

describe('a host is matched to its member', () => {
  const membersIn = async (texts, corrections?) =>
    (await incidentOf(texts, corrections)).incident.members.map(({ name }) => name)
  const bare = (...messages) => messages.map((message) => `2025/04/08 14:10:13 [INFO] ${message}`).join('\n')
  const refutes = (from) => `memberlist: Refuting a suspect message (from: ${from})`
  const CONTAINERS = [
    [0, 'c1', suspect('x')],
    [1, 'c2', refutes('y')],
  ]

  test.each([
    ["its file's name", { 'x.log.1': bare(suspect('y')), 'consul-y.txt': bare(suspect('x')) }, ['x', 'y']],
    [
      'its address',
      serf([0, 'x', failed('y')], [1, 'ip-192-0-2-1', suspect('x')]),
      ['x', 'ip-192-0-2-1 (y)'],
    ],
    [
      'the local end of a connection',
      serf(
        [0, 'x', joined('y')],
        [1, 'c1', 'memberlist: Failed fallback ping: read tcp 192.0.2.1:5->192.0.2.9:7: EOF'],
      ),
      ['c1 (y)', 'x'],
    ],
    [
      "Swarm's statistics",
      serf(
        [0, 'dock1', 'NetworkDB stats dock1(ab12) - netID:n'],
        [1, 'dock1', suspect('x')],
        [99, 'x', suspect('ab12')],
      ),
      ['dock1 (ab12)', 'x'],
    ],
    [
      "Alertmanager's first join",
      serf(
        [0, 'am-0', 'Starting Alertmanager'],
        [1, 'am-0', 'NotifyJoin node=01A'],
        [2, 'am-0', 'NotifyJoin node=01B'],
      ),
      ['am-0 (01A)', '01B'],
    ],
    [
      "Redis's node name",
      serf([0, 'r1', 'Marking node f2 (r2) as failing'], [9, 'r2', 'Clear FAIL state for node f1 (r1):']),
      ['r1 (f1)', 'r2 (f2)'],
    ],
    [
      "Cassandra's host name, whichever way the address is written",
      serf(
        [0, 'db1', 'InetAddress db2/192.0.2.2:7000 is now DOWN'],
        [1, 'db1', 'InetAddress /192.0.2.2 is now UP'],
        [2, 'db2', 'Announcing shutdown'],
      ),
      ['192.0.2.2:7000', 'db1'],
    ],
    [
      'the name that it disputes',
      bare(
        'memberlist: Conflicting address for x. Mine: 1',
        'serf: Node name conflicts with another node at 2',
      ),
      ['x'],
    ],
    ['its folder', { 'x/consul.log': bare(suspect('y')), 'y/consul.log': bare(suspect('x')) }, ['x', 'y']],
    ['the one suspicion that fits a refutation', serf(...CONTAINERS), ['c2 (x)', 'c1 (y)']],
  ])('by %s', async (_, texts, expected) => {
    expect(await membersIn(texts)).toEqual(expected)
  })

  test.each([
    ['it accuses the member of its file name', { 'x.log': bare(suspect('x')) }, ['x', 'x.log']],
    [
      'members share its address',
      serf([0, '192.0.2.1', joined('x')], [0, '192.0.2.1', joined('y')]),
      ['x', 'y', '192.0.2.1'],
    ],
    ['two suspicions fit', serf(...CONTAINERS, [0, 'c1', suspect('z')]), ['x', 'y', 'z', 'c1', 'c2']],
    ['it suspects that member too', serf(...CONTAINERS, [60, 'c2', suspect('x')]), ['x', 'y', 'c1', 'c2']],
    [
      'the suspicion is long past',
      serf([0, 'c1', suspect('x')], [60, 'c2', refutes('y')]),
      ['x', 'y', 'c1', 'c2'],
    ],
  ])('but not if %s', async (_, texts, expected) => {
    expect(await membersIn(texts)).toEqual(expected)
  })

  test('unless the user says otherwise', async () => {
    const answered = (name) => membersIn(serf(...CONTAINERS), { writers: new Map([['c1', name]]) })
    expect(await answered('')).toEqual(['c2 (x)', 'y', 'c1'])
    expect(await answered('x')).toEqual(['x', 'y', 'c2'])
  })
})

test.each(sampleNames)('anonymised, %s has the same findings and none of its words', async (name) => {
  const { incident } = await incidentOf(sample(name))
  const anonymous = anonymize(incident)
  expect(diagnose(anonymous).findings).toEqual(diagnose(incident).findings)
  for (const member of incident.members) expect(JSON.stringify(anonymous)).not.toContain(member.name)
  expect(JSON.stringify(anonymous)).not.toMatch(/"line"|\d+\.\d+\.\d+/)
})

describe('a scenario has the system, size and fault of its finding', () => {
  test.each([
    [
      'a split',
      SPLIT,
      { protocol: 'swim', nodes: 6, actions: [{ kind: 'partition', members: '0,1', forTicks: 1000 }] },
    ],
    [
      'blocked UDP',
      sample('consul-udp-blocked'),
      { nodes: 5, actions: [{ kind: 'partition', members: '4', transport: 'datagrams' }] },
    ],
    ['blocked TCP', sample('serf-tcp-blocked'), { actions: [{ kind: 'partition', transport: 'streams' }] }],
    [
      'a pause',
      sample('cassandra-pause'),
      { protocol: 'phi', params: { form: 'cassandra' }, actions: [{ kind: 'freeze', forTicks: 2170 }] },
      'paused',
    ],
    ['a crash', serf([0, 'a', failed('x')]), { actions: [{ kind: 'kill', node: 0 }] }],
    ['a suspicion alone', serf([0, 'a', suspect('x')]), { actions: [{ kind: 'freeze', forTicks: 80 }] }],
    [
      'a leave',
      serf([0, 'a', 'serf: EventMemberLeave: x 192.0.2.1']),
      { actions: [{ kind: 'leave', node: 0 }] },
    ],
    [
      'a restart',
      serf([0, 'a', failed('x')], [9, 'x', joined('x')]),
      { actions: [{ kind: 'kill' }, { kind: 'restart' }] },
    ],
    ['an outage', sample('valkey-logfmt'), { protocol: 'redis', nodes: 4, actions: [{ kind: 'freeze' }] }],
    ['a conflict', sample('loki-logfmt'), { protocol: 'swim', actions: [{ kind: 'conflict' }] }, 'conflict'],
  ])('%s', async (_, text, expected, kind = undefined) => {
    const { incident } = await incidentOf(text)
    const finding = diagnose(incident).findings.find((one) => one.kind === (kind ?? one.kind))
    // The page offers the other findings' outages as rows.
    const hypothesis = SHOWN_KINDS.includes(finding.kind) ? finding : hypothesisFor(finding.outages[0])
    expect(scenarioFor(incident, hypothesis, LOCAL_REGISTRY)).toMatchObject(expected)
  })

  test.each([
    [
      'Serf',
      serf([0, 'a', suspect('x')], ...['a', 'b', 'c', 'd'].map((host) => [4, host, failed('x')]), [
        4.5,
        'a',
        joined('x'),
      ]),
    ],
    [
      'Serf without suspicions',
      serf(...['a', 'b', 'c', 'd'].map((host) => [4, host, failed('x')]), [4.5, 'a', joined('x')]),
    ],
    [
      'Redis',
      serf(...['a', 'b', 'c', 'd'].map((host) => [0, host, 'Marking node x as failing']), [
        1,
        'a',
        'Clear FAIL state for node x:',
      ]),
    ],
  ])('and a member that %s declares dead for a moment dies in it too', async (_, text) => {
    const { incident } = await incidentOf(text)
    const [outage] = diagnose(incident).outages
    const scenario = scenarioFor(incident, hypothesisFor(outage), LOCAL_REGISTRY)
    const [{ at, forTicks, node }] = scenario.actions
    const trace = traceOf(
      scenario,
      play(scenario, Math.ceil((at + forTicks) / scenario.params.ticksPerRound)),
    )
    const frame = trace.firstFrame()
    trace.seek(frame, at + forTicks)
    const observer = (node + 1) % frame.nodes
    expect(frame.beliefs[observer * frame.nodes + node]).toBe(DEAD)
  })

  test('unless the simulator has no such fault', async () => {
    const { incident } = await incidentOf(
      serf([0, 'a', 'memberlist: Decrypt packet failed: No installed keys could decrypt the message']),
    )
    expect(scenarioFor(incident, diagnose(incident).findings[0], LOCAL_REGISTRY)).toBeNull()
  })
})

describe('a crash is not ruled out', () => {
  const findingsFor = async (...rows) => diagnose((await incidentOf(serf(...rows))).incident).findings

  test.each([
    [0.5, true],
    [40, false],
  ])('by its own line %d s into an outage that is declared at 25 s: %s', async (second, mayHaveCrashed) => {
    const [finding] = await findingsFor(
      ...['a', 'b', 'c'].map((host) => [0, host, suspect('x')]),
      [second, 'x', suspect('c')],
      [25, 'a', failed('x')],
    )
    expect(finding.outcome).toBe('running')
    expect(finding.causes.includes('crash')).toBe(mayHaveCrashed)
  })

  test.each([100, 180, 3600])('by a recovery before the member fails for good at %i s', async (second) => {
    const findings = await findingsFor(
      [0, 'a', failed('x')],
      [60, 'a', joined('x')],
      [second, 'a', failed('x')],
    )
    expect(findings.at(-1)).toMatchObject({ outcome: 'silent', causes: expect.arrayContaining(['crash']) })
  })
})
