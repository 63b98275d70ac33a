/** `logs` quotes no credential, and no file that is not a log. Every credential here is made up. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { buildIncident, correctIncident } from '../../../../src/features/logs/incident.ts'
import { writeIncident } from '../../../../src/features/logs/incident-file.ts'
import { maskCredentials } from '../../../../src/features/logs/text/credentials.ts'
import { cli } from '../../../support/cli.ts'
import { logsOf } from '../support.ts'

const FOLDER = fileURLToPath(new URL('./private-logs', import.meta.url))
const FAILED = '2026/03/04 09:10:00 [INFO] serf: EventMemberFailed: cedar 10.0.0.3'
const PREFIX = '2026/03/04 09:09:55 [WARN] app: '

async function quoted(...lines: string[]): Promise<string[]> {
  const { stdout } = await cli('logs - --json', { stdin: [...lines, FAILED].join('\n') })
  return JSON.parse(stdout).outages[0].otherLines.map(({ text }) => text)
}

function fileWith(name: string, text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'logs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

test.each([[[]], [['--json']]])(
  'a folder with a password and a key prints neither, with %j',
  async (flags) => {
    const { stdout } = await cli(['logs', FOLDER, ...flags])
    expect(stdout).not.toMatch(/made-up|encrypt/)
    expect(stdout).toContain('cannot connect to postgres://admin:***@db.example/prod')
    expect(stdout).toContain('agent.hcl')
  },
)

test.each([
  '# Written on 2026-03-04 09:09:58 by the installer\nphrase = "correct horse"',
  'creationTimestamp: "2026-03-04T09:09:58Z"\nphrase: correct horse',
  'LOG_LEVEL=DEBUG\nPHRASE=correct horse',
])('a file without log lines is named and not quoted, also in an error: %j', async (text) => {
  const path = fileWith('settings.txt', text)
  for (const others of [[], [join(FOLDER, 'alder.log')]]) {
    const { stdout, stderr } = await cli(['logs', path, ...others])
    expect(stdout + stderr).toContain('settings.txt, which has no log lines')
    expect(stdout + stderr).not.toContain('horse')
  }
})

/** «…» marks what must be masked. Everything else must stay. */
test.each([
  'dial redis://:«hunter2»@10.0.0.9:6379/0 and amqp://bob:«p@ss/w0rd»@[::1]:5672',
  'open root:«hunter2»@tcp(db:3306)/app or jdbc:oracle:thin:scott/«tiger»@db',
  'clone https://«0123456789abcdef0123456789»@git.example/a.git',
  'GET /v1/kv/a?token=«6f1c7e1a-52b4-4c1e-9d3a-0a1b2c3d4e5f»&dc=east from=10.0.0.1:8500',
  'Server=db;Password=«hun;ter2»;Database=app',
  'user=bob password="«two \\"words»" retry=3',
  'config {"db":{"password":"«hunter2»","user":"bob"},"apiKey": "«abc»"}',
  String.raw`msg="sent {\"client_secret\":\"«hunter2»\",\"id\":7}"`,
  'encrypt = "«made-up»" datacenter = "east"',
  "options {'secret_key': '«abc»', :password => '«abc»'}",
  'loaded keystore_password: «hunter2», port: 7000',
  'env AWS_SECRET_ACCESS_KEY=«abc/def» STRIPE_KEY=«abc» DB_PASS=«abc» HOME=/root',
  'sent Authorization: Bearer «abc» to web-1',
  'sent Authorization: Basic «Ym9iOmh1bnRlcjI=» to web-1',
  'headers {"Authorization":"«Bearer abc»","Accept":"*/*"}',
  'headers map[Authorization:[Bearer «abc»] Accept:[*/*]]',
  'rejected bearer «a1b2c3d4e5» with X-Consul-Token: «abc» and Cookie: «id=1; s=abc»',
  'exec consul agent -encrypt «abc» -token=«abc» --db-password «abc» -node cedar',
  'exec ["agent", "--token", "«abc»", "-Djavax.net.ssl.keyStorePassword=«abc»"]',
  'exec curl -s -u bob:«abc» web-1 && redis-cli -h web-1 -a «abc» && mysql -P3306 -p«abc» app',
  "ran CONFIG SET requirepass «abc» and CREATE USER bob WITH PASSWORD '«abc»'",
  'env DB_PASSWORD_PROD=«abc» password2=«abc» password_file=/etc/app',
  'using password «hunter2» and key=«a1b2c3d4e5f6a1b2c3d4e5» for bob',
  'GET /?next=redis%3A%2F%2Fbob%3A«abc»%40db&q=token%3D«abc»%26a',
  String.raw`{"url":"redis:\/\/bob:«abc»@db"} after "AUTH" "bob" "«abc»"`,
  'dial postgres://bob@corp.example:«abc»@db/app',
  'notify routing_key=«abc» service_key=«abc» adminPass=«abc» basicAuth=«bob:abc» rootpw=«abc»',
  'using aws_secret_access_key «abc/Def123» and client_secret «abc123» for bob',
  'loaded acl { tokens {« agent = "abc" default = "def" »} } and initial_management = "«abc»"',
  'read <password>«abc»</password>',
  `saw «ghp_${'a1'.repeat(18)}», «AKIA${'A1'.repeat(8)}» and «hvs.${'Ab1'.repeat(8)}»`,
  'saw «eyJhbGciOiJub25lIn0.eyJzdWIiOiJib2IifQ.c2ln» again',
  `keyring: installed «${'Ab1/'.repeat(10)}Abc=» on cedar`,
  String.raw`read -----BEGIN EC PRIVATE KEY-----«\nbWFkZS11cA==\n»-----END EC PRIVATE KEY-----`,
  'sent AUTH «cluster»',
  'sent HELLO 3 AUTH «default 123» SETNAME app',
  'ran ACL SETUSER bob on >«cluster» <«gossip» ~* +@all',
  'loaded user bob on >«cluster» ~*',
  '登录失败，密码：«芝麻开门»，口令是«123»，密钥=«cluster» 令牌 «gossip»',
  '{"密码":"«芝麻开门»","用户":"bob"}',
  'failed: password for user admin is "«master»"',
  'login failed, the password for root is «admin», retrying',
  'new passphrase set to «default cluster»',
  '{"msg":"the secret was «open door»","user":"bob"}',
  // Nothing in these is secret.
  'token is expired, cannot renew token due to timeout',
  'Nodes /10.0.0.1 and /10.0.0.2 have the same token 17. /10.0.0.2 is the new owner',
  'node 6f1c7e1a-52b4-4c1e-9d3a-0a1b2c3d4e5f at akka://shop@10.0.0.2:2551 is 07c37dfeb235213a872192d90877d0cd55635b91',
  'seeds akka://shop@10.0.0.2:2551,akka://shop@10.0.0.3:2551 and akka://shop@web-1:2551/user/a@b',
  'seeds [akka://shop@10.0.0.2:2551->akka://shop@10.0.0.3:2551] own tokens {-92, 17}',
  'seeds akka://shop@[::1]:2551,akka://shop@[::2]:2551',
  'GET http://web-1:8500/v1/users/bob@example.com key=service/web num_tokens=256',
  'Failed password for root from 10.0.0.7 port 22, basic authentication, invalid token: not found',
  'AUTH failed，密码错误',
  'auth: Failover auth granted to token-service-7d9f8b6c5d-x2x9z, bypass=1 encrypt=true',
  'cannot read /var/lib/cassandra/data/system/local-7ad54392bcdd35a684174e047860b377/nb-1-big-Data.db',
])('masks %s', async (marked) => {
  const line = PREFIX + marked.replace(/[«»]/g, '')
  expect(maskCredentials(line)).toBe(PREFIX + marked.replace(/«.*?»/g, '***'))
  const [text] = await quoted(line)
  for (const [, secret] of marked.matchAll(/«(.*?)»/g)) expect(text).not.toContain(secret)
})

/** No name or shape gives these away. */
test.each([
  ['login bob hunter2 failed', 'login *** failed'],
  ['rejected correct horse battery staple', 'rejected ***'],
  ['sent 6f1c7e1a-52b4-4c1e-9d3a-0a1b2c3d4e5f to cedar', 'sent *** to cedar'],
  [`sent ${'0a'.repeat(20)}, retrying in 30s`, 'sent ***, retrying in 30s'],
  ['code 482193 was refused 3 times', 'code *** was refused 3 times'],
  ['tried Admin@123 and Redis#1 and Cluster2026 and Password!', 'tried *** and *** and *** and ***'],
  ['tried admin:12345 on 10.0.0.9:6379', 'tried admin:*** on 10.0.0.9:6379'],
  ['tried x7(k;12)=b/9 again', 'tried *** again'],
  ['contraseña=ñandú пароль: тайна', '***: ***'],
  ['{"msg":"slow query","dsn":"Zq81-x","port":5432}', '{"msg":"slow query","***":"***","port":5432}'],
  ['连接数据库失败，使用hunter2重试', '连接数据库失败，使用***重试'],
])('hides what it does not recognise in: %s', async (text, shown) => {
  expect(await quoted(PREFIX + text)).toEqual([PREFIX + shown])
})

test.each([
  'Mar  4 09:09:55 cedar kernel: [812345.123456] Out of memory: Killed process 81234 (consul)',
  'Mar  4 09:09:55 cedar kernel: nf_conntrack: table full, dropping packet',
  'Mar  4 09:09:55 cedar systemd[1]: consul.service: Main process exited, code=killed, status=9/KILL',
  'Mar  4 09:09:55 cedar kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 23s',
  `${PREFIX}java.lang.OutOfMemoryError: Java heap space`,
  `${PREFIX}dial tcp db.example:5432: connect: no route to host`,
  `${PREFIX}write /var/lib/consul/raft/raft.db: no space left on device`,
  `${PREFIX}ConcurrentMarkSweep GC in 8300ms. CMS Old Gen: 4100200300 -> 4000100200`,
])('keeps the whole of: %s', async (line) => {
  expect(await quoted(line)).toEqual([line])
})

test('an unknown word in a membership line is in no report, question or saved incident', async () => {
  const line = `{"@message":"serf: EventMemberFailed: cedar 10.0.0.3","@timestamp":"2026-03-04T09:10:00Z","sso":"hunter2"}`
  const saved = writeIncident(buildIncident(await logsOf(line)).incident).value
  const finding = await cli('logs -', { stdin: `${PREFIX}memberlist: handler queue full hunter2` })
  const question = await cli('logs -', { stdin: `${FAILED.replace(' [', ' CST [')} hunter2` })
  expect(saved).toContain('EventMemberFailed: cedar 10.0.0.3')
  expect(finding.stdout).toContain('handler queue full ***')
  expect(question.stderr).toContain('cedar 10.0.0.3 ***')
  expect(saved + finding.stdout + question.stderr).not.toContain('hunter2')
})

test('a masked JSON record keeps its time', async () => {
  const record = (password) => `{"msg":"${'slow '.repeat(30)}","password":${password},"ts":1772615395}`
  expect(await quoted(record('1234'))).toEqual([record('"***"')])
})

test.each(['', PREFIX])('no line of a private key is quoted, after the prefix %j', async (prefix) => {
  const key = [
    '-----BEGIN PRIVATE KEY-----',
    'bWFkZS11cA'.repeat(6).concat('abcd'),
    'ZXhhbXBsZQ==',
    '-----END PRIVATE KEY-----',
  ]
  const stdin = [
    `${PREFIX}cannot parse`,
    ...key.map((line) => prefix + line),
    `${PREFIX}gave this over`,
    FAILED,
  ]
  const { stdout } = await cli('logs - --json', { stdin: stdin.join('\n') })
  expect(stdout).not.toMatch(/bWFk|ZXhh/)
  expect(stdout).toContain('gave this over')
})

test('a password is masked where a long line is cut', async () => {
  const [text] = await quoted(`${`${PREFIX}retry`.padEnd(975, ' x')} redis://bob:${'hunter2'.repeat(4)}@db`)
  expect(text).not.toContain('hunt')
})

test('the lines of a log without events are masked in the error', async () => {
  const { stderr } = await cli('logs -', { stdin: `${PREFIX}password=hunter2` })
  expect(stderr).toContain('app: password=***')
})

test('membership lines are masked in a saved incident, also in one that was saved with a credential', async () => {
  const { incident } = buildIncident(await logsOf(`${FAILED} token=hunter2`))
  expect(writeIncident(incident).value).toContain('cedar 10.0.0.3 token=***')
  const events = [{ ...incident.events[0], line: { file: 'a.log', number: 1, text: 'token=hunter2' } }]
  expect(correctIncident({ ...incident, events }, {}).incident.events[0].line.text).toBe('token=***')
})
