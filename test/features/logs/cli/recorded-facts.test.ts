/** The `logs` command states what the lines record, and no more. The results are model-labelled. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { cli } from '../../../support/cli.ts'

async function read(name, edit = (text) => text) {
  const stdin = edit(readFileSync(new URL(`./recorded-facts/${name}.log`, import.meta.url), 'utf8'))
  const report = JSON.parse((await cli('logs - --json', { stdin })).stdout)
  const rows = report.outages.map(({ member, ending }) => `${member} ${ending}`)
  // Without the quoted log lines.
  const text = (await cli('logs -', { stdin })).stdout.replace(/^ {5}.*/gm, '')
  return { ...report, rows, text }
}

test('a host that logs two failures in a row is not blamed for them', async () => {
  const { rows, findings, text } = await read('healthy-witness')
  expect(rows).toEqual(['web2 came-back', 'web3 came-back'])
  expect(findings.flatMap(({ members }) => members)).toEqual(['web2', 'web3'])
  expect(text.match(/No cause was recognised/g)).toHaveLength(1)
  expect(text).toContain('Add the full log of web2 and web3')
  expect(text).not.toMatch(/accuses|Possible causes|^1\./m)
})

test('a starting Cassandra node does not show that its peers restarted', async () => {
  const peers = ['10.0.0.2 came-back', '10.0.0.3 came-back']
  expect((await read('cassandra-writer-restarts')).rows).toEqual([...peers, '10.0.0.1 restarted'])
  const filtered = await read('cassandra-writer-restarts', (text) => text.replace(/.*Messaging.*\n/, ''))
  expect(filtered.rows.slice(0, 2)).toEqual(peers)
})

const gossiper = (time, message, pid = 100) => `Mar 04 ${time} db1 cassandra[${pid}]: INFO ${message}`
const restarted = (peer, pid?) => gossiper('10:04:05', `Node /${peer} has restarted, now UP`, pid)

test.each([
  ['a running node', [restarted('x')], 'restarted'],
  ['a node with a new process id', [restarted('x', 777)], 'came-back'],
  [
    'a node that has logged its version',
    [gossiper('10:04:00', 'Cassandra version: 4.1'), restarted('x')],
    'came-back',
  ],
  ['a node that reports several peers at once', [restarted('x'), restarted('y')], 'came-back'],
  ['the same in the other order', [restarted('y'), restarted('x')], 'came-back'],
])('a report of a restart from %s', async (_, lines, ending) => {
  const { outages } = await reportOf([gossiper('10:00:00', 'InetAddress /x is now DOWN'), ...lines])
  expect(outages).toMatchObject([{ member: 'x', ending }])
})

test('peers that restart together, long after the writer did, both restarted', async () => {
  const endings = async (edit?) =>
    (await read('cassandra-two-restarts', edit)).outages.map(({ ending }) => ending)
  const banner = (time) =>
    `INFO  [main] 2025-06-11 ${time},000 StorageService.java:790 - Cassandra version: 4.1.5\n`
  const withoutBanner = (text) => text.replace(banner('07:00:00'), '')
  expect(await endings()).toEqual(['restarted', 'restarted'])
  expect((await read('cassandra-two-restarts')).text).not.toContain('No cause was recognised')
  expect(await endings((text) => withoutBanner(text) + banner('18:00:00'))).toEqual([
    'restarted',
    'restarted',
  ])

  const doubted = ['came-back', 'came-back']
  expect(await endings(withoutBanner), 'a filter may hide the writer’s start').toEqual(doubted)
  const justStarted = (text) => text.replace(/^.*14:07:30,000/m, (line) => banner('14:07:00') + line)
  expect(await endings(justStarted)).toEqual(doubted)
})

test('a log that begins with reports of several restarts may have lost its writer’s start', async () => {
  const { outages } = await reportOf([
    gossiper('10:04:00', 'InetAddress /x is now DOWN'),
    ...[restarted('x'), restarted('y')],
    gossiper('18:00:00', 'Cassandra version: 4.1'),
  ])
  expect(outages).toMatchObject([{ member: 'x', ending: 'came-back' }])
})

test.each([
  ['as it was logged', (text) => text, '10.0.0.12'],
  ['without a host name', (text) => text.replaceAll('alder', ''), '10.0.0.12'],
  ['with a port', (text) => text.replaceAll('0.12 ', '0.12:7000 '), '10.0.0.12:7000'],
  ['with an earlier report of the pause', (text) => text.replace('49,272', '48,300'), '10.0.0.12'],
])('gossip that is switched off and on is one planned outage, %s', async (_, edit, member) => {
  const { outages, facts, findings, text } = await read('cassandra-gossip-off', edit)
  expect(outages).toMatchObject([{ member, isPlanned: true, ending: 'came-back', durationMs: 640_539 }])
  expect(text).toContain('1 member in the lines used')
  expect(text).toContain('10 min 41 s')
  expect(JSON.stringify([facts, findings])).not.toMatch(/"kind":"pause|paused/)
})

test('a peer’s report is no restart if the member only switched its gossip on', async () => {
  const peer = ['InetAddress /10.0.0.12 is now DOWN', 'Node /10.0.0.12 has restarted, now UP']
    .map((message, at) => `INFO  2024-05-06 ${['09:10:08', '09:20:49'][at]},300 - ${message}\n`)
    .join('')
  const withPeer = await read('cassandra-gossip-off', (text) => `alder:\n${text}birch:\n${peer}`)
  expect(withPeer.rows).toEqual(['10.0.0.12 came-back'])
  expect((await read('cassandra-gossip-off', () => peer)).rows).toEqual(['10.0.0.12 restarted'])
})

test('each time that gossip is switched off is an outage, which ends only if it is switched on', async () => {
  const again = (text) => text + text.split('\n').slice(0, 3).join('\n').replaceAll(' 09:', ' 11:')
  expect((await read('cassandra-gossip-off', again)).rows).toEqual(['10.0.0.12 came-back', '10.0.0.12 left'])
})

test.each([
  ['later', [gossiper('10:00:05', 'Node /x state jump to shutdown')]],
  [
    'at the same time',
    ['x', 'y'].map((node) => gossiper('10:00:00', `Node /${node} state jump to shutdown`)),
  ],
  [
    'and is marked down',
    [
      gossiper('10:00:00', 'InetAddress /x is now DOWN'),
      gossiper('10:00:00', 'Node /x state jump to shutdown'),
    ],
  ],
])('a writer that shuts down is not taken for a peer that does so %s', async (_, lines) => {
  const { outages } = await reportOf([gossiper('10:00:00', 'Announcing shutdown'), ...lines])
  expect(outages.map(({ member }) => member)).toEqual(expect.arrayContaining(['db1', 'x']))
})

test('a refuted death is no restart', async () => {
  const { rows, text } = await read('false-restart')
  expect(rows.join()).toContain('app7')
  expect(text).toMatch(/app7 .* refuted, came back/)
  expect(text).not.toMatch(/restart|crash/)
})

test('the summary does not claim the cluster’s size, nor two suspicions the time between them', async () => {
  const suspicion = (time) =>
    `2025/03/04 ${time} [INFO] memberlist: Suspect web2 has failed, no acks received`
  const { stdout } = await cli('logs -', {
    stdin: `web1:\n${suspicion('10:00:00')}\n${suspicion('10:00:29')}`,
  })
  expect(stdout).toContain('2 members in the lines used')
  expect(stdout).toMatch(/web2 +10:00:00 +not known +suspect/)
})

test('a reaped member was never seen back', async () => {
  const { outages, text } = await read('reaped')
  expect(outages).toMatchObject([{ end: null, durationMs: null, removed: '2025-03-04T12:11:21.000Z' }])
  expect(text).toMatch(/edge1 +12:10:09 +never seen back .* removed at 12:11:21/)
})

test('a Redis cluster is down until its state is ok again', async () => {
  expect((await read('redis-cluster-down')).text).toMatch(/down for 7 min 30 s\n.* ok again at 10:07:30/)
  const cut = await read('redis-cluster-down', (text) => text.split('\n')[0])
  expect(cut.text).toContain('No line shows when that ended.')
})

const redis = (host, second, message) => `${host} | 1:M 04 Mar 2025 10:00:${second}.000 * ${message}`
const state = (host, second, name) => redis(host, second, `Cluster state changed: ${name}`)
const reportOf = async (lines) => JSON.parse((await cli('logs - --json', { stdin: lines.join('\n') })).stdout)

test('a downtime that several Redis nodes log is shown once', async () => {
  const { facts } = await reportOf([
    ...[state('a', 10, 'fail'), state('b', 11, 'fail'), state('a', 20, 'ok'), state('b', 23, 'ok')],
    ...[state('a', 40, 'fail'), state('b', 41, 'fail'), state('a', 45, 'ok')],
  ])
  expect(facts.map(({ title, text }) => `${title}. ${text}`.replaceAll('\u00a0', ' '))).toEqual([
    'a and b reported the cluster down for up to 13 s. The cluster state changed to fail at 10:00:10, and was ok again at 10:00:23.',
    'a and b reported the cluster down at 10:00:40. No line shows when that ended for b. Otherwise it lasted up to 5 s, until 10:00:45.',
  ])
})

test('a Redis log that only has the cluster ok gets the note that nothing changed, as in 1.0.0', async () => {
  expect(await reportOf([state('a', 10, 'ok')])).toMatchObject({
    events: [],
    facts: [],
    note: expect.any(String),
  })
})

const serf = (second, message) => `2025/03/04 10:00:${second} [INFO] ${message}`
const suspect = (second, name) => serf(second, `memberlist: Suspect ${name} has failed, no acks received`)
const member = (second, change, name) => serf(second, `serf: EventMember${change}: ${name} 192.0.2.1`)
const textOf = async (lines) => (await cli('logs -', { stdin: lines.join('\n') })).stdout

test('a row of several outages has no length if one of them has no end', async () => {
  const lost = ['x', 'y', 'z'].map((name) => suspect(10, name))
  expect(await textOf([...lost, member(50, 'Join', 'x')])).toMatch(/3 members +10:00:10 +not all known/)
  const failed = ['x', 'y', 'z'].map((name) => member(10, 'Failed', name))
  expect(await textOf(failed)).toMatch(/3 members +10:00:10 +to the end/)
  const reaped = [...failed, member(15, 'Join', 'x'), member(15, 'Join', 'y'), member(50, 'Reap', 'z')]
  expect(await textOf(reaped)).toMatch(/3 members +10:00:10 +not all known/)
})

test('an unknown writer is not counted as another member', async () => {
  const text = await textOf([
    suspect(10, 'x'),
    suspect(10, 'y'),
    serf(11, 'memberlist: Refuting a suspect message'),
  ])
  expect(text).toMatch(/\n {2}3 outages /)
  expect(text).toContain('loss of contact with x and y.')
})

test('a suspicion after the verdict is no UDP failure, and a forced leave is not the member’s own', async () => {
  const text = await textOf([member(10, 'Failed', 'x'), suspect(11, 'x'), member(50, 'Leave (forced)', 'x')])
  expect(text).not.toContain('UDP')
  expect(text).toMatch(/never seen back .* marked as left at 10:00:50/)
})

test('members that were lost together and never seen back may have crashed or been paused', async () => {
  for (const lost of [(name) => suspect(10, name), (name) => member(10, 'Failed', name)])
    expect((await reportOf(['x', 'y', 'z'].map(lost))).findings).toMatchObject([
      { kind: 'lost-together', causes: expect.arrayContaining(['crash', 'pause', 'partition']) },
    ])
})

test('a Redis id that is cut off is not another member', async () => {
  const [a, b] = ['a', 'b'].map((digit) => digit.repeat(40))
  const lines = [b, 'bbbbb'].map((id) => redis('r', 10, `FAIL message received from ${a} about ${id}`))
  const { stderr, code } = await cli('logs -', { stdin: lines.join('\n') })
  expect([code, stderr]).toEqual([2, expect.stringMatching(/Line 2 .* cut off/)])
})

test('a failover is shown beside the outage', async () => {
  const { outages, facts } = await read('redis-failover')
  expect(outages).toMatchObject([{ durationMs: 695_200 }])
  expect(facts).toMatchObject([
    { title: expect.stringContaining('took over as master') },
    { title: expect.stringMatching(/down for (0\.7\ss|700\sms)/) },
  ])
})

test('single failed pings are shown', async () => {
  const { text } = await read('udp-once')
  expect(text).toContain('UDP pings to app1, app2, app3, and app4 failed')
  expect(text).toContain('app3 answered over TCP but not UDP')
})

test('a suspicion just after a return is an outage of its own', async () => {
  expect((await read('relapse')).outages).toMatchObject([
    { ending: 'came-back' },
    { start: '2025-03-04T21:55:00.000Z', worst: 'suspect', end: null },
  ])
})
