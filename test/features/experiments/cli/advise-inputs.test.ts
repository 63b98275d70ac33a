/** `advise` reads a configuration as its system would, or stops. The files are model-written. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

const input = (name) => readFileSync(new URL(`./advise-inputs/${name}`, import.meta.url), 'utf8')

async function advise(stdin, options = '') {
  const line = `advise - --nodes 3 --trials 1 --jobs 1 --json ${options}`.trim()
  const { stdout, ...rest } = await cli(line, { stdin })
  return { ...rest, ...JSON.parse(stdout || '{}') }
}

slowTest('the settings in Go are the current ones', async () => {
  const { current } = await advise(
    input('memberlist-settings.go'),
    '--system memberlist --nodes 8 --trials 6',
  )
  expect(current).toMatchObject({
    settings: { GossipInterval: 2000, ProbeInterval: 5000, ProbeTimeout: 3000, SuspicionMult: 3 },
    falsePositivesPerDay: { mean: 0 },
  })
  expect(current.detectionMs.mean).toBeGreaterThan(22_000)
  expect(current.detectionMs.mean).toBeLessThan(32_000)
})

slowTest('the Go that it prints is read back', async () => {
  const { configuration, recommended } = await advise('', '--system serf --trials 6')
  expect(recommended.settings.SuspicionMult).toBeGreaterThan(4)
  expect((await advise(configuration, '--system serf')).current.settings).toEqual(recommended.settings)
})

test('a setting and its fallback in a program are refused with both lines', async () => {
  expect(await advise(input('fallback.cs'))).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(
      /Lines 1 and 2 give acceptable-heartbeat-pause different values.*Keep only/,
    ),
  })
})

test('Tempo is simulated and returned with its own defaults', async () => {
  expect(await advise(input('tempo.yaml'))).toMatchObject({
    current: { settings: { retransmit_factor: 2, gossip_interval: 1000, gossip_nodes: 2 } },
    configuration: 'memberlist:\n  retransmit_factor: 2\n  gossip_interval: 1s\n  gossip_nodes: 2',
    system: 'tempo',
    stderr: '',
  })
})

test('a block that may be Loki’s or Tempo’s is refused with the way out', async () => {
  expect(await advise('memberlist:\n  gossip_nodes: 5')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/Line 2: .*--system loki or --system tempo/),
  })
})

test('a block that sets all that differs is not put down to Loki alone', async () => {
  const stdin = 'memberlist:\n  retransmit_factor: 2\n  gossip_interval: 1s\n  gossip_nodes: 2'
  const line = 'advise - --nodes 3 --trials 1 --jobs 1'
  expect((await cli(line, { stdin })).stdout).toMatch(/^Loki \/ Mimir \/ Tempo: /)
  expect((await cli(`${line} --system tempo`, { stdin })).stdout).toMatch(/^Tempo: /)
})

test('a variable with a default stops only the advice that depends on it', async () => {
  const text = `gossip_lan { suspicion_mult = 5 }\ngossip_wan { suspicion_mult = \${MULT:-6} }`
  expect(await advise(text)).toMatchObject({ current: { settings: { suspicion_mult: 5 } } })
  expect(await advise(text, '--system consul-wan')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Line 2: suspicion_mult comes from a variable. Replace it'),
  })
})

test.each([
  ['loki', 'memberlist:\n  gossip_nodes: 5', { gossip_nodes: 5, gossip_interval: 200 }],
  ['tempo', 'memberlist:\n  gossip_nodes: 5', { gossip_nodes: 5, gossip_interval: 1000 }],
  ['akka', 'acceptable-heartbeat-pause = 9s', { 'acceptable-heartbeat-pause': 9000 }],
  ['consul-wan', 'suspicion_mult = 9', { suspicion_mult: 9, probe_interval: 5000 }],
  ['memberlist-wan', 'c.SuspicionMult = 9', { SuspicionMult: 9, ProbeInterval: 5000 }],
  ['consul-wan', 'gossip_lan { suspicion_mult = 9 }', { suspicion_mult: 6 }],
])('--system %s reads %j as its own only if the text names no other', async (id, text, settings) => {
  expect(await advise(text, `--system ${id}`)).toMatchObject({ system: id, current: { settings } })
})

test.each([
  ['memberlist', 'c := memberlist.DefaultWANConfig()', 'memberlist-wan'],
  ['memberlist', 'gossip_lan { suspicion_mult = 9 }', 'consul'],
  ['pekko', 'akka.cluster.failure-detector.threshold = 12', 'akka'],
  ['loki', input('tempo.yaml'), 'tempo'],
])('--system %s does not put its defaults in the place of %j', async (id, text, right) => {
  expect(await advise(text, `--system ${id}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`Use --system ${right},`),
  })
})

slowTest('the place to edit is named without the command’s password', async () => {
  const text = 'consul agent -encrypt hunter2 -hcl="gossip_lan { suspicion_mult = 2 }"'
  const report = await advise(text, '--trials 6')
  expect(JSON.stringify(report)).not.toContain('hunter2')
  expect(report.placement).toEqual([expect.stringContaining('Set suspicion_mult inside -hcl,')])
})
