// biome-ignore-all lint/suspicious/noTemplateCurlyInString: HOCON and shells write substitutions that way.
/** A value is read only if the text decides it. Otherwise there is an error with its line. */
import { expect, test } from 'vitest'
import { defaultSettings, SYSTEMS } from '../../../../src/features/experiments/advisor/systems.ts'
import { readConfig, settingsOf } from '../../../../src/features/experiments/config/read.ts'
import { joinBlocks, writeConfig } from '../../../../src/features/experiments/config/write.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

/** The errors as `code@line`, or else each system with its values. */
function outcome(text, chosenId?) {
  const { systems, errors } = readConfig(text, chosenId)
  const describe = ({ code, line, otherLine }) =>
    `${code}${line ? `@${line}` : ''}${otherLine ? `,${otherLine}` : ''}`
  if (errors.length > 0) return errors.map(describe).join('; ')
  return systems
    .map(({ system, found }) => [system.id, ...found.map(({ value }) => value)].join(' '))
    .join('; ')
}

/** A bare block may be Tempo’s too, so its system has to be named. */
const namedIn = (text) => (/^memberlist:/m.test(text) ? 'loki' : undefined)

const LAN = 'c := memberlist.DefaultLANConfig()\n'
const PAUSE = 'akka.cluster.failure-detector.acceptable-heartbeat-pause'

test.each([
  [`${LAN}c.ProbeInterval = time.Second * 2 // c.ProbeInterval = 9`, 'memberlist 2000'],
  [`${LAN}c.ProbeInterval = time.Duration(1_500) * time.Millisecond`, 'memberlist 1500'],
  [`${LAN}c.ProbeInterval = time.Second +\n\ttime.Second/2`, 'memberlist 1500'],
  [`${LAN}c.IndirectChecks = 1; c.DisableTcpPings = false`, 'memberlist 1'],
  [`${LAN}/* c.GossipNodes = 9 */\nlog.Print("c.GossipNodes = 9", c.GossipNodes == 3)`, 'memberlist'],
  ['c := memberlist.DefaultLocalConfig()', 'memberlist-local'],
  ['c := serf.DefaultConfig()\nc.MemberlistConfig.SuspicionMult = 9', 'serf 9'],
  [`${LAN}c.ProbeInterval = options.ProbeInterval`, 'placeholder@2'],
  [`${LAN}c.ProbeInterval = 2 * (time.Second + time.Minute)`, 'placeholder@2'],
  [`${LAN}c.ProbeInterval *= 2`, 'placeholder@2'],
  [`${LAN}flag.IntVar(&c.GossipNodes, "nodes", 3, "")`, 'placeholder@2'],
  [`${LAN}c.ProbeInterval = 5`, 'out-of-range@2'],
  [`${LAN}c.SuspicionMult = 3\nif slow {\n\tc.SuspicionMult = 9\n}`, 'conflict@2,4'],
  [`${LAN}if far {\n\tc = memberlist.DefaultWANConfig()\n}`, 'two-clusters@1,3'],
  [`${LAN}c.DisableTcpPings = true`, 'tcp-pings@2'],
  ['c := serf.DefaultConfig()\nc.MemberlistConfig = memberlist.DefaultWANConfig()', 'serf-profile@2'],
  ['c.SuspicionMult = 9', 'no-profile'],
  ['c := &memberlist.Config{SuspicionMult: 9}', 'no-profile'],
])('the Go %j gives %s', (text, expected) => expect(outcome(text)).toBe(expected))

test.each([
  // The format or the product says which wins.
  [`${PAUSE} = 3s\n${PAUSE} = 20s`, 'akka 20000'],
  [`var hocon = @"${PAUSE} = 3s\n${PAUSE} = 20s";`, 'akka 20000'],
  [`-D${PAUSE}=20s\n${PAUSE} = 3s`, 'akka 20000'],
  ['phi_convict_threshold: 8\nphi_convict_threshold: 12', 'cassandra 12'],
  ['redis-server a.conf --cluster-node-timeout 9000\ncluster-node-timeout 5000', 'redis 9000'],
  ['gossip_lan { suspicion_mult = 6 }\ngossip_lan { suspicion_mult = 6 }', 'consul 6'],
  ['redis-server a.conf --cluster-node-timeout 9000\ncluster-node-timeout ${T:-5000}', 'redis 9000'],
  [`${PAUSE} = \${?PAUSE}\n${PAUSE} = 20s`, 'akka 20000'],
  // Nothing does.
  [
    `ConfigFactory.parseString("${PAUSE} = 20s").withFallback(ConfigFactory.parseString("${PAUSE} = 3s"))`,
    'conflict@1,1',
  ],
  [`==> application.conf <==\n${PAUSE} = 20s\n==> reference.conf <==\n${PAUSE} = 3s`, 'conflict@2,4'],
  [`shop.${PAUSE} = 20s\n${PAUSE} = 3s`, 'conflict@1,2'],
  [`shop.${PAUSE} = 20s\nbank.akka.cluster.failure-detector.threshold = 12`, 'two-clusters@1,2'],
  ['gossip_lan {\n  suspicion_mult = 3\n  suspicion_mult = 5\n}', 'conflict@2,3'],
  ['memberlist:\n  gossip_nodes: 4\n  gossip_nodes: 5', 'conflict@2,3'],
  ['--cluster.probe-interval=2s \\\n--cluster.probe-interval=3s', 'conflict@1,2'],
  ['phi_convict_threshold: 8\n---\nphi_convict_threshold: 12', 'conflict@1,3'],
  [
    '{% if a %}\ncluster-node-timeout 5000\n{% else %}\ncluster-node-timeout 9000\n{% endif %}',
    'conflict@2,4',
  ],
  [
    'data:\n  a.conf: |\n    cluster-node-timeout 5000\n  b.conf: |\n    cluster-node-timeout 9000',
    'conflict@3,5',
  ],
  ['port 7000\ncluster-node-timeout 5000\nport 7001\ncluster-node-timeout 9000', 'conflict@2,4'],
  [`val a = parseString("${PAUSE} = 3s")\nval b = parseMap(Map("${PAUSE}" -> "20s"))`, 'conflict@1,2'],
  ['REDIS_CLUSTER_NODE_TIMEOUT=5000\ncluster-node-timeout 9000', 'conflict@1,2'],
  [`--cluster-node-timeout 9000\n${'--cluster-node-timeout 5000\n'.repeat(11)}`, 'conflict@1,12'],
  ['a: --cluster-node-timeout $T\nb: --cluster-node-timeout 5000', 'placeholder@1'],
  [
    'loki:\n  extraMemberlistConfig:\n    gossip_nodes: 4\nmimir:\n  structuredConfig:\n    memberlist:\n      gossip_nodes: 5',
    'conflict@3,7',
  ],
])('the two values in %j give %s', (text, expected) => expect(outcome(text, namedIn(text))).toBe(expected))

test.each([
  [`${PAUSE} = 4 * 5s`, 'bad-value@1'],
  ['akka.cluster.failure-detector.threshold = 4 * 3', 'bad-value@1'],
  ['phi_convict_threshold: 10,5', 'bad-value@1'],
  ['cluster-node-timeout 500 * 60', 'bad-value@1'],
  ['gossip_lan {\n  suspicion_mult = var.mult\n}', 'placeholder@2'],
  ['memberlist:\n  gossip_nodes: {% if a %}1{% else %}2{% endif %}', 'placeholder@2'],
  ['--cluster.probe-interval={{ if .a }}"1s"{{ else }}"2s"{{ end }}', 'placeholder@1'],
  ['base { failure-detector.threshold = 12 }\nakka.cluster = ${base}', 'unread@1'],
  ['redis-server --cluster-node-timeout ${T:-5000}', 'placeholder@1'],
  ['REDIS_CLUSTER_NODE_TIMEOUT="${REDIS_CLUSTER_NODE_TIMEOUT:-5000}"', 'placeholder@1'],
  ['cluster-node-timeout {{ timeout | default(5000) }}', 'placeholder@1'],
  ['phi_convict_threshold: {{ default 8 .Values.phi }}', 'placeholder@1'],
  ['phi_convict_threshold: ${PHI:8}', 'placeholder@1'],
  [`${PAUSE} = \${PAUSE:-3s}`, 'placeholder@1'],
  [`${PAUSE} = 3s\n${PAUSE} = \${?PAUSE}`, 'placeholder@2'],
  ['T=9000\nredis-server --cluster-node-timeout ${T:-5000}', 'placeholder@2'],
  ['n: 6\nmemberlist:\n  gossip_nodes: {{ .Values.n | default 4 }}', 'placeholder@3'],
  [`export PAUSE=20s\n${PAUSE} = 3s\n${PAUSE} = \${?PAUSE}`, 'placeholder@3'],
  [`${PAUSE} = \${?PAUSE}`, 'unread@1'],
  ['cluster-enabled yes\nsettings.put("cluster-node-timeout").to(5000)', 'unread@2'],
  ['redis-cluster:\n  cluster:\n    nodeTimeout: 5000', 'unread@3'],
  ['retry_join: [a]\nconsul_suspicion_mult: 6', 'unread@2'],
  ['akka { }\nAcceptableHeartbeatPause = TimeSpan.FromSeconds(20)', 'unread@2'],
  ['retry_join = ["a"]\ngossip_lan = ${jsonencode(gossip)}', 'variable-block@2'],
  ['auth_enabled: false\nmemberlist: {{ toJson .Values.gossip }}', 'variable-block@2'],
])('the value in %j is not replaced by a default', (text, expected) =>
  expect(outcome(text, namedIn(text))).toBe(expected),
)

const TIMEOUT = 'cluster-node-timeout 9000'

test.each([
  [`${LAN}if slow {\n\tc.SuspicionMult = 9\n}`, 'conditional@3'],
  [`${LAN}switch env {\ncase far:\n\tc.SuspicionMult = 9\n}`, 'conditional@4'],
  [`{% if slow %}\n${TIMEOUT}\n{% endif %}`, 'conditional@2'],
  [`<% if @slow %>\n<% @a.each do |b| %>\n<% end %>\n${TIMEOUT}\n<% end %>`, 'conditional@4'],
  ['memberlist:\n  {{- if .Values.big }}\n  gossip_nodes: 5\n  {{- end }}', 'conditional@3'],
  [`if [ -n "$SLOW" ]; then\n  ARGS="--${TIMEOUT}"\nfi`, 'conditional@2'],
  [`redis-server {% if slow %}--${TIMEOUT}{% endif %}`, 'conditional@1'],
  // These conditions decide nothing.
  [`${LAN}if err != nil {\n\treturn Peer{}\n}\nc.SuspicionMult = 9`, 'memberlist 9'],
  [`if clustered {\n${LAN}c.SuspicionMult = 9\n}`, 'memberlist 9'],
  [`redis-server --${TIMEOUT} {% if tls %}--tls-cluster yes{% endif %}`, 'redis 9000'],
  [`${TIMEOUT}\n{% if slow %}\n${TIMEOUT}\n{% endif %}`, 'redis 9000'],
  [
    `{{- if .Values.enabled }}\nkind: ConfigMap\ndata:\n  a.conf: |\n    ${TIMEOUT}\n{{- end }}`,
    'redis 9000',
  ],
])('the condition in %j gives %s', (text, expected) => expect(outcome(text, namedIn(text))).toBe(expected))

const FLAG = `--${TIMEOUT}`
const DEV = '[ "$ENV" = dev ]'

test.each([
  [`${DEV} && ARGS="$ARGS ${FLAG}"`, 1],
  [`[[ $A = b || -n $C ]] &&\n  ARGS+=(\n    ${FLAG}\n  )`, 3],
  [`test -n "$DEV" && cd /data && redis-server \\\n  ${FLAG}`, 2],
  [`(( NODES > 9 )) && ARGS="\n  ${FLAG}"`, 2],
  [`grep -q dev /etc/hostname && echo 'port 7000; ${TIMEOUT} ' >> a.conf`, 1],
  [`$DEV && ARGS="${FLAG}"`, 1],
  [`is_dev && ARGS="${FLAG}"`, 1],
  [`${DEV} && {\n  echo \${ENV}\n  ARGS="${FLAG}"\n}`, 3],
  [`(${DEV} || [ -n "$CI" ]) \\\n  && ARGS="${FLAG}"`, 2],
  [`hostname | grep -qE 'dev|ci' && ARGS="${FLAG}"`, 1],
  [`redis-server --cluster-enabled yes \${DEV:+${FLAG}}`, 1],
  [`redis-server --cluster-enabled yes {{ '${FLAG}' if dev }}`, 1],
  [`in_production || ARGS="${FLAG}"`, 1],
  [`[ -f a.conf ] || cat > a.conf <<'EOF'\n${TIMEOUT}\nEOF`, 2],
  ['[ -n "$REDIS_CLUSTER_NODE_TIMEOUT" ] || REDIS_CLUSTER_NODE_TIMEOUT=9000', 1],
  [`case $ENV in\n  dev) redis-server ${FLAG} ;;\n  *) redis-server ;;\nesac`, 2],
  [`RUN if ${DEV}; then echo "${TIMEOUT}" >> a.conf; fi`, 1],
  [`cat > a.conf <<EOF\ncluster-node-timeout 5000\nEOF\nif ${DEV}; then\n  ARGS="${FLAG}"\nfi`, 5],
  [`- lineinfile:\n    line: ${TIMEOUT}\n\n# Not in production\n  when: staging`, 2],
  [`- hosts: all\n  tasks:\n  - when: staging\n    block:\n    - command: redis-server ${FLAG}`, 5],
])('the setting in %j depends on a condition', (text, line) =>
  expect(outcome(text)).toBe(`conditional@${line}`),
)

test.each([
  `cd /data && redis-server ${FLAG}`,
  `mkdir -p /test && "$BIN"/prepare && redis-server ${FLAG}`,
  `sh -c "chown redis $DIR && redis-server ${FLAG}"`,
  `RUN make test && redis-server ${FLAG}`,
  `IP=$(hostname -i | grep -o '10[.0-9]*') && PORT=$((7000 + N)) && redis-server ${FLAG}`,
  `redis-server ${FLAG} \${DEV:+--loglevel debug}\n{{/* --cluster-node-timeout 1000 */}}`,
  `exec redis-server ${FLAG} || exit 1`,
  `cd /data || exit 1; redis-server ${FLAG}`,
  `[ -d /data ] || mkdir /data && redis-server ${FLAG}`,
  `[ -d /data ] || { echo missing; exit 1; }\nredis-server ${FLAG}`,
  `${DEV} && ARGS="--loglevel debug"\nredis-server $ARGS ${FLAG}`,
  `redis-server $(${DEV} && echo --loglevel debug) ${FLAG}`,
  `# ${DEV} && \\\nredis-server ${FLAG}`,
  `case $ENV in\n  dev) LOG=debug ;;\nesac\nredis-server ${FLAG}`,
  `healthcheck:\n  test: "redis-cli ping || exit 1"\ncommand: "redis-server ${FLAG}"`,
  `- apt: name=redis\n  when: debian\n- lineinfile:\n    line: ${TIMEOUT}\n- service: name=redis\n  when: changed`,
  `- hosts: all\n  vars:\n    args: ${FLAG}\n  tasks:\n    - apt: name=redis\n      when: debian`,
])('the setting in %j depends on no condition', (text) => expect(outcome(text)).toBe('redis 9000'))

const VARIABLE = 'REDIS_CLUSTER_NODE_TIMEOUT'

test.each([
  [`environment:\n  - ${VARIABLE}`, 'placeholder@2'],
  [`environment:\n  - "${VARIABLE}" # From the host\n  - TZ=UTC`, 'placeholder@2'],
  [`environment: [TZ, ${VARIABLE}]`, 'placeholder@1'],
  [`environment:\n  ${VARIABLE}:`, 'placeholder@2'],
  [`environment:\n  ${VARIABLE}: null\n  TZ: UTC`, 'placeholder@2'],
  [`docker run -e ${VARIABLE} bitnami/redis-cluster`, 'placeholder@1'],
  [`docker run --env=${VARIABLE} \\\n  -d bitnami/redis-cluster`, 'placeholder@1'],
  [`env:\n  - name: ${VARIABLE}\n    valueFrom:\n      configMapKeyRef: {name: a, key: b}`, 'placeholder@2'],
  ['environment:\n  - CASSANDRA_SEEDS=a\n  - CASSANDRA_PHI_CONVICT_THRESHOLD', 'placeholder@3'],
  // These pass on other variables.
  [`environment:\n  - REDIS_PASSWORD\n  - ${VARIABLE}=9000`, 'redis 9000'],
  [`environment:\n  REDIS_PASSWORD:\n  ${VARIABLE}: 9000`, 'redis 9000'],
  [`docker run -e REDIS_PASSWORD -e "${VARIABLE}=9000" bitnami/redis-cluster`, 'redis 9000'],
  [
    `env:\n  - name: REDIS_PASSWORD\n    valueFrom: {}\n  - name: ${VARIABLE}\n    value: "9000"`,
    'redis 9000',
  ],
  [`env = [["${VARIABLE}", "9000"]]`, 'redis 9000'],
  ['environment:\n  - REDIS_NODES', 'redis'],
])('the container’s variables in %j give %s', (text, expected) => expect(outcome(text)).toBe(expected))

test.each([
  ['retransmit_factor: 5', 'two-clusters@3,7'],
  ['gossip_nodes: 4', 'loki 4'],
])('Loki’s settings are not merged with Mimir’s %j', (setting, expected) => {
  const loki = 'loki:\n  extraMemberlistConfig:\n    gossip_nodes: 4'
  expect(outcome(`${loki}\nmimir:\n  structuredConfig:\n    memberlist:\n      ${setting}`)).toBe(expected)
})

test('a setting in an unknown language stops the advice for the chosen system', () => {
  expect(outcome('let options = Options::lan()\n  .with_probe_interval(secs(5));', 'memberlist')).toBe(
    'unread@2',
  )
})

test.each([
  ['memberlist:\n  join_members: [tempo-gossip-ring]', 'tempo'],
  ['# tempo.yaml\nmemberlist:\n  gossip_nodes: 5', 'tempo 5'],
  ['data:\n  config: |\n    storage:\n      trace: {}\n    memberlist:\n      gossip_nodes: 5', 'tempo 5'],
  ['distributor:\n  ring: {}\n  receivers:\n    otlp: {}\nmemberlist:\n  gossip_nodes: 5', 'tempo 5'],
  ['compactor:\n  compaction:\n    max_block_bytes: 9\nmemberlist:\n  gossip_nodes: 5', 'tempo 5'],
  ['tracing:\n  endpoint: tempo:4317\nmemberlist:\n  gossip_nodes: 5', 'unnamed-memberlist@4'],
  ['memberlist:\n  gossip_nodes: 5', 'unnamed-memberlist@2'],
  ['server: {}\nmemberlist:\n  join_members: [ring]', 'unnamed-memberlist@2'],
  ['# Not for Loki\nmemberlist:\n  gossip_nodes: 5', 'unnamed-memberlist@3'],
  ['memberlist:\n  cluster_label: tempo-not-loki\n  gossip_nodes: 5', 'unnamed-memberlist@3'],
  ['memberlist:\n  gossip_nodes: 5\n  gossip_interval: 1s', 'unnamed-memberlist@3'],
  ['memberlist:\n  gossip_nodes: 5\n  gossip_interval: 1s\n  retransmit_factor: 3', 'loki 3 1000 5'],
  ['memberlist:\n  join_members: [loki-memberlist]', 'loki'],
  ['# mimir.yaml\nmemberlist:\n  gossip_nodes: 5', 'loki 5'],
  ['auth_enabled: false\nmemberlist:\n  gossip_nodes: 5', 'loki 5'],
  ['-memberlist.gossip-nodes=5', 'loki 5'],
  ['loki:\n  extraMemberlistConfig:\n    gossip_nodes: 5\ntempo:\n  enabled: false', 'loki 5'],
  [
    'loki:\n  extraMemberlistConfig:\n    gossip_nodes: 5\ntempo:\n  memberlist:\n    gossip_nodes: 6',
    'loki 5; tempo 6',
  ],
  ['schema_config: {}\n---\nmetrics_generator: {}\n---\nmemberlist:\n  gossip_nodes: 5', 'loki-or-tempo@6'],
  ['gossip_interval: 1s', 'unnamed-memberlist@1'],
  ['gossip_interval = "1s"', 'consul 1000'],
  ['loki:\n  auth_enabled: false\nnginx: |\n  server {\n  }', 'loki'],
])('the product in %j is %s', (text, expected) => expect(outcome(text)).toBe(expected))

test.each([
  'docker run --password hunter2 -e CONFIG="gossip_lan { suspicion_mult = 6 }" consul',
  'consul agent -encrypt hunter2 "-hcl=gossip_lan { suspicion_mult = 6 }"',
  'consul agent -encrypt \\\n  hunter2 -hcl "gossip_lan { suspicion_mult = 6 }"',
  `app --token hunter2 -Dshop.${PAUSE}=6s -Dshop.akka.cluster.failure-detector.threshold=12`,
])('the password in %j does not leave the reader', (text) => {
  expect(outcome(text)).toMatch(/^(consul 6|akka 12 6000)$/)
  expect(JSON.stringify(readConfig(text))).not.toContain('hunter2')
})

/** Each form in which the advice can be written. */
const FORMS = [
  ...SYSTEMS.map(({ id }) => [id, '']),
  ['consul', '{"gossip_lan": {"suspicion_mult": 2}}'],
  ['consul-wan', '{"gossip_wan": {"suspicion_mult": 2}}'],
  ['consul', 'consul_config:\n  gossip_lan:\n    suspicion_mult: 7'],
  ['consul', 'server:\n  bootstrapExpect: 3'],
  ['consul-wan', 'server:\n  bootstrapExpect: 3'],
  ['loki', 'loki:\n  auth_enabled: false'],
  ['loki', 'loki:\n  extraMemberlistConfig: {}'],
  ['loki', '{"memberlist": {"gossip_nodes": 2}}'],
  ['loki', 'loki -memberlist.join=a'],
  ['loki', 'args:\n  - -memberlist.gossip-nodes=5'],
  ['loki', 'ingester:\n  extraArgs:\n    memberlist.retransmit-factor: "7"'],
  ['loki', '--set loki.extraMemberlistConfig.retransmit_factor=7'],
  ['loki', 'memberlist:\n  gossip_nodes: 5\nargs:\n  - -memberlist.retransmit-factor=3'],
  ['loki', 'memberlist:\n  gossip_nodes: 5\ncommand: loki -memberlist.retransmit-factor=3'],
  ['akka', `-D${PAUSE}=7s\nakka.cluster.failure-detector { threshold = 12 }`],
  ['tempo', 'tempo:\n  structuredConfig:\n    memberlist:\n      gossip_nodes: 5'],
  ['alertmanager', '--cluster.probe-interval 7s'],
  ['alertmanager', 'args:\n  - --cluster.peer\n  - a'],
  ['alertmanager', 'command: ["--cluster.peer=a"]'],
  ['alertmanager', 'extraArgs:\n  cluster.probe-interval: 7s'],
  ['alertmanager', 'kind: Alertmanager\nspec:\n  clusterGossipInterval: 1s'],
  ['cassandra', 'spec:\n  cassandraYaml: {}'],
  ['cassandra', 'CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD=7'],
  ['redis', 'command: ["redis-server", "--cluster-enabled", "yes"]'],
  ['redis', 'export REDIS_CLUSTER_NODE_TIMEOUT=7000'],
  ['redis', 'env:\n  - name: REDIS_CLUSTER_NODE_TIMEOUT\n    value: "3000"'],
  ['redis', 'env {\n  name = "REDIS_CLUSTER_NODE_TIMEOUT"\n  value = "3000"\n}'],
  ['redis', 'spec:\n  config:\n    cluster-node-timeout: "7000"'],
  ['akka', `-D${PAUSE}=7s`],
  ['akka', `-Dshop.${PAUSE}=7s`],
  ['akka', `shop.${PAUSE} = 7s`],
  ['akka', 'AKKA_CLUSTER_FAILURE_DETECTOR_THRESHOLD=12'],
  ['pekko', '{"pekko": {"cluster": {"failure-detector": {"threshold": 12}}}}'],
  ['pekko', 'pekko:\n  cluster:\n    failure-detector:\n      threshold: 12'],
]

test.each(FORMS)('the advice for %s in the form of %j is read back', (id, text) => {
  const system = SYSTEMS.find((one) => one.id === id)
  const defaults = defaultSettings(system, LOCAL_REGISTRY)
  const config = text === '' ? undefined : readConfig(text, id)
  const changed = Object.fromEntries(
    Object.entries(defaults).map(([name, value]) => [name, Math.abs(value - 1)]),
  )
  for (const settings of [defaults, changed]) {
    const blocks = writeConfig(system, settings, defaults, defaults, config)
    const again = readConfig(joinBlocks(blocks), id === 'loki' ? id : undefined)
    expect(again.errors.map(({ code }) => code)).toEqual([])
    // Tempo’s block looks like Loki’s, so the defaults are those of the system that is detected.
    const [{ system: read }] = again.systems
    expect(read.settings).toBe(system.settings)
    expect({ ...defaultSettings(read, LOCAL_REGISTRY), ...settingsOf(again, read) }).toEqual(settings)
  }
})

test('a file of variables may hold Redis’s timeout, unless the text gives it', () => {
  const compose = (...lines) =>
    ['services:', '  redis:', '    image: bitnami/redis-cluster', ...lines.map((line) => `    ${line}`)].join(
      '\n',
    )
  const errorsIn = (...lines) => readConfig(compose(...lines), 'redis').errors
  expect(errorsIn('env_file: redis.env')).toEqual([{ code: 'include', line: 4 }])
  expect(errorsIn('env_file: redis.env', 'environment:', '  - REDIS_CLUSTER_NODE_TIMEOUT=5000')).toEqual([])
  expect(errorsIn('env_file: []')).toEqual([])
  const app = ['  app:', '    image: shop', '    env_file: .env'].join('\n')
  expect(readConfig(`${compose()}\n${app}`, 'redis').errors, 'another service’s').toEqual([])
})

test.each([
  '{"healthCheck":["CMD-SHELL","redis-cli ping || exit 1"],"command":["redis-server","--cluster-node-timeout","5000"]}',
  "docker run redis:${{ matrix.v || '7' }} redis-server --cluster-node-timeout 5000",
  'redis-server --cluster-announce-ip `hostname -i || echo x` --cluster-node-timeout 5000',
  'redis-server --requirepass "a||b" --cluster-node-timeout 5000',
])('a condition ends with its string or expression: %s', (text) => {
  expect(outcome(text)).toBe(outcome('redis-server --cluster-node-timeout 5000'))
})

test('a condition inside a string still governs the rest of it', () => {
  expect(outcome('sh -c "redis-cli ping || redis-server --cluster-node-timeout 5000"')).toBe('conditional@1')
})

test.each([
  ['412:# cluster-node-timeout 5000', 'grep@1'],
  ['a/redis.conf:412:cluster-node-timeout 9000\nb/redis.conf:412:# cluster-node-timeout 5000', 'grep@2'],
  ['a/cassandra.yaml:# phi_convict_threshold: 12', 'grep@1'],
  ['$ grep cluster-node-timeout /etc/redis.conf\ncluster-node-timeout 5000', 'redis 5000'],
  ['root@db:~# grep phi_convict_threshold cassandra.yaml\nphi_convict_threshold: 12', 'cassandra 12'],
  [
    [5000, 9000]
      .map((ms) => `$ ssh a grep ^cluster-node-timeout a.conf\ncluster-node-timeout ${ms}`)
      .join('\n'),
    'conflict@2,4',
  ],
  ['411-# The node timeout\n412:cluster-node-timeout 5000', 'redis 5000'],
])('the output of grep %j gives %s', (text, expected) => expect(outcome(text)).toBe(expected))

test('kubectl’s copy of an earlier configuration is not read', () => {
  const applied = JSON.stringify({ data: { 'redis.conf': 'cluster-node-timeout 5000\n' } })
  const note = `metadata:\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: |\n      ${applied}`
  const resource = (line) => `data:\n  redis.conf: |\n    ${line}\n${note}`
  expect(outcome(resource('cluster-enabled yes'))).toBe('redis')
  expect(outcome(resource('cluster-node-timeout 9000'))).toBe('redis 9000')
})
