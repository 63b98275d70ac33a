// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Shells write substitutions that way.
/** A setting counts only if every node that the text starts gets it. */
import { describe, expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'

/** The errors, each with the text of its line, or else the values. */
function outcome(text) {
  const { systems, errors } = readConfig(text)
  const lines = text.split('\n')
  if (errors.length > 0)
    return errors.map(({ code, line }) => `${code}: ${lines[line - 1]?.trim()}`).join('; ')
  return systems.flatMap(({ found }) => found.map(({ value }) => value)).join(' ')
}

const TIMEOUT = '--cluster-node-timeout 9000'
const NODE = 'redis-server --cluster-enabled yes'

const service = (name, ...lines) => `  ${name}:\n${lines.map((line) => `    ${line}\n`).join('')}`
const compose = (...services) => `services:\n${services.join('')}`

describe('Compose', () => {
  const anchor = `x-node: &node\n  image: redis:8\n  command: ${NODE} ${TIMEOUT}\n`
  const first = service('a', '<<: *node')

  test.each([
    ['another node', service('b', '<<: *node', 'ports: ["7001:6379"]')],
    ['an alias', '  b: *node\n'],
    ['a service that extends it', service('b', 'extends: a', 'environment: [REDIS_NODES=a]')],
    ['a node with its own copy', service('b', '<<: *node', `command: ${NODE} --port 7001 ${TIMEOUT}`)],
    ['a client', service('init', '<<: *node', 'command: redis-cli --cluster create a:6379 --cluster-yes')],
    ['a script', service('init', 'image: redis:8', 'entrypoint: /create-cluster.sh')],
    ['a cache', service('cache', 'image: redis:8', 'command: redis-server --appendonly yes')],
    ['a cache without cluster mode', service('cache', 'command: redis-server a.conf --cluster-enabled no')],
    ['an application', service('app', 'image: shop', 'environment: [REDIS_NODES=a:6379]')],
    ['a client of Bitnami’s', service('init', 'image: bitnami/redis-cluster', 'command: redis-cli ping')],
    ['an exporter', service('metrics', 'image: oliver006/redis_exporter', 'command: --is-cluster')],
  ])('an anchor’s setting is read beside %s', (_, other) => {
    expect(outcome(anchor + compose(first, other))).toBe('9000')
  })

  test.each([
    [`command: ${NODE} --port 7001`],
    ['command: ["redis-server", "/etc/redis.conf"]'],
    ['command: /etc/redis.conf'],
    ['command:', '  - redis-server', '  - --cluster-enabled', '  - "yes"'],
  ])('a service that replaces its anchor’s command with %j is refused', (...lines) => {
    const other = service('b', 'hostname: b', '<<: *node', ...lines)
    for (const services of [[first, other], [other]])
      expect(outcome(anchor + compose(...services))).toBe('some-nodes: hostname: b')
  })

  test('a service’s own variables replace all of its anchor’s', () => {
    const base =
      'x-a: &a\n  image: bitnami/redis-cluster\n  environment: &env\n    REDIS_CLUSTER_NODE_TIMEOUT: 9000\n'
    const withOwn = (...lines) =>
      base +
      compose(service('a', '<<: [*a]'), service('b', 'hostname: b', '<<: *a', 'environment:', ...lines))
    expect(outcome(withOwn('  REDIS_NODES: a b'))).toBe('some-nodes: hostname: b')
    expect(outcome(withOwn('  <<: *env', '  REDIS_NODES: a b'))).toBe('9000')
  })

  const HCL = `CONSUL_LOCAL_CONFIG: '{"gossip_lan": {"suspicion_mult": 6}}'`
  test.each([
    ['redis:8', `command: ${NODE}`, `command: >\n      ${NODE}\n      ${TIMEOUT}`, '9000'],
    ['prom/alertmanager:v0.28.0', 'restart: always', 'command: [--cluster.probe-interval=2s]', '2000'],
    ['${IMAGE}', 'command: -config.file=a -target=read', 'command: -memberlist.gossip-nodes=5', '5'],
    ['shop', 'command: --cluster-enabled yes', `command: --cluster-enabled yes ${TIMEOUT}`, '9000'],
    ['grafana/loki:3', 'command: -target=read', 'command: -target=write -memberlist.gossip-nodes=5', '5'],
    ['hashicorp/consul', 'command: agent', `command: agent -server\n    environment:\n      ${HCL}`, '6'],
    [
      'bitnami/cassandra',
      'restart: always',
      'environment: [CASSANDRA_SEEDS=a, CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD=12]',
      '12',
    ],
    [
      'shop',
      'restart: always',
      'environment:\n      JAVA_OPTS: -Dakka.cluster.failure-detector.threshold=12',
      '12',
    ],
  ])('every service of %s needs the setting', (image, without, set, value) => {
    const withSecond = (second) =>
      compose(service('a', `image: ${image}`, set), service('b', 'hostname: b', `image: ${image}`, second))
    expect(outcome(withSecond(set))).toBe(value)
    expect(outcome(withSecond(without))).toBe('some-nodes: hostname: b')
  })

  test('a file in an anchor’s variable reaches only the services that use the anchor', () => {
    const base = `x-a: &a\n  environment:\n    ${HCL}\n`
    const agent = (name, ...lines) => service(name, `hostname: ${name}`, 'command: consul agent', ...lines)
    expect(outcome(base + compose(agent('a', '<<: *a'), agent('b', '<<: *a')))).toBe('6')
    expect(outcome(base + compose(agent('a', '<<: *a'), agent('b')))).toBe('some-nodes: hostname: b')
  })

  test('a client of Cassandra is no node', () => {
    const node = service(
      'a',
      'image: bitnami/cassandra',
      'environment: [CASSANDRA_CFG_YAML_PHI_CONVICT_THRESHOLD=12]',
    )
    const init = service('init', 'image: cassandra', 'command: cqlsh a -f schema.cql')
    const app = service('app', 'image: shop', 'environment: [CASSANDRA_SEEDS=a]')
    const script = service('seed', 'image: cassandra', 'command: /init.sh')
    expect(outcome(compose(node, init, app, script))).toBe('12')
    const late = service('b', 'image: cassandra', 'command: sh -c "sleep 60 && cassandra -f"')
    expect(outcome(compose(node, late))).toBe('some-nodes: image: cassandra')
  })

  test.each([
    ['cassandra:5', 'CASSANDRA_PHI_CONVICT_THRESHOLD: 12', '12'],
    ['redis', 'REDIS_CLUSTER_NODE_TIMEOUT: 9000', '9000'],
  ])('the official image %s ignores a variable, unless a script may use it', (image, variable, value) => {
    const withLines = (...lines) => compose(service('a', ...lines, 'environment:', `  ${variable}`))
    expect(outcome(withLines(`image: ${image}`))).toBe(`official-image: ${variable}`)
    expect(outcome(withLines(`image: ${image}`, 'command: /start.sh'))).toBe(value)
    expect(outcome(withLines(`image: shop/${image}`))).toBe(value)
  })

  test('of many services, the one without the setting is named', () => {
    const many = (odd?) =>
      Array.from({ length: 30 }, (_, index) =>
        service(`n${index}`, `hostname: n${index}`, `command: ${NODE} ${index === odd ? '' : TIMEOUT}`),
      )
    expect(outcome(compose(...many()))).toBe('9000')
    expect(outcome(compose(...many(7)))).toBe('some-nodes: hostname: n7')
  })

  test('a config reaches only the services that list it', () => {
    const config = (name, line) => `  ${name}:\n    content: |\n      ${line}\n`
    const node = (name, ...lines) => service(name, `hostname: ${name}`, `command: ${NODE}`, ...lines)
    const withSecond = (line, ...lines) =>
      `configs:\n${config('redis', 'cluster-node-timeout 9000')}${config('redis-b', line)}` +
      compose(node('a', 'configs: [redis]'), node('b', 'image: redis', ...lines))
    const long = ['configs:', '  - source: redis', '    target: /etc/b.conf']
    expect(outcome(withSecond('appendonly yes', ...long))).toBe('9000')
    expect(outcome(withSecond('cluster-node-timeout 9000', 'configs: [redis-b]'))).toBe('9000')
    expect(outcome(withSecond('appendonly yes', 'configs: [redis-b]'))).toBe('some-nodes: hostname: b')
    expect(outcome(withSecond('appendonly yes'))).toBe('some-nodes: hostname: b')
    expect(outcome(withSecond('appendonly yes', 'extends: a'))).toBe('9000')
  })

  test.each([
    ['./a.hcl:/consul/config/b.hcl:ro', '6'],
    ['{ type: bind, source: ./a.hcl, target: /a.hcl }', '6'],
    ['.:/consul/config', '6'],
    ['$PWD/config:/consul/config', '6'],
    ['${CONF}:/consul/config/b.hcl', '6'],
    ['~/consul.d:/consul/cfg', 'some-nodes: hostname: b'],
    ['/data/consul/config:/consul/config', 'some-nodes: hostname: b'],
    ['{ type: bind, source: ./config, target: /consul/config }', 'some-nodes: hostname: b'],
    ['./b.hcl:/consul/config/a.hcl', 'some-nodes: hostname: b'],
    ['./data:/consul/data', 'some-nodes: hostname: b'],
  ])('with a pasted file that one service mounts, another with %s gives %s', (volume, expected) => {
    const agent = (name, own) =>
      service(name, `hostname: ${name}`, 'command: consul agent', 'volumes:', `  - ${own}`)
    const services = `==> compose.yml <==\n${compose(agent('a', './a.hcl:/consul/config/a.hcl'), agent('b', volume))}`
    const file = '==> a.hcl <==\ngossip_lan { suspicion_mult = 6 }\n'
    expect([services + file, file + services].map(outcome)).toEqual([expected, expected])
  })

  test.each([
    ['./conf/a', './conf/a/', '', '6'],
    ['./conf/a', './conf', '', '6'],
    ['/srv/conf/a', './conf/a', '', '6'],
    ['./conf/a/x.hcl', './conf/a', '', '6'],
    ['./conf/a', './conf/a', '-config-file=/c/x.hcl', '6'],
    ['./other', './else', '', '6'],
    ['./conf/a', './b/conf/a', '', 'some-nodes: hostname: b'],
    ['./conf/a', './conf/b', '', 'some-nodes: hostname: b'],
    ['./conf/a', './conf/b', '-config-file=/c/x.hcl', 'some-nodes: hostname: b'],
    ['./conf/a', './conf/a', '-config-file=/c/y.hcl', 'some-nodes: hostname: b'],
  ])('conf/a/x.hcl, with the mounts %s and %s and the flag %j, gives %s', (first, second, flag, expected) => {
    const agent = (name, source, flags = '') =>
      service(name, `hostname: ${name}`, `command: consul agent ${flags}`, `volumes: ["${source}:/c"]`)
    const services = compose(agent('a', first, flag.replace('y.hcl', 'x.hcl')), agent('b', second, flag))
    const file = '==> conf/a/x.hcl <==\ngossip_lan { suspicion_mult = 6 }\n'
    expect(outcome(`${file}==> compose.yml <==\n${services}`)).toBe(expected)
  })

  test('Redis finds a relative file in the folder that is mounted at /data', () => {
    const node = (name, file, volume) =>
      service(
        name,
        `hostname: ${name}`,
        `command: redis-server ${file} --cluster-enabled yes`,
        `volumes: ["${volume}"]`,
      )
    const withSecond = (volume) =>
      `==> conf/r.conf <==\ncluster-node-timeout 9000\n==> compose.yml <==\n${compose(node('a', '/r.conf', './conf/r.conf:/r.conf'), node('b', 'r.conf', volume))}`
    expect(outcome(withSecond('./conf:/data'))).toBe('9000')
    expect(outcome(withSecond('./other:/data'))).toBe('some-nodes: hostname: b')
  })

  test('a file that all may read supplies what a flag does not', () => {
    const services = compose(
      service('a', `command: redis-server /a.conf ${TIMEOUT}`),
      service('b', 'command: redis-server /a.conf'),
    )
    const withFile = (ms) => `configs:\n  a:\n    content: |\n      cluster-node-timeout ${ms}\n${services}`
    expect(outcome(withFile(9000))).toBe('9000')
    expect(outcome(withFile(5000))).toBe('some-nodes: command: redis-server /a.conf')
  })
})

describe('Kubernetes', () => {
  const set = (name, flag = '') => `kind: StatefulSet
spec:
  initContainers:
    - name: prepare
      image: grafana/mimir
  containers:
    - name: ${name}
      image: grafana/mimir:2
      args:
        - -target=${name}
        ${flag}
    - name: proxy
      image: nginx
---
`
  const flag = '- -memberlist.gossip-nodes=5'

  test('each container of the system needs the flag', () => {
    expect(outcome(set('ingester', flag))).toBe('5')
    expect(outcome(set('ingester', flag) + set('querier', flag))).toBe('5')
    expect(outcome(set('ingester', flag) + set('querier'))).toBe('some-nodes: - name: querier')
  })

  test('a component that does not join is no node', () => {
    const join = '- -memberlist.join=ring'
    const ingester = set('ingester', `${join}\n        ${flag}`)
    expect(outcome(ingester + set('query-frontend'))).toBe('5')
    expect(outcome(ingester + set('querier', join))).toBe('some-nodes: - name: querier')
  })

  test('a sidecar that names the system is no node', () => {
    const pod = `containers:
  - image: prom/alertmanager
    args: [--cluster.probe-interval=2s]
  - image: configmap-reload
    args: [--volume-dir=/etc/alertmanager, --webhook-url=http://localhost:9093]`
    expect(outcome(pod)).toBe('2000')
  })

  const FILE = 'a.yaml: |\n    memberlist:\n      gossip_nodes: 5\n'
  const configMap = (name) => `kind: ConfigMap\ndata:\n  ${FILE}metadata:\n  name: ${name}\n---\n`
  const mounting = (name, volume) =>
    set(name, '- -config.file=/etc/mimir/a.yaml').replace('---', `  volumes:\n    - ${volume}\n---`)
  const reader = (name, map) => mounting(name, `{ name: mimir, configMap: { name: ${map} } }`)

  test('a ConfigMap reaches only the pods that mount it', () => {
    const first = configMap('mimir') + reader('ingester', 'mimir')
    expect(outcome(first + reader('querier', 'mimir'))).toBe('5')
    expect(outcome(first + configMap('mimir-b') + reader('querier', 'mimir-b'))).toBe('5')
    expect(outcome(first + reader('querier', 'mimir-b'))).toBe('some-nodes: - name: querier')
    const ofTempo = (text) => text.replaceAll('mimir', 'tempo')
    expect(outcome(ofTempo(first + reader('querier', 'mimir-b')))).toBe('some-nodes: - name: querier')
  })

  test('so does a Secret', () => {
    const secret = `kind: Secret\nmetadata:\n  name: a\nstringData:\n  ${FILE}---\n`
    const withSecond = (name) =>
      secret +
      mounting('ingester', 'secret: { secretName: a }') +
      mounting('querier', `secret: { secretName: ${name} }`)
    expect(outcome(withSecond('a'))).toBe('5')
    expect(outcome(withSecond('b'))).toBe('some-nodes: - name: querier')
  })

  test('the smoke test of Mimir’s chart is no node', () => {
    expect(outcome(configMap('mimir') + reader('ingester', 'mimir') + set('continuous-test'))).toBe('5')
  })

  test('a ConfigMap that no pod names serves them all', () => {
    const file = 'kind: ConfigMap\ndata:\n  mimir.yaml: |\n    memberlist:\n      gossip_nodes: 5\n'
    expect(outcome(set('ingester') + set('querier') + file)).toBe('5')
  })
})

describe('commands', () => {
  test.each([
    [`${NODE} ${TIMEOUT} &\n`, `${NODE} --port 7001`],
    [`${NODE} \\\n  ${TIMEOUT} &\n`, 'redis-server 7001.conf'],
    [`docker run -d redis:8 ${NODE} ${TIMEOUT}\n`, `docker run -d redis:8 ${NODE}`],
    [`ARGS="${TIMEOUT}"\nALL="\${ARGS} --port 7000"\n${NODE} $ALL &\n`, NODE],
    [`redis-server $COMMON ${TIMEOUT} &\n`, 'redis-server $COMMON --port 7001'],
    [`[Service]\nExecStart=/usr/bin/${NODE} ${TIMEOUT}\n[Service]\n`, `ExecStart=/usr/bin/${NODE}`],
    [`$BIN --cluster-enabled yes ${TIMEOUT} &\n`, '$BIN --cluster-enabled yes'],
    ['docker run -e CASSANDRA_PHI_CONVICT_THRESHOLD=12 cassandra:5\n', 'docker run cassandra:5'],
    ['./alertmanager --cluster.probe-interval=2s &\n', './alertmanager --cluster.peer=a:9094'],
    ['java -Dakka.cluster.failure-detector.threshold=12 -jar a.jar &\n', 'java -Dakka.port=2 -jar a.jar'],
  ])('after %j, %j is refused', (before, other) => {
    expect(outcome(before + other)).toBe(`some-nodes: ${other}`)
  })

  const withFile = (path) => `redis-server ${path} --cluster-enabled yes`

  test.each([
    'echo "cluster-node-timeout 9000" >> a/a.conf\n',
    'cat > a/a.conf <<EOF\ncluster-node-timeout 9000\nEOF\n',
    'cat <<"END" | tee ./a/a.conf\ncluster-node-timeout 9000\nEND\n',
    '==> a/a.conf <==\ncluster-node-timeout 9000\n==> start.sh <==\n',
    '$ cat a/a.conf\ncluster-node-timeout 9000\n$ cat start.sh\n',
    '# a/a.conf\ncluster-node-timeout 9000\n# start.sh\n',
  ])('the file of %j reaches only the commands that may read it', (file) => {
    const withSecond = (command, path = 'a/a.conf') => outcome(`${file}${withFile(path)} &\n${command}`)
    for (const other of [
      withFile('/srv/a/a.conf'),
      withFile('$CONF'),
      `cp a/a.conf b/\n${withFile('b/a.conf')}`,
      `cp -r a b\n${withFile('b/a.conf')}`,
      `docker run -v ./a/a.conf:/b.conf redis ${withFile('/b.conf')}`,
      `${NODE} ${TIMEOUT}`,
      'redis-server cache.conf',
    ])
      expect(withSecond(other)).toBe('9000')
    for (const other of [withFile('a/extra.conf'), withFile('b/a.conf'), NODE])
      expect(withSecond(other)).toBe(`some-nodes: ${other}`)
    expect(withSecond(NODE, '/etc/a.conf')).toBe(`some-nodes: ${NODE}`)
  })

  test.each([
    ['$ cat a.hcl b.hcl', ''],
    ['$ cat a.hcl', 'me@db:~$ more b.hcl'],
    ['# a.hcl', '# b.hcl (the same)'],
  ])('the lines below %j and %j are not all in the first file', (first, second) => {
    const setting = 'gossip_lan { suspicion_mult = 6 }'
    const starts = ['a', 'b'].map((name) => `consul agent -config-file=${name}.hcl`)
    expect(outcome([first, setting, second, setting, '$ cat start.sh', ...starts].join('\n'))).toBe('6')
  })

  test('an agent that reads a folder may read the file', () => {
    const first =
      '==> a.hcl <==\ngossip_lan { suspicion_mult = 6 }\n==> start.sh <==\nconsul agent -config-file=a.hcl\n'
    expect(outcome(`${first}consul agent -config-dir=.`)).toBe('6')
    expect(outcome(`${first}consul agent -config-file=b.hcl`)).toBe(
      'some-nodes: consul agent -config-file=b.hcl',
    )
  })

  test.each(['consul agent -config-dir=/etc/NODE/', 'docker run -v ./NODE:/consul/config consul agent'])(
    'the folder of %j holds only its own files',
    (command) => {
      const start = (node) => command.replace('NODE', node)
      const first = `==> n1/a.hcl <==\ngossip_lan { suspicion_mult = 6 }\n==> start.sh <==\n${start('n1')}\n`
      expect(outcome(first + start('n1'))).toBe('6')
      expect(outcome(first + start('n2'))).toBe(`some-nodes: ${start('n2')}`)
    },
  )

  test.each([
    ['cp a.conf b.conf\ncp b.conf c.conf', '9000'],
    ['sed s/7000/7002/ a.conf > c.conf', '9000'],
    ['for name in b c; do cp a.conf $name.conf; done', '9000'],
    ['cp a.conf b.conf', `some-nodes: ${withFile('c.conf')}`],
    ['cp a.conf a.conf.bak\ncp other.conf c.conf', `some-nodes: ${withFile('c.conf')}`],
  ])('after %j, a node that reads c.conf gives %s', (copies, expected) => {
    const write = 'echo "cluster-node-timeout 9000" > a.conf'
    expect(outcome([write, copies, `${withFile('a.conf')} &`, withFile('c.conf')].join('\n'))).toBe(expected)
  })

  test.each([
    'consul agent -config-file=/etc/consul/b.hcl',
    'consul agent -data-dir=/etc/consul -config-file=b.hcl',
    'consul agent -data-dir . -bind=$IP -config-file=b.hcl',
    'docker run -v consul:/consul/data consul agent',
    'docker run -v /etc/consul:/c consul agent -config-dir=/c/client',
  ])('no word of %j stands for the folder of /etc/consul/a.hcl', (other) => {
    const file = '==> /etc/consul/a.hcl <==\ngossip_lan { suspicion_mult = 6 }\n==> start.sh <==\n'
    const first = 'consul agent -config-file=/etc/consul/a.hcl &\n'
    expect(outcome(file + first + other)).toBe(`some-nodes: ${other}`)
  })

  test.each([
    ['cp -r a b', '9000'],
    ['cp -r a/conf b/', '9000'],
    ['cp a/conf/*.conf b/conf/', '9000'],
    ['cp -a /srv/a/. b 2>/dev/null || exit 1', '9000'],
    ['cp -r a c', `some-nodes: ${withFile('b/conf/r.conf')}`],
    ['cp default/r.conf b/conf/r.conf', `some-nodes: ${withFile('b/conf/r.conf')}`],
  ])('after %j, a node that reads the folder b gives %s', (copy, expected) => {
    const write = 'echo "cluster-node-timeout 9000" > /srv/a/conf/r.conf'
    const starts = [`${withFile('a/conf/r.conf')} &`, withFile('b/conf/r.conf')]
    expect(outcome([write, copy, ...starts].join('\n'))).toBe(expected)
  })

  test('the commands of one container are told apart', () => {
    const script = ['command: |', `  ${NODE} ${TIMEOUT} &`, `  ${NODE} --port 7001`]
    expect(outcome(compose(service('a', ...script)))).toBe(`some-nodes: ${NODE} --port 7001`)
  })

  test('two commands on one line are told apart', () => {
    expect(outcome(`${NODE} ${TIMEOUT} & ${NODE} --port 7001`)).toMatch(/^some-nodes/)
  })

  test.each([
    `${NODE} ${TIMEOUT} &\n${NODE} --port 7001 ${TIMEOUT}`,
    `ARGS="--cluster-enabled yes ${TIMEOUT}"\nredis-server a.conf $ARGS &\nredis-server b.conf \${ARGS}`,
    'export REDIS_CLUSTER_NODE_TIMEOUT=9000\nredis-server a.conf &\nredis-server b.conf',
    'echo "cluster-node-timeout 9000" > a.conf\nredis-server a.conf --port 1 &\nredis-server a.conf --port 2',
    `cp src/redis-server $BIN\npkill -f "redis-server a.conf"\nredis-server a.conf ${TIMEOUT}`,
    `${NODE} ${TIMEOUT} &\n`.repeat(30),
    'FROM redis\nENTRYPOINT ["redis-server", "a.conf"]\nCMD ["--cluster-enabled", "yes", "--cluster-node-timeout", "9000"]',
    `cp redis.conf a.conf\necho "Starting redis-server a.conf"\nredis-server a.conf ${TIMEOUT}`,
    `redis-server --version\n${NODE} ${TIMEOUT}\nredis-cli --cluster create a:1 b:2\npkill redis-server`,
    `- command: >\n    redis-server a.conf\n    --cluster-enabled yes\n    ${TIMEOUT}`,
  ])('%j is read', (text) => expect(outcome(text)).toBe('9000'))
})

describe('the files of several nodes', () => {
  const file = (port, timeout = '') => `==> ${port}.conf <==\ncluster-enabled yes\nport ${port}\n${timeout}\n`
  const timeout = 'cluster-node-timeout 9000'

  test('each needs the setting', () => {
    expect(outcome(file(7000, timeout).repeat(30))).toBe('9000')
    expect(outcome(file(7000, timeout) + file(7001))).toBe('some-nodes: cluster-enabled yes')
    expect(outcome('cluster_name: a\nphi_convict_threshold: 12\n---\ncluster_name: a # 2')).toBe(
      'some-nodes: cluster_name: a # 2',
    )
  })

  const loki = (name, line = '') => `auth_enabled: false\nmemberlist:\n${line}  join_members: [${name}]\n`
  const inConfigMap = (key, text) =>
    `kind: ConfigMap\ndata:\n  ${key}: |\n${text.replace(/^(?=.)/gm, '    ')}---\n`
  const FANOUT = '  gossip_nodes: 5\n'

  test.each([
    ['cat', (text) => text],
    ['tail', (text) => `==> loki.yaml <==\n${text}`],
    ['YAML documents', (text) => `---\n${text}`],
    ['ConfigMaps', (text) => inConfigMap('loki.yaml', text)],
  ])('each of Loki’s needs it, if joined as by %s', (_, wrap) => {
    const [a, b] = ['a', 'b'].map((name) => wrap(loki(name, FANOUT)))
    expect(outcome(a + b)).toBe('5')
    expect(outcome(a + wrap(loki('b')))).toBe('some-nodes: join_members: [b]')
    expect(outcome(wrap(loki('a')) + b)).toBe('some-nodes: join_members: [a]')
  })

  test('Tempo’s file is no node of Loki', () => {
    const [ofLoki, ofTempo] = [
      inConfigMap('loki.yaml', loki('a', FANOUT)),
      inConfigMap('tempo.yaml', loki('b')),
    ]
    expect(outcome(ofLoki + ofTempo)).toBe('5')
  })

  test.each(['akka', 'pekko'])('each of %s’s needs it, but in one file the later line wins', (system) => {
    const provider = (name) => `${system}.actor.provider = cluster # ${name}\n`
    const threshold = (value) => `${system}.cluster.failure-detector.threshold = ${value}\n`
    const first = provider('a') + threshold(12)
    const transport = `${system}.remote.watch-failure-detector.threshold = 10\n`
    expect(outcome(first + provider('b') + threshold(12))).toBe('12')
    expect(outcome(first + provider('b') + transport)).toBe(`some-nodes: ${provider('b').trim()}`)
    expect(outcome(first + provider('b') + threshold(10))).toBe(`conflict: ${threshold(12).trim()}`)
    expect(outcome(threshold(10) + first)).toBe('12')
    expect(outcome(`${system}.actor.provider = local\n${first}`)).toBe('12')
  })

  test.each([
    ['$ grep -h cluster-node-timeout */redis.conf', 'conflict: cluster-node-timeout 5000'],
    ['[root@db redis]# grep -hr cluster-node-timeout .', 'conflict: cluster-node-timeout 5000'],
    ['$ cat 7000.conf 7001.conf', 'conflict: cluster-node-timeout 5000'],
    ['$ cat node-*.conf | grep timeout', 'conflict: cluster-node-timeout 5000'],
    ['$ grep "^cluster.*timeout" redis.conf', '9000'],
    ['$ grep -Rh timeout 700?', 'conflict: cluster-node-timeout 5000'],
    ['$ cat 700{0,1}/redis.conf', 'conflict: cluster-node-timeout 5000'],
    ['$ grep -h timeout */redis.conf 2>/dev/null', 'conflict: cluster-node-timeout 5000'],
    ['$ cat redis.conf', '9000'],
    ["root@db:~# grep -Ev '^\\s*(#|$)' redis.conf", '9000'],
    ['$ cat redis.conf | sort -r', '9000'],
    ['$ grep ^[^#] ${REDIS_HOME}/redis.conf', '9000'],
    ['$ cat /etc/*release\nID=debian\n$ cat redis.conf', '9000'],
  ])('two values below %j give %s', (command, expected) => {
    expect(outcome(`${command}\ncluster-node-timeout 5000\n${timeout}`)).toBe(expected)
  })

  test.each(['#/redis.conf:', 'node#.conf:12:', 'redis-#: '])(
    'each that grep shows as %j needs it',
    (prefix) => {
      const found = (node, ...lines) => lines.map((line) => `${prefix.replace('#', node)}${line}\n`).join('')
      const first = found(1, 'cluster-enabled yes', timeout)
      expect(outcome(first + found(2, 'cluster-enabled yes', timeout))).toBe('9000')
      const without = found(2, 'cluster-enabled yes')
      expect(outcome(first + without)).toBe(`some-nodes: ${without.trim()}`)
      expect(outcome(`3:cluster-enabled yes\n5:${timeout}\n9:cluster-enabled yes`)).toBe('9000')
    },
  )

  test('so does each of Consul’s JSON files on a single line', () => {
    const [server, client] = [
      '{"data_dir": "/a", "gossip_lan": {"suspicion_mult": 6}}',
      '{"ui": true, "data_dir": "/b"}',
    ]
    expect(outcome(`==> a.json <==\n${server}\n==> b.json <==\n${client}`)).toBe(`some-nodes: ${client}`)
  })

  test('each component of Loki’s chart that runs needs its own flag', () => {
    const flag = '  extraArgs:\n    - -memberlist.gossip-nodes=5\n'
    const values = (owner, replicas) => `${owner}:\n${flag}querier:\n  replicas: ${replicas}\n`
    expect(outcome(values('ingester', 2))).toBe('some-nodes: replicas: 2')
    const anchored = values('ingester', 2).replace('Args:', 'Args: &flags')
    expect(outcome(`${anchored}  extraArgs: *flags`)).toBe('5')
    expect(outcome(`${values('ingester', 2)}  enabled: false`)).toBe('5')
    for (const text of [values('ingester', 0), values('ingester', 2) + flag, values('global', 2)])
      expect(outcome(text)).toBe('5')
  })

  test('an application’s backend is no node of another system', () => {
    const values = 'alertmanager:\n  extraArgs:\n    - --cluster.probe-interval=2s\nbackend:\n  replicas: 2'
    expect(outcome(values)).toBe('2000')
  })

  test.each(['$', 'me@db:~$', '[root@db redis]#'])(
    'a command after the prompt %s begins another file',
    (prompt) => {
      const shown = (ms) => `${prompt} cat ${ms}.conf\ncluster-node-timeout ${ms}\n`
      expect(outcome(shown(5000) + shown(9000))).toBe('conflict: cluster-node-timeout 5000')
    },
  )

  test('Consul’s files may be those of one node or of several', () => {
    const server = '==> a.hcl <==\ndata_dir = "/a"\ngossip_lan { suspicion_mult = 6 }\n==> b.hcl <==\n'
    expect(outcome(`${server}server = true`)).toBe('6')
    expect(outcome(`${server}data_dir = "/opt/nomad"`)).toBe('6')
    expect(outcome(`${server}data_dir = "/b"`)).toBe('some-nodes: data_dir = "/b"')
  })

  test('the clients of Consul’s chart need their own copy', () => {
    const extra = '  extraConfig: |\n    {"gossip_lan": {"suspicion_mult": 6}}\n'
    const values = (isEnabled) => `server:\n${extra}client:\n  enabled: ${isEnabled}\n`
    expect(outcome(values(false))).toBe('6')
    expect(outcome(values(true) + extra)).toBe('6')
    expect(outcome(values(true))).toBe('some-nodes: enabled: true')
    expect(outcome(`server:\n  enabled: true\nclient:\n${extra}`)).toBe('some-nodes: enabled: true')
  })

  test('files that cat has joined are told apart', () => {
    const cassandra = (line) => `cluster_name: a\n${line}\n`
    const [slow, usual] = [12, 8].map((phi) => `phi_convict_threshold: ${phi}`)
    expect(outcome(cassandra(slow) + cassandra(slow))).toBe('12')
    expect(outcome(cassandra(slow) + cassandra(''))).toBe('some-nodes: cluster_name: a')
    expect(outcome(cassandra(slow) + cassandra(usual))).toBe(`conflict: ${slow}`)
    expect(outcome(`# node1\n${slow}\n# node2\n${usual}`)).toBe(`conflict: ${slow}`)
    const consul = 'data_dir = "/a"\n'
    expect(outcome(`${consul}gossip_lan { suspicion_mult = 6 }\n${consul}`)).toMatch(/^some-nodes/)
  })

  test('so does each file that a script writes line by line', () => {
    const write = (file, ...lines) => lines.map((line) => `echo "${line}" >> ${file}\n`).join('')
    const first = write('a.conf', 'cluster-enabled yes', timeout)
    expect(outcome(first + write('b.conf', 'cluster-enabled yes', timeout))).toBe('9000')
    expect(outcome(first + write('b.conf', 'cluster-enabled yes'))).toBe(
      'some-nodes: echo "cluster-enabled yes" >> b.conf',
    )
  })

  test('a line that one file repeats is no second node', () => {
    expect(outcome(`cluster-enabled yes\n${timeout}\ncluster-enabled yes`)).toBe('9000')
  })
})
