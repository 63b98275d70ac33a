import { expect, test } from 'vitest'
import { changedSettings, defaultSettings } from '../../../../src/features/experiments/advisor/systems.ts'
import { describePlacement } from '../../../../src/features/experiments/config/describe.ts'
import { readConfig, settingsOf } from '../../../../src/features/experiments/config/read.ts'
import { writeConfig } from '../../../../src/features/experiments/config/write.ts'
import { withTimeoutText } from '../../../../src/features/experiments/messages/timeout.ts'
import { en } from '../../../../src/locales/en.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { readAsLokiIfAsked } from '../../../support/config.ts'

const CHANGES = {
  loki: { retransmitMult: 9 },
  consul: { suspicionMult: 9 },
  alertmanager: { roundMs: 9000 },
  cassandra: { threshold: 9 },
  redis: { nodeTimeoutMs: 9000 },
  akka: { pauseMs: 9000 },
}

/** Applies the system's change. */
function applyChange(input: string, chosenId?: string) {
  const config = readAsLokiIfAsked(input, chosenId)
  const [{ system, found }] = config.systems
  const defaults = defaultSettings(system, LOCAL_REGISTRY)
  const current = { ...defaults, ...settingsOf(config, system) }
  const next = { ...current, ...CHANGES[system.id] }
  const blocks = writeConfig(system, next, current, defaults, config)
  return {
    blocks,
    placement: describePlacement(blocks, changedSettings(system, current, next), found, withTimeoutText(en)),
  }
}

/** The blocks, each followed by its list or string. */
function adviceFor(input: string, chosenId?: string): string {
  const { blocks } = applyChange(input, chosenId)
  return blocks.map(({ text, within }) => (within ? `${text} @${within}` : text)).join(' + ')
}

test.each([
  'mimir:\n  structuredConfig:\n    memberlist:\n      retransmit_factor: 7',
  'ingester:\n  extraArgs:\n    memberlist.retransmit-factor: "7"',
  '-memberlist.retransmit-factor=7 \\\n-memberlist.pullpush-interval=10s',
  '--set loki.extraMemberlistConfig.retransmit_factor=7',
  'consul_config:\n  gossip_lan:\n    suspicion_mult: 7',
  'extraArgs:\n  cluster.probe-interval: 7s',
  '--cluster.probe-interval 7s',
  'spec:\n  cassandraYaml:\n    phi_convict_threshold: 7',
  'CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD=7',
  'cluster-node-timeout 7000',
  '--cluster-node-timeout 7000',
  'export REDIS_CLUSTER_NODE_TIMEOUT=7000',
  'environment:\n  REDIS_CLUSTER_NODE_TIMEOUT: 7000',
  'spec:\n  config:\n    cluster-node-timeout: "7000"',
  '-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=7s',
  '-Dshop.akka.cluster.failure-detector.acceptable-heartbeat-pause=7s',
  'akka.cluster.failure-detector {\n  threshold = 10.5\n  acceptable-heartbeat-pause = 7s\n}',
])('only the number changes in %j', (input) => {
  expect(adviceFor(input)).toBe(input.replace('7', '9'))
})

test.each([
  // A new setting goes beside a related one.
  ['loki -memberlist.join=a', '-memberlist.retransmit-factor=9'],
  [
    'write:\n  extraArgs:\n    - -memberlist.pullpush-interval=5s',
    '- -memberlist.retransmit-factor=9\n- -memberlist.pullpush-interval=5s @write.extraArgs',
  ],
  ['memberlist:\n  gossip_interval: "1s"', 'memberlist:\n  retransmit_factor: 9\n  gossip_interval: 1s'],
  ['redis-server --requirepass hunter2 --cluster-enabled yes', '--cluster-node-timeout 9000'],
  ['command: ["redis-server", "--cluster-enabled", "yes"]', '"--cluster-node-timeout", "9000" @command'],
  ['args:\n  - --cluster.peer\n  - a', '- --cluster.probe-interval\n- "9s" @args'],
  // Or where its chart takes it.
  ['loki:\n  auth_enabled: false', 'loki:\n  structuredConfig:\n    memberlist:\n      retransmit_factor: 9'],
  ['loki:\n  extraMemberlistConfig: {}', 'loki:\n  extraMemberlistConfig:\n    retransmit_factor: 9'],
  ['config:\n  cassandraYaml: {}', 'config:\n  cassandraYaml:\n    phi_convict_threshold: 9'],
  [
    'server:\n  bootstrapExpect: 3',
    '{\n  "gossip_lan": {\n    "suspicion_mult": 9\n  }\n} @server.extraConfig',
  ],
  [
    'kind: Alertmanager\nspec:\n  clusterGossipInterval: 1s',
    '- name: cluster.probe-interval\n  value: "9s" @spec.additionalArgs',
  ],
  // A flag overrides the file.
  [
    'memberlist:\n  retransmit_factor: 2\n  gossip_nodes: 5\nargs:\n  - -memberlist.retransmit-factor=3',
    '- -memberlist.retransmit-factor=9 @args',
  ],
  // Without a place in the text, Redis's file is named.
  ['REDIS_NODES=r0 r1 r2', 'cluster-node-timeout 9000 @redis.conf'],
  ['VALKEY_NODES=v0 v1 v2', 'cluster-node-timeout 9000 @valkey.conf'],
  // A place that would have no effect is avoided.
  ['-Dcassandra.num_tokens=4', 'phi_convict_threshold: 9'],
  ['{{ .name }}:\n  memberlist:\n    retransmit_factor: 2', 'memberlist:\n  retransmit_factor: 9'],
  ['{"gossip_lan":[{"suspicion_mult":3}]}', '{\n  "gossip_lan": {\n    "suspicion_mult": 9\n  }\n}'],
  [
    'loki:\n  config: |\n    memberlist: {}\n  extraMemberlistConfig: {}',
    'loki:\n  structuredConfig:\n    memberlist:\n      retransmit_factor: 9',
  ],
  // Strings and lists are named, not replaced.
  [
    'datacenters:\n  - config:\n      cassandraYaml: {}',
    'config:\n  cassandraYaml:\n    phi_convict_threshold: 9 @datacenters',
  ],
  [
    'values: |\n  loki:\n    extraMemberlistConfig: {}\n  memberlist: {}',
    'loki:\n  extraMemberlistConfig:\n    retransmit_factor: 9 @values',
  ],
  [
    'loki:\n  config: |\n    memberlist:\n      retransmit_factor: 2',
    'memberlist:\n  retransmit_factor: 9 @loki.config',
  ],
  [
    'redis:\n  configmap: |-\n    port 1\n    cluster-node-timeout 3000',
    'cluster-node-timeout 9000 @redis.configmap',
  ],
  [
    'env:\n  - name: REDIS_CLUSTER_NODE_TIMEOUT\n    value: "3000"',
    '- name: REDIS_CLUSTER_NODE_TIMEOUT\n  value: "9000" @env',
  ],
  // A report is no configuration.
  ['1) "cluster-node-timeout"\n2) "5000"', 'cluster-node-timeout 9000'],
  ['{"DebugConfig":{"GossipLANSuspicionMult":6}}', '{\n  "gossip_lan": {\n    "suspicion_mult": 9\n  }\n}'],
])('%j is answered with %j', (input, expected) => {
  expect(adviceFor(input)).toBe(expected)
  expect(JSON.stringify(readConfig(input))).not.toContain('hunter2')
})

test.each([
  [
    'consul',
    'global:\n  name: consul\nserver:\n  replicas: 3',
    '{\n  "gossip_lan": {\n    "suspicion_mult": 9\n  }\n} @server.extraConfig',
  ],
  [
    'loki',
    'deploymentMode: SingleBinary',
    'loki:\n  structuredConfig:\n    memberlist:\n      retransmit_factor: 9',
  ],
  [
    'loki',
    'logs:\n  deploymentMode: SingleBinary',
    'logs:\n  loki:\n    structuredConfig:\n      memberlist:\n        retransmit_factor: 9',
  ],
  // These show no chart.
  ['loki', 'other:\n  deploymentMode: Serverless', 'memberlist:\n  retransmit_factor: 9'],
  ['alertmanager', 'replicaCount: 3', '--cluster.probe-interval=9s'],
  ['alertmanager', 'extraArgs:\n  - --log.level=warn', '--cluster.probe-interval=9s'],
  ['cassandra', '', 'phi_convict_threshold: 9'],
])('if %s is chosen, %j is answered with %j', (id, input, expected) => {
  expect(readConfig(input).errors).toEqual([{ code: 'unknown-system' }])
  expect(readConfig(input, id)).toMatchObject({ errors: [], warnings: [{ code: 'assumed' }] })
  expect(adviceFor(input, id)).toBe(expected)
})

test.each([
  ['redis', 'redis:\n  architecture: replication', 'sentinel'],
  ['alertmanager', 'route:\n  receiver: team', 'alertmanager-file'],
  ['cassandra', 'developer_mode: true', 'scylla'],
  ['consul', 'client {\n  enabled = true\n}', 'nomad'],
  ['consul', '{"retry_join": ["a"], "profile": "wan"}', 'serf-agent'],
  ['alertmanager', 'alloy run --cluster.enabled --cluster.advertise-address=a:1', 'alloy'],
])('choosing %s does not let %j pass for it', (id, input, guess) => {
  expect(readConfig(input).errors).toEqual([{ code: guess }])
  expect(readConfig(input, id)).toMatchObject({ systems: [], errors: [{ code: guess }] })
})

test('choosing another system does not let ScyllaDB’s settings pass as Cassandra’s', () => {
  expect(readConfig('# scylla.yaml\nphi_convict_threshold: 8', 'consul').errors).toEqual([{ code: 'scylla' }])
})

test('a log is refused whichever system is chosen', () => {
  expect(readConfig('2025-06-03T10:00:00.000Z [INFO] agent: started', 'consul').errors).toEqual([
    { code: 'log' },
  ])
})

test('a chart’s route to a gateway is not taken for alertmanager.yml', () => {
  const input =
    'replicaCount: 3\nextraArgs:\n  log.level: warn\nroute:\n  main:\n    enabled: true\n    hostnames: [alerts.example.test]'
  expect(readConfig(input).errors).toEqual([{ code: 'unknown-system' }])
  expect(readConfig(input, 'alertmanager')).toMatchObject({ errors: [], warnings: [{ code: 'assumed' }] })
  expect(adviceFor(input, 'alertmanager')).toBe('extraArgs:\n  cluster.probe-interval: 9s')
})

const inComponents = (flag) =>
  `ingester:\n  extraArgs:\n    ${flag}: 5\nquerier:\n  extraArgs:\n    ${flag}: 5`

test.each([
  [inComponents('memberlist.retransmit-factor'), [/^retransmit_factor is set on lines 3 and 6. Change each/]],
  [
    inComponents('memberlist.gossip-nodes'),
    [/^gossip_nodes is set on lines 3 and 6. If .* each needs the new retransmit_factor/],
  ],
  [
    Array(2).fill('kind: Alertmanager\nspec:\n  clusterGossipInterval: 1s').join('\n---\n'),
    [
      /^Set probe-interval inside spec.additionalArgs,/,
      /lines 3 and 7. If .* each needs the new probe-interval/,
    ],
  ],
  [`config: '{"gossip_lan":{"probe_interval":"2s"}}'`, [/^Set suspicion_mult inside config,/]],
  ['server:\n  bootstrapExpect: 3', [/inside server.extraConfig,/, /in client.extraConfig/]],
  ['memberlist:\n  gossip_nodes: 5', []],
])('the places to change in %j are %j', (input, sentences) => {
  expect(applyChange(input).placement).toEqual(sentences.map((one) => expect.stringMatching(one)))
})

test.each([
  'deploymentMode: SingleBinary',
  'deploymentMode: Monolithic',
  'deploymentMode: "Monolithic<->SimpleScalable"',
  'singleBinary: {replicas: 3}',
])('Loki’s chart ignores a top-level block, also if only %j shows the chart', (sign) => {
  const input = `${sign}\nmemberlist:\n  retransmit_factor: 7`
  const { systems, warnings } = readConfig(input)
  expect(warnings).toMatchObject([{ code: 'chart', line: 3 }])
  expect(systems[0].found).toEqual([])
  expect(adviceFor(input)).toMatch(/^loki:\n {2}structuredConfig:\n {4}memberlist:/)
})

test('a setting in an anchor is changed there, not in the last service that uses it', () => {
  const { placement } = applyChange(`x-agent: &agent
  environment:
    CONSUL_LOCAL_CONFIG: '{"gossip_lan": {"suspicion_mult": 6}}'
services:
  a: *agent
  b:
    <<: *agent`)
  expect(placement.join()).toContain('x-agent.environment.CONSUL_LOCAL_CONFIG')
  expect(placement.join()).not.toContain('services')
})
