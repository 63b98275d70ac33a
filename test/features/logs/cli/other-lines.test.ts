/** `logs` quotes what it does not understand, and claims no more than it knows. The results are model-labelled. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

const input = (name) => readFileSync(new URL(`./other-lines/${name}`, import.meta.url), 'utf8')
const textOf = async (stdin) => (await cli('logs -', { stdin })).stdout
const reportOf = async (stdin) => JSON.parse((await cli('logs - --json', { stdin })).stdout)

test.each([
  ['gc.log', ['ConcurrentMarkSweep GC in 8300ms']],
  ['stall.log', ['Fail to send EchoMessage', 'Reactor stalled for 12300 ms']],
  ['down-reason.log', ['I am part of a minority partition']],
  ['election.log', ['Starting a failover election', 'Failover attempt expired']],
])('the telling lines of %s are quoted once, and not interpreted', async (name, lines) => {
  const text = await textOf(input(name))
  const json = JSON.stringify(await reportOf(input(name)))
  for (const line of lines) {
    expect(text.split(line)).toHaveLength(2)
    expect(json).toContain(line)
  }
  expect(text.replace(/^ {5}.*/gm, '')).not.toMatch(/partition|garbage|stall|election|do not show|too high/)
})

test('a cluster that is down has quotes without an outage', async () => {
  const { outages, facts } = await reportOf(input('down-reason.log').replace(/.*\n/, ''))
  expect(outages).toEqual([])
  expect(facts).toMatchObject([{ otherLines: [{ line: 2, count: 1 }] }])
})

test('members that fail in the same minute each get their own line', async () => {
  const line = (host, text) => `${host} | 2025/02/11 09:00:10 [INFO] ${text}\n`
  const log = ['db2', 'db3'].map(
    (host) => line(host, 'disk is slow') + line('db1', `serf: EventMemberFailed: ${host}`),
  )
  expect(await textOf(log.join(''))).toMatch(/\(db2\):\n.*db2 .*slow.*\n\n.*\(db3\):\n.*db3 .*slow/)
})

test('a quote has no control characters', async () => {
  expect(await textOf(input('stall.log').replace('Reactor ', 'Reactor\b'))).toContain('Reactor stalled')
})

test('a member that refutes under its own name is no second member', async () => {
  const log = input('phantom.log')
  expect((await reportOf(log)).outages).toMatchObject([{ member: 'cedar' }])
  expect((await reportOf(log.replace('from: cedar', 'from: alder'))).outages).toHaveLength(2)
  const mutual = log.replace('EventMemberUpdate', 'EventMemberFailed')
  expect((await reportOf(mutual)).outages.map(({ member }) => member)).toContain('a host in standard input')
})

test('a time during which the process logged is no pause', async () => {
  const log = input('false-pause.log')
  expect(await textOf(log)).toContain('paused for 11.2 s')
  expect(await textOf(log)).not.toContain('190.5')
  for (const first of ['', '2025-02-11 08:05:00,100 kernel: eth0 is up'])
    expect(await textOf(log.replace(/.*/, first))).toContain('paused for 190.5 s')
})

test('a cluster’s downtime agrees with its printed times', async () => {
  expect(await textOf(input('down-time.log'))).toMatch(
    / 30 s\n.*fail at 13:00:00, and was ok again at 13:00:30/,
  )
})

test('a forced leave is shown although the member came back', async () => {
  expect(await textOf(input('forced.log'))).toMatch(/50 min .* marked as left at 14:00:13, then came back/)
  expect((await reportOf(input('forced.log'))).outages).toMatchObject([
    { durationMs: 3_000_000, removed: '2025-02-11T14:00:13.000Z', ending: 'came-back' },
  ])
})

test.each(['log-as-config.log', 'phantom.log', 'gc.log', 'election.log'])(
  'advise refuses %s',
  async (name) => {
    const { code, stderr } = await cli('advise - --nodes 4', { stdin: input(name) })
    expect(code).toBe(2)
    expect(stderr).toContain('gossip-playground logs')
  },
)

slowTest('advice for a nested block goes inside its wrapper', async () => {
  const { stdout } = await cli('advise - --nodes 4 --trials 2 --jobs 1 --json', {
    stdin: input('wrapped.conf'),
  })
  expect(JSON.parse(stdout).configuration).toMatch(
    /^orders-cluster \{\n {2}pekko.cluster.failure-detector \{/,
  )
  expect(readConfig(input('wrapped.conf').replace(/failure-detector.*/, '')).wrapper).toBe('orders-cluster')
})

test('settings in two places are not read as one block', () => {
  const nested = input('wrapped.conf')
  const top = 'pekko.cluster.failure-detector.acceptable-heartbeat-pause = 9 s\n'
  const sibling = 'billing.pekko.cluster.failure-detector.threshold = 12\n'
  for (const text of [nested + top, top + nested])
    expect(readConfig(text).errors).toMatchObject([{ code: 'conflict' }])
  expect(readConfig(sibling + nested).errors).toMatchObject([{ code: 'two-clusters' }])
  expect(readConfig(sibling.replace('billing.', '') + nested)).toMatchObject({
    errors: [],
    systems: [{ found: [{ value: 12 }, { value: 3000 }] }],
    warnings: [{ code: 'outside', wrapper: 'orders-cluster' }],
  })
})

test.each([
  [`billing = \${common} {\n  SETTING\n}`, 'billing'],
  [`billing: \${common} \${?local} { SETTING }`, 'billing'],
  ['"eu.billing".SETTING', '"eu.billing"'],
  ['apps { "billing:eu" { SETTING } }', 'apps."billing:eu"'],
  ['"billing" { SETTING }', 'billing'],
  ['name = "eu.billing"\neu.billing.SETTING', 'eu.billing'],
  ['roles { "eu.billing" { size = 1 } }\neu { billing.SETTING }', 'eu.billing'],
])('the advice for %j goes inside %s', (text, wrapper) => {
  const read = (setting) => readConfig(text.replace('SETTING', `pekko.cluster.${setting}`))
  expect(read('failure-detector.threshold = 12')).toMatchObject({
    wrapper,
    systems: [{ found: [{ value: 12 }] }],
  })
  expect(read('min-nr-of-members = 3').wrapper).toBe(wrapper)
})

test.each([
  '{ "eu.billing": { "pekko": { "cluster": { "failure-detector": { "threshold": 12 } } } } }',
  '"eu.billing": { pekko.cluster.failure-detector.threshold: 12 }',
  'name: shop\n"eu.billing": {\n  pekko.cluster.failure-detector.threshold: 12\n}',
  'data:\n  app.conf: |\n    "eu.billing".pekko.cluster.failure-detector.threshold = 12\n',
])('the wrapper keeps its quotes in %j', (text) => {
  expect(readConfig(text).wrapper).toBe('"eu.billing"')
})

test.each(['akka', 'pekko'])('a nested %s block is recognised only if it has a cluster', (id) => {
  expect(readConfig(`kamon.instrumentation.${id} { enabled = no }`).errors).toEqual([
    { code: 'unknown-system' },
  ])
  expect(readConfig(`orders.${id} {\n  loglevel = INFO\n  cluster.min-nr-of-members = 3\n}`)).toMatchObject({
    wrapper: 'orders',
    systems: [{ system: { id } }],
  })
})

const consul = (clock, message) => `2025-06-03T${clock}.000Z [INFO] agent: ${message}\n`
const WEB7_AWAY = [
  'srv1:\n',
  consul('08:00:00', 'serf: EventMemberFailed: web7 192.0.2.7'),
  consul('08:00:30', 'serf: EventMemberJoin: web7 192.0.2.7'),
].join('')

test.each([
  ['srv2:', 'web7', 'srv2'],
  ['srv2:', 'web8', 'srv2'],
  ['and on a third machine:', 'web7', 'a host in standard input'],
])('the host under %j that sees %s join is not taken for its accuser', async (heading, joined, writer) => {
  const lines =
    consul('08:00:30', `serf: EventMemberJoin: ${joined} 192.0.2.7`) +
    consul('08:00:31', 'memberlist: Refuting a suspect message (from: web7)')
  expect((await reportOf(`${WEB7_AWAY}\n${heading}\n${lines}`)).outages).toMatchObject([
    { member: 'web7', ending: 'came-back' },
    { member: writer, ending: 'refuted' },
  ])
})

test.each(['client:', 'Server:'])('the role in %j does not become a member', async (heading) => {
  const lines =
    consul('08:00:30', 'serf: EventMemberJoin: srv1 192.0.2.1') +
    consul('08:00:30', 'memberlist: Refuting a suspect message (from: web7)')
  expect((await reportOf(`${WEB7_AWAY}\n${heading}\n${lines}`)).outages).toMatchObject([{ member: 'web7' }])
})

test.each([
  ['Later:', 1],
  ['稍后：', 1],
  ['另一台机器 later:', 2],
  ['--- 另一台机器 snip ---', 2],
  ['and then a bit later:', 1],
  ['--- 30 seconds later ---', 1],
  ['and later on the leader:', 2],
  ['another node, a bit later:', 2],
])('a remark ends a heading unless it only says that time passed: %s', async (remark, outages) => {
  const before = consul('07:59:58', 'slow disk')
  const after = consul('08:00:29', 'memberlist: Refuting a suspect message (from: srv1)')
  expect((await reportOf(`${WEB7_AWAY}web7:\n${before}${remark}\n${after}`)).outages).toHaveLength(outages)
})

test.each([
  ['08:00:29', 'srv1', '1 to 2'],
  ['08:05:00', 'srv1', '2'],
  ['08:00:29', 'web7', '2'],
])('an unknown host’s refutation at %s, of %s, gives %s outages', async (time, accuser, count) => {
  const refutation = consul(time, `memberlist: Refuting a suspect message (from: ${accuser})`)
  const log = `${WEB7_AWAY}\nand on another machine:\n${refutation}`
  expect(await textOf(log)).toContain(`Outages:  ${count} (`)
  const marks = (await reportOf(log)).outages.map(({ mayBeDuplicate }) => mayBeDuplicate)
  expect(marks).toEqual([undefined, count === '1 to 2' ? true : undefined])
})

const cassandra = (clock, message) =>
  `INFO  [GossipStage:1] 2025-06-03 ${clock},000 Gossiper.java:1 - ${message}\n`

test.each([
  ['09:00:12', true],
  ['15:00:00', false],
  [null, false],
])('an observer’s short pause explains a peer’s outage until %s: %s', async (back, isExplained) => {
  const log = [
    cassandra('09:00:00', 'Not marking nodes down due to local pause of 6000000000ns > 5000000000ns'),
    cassandra('09:00:10', 'InetAddress /192.0.2.2 is now DOWN'),
    back ? cassandra(back, 'InetAddress /192.0.2.2 is now UP') : '',
  ].join('')
  const { findings } = await reportOf(log)
  expect(findings.find(({ kind }) => kind === 'paused').outages).toEqual(isExplained ? [0] : [])
  expect((await textOf(log)).includes('No cause was recognised')).toBe(!isExplained)
})

test('ScyllaDB’s pause is read in milliseconds', async () => {
  const message = 'Not marking nodes down due to local pause of 7200 > 5000 (milliseconds)'
  const log = `Jun  3 09:00:00 db1 scylla[7]:  [shard 0] failure_detector - ${message}`
  expect(await textOf(log)).toContain('paused for 7.2 s')
})

test.each(['Cluster state changed: fail', `Marking node ${'a'.repeat(40)} as failing (quorum reached).`])(
  'while "%s" has no end, the next ten minutes are quoted',
  async (message) => {
    const redis = (clock, text) => `1:S 03 Jun 2025 ${clock}.000 # ${text}\n`
    const text = await textOf(
      redis('13:00:00', message) + redis('13:05:00', 'Unable to fail over') + redis('14:00:00', 'Disk full'),
    )
    expect(text).toContain('Unable to fail over')
    expect(text).not.toContain('Disk full')
  },
)
