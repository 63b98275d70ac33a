// biome-ignore-all lint/suspicious/noTemplateCurlyInString: HOCON and shells write substitutions that way.
import { expect, test } from 'vitest'
import { defaultSettings } from '../../../src/features/experiments/advisor/systems.ts'
import { MAX_CONFIG_LENGTH, readConfig } from '../../../src/features/experiments/config/read.ts'
import { writeConfig } from '../../../src/features/experiments/config/write.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { slowTest } from '../../support/cases.ts'
import { readAsLokiIfAsked } from '../../support/config.ts'

/** Each system with its settings as `key=value@line`, then the errors as `code@line` and the warnings as `(code@line)`. */
function summary(text: string): string {
  const { systems, errors, warnings } = readAsLokiIfAsked(text)
  return [
    ...systems.map(({ system, found }) =>
      [system.id, ...found.map(({ setting, value, line }) => `${setting.key}=${value}@${line}`)].join(' '),
    ),
    ...errors.map((error) => ('line' in error ? `${error.code}@${error.line}` : error.code)),
    ...warnings.map(({ code, line }) => `(${code}@${line})`),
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
    'loki gossip_interval=500@5 pull_push_interval=60000@6; unread@2',
  ],
  ['mimir:\n  structuredConfig:\n    memberlist: { gossip_nodes: 5 }', 'loki gossip_nodes=5@3'],
  [
    'loki:\n  config: |\n    {{- if .Values.a }}\n    target: all\n    {{- end }}\n    memberlist:\n      join_members:\n        - {{ include "x" . }}-gossip\n      retransmit_factor: 2',
    'loki retransmit_factor=2@9',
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
    'redis cluster-node-timeout=5000@4; (overridden@3)',
  ],
  ['redis:\n  configmap: |-\n    cluster-node-timeout 3000', 'redis cluster-node-timeout=3000@3'],
  ['cluster-node-timeout 5s', 'redis; bad-value@1'],
  [
    'pekko {\n  remote.watch-failure-detector.threshold = 3\n  cluster {\n    seed-nodes = ["pekko://a@b:1"]\n    failure-detector {\n      threshold = 12.0\n      acceptable-heartbeat-pause: 10 seconds\n      acceptable-heartbeat-pause = ${?PAUSE}\n    }\n    multi-data-center.failure-detector.heartbeat-interval = 3 s\n  }\n}',
    'pekko threshold=12@6; placeholder@8; (ignored@10)',
  ],
  ['sd = 200\nakka.cluster."failure-detector".min-std-deviation = ${sd}', 'akka min-std-deviation=200@2'],
  ['akka: {\n  cluster.failure-detector: {\n    threshold: 10\n  }\n}', 'akka threshold=10@3'],
  ['datacenter = "dc1"\nserver {\n  bootstrap_expect = 3\n}', 'nomad'],
  ['Dear colleague,', 'unknown-system'],
  // Templates and variables.
  [
    'datacenter = "{{ consul_dc }}"\n{% if x %}ui = true{% endif %}\ngossip_lan {\n  probe_interval = "{{ consul_probe | default(\'2s\') }}"\n  suspicion_mult = 6\n}',
    'consul suspicion_mult=6@5; placeholder@4',
  ],
  [
    '{\n "bind_addr": "{{ GetPrivateIP }}",\n "server": {{ is_server | lower }},\n{% if a %}\n "ui": true,\n{% endif %}\n "gossip_lan": {"suspicion_mult": 6}\n}',
    'consul suspicion_mult=6@7',
  ],
  [
    'bind_addr = "{{ GetPrivateInterfaces | include \\"network\\" \\"10.0.0.0/8\\" | attr \\"address\\" }}"\nretry_join = ["provider=aws tag_key=consul tag_value=x"]\ngossip_lan {\n suspicion_mult = 6\n}',
    'consul suspicion_mult=6@4',
  ],
  [
    'encrypt = "${gossip_key}"\nretry_join = ${jsonencode(servers)}\n%{ if tuned ~}\ngossip_lan {\n suspicion_mult = 6\n probe_interval = "${probe}"\n}\n%{ endif ~}',
    'consul suspicion_mult=6@5; placeholder@6; conditional@6',
  ],
  [
    'memberlist:\n  bind_addr: [${POD_IP}]\n  gossip_interval: ${GOSSIP:-500ms}\n  gossip_nodes: ${NODES:4}',
    'loki; placeholder@3; placeholder@4',
  ],
  ['memberlist:\n  gossip_interval: ${GOSSIP}', 'loki; placeholder@2'],
  [
    'memberlist:\n  gossip_nodes: {{ .Values.n | default 4 }}\n  join_members:\n  - dns+{{ include "mimir.fullname" . }}-gossip-ring.{{ .Release.Namespace }}.svc:{{ include "p" . }}',
    'loki; placeholder@2',
  ],
  [
    "memberlist:\n  join_members:\n{% for h in groups['loki'] %}\n    - {{ h }}:7946\n{% endfor %}\n  gossip_nodes: 5",
    'loki gossip_nodes=5@6',
  ],
  ['{{/*\nThe ring\n*/}}\nmemberlist:\n  gossip_nodes: 5', 'loki gossip_nodes=5@5'],
  [
    'cluster_name: <%= @name %>\n<% if @aws -%>\nphi_convict_threshold: 12\n<% end -%>',
    'cassandra phi_convict_threshold=12@3; conditional@3',
  ],
  [
    'args:\n- --cluster.probe-interval=$(PROBE)\n- --cluster.probe-timeout=${T:-1s}',
    'alertmanager; placeholder@2; placeholder@3',
  ],
  ['cluster-node-timeout {{ redis_timeout }}', 'redis; placeholder@1'],
  ['akka.cluster.failure-detector {\n threshold = ${PHI}\n}', 'akka; placeholder@2'],
  [
    't = 10\nakka.cluster.failure-detector.acceptable-heartbeat-pause = ${t}s',
    'akka acceptable-heartbeat-pause=10000@2',
  ],
  [
    'a = 7s\nb = ${a}\nakka.cluster.failure-detector.acceptable-heartbeat-pause = ${b}',
    'akka acceptable-heartbeat-pause=7000@3',
  ],
  // Terminals, scripts and manifests.
  ['{"datacenter":"dc1"}\n{"gossip_lan":{"suspicion_mult":6}}', 'consul suspicion_mult=6@2'],
  [
    'docker run -e CONSUL_LOCAL_CONFIG="{\\"gossip_lan\\": {\\"suspicion_mult\\": 6}}" hashicorp/consul agent',
    'consul suspicion_mult=6@1',
  ],
  [
    "#!/bin/bash\nfor f in /etc/consul.d/*.hcl; do rm $f; done\ncat <<'EOF' > /etc/consul.d/g.hcl\ngossip_lan {\n suspicion_mult = 6\n}\nEOF",
    'consul suspicion_mult=6@5',
  ],
  [
    '{"Config":{"Datacenter":"dc1"},"DebugConfig":{"GossipLANProbeInterval":"2s","GossipLANSuspicionMult":6,"GossipWANSuspicionMult":6}}',
    'consul probe_interval=2000@1 suspicion_mult=6@1; consul-wan suspicion_mult=6@1',
  ],
  ['$ cat loki.yaml\nauth_enabled: false\nmemberlist:\n  gossip_nodes: 5', 'loki gossip_nodes=5@4'],
  [
    'apiVersion: v1\ndata:\n  config.yaml: "auth_enabled: false\\nmemberlist:\\n  gossip_nodes: 5\\n  join_members:\\n  - a\\n"\nkind: ConfigMap',
    'loki gossip_nodes=5@3',
  ],
  [
    'Name:         loki\nNamespace:    x\nLabels:       <none>\n\nData\n====\nconfig.yaml:\n----\nauth_enabled: false\nmemberlist:\n  gossip_nodes: 5\n\nEvents:  <none>',
    'loki gossip_nodes=5@11; (syntax@5)',
  ],
  [
    'job "loki" {\n template {\n  data = <<-EOH\n    memberlist:\n      gossip_nodes: 5\n      advertise_addr: {{ env "NOMAD_IP_x" }}\n  EOH\n }\n}',
    'loki gossip_nodes=5@5',
  ],
  [
    '[Service]\nExecStart=/usr/bin/alertmanager \\\n  --cluster.peer=a:9094 \\\n  --cluster.probe-interval=2s \\\n  --web.external-url=http://a/ --cluster.probe-timeout=1s\n;  --cluster.gossip-interval=9s',
    'alertmanager probe-interval=2000@4 probe-timeout=1000@5',
  ],
  [
    'command: [--cluster.probe-interval=2s,--cluster.probe-timeout=1s]',
    'alertmanager probe-interval=2000@1 probe-timeout=1000@1',
  ],
  [
    'ARGS="--cluster.probe-interval=2s --cluster.reconnect-timeout=1d"',
    'alertmanager probe-interval=2000@1 reconnect-timeout=86400000@1',
  ],
  [
    '127.0.0.1:6379> config get cluster-node-timeout\n1) "cluster-node-timeout"\n2) "5000"',
    'redis cluster-node-timeout=5000@2',
  ],
  [
    '$ redis-cli config get cluster-node-timeout\ncluster-node-timeout\n5000',
    'redis cluster-node-timeout=5000@2',
  ],
  [
    'data:\n  redis.conf: "cluster-enabled yes\\ncluster-node-timeout 5000\\nappendonly yes\\n"',
    'redis cluster-node-timeout=5000@2',
  ],
  [
    'INFO [main] Config.java:1 - Node configuration:[num_tokens=16; phi_convict_threshold=12.0; rpc_port=1]',
    'cassandra phi_convict_threshold=12@1',
  ],
  // The spellings of charts, operators and images.
  [
    'loki:\n  auth_enabled: false\n  extraMemberlistConfig:\n    gossip_interval: 1s\n    rejoin_interval: 90s\nmemberlist:\n  service:\n    publishNotReadyAddresses: true',
    'loki gossip_interval=1000@4 rejoin_interval=90000@5',
  ],
  ['loki:\n  memberlistConfig:\n    gossip_nodes: 5', 'loki gossip_nodes=5@3'],
  [
    'ingester:\n  extraArgs:\n    memberlist.gossip-interval: 1s\n    memberlist.gossip-nodes: "4"',
    'loki gossip_interval=1000@3 gossip_nodes=4@4',
  ],
  [
    'apiVersion: monitoring.coreos.com/v1\nkind: Alertmanager\nspec:\n  replicas: 3\n  clusterGossipInterval: 500ms\n  clusterPushpullInterval: 30s',
    'alertmanager gossip-interval=500@5 pushpull-interval=30000@6',
  ],
  [
    'alertmanager:\n  alertmanagerSpec:\n    clusterGossipInterval: ""\n    additionalArgs:\n      - name: cluster.probe-interval\n        value: 3s',
    'alertmanager probe-interval=3000@5',
  ],
  [
    'alertmanager_cluster:\n  listen-address: "0.0.0.0:9094"\n  probe-interval: 2s',
    'alertmanager probe-interval=2000@3',
  ],
  [
    'environment:\n  - CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD=12\n  - CASSANDRA_SEEDS=a',
    'cassandra phi_convict_threshold=12@2',
  ],
  ['environment:\n  REDIS_CLUSTER_NODE_TIMEOUT: 5000\n  REDIS_NODES: a', 'redis cluster-node-timeout=5000@2'],
  [
    'JAVA_OPTS="-Xmx2g -Dakka.cluster.failure-detector.threshold=12 -Dakka.cluster.failure-detector.acceptable-heartbeat-pause=10s"',
    'akka threshold=12@1 acceptable-heartbeat-pause=10000@1',
  ],
  [
    'threshold = 12\nacceptable-heartbeat-pause = 5 s',
    'pekko threshold=12@1 acceptable-heartbeat-pause=5000@2',
  ],
  // Values that are overridden, elsewhere or out of place.
  [
    'global:\n  name: consul\nserver:\n  extraConfig: |\n    {"gossip_lan": {"suspicion_mult": 6}}\nclient:\n  extraConfig: |\n    {"gossip_lan": {"suspicion_mult": 8}}',
    'consul; conflict@5',
  ],
  [
    'mimir:\n  structuredConfig:\n    memberlist:\n      gossip_nodes: 6\n  config: |\n    memberlist:\n      gossip_nodes: 4',
    'loki gossip_nodes=6@4; (overridden@7)',
  ],
  ['x: &c\n  gossip_nodes: 4\nmemberlist:\n  gossip_nodes: 6\n  <<: *c', 'loki gossip_nodes=6@4'],
  [
    'cluster-node-timeout 5000\ninclude /etc/redis/local.conf',
    'redis cluster-node-timeout=5000@1; include@2',
  ],
  [
    'akka {\n include required(classpath("c.conf"))\n cluster.failure-detector {\n  include "fd"\n  threshold = 12\n }\n}',
    'akka threshold=12@5; include@4',
  ],
  ['akka.remote.watch-failure-detector.threshold = 12', 'akka; (ignored@1)'],
  [
    'fd { threshold = 12 }\nakka.cluster.failure-detector = ${fd}\nakka.cluster.failure-detector { heartbeat-interval = 2s }',
    'akka heartbeat-interval=2000@3; unread@1; variable-block@2',
  ],
  ['memberlist:\n\tgossip_nodes: 5', 'loki gossip_nodes=5@2; (tabs@2)'],
  // Files that have no gossip settings.
  ['# scylla.yaml\nphi_convict_threshold: 8', 'scylla'],
  ['commitlog_directory: /var/lib/scylla/commitlog\nnum_tokens: 256', 'scylla'],
  ['failure_detector_timeout_in_ms: 5000', 'scylla'],
  ['services:\n  db:\n    image: scylladb/scylla:6.2\n    command: --seeds=db', 'scylla'],
  ['# We may move to ScyllaDB.\ncluster_name: not-scylla\nnum_tokens: 16', 'cassandra'],
  ['services:\n  a:\n    image: bitnami/redis-cluster:7.2', 'redis'],
  [
    'environment:\n  VALKEY_NODES: a b c\n  VALKEY_CLUSTER_NODE_TIMEOUT: 5000',
    'redis cluster-node-timeout=5000@3',
  ],
  ['{"data_dir":"/opt/nomad","server":{"enabled":true,"bootstrap_expect":3}}', 'nomad'],
  ['route:\n  receiver: a\nreceivers:\n- name: a', 'alertmanager-file'],
  ['port 26379\nsentinel monitor shop 192.0.2.1 6379 2', 'sentinel'],
  ['appendonly yes\ncluster-enabled no', 'sentinel'],
  ['kind: RedisFailover\nmetadata:\n  name: my-redis-cluster', 'sentinel'],
  ['sentinel:\n  downAfterMilliseconds: 2000\nconfig: |\n  cluster-enabled yes', 'redis'],
  ['architecture: replication\nimage: postgres', 'unknown-system'],
  ['redis:\n  architecture: replication', 'sentinel'],
  ['architecture: replication\nconfig: |\n  cluster-node-timeout 5000', 'sentinel'],
  ['redis-cluster:\n  usePassword: true\npostgresql:\n  architecture: standalone', 'redis'],
  ['REDIS_SENTINEL_ENABLED=false\nREDIS_CLUSTER_NODE_TIMEOUT=5000', 'redis cluster-node-timeout=5000@2'],
  ['cluster-enabled no\ninclude cluster.conf', 'redis; include@2'],
  ['include base.conf\ncluster-enabled no', 'sentinel'],
  ['redis-server --cluster-node-timeout 5000\nredis-server b.conf --sentinel', 'sentinel'],
  [
    'args:\n  - a.conf\n  - --cluster-node-timeout 5000\nother: redis-server --sentinel',
    'redis cluster-node-timeout=5000@3',
  ],
  ['include base.conf\nsentinel monitor shop 192.0.2.1 6379 2', 'sentinel'],
  [
    'redis-server a.conf --cluster-node-timeout 5000\nredis-server b.conf --sentinel',
    'redis cluster-node-timeout=5000@1',
  ],
  ['include a.conf\ncluster-node-timeout 5000\nsentinel myid 1', 'redis cluster-node-timeout=5000@2'],
  [`redis-server --cluster-enabled \${ON:-yes}\nredis-server b.conf --sentinel`, 'redis'],
  // Blocks that a chart ignores, and similar ones that count.
  [
    'spec:\n  values:\n    loki:\n      auth_enabled: false\n    memberlist:\n      gossip_nodes: 5',
    'loki; (chart@6)',
  ],
  [
    '{"loki":{"extraMemberlistConfig":{"gossip_nodes":2}},\n"memberlist":{"gossip_nodes":5}}',
    'loki gossip_nodes=2@1; (chart@2)',
  ],
  [
    'loki:\n  storage: {}\n  config: |\n    memberlist: {{ toJson .Values.memberlist }}\nmemberlist:\n  gossip_nodes: 5',
    'loki gossip_nodes=5@6',
  ],
  ['loki:\n  auth_enabled: false\nmemberlist:\n  gossip_nodes: 5', 'loki; (chart@4)'],
  [
    'loki:\n  memberlistConfig:\n    bind_port: 1\n  extraMemberlistConfig:\n    gossip_nodes: 5',
    'loki; (chart@5)',
  ],
  ['loki:\n  memberlistConfig: {}\n  extraMemberlistConfig:\n    gossip_nodes: 5', 'loki gossip_nodes=5@4'],
  ['loki:\n  auth_enabled: false\n---\nmemberlist:\n  gossip_nodes: 5', 'loki gossip_nodes=5@5'],
  ['memberlist: &m\n  gossip_nodes: 5\nloki:\n  extraMemberlistConfig: *m', 'loki gossip_nodes=5@2'],
  ['tempo:\n  structuredConfig: {}\nmemberlist:\n  gossip_nodes: 5', 'tempo gossip_nodes=5@4'],
  // Look-alikes.
  ['akka {\n  cluster.gossip-interval = 2s\n}', 'akka'],
  ['ingress:\n  path: /*\nconfig: |\n  cluster-node-timeout 5000', 'redis cluster-node-timeout=5000@4'],
  ['memberlist:\n  gossip_interval: 1d', 'loki; bad-value@2'],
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

slowTest('oversized and deeply nested text gets an error', () => {
  expect(summary('#'.repeat(MAX_CONFIG_LENGTH + 1))).toBe('too-long')
  expect(summary('x'.repeat(300_001))).toBe('too-long')
  expect(summary(`${'# note\n'.repeat(40_000)}phi_convict_threshold: 9`)).toBe(
    'cassandra phi_convict_threshold=9@40001',
  )
  expect(summary(`{"gossip_lan":${'['.repeat(90_000)}`)).toBe('syntax@1')
})

test.each([
  ['{ "datacenter": "dc1", "gossip_lan": { "suspicion_mult": 2 } }', true],
  ['"gossip_lan": { "suspicion_mult": 2 }', true],
  ['server:\n  extraConfig: |\n    { "gossip_lan": { "suspicion_mult": 2 } }', true],
  ['server:\n  extraConfig: "{\\"gossip_lan\\": {\\"suspicion_mult\\": 2}}"', true],
  ['gossip_lan {\n  suspicion_mult = 2\n}', false],
  ['# "gossip_lan": {}\ngossip_lan = { "suspicion_mult" = 2 }', false],
])("Consul's block is written in the syntax of %j", (text, isJson) => {
  const config = readConfig(text)
  const [{ system }] = config.systems
  const defaults = defaultSettings(system, LOCAL_REGISTRY)
  const settings = { ...defaults, suspicionMult: 7, gossipIntervalMs: 300 }
  const [{ text: block }] = writeConfig(system, settings, defaults, defaults, config)
  if (isJson)
    expect(JSON.parse(block)).toEqual({ gossip_lan: { suspicion_mult: 7, gossip_interval: '300ms' } })
  else expect(block).toBe('gossip_lan {\n  suspicion_mult  = 7\n  gossip_interval = "300ms"\n}')
})
