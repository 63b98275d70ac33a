import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { anonymize, buildIncident } from '../../../../src/features/logs/incident.ts'
import { writeIncident } from '../../../../src/features/logs/incident-file.ts'
import { cli } from '../../../support/cli.ts'
import { expectedOf, logsOf, SAMPLES, sample, sampleNames } from '../support.ts'

const pathOf = (name) => fileURLToPath(new URL(`${name}.log`, SAMPLES))

test.each(sampleNames)('--json prints the events of %s', async (name) => {
  const { stdout, code } = await cli(['logs', pathOf(name), '--json'])
  expect([code, JSON.parse(stdout).events]).toEqual([0, expectedOf(name)])
})

test('prints the summary, and each finding with its lines', async () => {
  const { stdout } = await cli('logs -', { stdin: gzipSync(sample('consul-compose-half-cut')) })
  expect(stdout).toContain('Hosts:    agent_1, agent_2, and agent_3')
  expect(stdout).toContain('The logs suggest that agent_1 is 67f4af358a5f and agent_3 is 686724df7084.')
  expect(stdout).toContain('Lines:    8 used, 0 ignored')
  expect(stdout).toMatch(/1\. TCP connections failed\n.* Logged by agent_3 .*\n +standard input:5: agent_3/)
})

test('a flap is not blamed on UDP in a system that uses none', async () => {
  const stdin = [0, 1, 2].map((minute) => `INFO  14:1${minute}:00,000 InetAddress /a is now DOWN`).join('\n')
  const { stdout } = await cli('logs -', { stdin })
  expect(stdout).toMatch(/No cause was recognised for the loss of contact with a/)
  expect(stdout).not.toContain('UDP')
})

test('applies --pool, --writer and --offset', async () => {
  const { stdout } = await cli([
    'logs',
    pathOf('consul-syslog-two-pools'),
    '--json',
    '--pool=consul-wan',
    '--writer=alder=a.north',
    '--offset=alder=-1.5s',
  ])
  expect(JSON.parse(stdout).events).toEqual([
    { time: '2025-04-08T14:09:59.500Z', observer: 'a.north', subject: 'elm.north', becomes: 'suspect' },
  ])
})

test('a file goes by its base name, with as many folders as tell it from the others', async () => {
  const path = pathOf('consul-old-restart')
  expect((await cli(['logs', path])).stdout).toMatch(/dead +consul-old-restart.log +came back/)
  const named = await cli(['logs', path, '--writer', 'consul-old-restart.log=alder'])
  expect(named.stdout).toMatch(/dead +alder +came back/)

  const folder = mkdtempSync(join(tmpdir(), 'logs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const paths = ['east', 'west'].map((host) => {
    mkdirSync(join(folder, host))
    writeFileSync(join(folder, host, 'a.log'), sample('consul-old-restart'))
    return join(folder, host, 'a.log')
  })
  expect((await cli(['logs', ...paths, '--offset=a.log=1s'])).stderr).toContain(
    `a.log could mean several hosts. Name one of them: ${join('east', 'a')} and ${join('west', 'a')}.`,
  )
  const { stdout } = await cli(['logs', ...paths, `--writer=${join('west', 'a.log')}=alder`])
  expect(stdout).toContain(` ${join('east', 'a.log')} and alder `)
})

test('a saved incident is named as one, with or without its lines', async () => {
  const { incident } = buildIncident(await logsOf(sample('consul-compose-half-cut')))
  for (const saved of [incident, anonymize(incident)]) {
    const text = writeIncident(saved)
    expect(await cli('logs -', { stdin: text.ok ? text.value : '' })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('standard input is an incident, saved from logs'),
    })
  }
})

test('a member that only logs Serf’s event is not called an accuser', async () => {
  const { stdout } = await cli(['logs', pathOf('consul-json-kubectl')])
  expect(stdout).toMatch(/consul-server-2 .* dead +consul-server-0 and consul-server-1 /)
  const { findings } = JSON.parse((await cli(['logs', pathOf('consul-json-kubectl'), '--json'])).stdout)
  expect(findings).toMatchObject([{ hearsay: ['consul-server-1'] }])
})

test.each([
  ['consul-json-kubectl', [], '3 members', false],
  ['consul-compose-half-cut', [], '3 to 4 members', true],
  ['consul-compose-half-cut', ['--writer=agent_2=fb3d80f252c7'], '3 members', false],
])('counts the members of %s %j as the page does', async (name, options, count, hasDoubt) => {
  const { stdout } = await cli(['logs', pathOf(name), ...options])
  expect(stdout).toContain(`Consul, ${count} in the lines used\n`)
  expect(stdout.includes('may be among the other members')).toBe(hasDoubt)
})

test('a known system without membership lines is no error, and its log level is named', async () => {
  const stdin = '1:M 08 Apr 2025 14:10:13.000 * Ready to accept connections'
  expect(await cli('logs -', { stdin })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('loglevel notice'),
  })
  expect(JSON.parse((await cli('logs - --json', { stdin })).stdout)).toMatchObject({
    events: [],
    findings: [],
  })
})

test.each([
  [['no-such.log'], 'Cannot read no-such.log: no such file'],
  [['-'], 'No line about membership was recognised. Alertmanager logs it at level debug'],
  [[pathOf('dockerd-swarm'), '--offset=dock1=3'], '--offset needs a time with its unit'],
  [[pathOf('dockerd-swarm'), '--offset=dock2=3s'], 'No host is called dock2. The logs have dock1.'],
  [[pathOf('dockerd-swarm'), '--pool=nomad'], 'The logs have no pool nomad, only swarm.'],
])('refuses %s', async (args, message) => {
  expect(await cli(['logs', ...args])).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})

test('log text cannot control the terminal', async () => {
  const line =
    '2025/01/28 08:00:12 [ERR] memberlist: Conflicting address for a\x07\x1b]0;title\x07\x9b2J. Mine: 1'
  const { stdout } = await cli('logs -', { stdin: line })
  expect(stdout).toContain('is in dispute')
  expect(stdout).not.toMatch(/(?!\n)\p{Cc}/u)
})
