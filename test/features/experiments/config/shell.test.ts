// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Shells write substitutions that way.
/** A setting in a shell script counts only in a command that the script always runs. */
import { describe, expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'

/** The errors as `code@line`, or else the values. */
function outcome(text) {
  const { systems, errors } = readConfig(text)
  if (errors.length > 0) return errors.map(({ code, line }) => `${code}@${line}`).join('; ')
  return systems.flatMap(({ found }) => found.map(({ value }) => value)).join(' ')
}

const LINE = 'cluster-node-timeout 9000'
const START = `redis-server --${LINE}`
const ASSIGN = `ARGS="--${LINE}"`
const APPEND = `echo "${LINE}" >> redis.conf`
const RUN = 'redis-server redis.conf $ARGS'
const DEV = '[ "$ENV" = dev ]'

const lineOf = (text) => text.split('\n').findIndex((line) => line.includes('9000')) + 1

function check(title, { read, refused }, code = 'conditional') {
  describe(title, () => {
    test.each(read)('%j is read', (text) => expect(outcome(text)).toBe('9000'))
    test.each(refused)('%j is refused', (text) => expect(outcome(text)).toBe(`${code}@${lineOf(text)}`))
  })
}

check('a function or a branch', {
  read: [
    `log() { ${DEV} || return 0; echo "$1"; }\nlog starting\n${START}`,
    `if ${DEV}; then echo dev; fi\n${START}`,
    `{ echo "port 7000"; echo "${LINE}"; } > redis.conf\n${DEV} || ${RUN}`,
    `redis-server $(cd /data && echo --${LINE} --port 7000)`,
  ],
  refused: [
    `tune() {\n  ${APPEND}\n}\n${RUN}`,
    `tune() { ${APPEND}; }\nif ${DEV}; then tune; fi\n${RUN}`,
    `main() {\n  ${START}\n}\nmain "$@"`,
    `if a; then ${START}; elif b; then ${RUN}; else exit 1; fi`,
    `case $1 in\n  a) ${ASSIGN} ;;\n  b) exit 1 ;;\nesac\n${RUN}`,
    `if mkdir /lock; then ${APPEND}; fi\n${RUN}`,
    `if grep -q "${LINE}" redis.conf; then echo slow; fi\n${RUN}`,
    `redis-server $(${DEV} && echo --${LINE} --port 7000)`,
  ],
})

check('an early end', {
  read: [
    `set -e\n[ -n "$IP" ] || exit 1\n${START}`,
    `if [ -z "$IP" ]; then\n  echo usage >&2\n  exit 2\nfi\n${START}`,
    `cd /data || exit\n${START}`,
    `cleanup() { kill $PID; exit 0; }\ntrap cleanup TERM\n${START}`,
    `prepare || exit $?\n${START}`,
    `die() { echo "$1"; exit 1; }\nprepare || die failed\n${START}`,
    `(${DEV} && exit 0)\n${START}`,
    `exec > /var/log/boot.log 2>&1\n${START}`,
    `if [ "$(id -u)" = 0 ]; then\n  exec gosu redis "$0" "$@"\nfi\nexec ${START}`,
    `${START}\n${DEV} && exit 0\nexit 1`,
  ],
  refused: [
    `${DEV} && exit 0\n${APPEND}`,
    `${DEV} && exit\n${APPEND}`,
    `mkdir /lock || exit 0\n${APPEND}`,
    `probe || { echo skipped; exit; }\n${APPEND}`,
    `if ${DEV}; then\n  ${RUN}\n  exit $CODE\nfi\n${START}`,
    `if ${DEV}; then\n  exec ${RUN}\nfi\nexec ${START}`,
    `exec ${RUN}\n${APPEND}`,
    `${DEV} || return\n${APPEND}`,
    `finish() { exit 0; }\n${DEV} && finish\n${APPEND}`,
    `(${DEV} || exit 1; ${APPEND})\n${RUN}`,
    `${DEV} && ${ASSIGN}\n${RUN}\nexit 1`,
  ],
})

check('a variable', {
  read: [
    `${ASSIGN}\nif ${DEV}; then ARGS="$ARGS --loglevel debug"; fi\n${RUN}`,
    `ARGS="$ARGS --${LINE}"\nif ${DEV}; then echo dev; fi\nARGS="$ARGS $EXTRA"`,
    `ARGS=(--port 7000)\nARGS+=(--${LINE})\nexec redis-server "\${ARGS[@]}"`,
    `${START}&`,
    `BASE="--${LINE}"\nARGS="$BASE --port 7000"\nexec ${RUN}`,
  ],
  refused: [
    `${ASSIGN}\nif ${DEV}; then ${RUN}; else redis-server; fi`,
    `${ASSIGN}\necho "$ARGS"\nif ${DEV}; then ${RUN}; else redis-server; fi`,
    `${ASSIGN}\nif ${DEV}; then ARGS=""; fi\nexec ${RUN}`,
    'export REDIS_CLUSTER_NODE_TIMEOUT=9000\nunset REDIS_CLUSTER_NODE_TIMEOUT\nredis-server',
    `SLOW="--${LINE}"\nARGS="$SLOW"\nif ${DEV}; then exec ${RUN}; fi\nexec redis-server`,
    `export ${ASSIGN}\nif ${DEV}; then ${RUN}; else redis-server; fi`,
  ],
})

check('a chain', {
  read: [
    `cd /data && exec ${START}`,
    `sudo -E apt-get install -y redis && ${APPEND}\n${RUN}`,
    `wait-for-dns && ${START}`,
    `wait-for-dns && ./node.sh --${LINE}`,
    `wait-for-dns && ${APPEND} && ${RUN}`,
    `(cd 7000 && ${START} &)\n${DEV} || wait`,
    `sed -i 's|^#||; s|^$|port 7000|' redis.conf && ${APPEND}`,
  ],
  refused: [
    `in_staging && ${ASSIGN}\n${RUN}`,
    `set -e\nin_staging && ${APPEND}\n${RUN}`,
    `in_staging && ${APPEND}`,
    `in_staging && echo "${LINE}" | sudo tee -a redis.conf`,
    `mountpoint -q /slow && redis-cli config set ${LINE}`,
    `in_staging && exec ${START}\nexec ${RUN}`,
    `in_staging && ${START} || ${RUN}`,
    `IP=$(getent hosts staging) && ${ASSIGN}\n${RUN}`,
    `cd /staging && ${ASSIGN} || ARGS=\n${RUN}`,
  ],
})

check('a loop', {
  read: [
    `for port in 7000 7001 7002; do ${START} --port $port; done`,
    `for port in {7000..7005}; do\n  ${APPEND}\ndone`,
    `for port in $(seq 7000 7005); do\n  ${START} --port $port &\ndone\nwait`,
    `for ((p = 7000; p < 7006; p++)); do ${START} --port $p & done`,
    `for i in $(seq 1 6); do docker run -d redis ${START}; done`,
    `for port in $PORTS; do\n  cat > $port.conf <<EOF\n${LINE}\ncluster-enabled yes\nEOF\ndone`,
    `while :; do\n  ping -c1 seed && break\n  sleep 1\ndone\n${START}`,
  ],
  refused: [
    `for flag in $EXTRA; do\n  ${ASSIGN}\ndone\n${RUN}`,
    `for file in /etc/slow/*; do ${APPEND}; done\n${RUN}`,
    `while ${DEV}; do\n  ${APPEND}\n  break\ndone\n${RUN}`,
    `until probe; do ${APPEND}; done\n${RUN}`,
    `for port in 7000 7001; do\n  [ -f $port.conf ] && continue\n  ${APPEND}\ndone`,
    `for port in 7000 7001; do\n  if [ $port = 7000 ]; then ${START}; else ${RUN}; fi\ndone`,
  ],
})

const TIP = `"Tip: pass --${LINE} for tests"`
const WRITE = `echo "${LINE}" > redis.conf`

check(
  'a message',
  {
    read: [
      `echo ${TIP}\n${START}`,
      `echo "${LINE}" | sudo tee -a redis.conf > /dev/null`,
      `echo "config set ${LINE}" | redis-cli`,
      `for port in 7000; do echo "${LINE}"; done > redis.conf`,
      `printf '%s\\n' "${LINE}" 1>> redis.conf`,
      `cat <<EOF | kubectl apply -f -\ndata:\n  redis.conf: |\n    ${LINE}\nEOF`,
      `redis-server $(echo --${LINE} --port 7000) > /dev/null`,
      `redis-server - <<EOF\n${LINE}\nEOF`,
      `[root@db ~]# cat redis.conf\n${LINE}\n[root@db ~]# echo done`,
    ],
    refused: [
      `echo ${TIP}\nredis-server`,
      `echo ${TIP} >&2\nredis-server`,
      `printf ${TIP} > /dev/stderr\nredis-server`,
      `echo ${TIP} | tee -a setup.log\nredis-server`,
      `{\n  echo ${TIP} >&2\n  echo "port 7000"\n} > redis.conf`,
      `log() { echo "$1"; }\nlog ${TIP}\nredis-server`,
      `log ${TIP}\nredis-server`,
      `cat <<EOF\nUsage: start.sh --${LINE}\nEOF\nredis-server`,
      `docker run redis sh -c 'echo ${TIP}; redis-server'`,
      `grep -q "${LINE}" redis.conf && ${RUN}`,
    ],
  },
  'mentioned',
)

test('a message does not hide why the command below it is refused', () => {
  expect(outcome(`echo ${TIP}\n${DEV} && ${APPEND}\n${RUN}`)).toBe('conditional@2')
  expect(outcome(`echo ${TIP}\n${WRITE}\necho > redis.conf`)).toBe('replaced@2')
})

check(
  'a file that is written again',
  {
    read: [
      `echo "port 7000" > redis.conf\n${APPEND}\necho "appendonly yes" >> redis.conf`,
      `${WRITE}\n${WRITE}`,
      `${WRITE}\necho "port 7000" | tee -a redis.conf\ncp redis.conf /etc/redis.conf`,
      `${WRITE}\necho "port 26379" > sentinel.conf\n${RUN} > out 2> errors\nrm redis.conf`,
      `echo "${LINE}" | tee redis.conf > /dev/null\n${RUN} > /dev/null`,
      `cat <<EOF | tee redis.conf\n${LINE}\nEOF\n${RUN}`,
      `FROM redis\nCOPY redis.conf redis.conf\nRUN ${APPEND}\nRUN echo "port 7000" >> redis.conf`,
    ],
    refused: [
      `${WRITE}\necho "port 7000" > redis.conf\n${RUN}`,
      `${APPEND}\nif ${DEV}; then cp dev.conf ./redis.conf; fi\n${RUN}`,
      `cat > $dir/redis.conf <<EOF\n${LINE}\nEOF\ncat > "\${dir}/redis.conf" <<EOF\nport 7000\nEOF`,
      `echo "${LINE}" | sudo tee redis.conf\necho "port 7000" | sudo tee redis.conf`,
      `${WRITE}\nenvsubst < redis.conf > new\nmv -f new redis.conf`,
      `${WRITE}\ncurl -fsSLo redis.conf "$URL"`,
      `FROM redis\nRUN echo "${LINE}" > /etc/redis.conf\nCOPY conf/redis.conf /etc/`,
      `FROM redis\nRUN ${WRITE}\nRUN echo "port 7000" > redis.conf`,
      `FROM redis\nRUN ${WRITE}\nCOPY --chown=redis redis.conf ./redis.conf`,
    ],
  },
  'replaced',
)

describe('an edit', () => {
  test.each([
    [`sed -i "s/^# cluster-node-timeout.*/${LINE}/" redis.conf`, 1],
    [`sed -i 's/cluster-node-timeout 15000/${LINE}/' redis.conf`, 1],
    [`sed -i 's|^#||; s|^$|${LINE} |' redis.conf`, 1],
    [`sed -i \\\n  -e 's/^port.*/port 7000/' \\\n  -e 's/^cluster-node-timeout.*/${LINE}/' redis.conf`, 1],
    [`${WRITE}\nsed -i s/9000/8000/ redis.conf\n${RUN}`, 2],
    [`${WRITE}\nperl -pi -e 's/node-timeout \\d+/node-timeout 8000/' redis.conf`, 2],
    [`phi_convict_threshold: 12\n#!/bin/sh\nsed -i 's/^phi_convict/# &/' cassandra.yaml`, 3],
    [`${APPEND}\nsed -i '/^cluster-node-timeout/d' redis.conf`, 2],
    [`${LINE}\n#!/bin/sh\nsed -i '/^cluster-node-timeout/d' /etc/redis.conf`, 3],
    [
      `sed -i 's/^[ #]*phi_convict_threshold:.*/phi_convict_threshold: 12/' cassandra.yaml\nnum_tokens: 16`,
      1,
    ],
    [
      `FROM cassandra\nRUN sed -i 's/^# phi_convict_threshold.*/phi_convict_threshold: 12/' cassandra.yaml`,
      2,
    ],
  ])('in %j is refused', (text, line) => expect(outcome(text)).toBe(`edited@${line}`))

  test.each([
    `${WRITE}\nsed -i "s/PORT/9000/" redis.conf`,
    `# sed -i s/9000/8000/ redis.conf\n${START}`,
    `sed -i "s/IP/$IP/" nodes.conf && ${START}`,
    `redis-server --cluster-announce-ip $(hostname -i | awk '{print $1}') --${LINE}`,
    `sh -c "sed -i s/a/b/ nodes.conf"\nsh -c "${START}"`,
    `${WRITE}\nawk '/cluster-node-timeout/ {print $2}' redis.conf`,
    `sed -i '/^cluster-node-timeout/d' redis.conf\n${APPEND}`,
    `${WRITE}\nsed -n '/^cluster-node-timeout/p' redis.conf`,
    `apt-get install -y sed\n${START}`,
  ])('of something else in %j does no harm', (text) => expect(outcome(text)).toBe('9000'))
})

const indented = (text, width) => text.replace(/^/gm, ' '.repeat(width))
const HOSTS = {
  'a YAML block': (script) =>
    `services:\n  redis:\n    command:\n      - sh\n      - -c\n      - |\n${indented(script, 8)}`,
  'a Helm template': (script) =>
    `kind: ConfigMap\n{{ include "labels" . }}\ndata:\n  start.sh: |\n${indented(script, 4)}`,
  'cloud-init': (script) =>
    `#cloud-config\nruncmd:\n${script.replace(/^.+/gm, (line) => `  - ${JSON.stringify(line)}`)}`,
  JSON: (script) => JSON.stringify({ command: ['sh', '-c', script] }),
  Terraform: (script) =>
    `resource "a" "b" {\n  tags = merge(var.tags)\n  user_data = <<-EOF\n${indented(script, 4)}\n  EOF\n}`,
  'a Dockerfile’s heredoc': (script) => `FROM redis\nRUN <<END\n${script}\nEND\nCMD ["sh"]`,
  'a Dockerfile’s CMD': (script) => `FROM redis\nCMD ${JSON.stringify(['sh', '-c', script])}`,
  'a script that another writes': (script) => `cat > start.sh <<'END'\n${script}\nEND\nsh start.sh`,
  'the string of sh -c': (script) => `docker run redis sh -c '${script}'`,
  'a paste below YAML': (script) => `services:\n  redis:\n    image: redis\n#!/bin/sh\n${script}`,
  'a paste below a Dockerfile': (script) => `FROM redis\nRUN if a; then b; fi\n#!/bin/sh\n${script}`,
}
for (const [name, inHost] of Object.entries(HOSTS))
  check(`a script in ${name}`, {
    read: [`probe() {\n  ping seed\n}\nprobe || exit 1\n${START} --port 7000`].map(inHost),
    refused: [`start() {\n  ${START} --port 7000\n}\n${RUN}`, `probe && exit 0\n${START} --port 7000`].map(
      inHost,
    ),
  })

check('another file', {
  read: [
    `FROM redis\nRUN fetch-module \\\n  # A comment\n  && ${APPEND}\nCMD ["redis-server"]`,
    'services:\n  a:\n    command: >\n      redis-server --cluster-node-timeout\n      9000 --appendonly yes',
    `FROM redis\nCMD redis-server\nCMD ${START}`,
    `FROM redis AS base\nRUN ${APPEND}\nFROM base AS dev\nRUN true\nFROM base\nCMD redis-server`,
    `FROM alpine as conf\nRUN ${WRITE}\nFROM redis\nCOPY --from=conf redis.conf redis.conf`,
    `FROM alpine\nRUN ${WRITE}\nFROM redis\nCOPY --from=0 redis.conf /etc/`,
    `FROM redis AS Slow\nRUN ${APPEND}\nFROM slow`,
    `FROM redis AS slow\nRUN ${APPEND}\nFROM \${FLAVOUR}`,
    `FROM redis\nRUN exit 0\nRUN ${APPEND}`,
    `a:\n  command: sh -c "exit 0"\nb:\n  command: >\n    sh -c "IP=$$(hostname -i) &&\n    ${START}"`,
    `[Service]\nDescription=Redis (it's clustered)\nExecStart=/bin/sh -c 'cd /data && exec ${START}'`,
    `cluster:\n\t@for port in $(PORTS); do \\\n\t  ${START} --port $$port; \\\n\tdone`,
    `#!/bin/sh\nexec redis-server redis.conf\n\nport 7000\n${LINE}`,
    `cd /data && ${START}\necho a)`,
    `start.sh: |\n  if a; then\n    {{ .Values.prepare }}\n  fi\n  ${START}`,
    `function start() {\n  return spawn('redis-server', ['--cluster-node-timeout', '9000'])\n}`,
    `def start():\n    return run(['redis-server', '--cluster-node-timeout', '9000'])`,
    `a {\n  b = 1\n}\n#!/bin/sh\nif a; then b; fi\n${START}`,
    `#!/bin/sh\nif a; then b; fi\nexec c\n\na {\n}\nenv {\n  REDIS_CLUSTER_NODE_TIMEOUT = 9000\n}`,
  ],
  refused: [
    `FROM redis\nRUN fetch-module && ${APPEND}; echo done`,
    `FROM redis\nRUN fetch-module && ${APPEND} || true`,
    `FROM redis AS base\nFROM base AS dev\nRUN ${APPEND}\nFROM base\nCMD redis-server`,
    `FROM redis AS test\nCMD ${START}\nFROM redis\nCMD redis-server`,
    `runcmd:\n  - [ -f /etc/slow ] && ${START}`,
    `[Service]\nDescription=Redis (it's clustered)\nExecStart=/bin/sh -c 'probe || ${START}'`,
    `if ${DEV}; then\n  cat > a.yaml <<EOF\ncommand: ${START}\nEOF\nfi`,
  ],
})

test.each([
  ["gossip_lan {\n  suspicion_mult = 6 // don't do less\n}", '6'],
  ['akka.cluster.failure-detector.threshold = 12 // in case of GC (long)', '12'],
])('the comment in %j is no script', (text, value) => expect(outcome(text)).toBe(value))

test('a variable on the line below its flag is refused', () => {
  const command = 'redis-server --cluster-enabled yes --cluster-node-timeout\n      ${TIMEOUT} --port 7000'
  expect(outcome(`services:\n  a:\n    command: >\n      ${command}`)).toBe('placeholder@4')
})

test('each setting of a script is judged by itself', () => {
  const write = (setting) => `cat >> a.hcl <<EOF\ngossip_lan { ${setting} }\nEOF`
  const [nodes, mult] = [write('gossip_nodes = 5'), write('suspicion_mult = 6')]
  const start = 'cd /x && exec consul agent'
  expect(outcome(`tune() {\n${nodes}\n}\n${mult}\n${start}`)).toBe('conditional@3')
  expect(outcome(`${nodes}\n${mult}\n${start}`)).toBe('6 5')
})

test('a later line that may be skipped does not pass for an earlier one', () => {
  const append = (ms) => `echo "\ncluster-node-timeout ${ms}\n" >> redis.conf`
  expect(outcome(`${append(5000)}\ntune() {\n${append(9000)}\n}`)).toBe('conditional@6')
})

test.each([
  ['an unclosed branch', `if ${DEV}; then\n  ${START}`],
  ['an unclosed branch on one line', `if ${DEV}; then ${ASSIGN}`],
  ['a syntax error above the setting', `echo a)\n${DEV} && exit 0\n${START}`],
  ['deep substitutions', `#!/bin/sh\n${'$('.repeat(100_000)}\na && ${START}`],
  ['too many heredocs', `#!/bin/sh\n${'<<A '.repeat(50_000)}\na && ${START}`],
  ['deep nesting', `${'if a; then\n'.repeat(5000)}${START}\n${'fi\n'.repeat(5000)}`],
  ['many unclosed heredocs', `${'a)\n<<A\n'.repeat(900)}a && ${START}`],
])('a script with %s is refused', (_, text) => expect(outcome(text)).toBe(`script@${lineOf(text)}`))

test('a script of a million characters is read', () => {
  const step = `# ${'note '.repeat(30)}\nprobe || exit 1\n`
  expect(outcome(`${step.repeat(6000)}${START}`)).toBe('9000')
})
