import { expect, test } from 'vitest'
import { describeConfigError } from '../../../../src/features/experiments/config/describe.ts'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { zhTimeout } from '../../../../src/features/experiments/messages/zh/timeout.ts'
import { packConfig, unpackConfig } from '../../../../src/features/experiments/worker/calls.ts'
import { createFormat } from '../../../../src/locales/format.ts'
import { cli } from '../../../support/cli.ts'

const misspeltIn = (text) =>
  readConfig(text)
    .errors.filter(({ code }) => code === 'misspelt')
    .map(({ line, name, setting }) => `${line} ${name} ${setting.key}`)

test.each([
  ['gossip_lan {\n  suspicion_mutl = 6\n}', '2 suspicion_mutl suspicion_mult'],
  ['gossip_lan { suspicion_multiplier = 6 }', '1 suspicion_multiplier suspicion_mult'],
  ['gossip_lan { probe-interval = "2s" }', '1 probe-interval probe_interval'],
  ['{"gossip_lan":{"gossip_nodes":4},"gossip_wan":{"gosip_nodes":4}}', '1 gosip_nodes gossip_nodes'],
  ['server:\n  extraConfig: |\n    {"gossip_lan": {"probeTimeout": "1s"}}', '3 probeTimeout probe_timeout'],
  ['gossip_intervall: 1s', '1 gossip_intervall gossip_interval'],
  ['memberlist:\n  retransmit_facter: 2', '2 retransmit_facter retransmit_factor'],
  ['loki -memberlist.join=a -memberlist.gossip-node=4', '1 gossip-node gossip_nodes'],
  ['args:\n- --cluster.peer=a\n- --cluster.probe-timout=1s', '3 probe-timout probe-timeout'],
  ['num_tokens: 16\nphi_convict_treshold: 12', '2 phi_convict_treshold phi_convict_threshold'],
  ['cluster-enabled yes\ncluster-node-timout 5000', '2 cluster-node-timout cluster-node-timeout'],
  ['REDIS_CLUSTER_NODES_TIMEOUT=5000', '1 CLUSTER_NODES_TIMEOUT cluster-node-timeout'],
  ['pekko.cluster {\n  failure-detector { treshold = 12 }\n}', '2 treshold threshold'],
  ['java -Dakka.cluster.failure-detector.threshhold=12', '1 threshhold threshold'],
])('names the key in %j', (text, expected) => expect(misspeltIn(text)).toEqual([expected]))

test.each([
  'retry_join = ["a"]\nretry_interval = "1s"\nreconnect_timeout = "8h"\ngossip_lan { probe_timeout = "1s" }',
  '{"reconnect_interval":"30s","reconnect_timeout":"1h","retry_interval":"1s","retry_join":["a"]}',
  'probeTimeout: 5\nserver:\n  bootstrapExpect: 3\n  probeInterval: 1',
  'memberlist:\n  notify_interval: 1s\n  leave_timeout: 5s\n  rejoin_interval: 1m',
  'loki -memberlist.pullpush-interval=10s -memberlist.gossip-nodes=4',
  'alertmanager --cluster.peer=a --cluster.peer-timeout=15s --cluster.tcp-timeout=9s',
  'num_tokens: 16\ndynamic_snitch_badness_threshold: 1\ngc_warn_threshold: 1s',
  'cluster-enabled yes\ncluster-manual-failover-timeout 5000\n# cluster-node-timout 1',
  '{"redis.conf":"cluster-enabled yes\\ncluster-node-timeout 5000"}',
  'REDIS_CLUSTER_NODE_TIMEOUT=5000',
  'akka.cluster { gossip-interval = 1s }\nalerts { thresholds = 3 }',
])('names none in %j', (text) => expect(misspeltIn(text)).toEqual([]))

test('the page gets the name from its worker, and says it in Chinese', () => {
  const [error] = unpackConfig(packConfig(readConfig('gossip_lan { gosip_nodes = 4 }'))).errors
  expect(describeConfigError(error, zhTimeout(createFormat('zh')))).toMatch(/gosip_nodes.*gossip_nodes/)
})

test.each(['cluster-enabled yes', 'port 6379'])(
  'after "%s", the command names it and stops',
  async (first) => {
    const stdin = `${first}\ncluster-node-timout 5000`
    expect(await cli('advise - --nodes 3 --trials 1 --jobs 1 --json', { stdin })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('cluster-node-timout was not read. Did you mean cluster-node-timeout?'),
    })
  },
)
