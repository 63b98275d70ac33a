// biome-ignore-all lint/suspicious/noTemplateCurlyInString: HOCON writes substitutions that way.
import { expect, test } from 'vitest'
import { defaultSettings, SYSTEMS } from '../../src/experiments/advisor/systems.ts'
import { MAX_CONFIG_LENGTH, readConfig, settingsOf } from '../../src/interop/config/read.ts'
import { writeConfig } from '../../src/interop/config/write.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

/** Each system with its settings as `key=value@line`, then the errors as `code@line`. */
function summary(text: string): string {
  const { systems, errors } = readConfig(text)
  return [
    ...systems.map(({ system, found }) =>
      [system.id, ...found.map(({ setting, value, line }) => `${setting.key}=${value}@${line}`)].join(' '),
    ),
    ...errors.map((error) => ('line' in error ? `${error.code}@${error.line}` : error.code)),
  ].join('; ')
}

const CASES: readonly (readonly [text: string, expected: string])[] = [
  [
    '# agent\nencrypt = "a//b#c="\n/* gossip_lan { suspicion_mult = 9 } */\ngossip_lan {\n  probe_interval = "1.5s" // slower\n  # gossip_nodes = 7\n  suspicion_mult = 6\n}\ngossip_wan = { probe_timeout = "2s" suspicion_mult = 8 }',
    'consul probe_interval=1500@5 suspicion_mult=6@7; consul-wan probe_timeout=2000@9 suspicion_mult=8@9',
  ],
  ['retry_join = [\n"a",\n"b"\n]\n"gossip_lan" = [{ gossip_nodes = 5 }]', 'consul gossip_nodes=5@5'],
  ["consul agent -hcl='gossip_wan { suspicion_mult = 5 }'", 'consul-wan suspicion_mult=5@1'],
  ['config = <<EOF\ngossip_wan {\n  gossip_nodes = 5\n}\nEOF', 'consul-wan gossip_nodes=5@3'],
  ['gossip_lan {\n  suspicion_mult 6\n}', 'consul suspicion_mult=6@2'],
  ['```yaml\nmemberlist:\n  gossip_nodes: 5\n```', 'loki gossip_nodes=5@3'],
  ['retransmit_factor: 2', 'loki retransmit_factor=2@1'],
  ['{"server": true, "datacenter": "dc1"}', 'consul'],
  ['suspicion_mult = 5', 'consul suspicion_mult=5@1'],
  [
    '\ufeff{\n"ports": {"http": 1},\n"gossip_lan": {\n"probe_interval": "0m2s", // why\n}}',
    'consul probe_interval=2000@4',
  ],
  ['"gossip_lan": {\n  "suspicion_mult": 7\n},', 'consul suspicion_mult=7@2'],
  [
    'server:\n  replicas: 3\n  extraConfig: |\n    {\n      "gossip_lan": { "suspicion_mult": 7 }\n    }',
    'consul suspicion_mult=7@5',
  ],
  [
    'data:\n  consul.hcl: |\n    gossip_wan {\n      suspicion_mult = 7\n    }',
    'consul-wan suspicion_mult=7@4',
  ],
  ['datacenter = "dc1"\nretry_join = ["a"]', 'consul'],
  ['gossip_lan {\n  probe_interval = 5\n  suspicion_mult = 0\n}', 'consul; bad-value@2; out-of-range@3'],
  ['{\n"gossip_lan": {\n"suspicion_mult" 4 }}', 'syntax@3'],
  [
    'ingester:\n  gossip_nodes: 9\nmemberlist:\n  join_members: [a]\n  gossip_interval: "500ms" # slow\n  pull_push_interval: 1m',
    'loki gossip_interval=500@5 pull_push_interval=60000@6',
  ],
  ['mimir:\n  structuredConfig:\n    memberlist: { gossip_nodes: 5 }', 'loki gossip_nodes=5@3'],
  [
    'loki:\n  config: |\n    {{- if .Values.a }}\n    memberlist:\n      join_members:\n        - {{ include "x" . }}-gossip\n      retransmit_factor: 2\n    {{- end }}',
    'loki retransmit_factor=2@7',
  ],
  [
    'base: &b\n  gossip_nodes: 6\n---\nx: &c\n  gossip_nodes: 4\nmemberlist:\n  <<: *c',
    'loki gossip_nodes=4@5',
  ],
  ['args:\n  - -memberlist.pullpush-interval=10s', 'loki pull_push_interval=10000@2'],
  ['memberlist:\n  gossip_nodes: many', 'loki; bad-value@2'],
  [
    'alertmanager --cluster.peer=a:9094 \\\n  --cluster.probe-interval 2s \\\n  --cluster.probe-timeout="750ms" # --cluster.gossip-interval=1s',
    'alertmanager probe-interval=2000@2 probe-timeout=750@3',
  ],
  ['args:\n  - "--cluster.pushpull-interval"\n  - "1m30s"', 'alertmanager pushpull-interval=90000@2'],
  ['extraArgs:\n  cluster.probe-interval: 3s', 'alertmanager probe-interval=3000@2'],
  ['--cluster.probe-interval=soon', 'alertmanager; bad-value@1'],
  [
    "cluster_name: 'A'\n# phi_convict_threshold: 8\nphi_convict_threshold: 12",
    'cassandra phi_convict_threshold=12@3',
  ],
  ['num_tokens: 16\n# phi_convict_threshold: 12', 'cassandra'],
  ['phi_convict_threshold: 20', 'cassandra; out-of-range@1'],
  [
    'requirepass x\n# cluster-node-timeout 1\ncluster-node-timeout 2000\nCLUSTER-NODE-TIMEOUT "5000"',
    'redis cluster-node-timeout=5000@4',
  ],
  ['redis:\n  configmap: |-\n    cluster-node-timeout 3000', 'redis cluster-node-timeout=3000@3'],
  ['cluster-node-timeout 5s', 'redis; bad-value@1'],
  [
    'pekko {\n  remote.watch-failure-detector.threshold = 3\n  cluster {\n    seed-nodes = ["pekko://a@b:1"]\n    failure-detector {\n      threshold = 12.0\n      acceptable-heartbeat-pause: 10 seconds\n      acceptable-heartbeat-pause = ${?PAUSE}\n    }\n    multi-data-center.failure-detector.heartbeat-interval = 3 s\n  }\n}',
    'pekko threshold=12@6 acceptable-heartbeat-pause=10000@7',
  ],
  ['sd = 200\nakka.cluster."failure-detector".min-std-deviation = ${sd}', 'akka min-std-deviation=200@2'],
  ['akka: {\n  cluster.failure-detector: {\n    threshold: 10\n  }\n}', 'akka threshold=10@3'],
  ['datacenter = "dc1"\nserver {\n  bootstrap_expect = 3\n}', 'nomad'],
  ['Dear colleague,', 'unknown-system'],
]

test.each(CASES)('reads %j', (text, expected) => {
  expect(summary(text)).toBe(expected)
  expect(summary(text.replaceAll('\n', '\r\n'))).toBe(expected)
})

test('a fractional threshold is rounded, and the written value is kept', () => {
  expect(readConfig('phi_convict_threshold: 10.5').systems[0]?.found).toMatchObject([
    { value: 11, exact: 10.5 },
  ])
})

test('no text of the file is in the result', () => {
  const config = readConfig(
    'encrypt = "hunter2"\ngossip_lan {\n probe_interval = "hunter2"\n suspicion_mult = 5\n}',
  )
  expect(config.errors).toHaveLength(1)
  expect(JSON.stringify(config)).not.toContain('hunter2')
})

test('oversized and deeply nested text gets an error', () => {
  expect(summary('#'.repeat(MAX_CONFIG_LENGTH + 1))).toBe('too-long')
  expect(summary('x'.repeat(100_001))).toBe('too-long')
  expect(summary(`${'# note\n'.repeat(40_000)}phi_convict_threshold: 9`)).toBe(
    'cassandra phi_convict_threshold=9@40001',
  )
  expect(summary(`{"gossip_lan":${'['.repeat(90_000)}`)).toBe('syntax@1')
})

test.each(SYSTEMS.slice(0, 8))('what is written for $name is read back', (system) => {
  const defaults = defaultSettings(system, LOCAL_REGISTRY)
  const changed = Object.fromEntries(
    Object.entries(defaults).map(([name, value]) => [name, Math.abs(value - 1)]),
  )
  expect(settingsOf(readConfig(writeConfig(system, changed, defaults, defaults)), system)).toEqual(changed)
})
