// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Shells write substitutions that way.
/** The defaults are not assumed if a line stands for settings that the text does not show. */
import { expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'

const CONSUL = 'services:\n  a:\n    image: hashicorp/consul:1.20\n    environment:\n'
const SECRET = 'kind: Secret\ndata:\n'
const REDIS = 'redis-server --cluster-enabled yes'

test.each([
  ['consul', `${CONSUL}      CONSUL_LOCAL_CONFIG: \${CONFIG}`],
  ['consul', `${CONSUL}      - CONSUL_LOCAL_CONFIG=$CONFIG`],
  ['consul', 'data_dir = "/opt"\n$ cat gossip.hcl\ncat: gossip.hcl: Permission denied'],
  ['consul', `${SECRET}  consul.hcl: ${btoa('gossip_lan { suspicion_mult = 8 }')}`],
  ['consul', `${SECRET}  server.hcl: ${btoa('gossip_lan { suspicion_mult = 8 }')}`],
  ['consul', "$ cat /etc/consul.d/*.hcl\ncat: '/etc/consul.d/*.hcl': Permission denied"],
  ['redis', '$ grep -r timeout /etc/redis\ngrep: /etc/redis: Permission denied'],
  ['alertmanager', 'cat: /etc/default/prometheus-alertmanager: Permission denied'],
  ['consul', 'docker run -e CONSUL_LOCAL_CONFIG="$(cat consul.json)" hashicorp/consul'],
  ['consul', `${CONSUL}      CONSUL_LOCAL_CONFIG: '{{ .Values.config | toJson }}'`],
  ['redis', `${REDIS} \${EXTRA_FLAGS}`],
])('for %s, the last line of %j is refused', (system, text) => {
  expect(readConfig(text, system).errors).toEqual([{ code: 'hidden', line: text.split('\n').length }])
})

test('a later mention of a file does not print it', () => {
  const text = 'cat: /etc/redis.conf: Permission denied\nExecStart=/usr/bin/redis-server /etc/redis.conf'
  expect(readConfig(text, 'redis').errors).toEqual([{ code: 'hidden', line: 1 }])
})

test('a variable is not defined by passing it on to several nodes', () => {
  const node = `${CONSUL}      CONSUL_LOCAL_CONFIG: \${CONSUL_LOCAL_CONFIG}\n`
  const text = node + node.replace('services:\n  a', '  b')
  expect(readConfig(text, 'consul').errors).toEqual([{ code: 'hidden', line: 5 }])
})

test('a variable on a later line of a command is refused at the command', () => {
  expect(readConfig(`${REDIS} \\\n  $EXTRA_FLAGS`).errors).toEqual([{ code: 'hidden', line: 1 }])
})

test.each([
  ['consul', `${CONSUL}      CONSUL_LOCAL_CONFIG: '{"datacenter": "\${DC}"}'`],
  ['consul', `${CONSUL}      # CONSUL_LOCAL_CONFIG: \${CONFIG}`],
  ['redis', `ARGS="--appendonly yes"\n${REDIS} $ARGS`],
  ['redis', `ENV ARGS "--appendonly yes"\nCMD ${REDIS} $ARGS`],
  ['redis', `${REDIS} --port $PORT`],
  ['cassandra', 'cassandra -f &\nredis-server $ARGS'],
  ['consul', `CONFIG='{"datacenter": "a"}'\ndocker run -e CONSUL_LOCAL_CONFIG="$CONFIG" hashicorp/consul`],
  ['consul', 'data_dir = "/opt"\ncat: key.pem: Permission denied'],
  ['consul', 'data_dir = "/opt"\ncat: \'my key.pem\': Permission denied'],
  ['consul', '$ cat a.hcl\ncat: a.hcl: Permission denied\n$ sudo cat a.hcl\ndata_dir = "/opt"'],
  ['loki', `${SECRET}  key.json: ${btoa('{"type": "service_account"}')}`],
  ['redis', `${REDIS} $ARGS --cluster-node-timeout 9000`],
])('for %s, %j is read', (system, text) => expect(readConfig(text, system).errors).toEqual([]))
