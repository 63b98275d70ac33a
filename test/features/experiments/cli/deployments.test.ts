/** Helm values, operators' resources and logs, as they are in a deployment. The files are made up. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { poolName } from '../../../../src/features/logs/parsing/systems.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

const input = (name) => readFileSync(new URL(`./deployments/${name}`, import.meta.url), 'utf8')

async function advise(stdin) {
  const { stdout, ...rest } = await cli('advise - --nodes 3 --trials 1 --jobs 1 --json', { stdin })
  return { ...rest, ...JSON.parse(stdout || '{}') }
}

test('Loki keeps rejoining, and the advice is nested as the values are', async () => {
  const { candidates, configuration, sentence } = await advise(input('rejoin-values.yaml'))
  expect(candidates).toHaveLength(4)
  for (const { settings } of candidates)
    expect(settings).toMatchObject({ rejoin_interval: 90_000, dead_node_reclaim_time: 30_000 })
  expect(parse(configuration)).toEqual(parse(input('rejoin-values.yaml')))
  expect(sentence).not.toContain('assumed')
})

test('the top-level block of Loki’s chart is reported as ignored', async () => {
  expect(await advise(input('merged-values.yaml'))).toMatchObject({
    recognised: [{ key: 'gossip_interval', value: 2000, line: 3 }],
    stderr: expect.stringMatching(/^note: Line 5: this gossip_interval is ignored.*$/),
  })
})

test('Sentinel is refused', async () => {
  expect(await advise(input('sentinel-values.yaml'))).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/without cluster mode.*Sentinel is not modelled/),
  })
})

test.each([
  ['appendonly yes\nreplicaof 10.0.0.1 6379\n# cluster-enabled yes', 2],
  ['command: ["redis-server", "--appendonly", "yes", "--slaveof", "master", "6379"]', 2],
  [`redis-server --cluster-enabled \${CLUSTER:-no}\nredis-server s.conf --sentinel`, 2],
  [`redis-server --cluster-enabled \${CLUSTER:-yes}\nredis-server s.conf --sentinel`, 0],
  ['redis-server --cluster-enabled yes\nredis-server --replicaof cache 6379', 0],
  ['cluster-node-timeout 3000\nreplicaof no one', 0],
  ['cluster-node-timeout 3000\n# replicaof 10.0.0.1 6379', 0],
])('%j exits with %i', async (text, code) => {
  expect(await advise(text)).toMatchObject({ code })
})

test('the default is only assumed for an operator’s resource', async () => {
  expect(await advise(input('valkey-operator.yaml').replace('valkey.io/', 'example.test/'))).toMatchObject({
    system: 'redis',
    sentence: expect.stringMatching(
      /^No timeout or gossip setting was found, so the defaults are assumed. An operator/,
    ),
  })
})

test('Valkey’s own operator is refused, because it sets another timeout than the default', async () => {
  expect(await advise(input('valkey-operator.yaml'))).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/Line 1: this operator sets cluster-node-timeout itself.*CONFIG GET/),
  })
})

test('a template in a string is valid YAML, and hides no error after it', async () => {
  const values = input('template-values.yaml')
  expect(await advise(values)).toMatchObject({ stderr: '', recognised: [{ key: 'rejoin_interval' }] })
  expect((await advise(`${values}a: b: c\n`)).stderr).toContain('Line 14: the syntax is not valid')
})

slowTest('values twice as long as those of Loki’s chart are read', async () => {
  const part = (_, index) => `# ${'help '.repeat(100)}\npart${index}:\n  image: ${'x'.repeat(150)}\n`
  const values = Array.from({ length: 1000 }, part).join('') + input('rejoin-values.yaml')
  expect((await advise(values)).recognised).toHaveLength(5)
})

test('the report names Valkey, whose pool and JSON are those of Redis', async () => {
  const logs = async (stdin, options = '') => (await cli(`logs - --pool redis ${options}`, { stdin })).stdout
  const valkey = input('valkey.log')
  const redis = valkey.replace('Valkey', 'Redis')
  expect(await logs(valkey)).toContain('Valkey Cluster')
  expect(await logs(valkey)).not.toContain('Redis')
  expect(await logs(redis)).toContain('Redis Cluster')
  expect(await logs(valkey, '--json')).toBe(await logs(redis, '--json'))
  const healthy = await cli('logs -', { stdin: valkey.replace(/Marking.*/, 'Cluster state changed: ok') })
  expect(healthy.stdout + healthy.stderr).toContain('Valkey Cluster')
})

test.each([2, 4])('values with a tab for %i spaces keep their nesting', async (width) => {
  const report = await advise(input('merged-values.yaml').replaceAll(' '.repeat(width), '\t'))
  expect(report).toMatchObject({ system: 'loki', recognised: [{ value: 2000, line: 3 }] })
  expect(report.stderr).toContain('cannot be indented with tabs')
  expect(report.stderr).not.toContain('Consul')
})

test.each([
  ['valkey-server', 'Valkey Cluster', 'Redis'],
  ['redis-server', 'Redis Cluster', 'Valkey'],
])('the advice for %s names %s', async (program, name, other) => {
  const stdin = `${program} --cluster-node-timeout 2000`
  const { stdout } = await cli('advise - --nodes 3 --trials 1 --jobs 1', { stdin })
  expect(stdout).toContain(name)
  expect(stdout).not.toContain(other)
})

test('without its log files, an incident may be of Redis or Valkey', () => {
  expect(poolName('redis')).toBe('Redis/Valkey Cluster')
})
