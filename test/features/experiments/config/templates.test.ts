/** A template that may write whole settings stops the advice. */
import { expect, test } from 'vitest'
import { SYSTEMS } from '../../../../src/features/experiments/advisor/systems.ts'
import { errorsFor, readConfig } from '../../../../src/features/experiments/config/read.ts'

const LOKI = 'schema_config:\n  configs: []\nmemberlist:\n'
const LOOP = '{% for k, v in all.items() %}\n  {{ k }} = {{ v }}\n{% endfor %}'
const errorsOf = (id, text) =>
  errorsFor(
    readConfig(text),
    SYSTEMS.find((one) => one.id === id),
  ).map(({ code, line }) => [code, line])

test.each([
  ['consul', `datacenter="dc1"\ngossip_lan {\n${LOOP}\n}`, 4],
  ['consul', `datacenter="dc1"\ngossip_lan {\n \${tuning}\n}`, 3],
  ['consul', 'datacenter="dc1"\n{{ consul_gossip_config }}', 2],
  ['consul-wan', 'datacenter="dc1"\ngossip_wan {\n{% include "wan.j2" %}\n}', 3],
  ['loki', `${LOKI}  {{- toYaml .Values.memberlist | nindent 2 }}`, 4],
  ['loki', `${LOKI}  join_members: [a]\n{{ toYaml .Values.extra | indent 2 }}`, 5],
  ['redis', 'cluster-enabled yes\n{% include "cluster.conf.j2" %}', 2],
  ['redis', 'cluster-enabled yes\ncluster-node-timeout 5000\n{{ extra }}', 3],
  ['cassandra', 'cluster_name: a\nphi_convict_threshold: 8\n{% include "more.j2" %}', 3],
  ['akka', 'akka.cluster.failure-detector {\n  threshold = 8\n  {{ tuning }}\n}', 3],
])('stops the advice on %s at %j', (id, text, line) => {
  expect(errorsOf(id, text)).toEqual([['template', line]])
})

test.each([
  ['consul', `gossip_lan {\n probe_interval = "2s"\n}\nnode_meta {\n${LOOP}\n}`],
  ['consul', `gossip_lan {\n probe_interval = "2s"\n}\ngossip_wan {\n${LOOP}\n}`],
  ['loki', `${LOKI}  join_members:\n    {{- toYaml .Values.peers | nindent 4 }}`],
  ['loki', `${LOKI}  gossip_nodes: 4\n{{ toYaml .Values.limits }}`],
  ['redis', '{{ ansible_managed | comment }}\ncluster-enabled yes\nport {{ port }}'],
  [
    'redis',
    'metadata:\n  labels:\n    {{- include "labels" . | nindent 4 }}\ndata:\n  redis.conf: |\n    cluster-enabled yes',
  ],
])('reads %s with a template elsewhere: %j', (id, text) => {
  expect(errorsOf(id, text)).toEqual([])
})
