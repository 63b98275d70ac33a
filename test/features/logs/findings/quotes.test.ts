import { expect, test } from 'vitest'
import { outagesOf } from '../../../../src/features/logs/findings/outages.ts'
import { occasionOf, quotesAround } from '../../../../src/features/logs/findings/quotes.ts'
import { buildIncident } from '../../../../src/features/logs/incident.ts'
import { MAX_OTHER_LINES } from '../../../../src/features/logs/parsing/other-lines.ts'
import { storedLine } from '../../../../src/features/logs/text/lines.ts'
import { slowTest } from '../../../support/cases.ts'
import { logsOf } from '../support.ts'

const at = (second, text) => `${new Date(Date.UTC(2025, 1, 11, 10) + second * 1000).toISOString()} ${text}\n`
const many = (length, lineAt) => Array.from({ length }, (_, index) => lineAt(index)).join('')
const word = (index) => String(index).replace(/\d/g, (digit) => 'ghijklmnop'[digit])
const FAILED = at(0, '[INFO] serf: EventMemberFailed: web2 192.0.2.2')
const TELLING = at(-5, '[INFO] disk is slow')

function quotesOf(logs, corrections?) {
  const { incident, otherLines } = buildIncident(logs, corrections)
  return quotesAround(otherLines, incident, occasionOf(outagesOf(incident)))
}
const textsOf = (logs, corrections?) => quotesOf(logs, corrections).map(({ text }) => `${text}\n`)

test('repeats are folded and counted, and lines from another time are left out', async () => {
  const noise = many(500, (index) => at(-1, `[WARN] request ${index} failed`))
  const logs = await logsOf(at(-3600, '[ERROR] old') + TELLING + noise + FAILED)
  expect(quotesOf(logs)).toMatchObject([
    { number: 2, count: 1 },
    { number: 3, count: 500 },
  ])
  expect(JSON.stringify(buildIncident(logs).incident)).not.toMatch(/disk|request/)
})

test('a rare INFO line is quoted among warnings and routine lines', async () => {
  const routine = many(100, (index) => at(-2, `[INFO] check ${word(index % 10)}`))
  const warnings = many(10, (index) => at(-1, `[WARN] lost ${word(index)}`))
  const texts = textsOf(await logsOf(TELLING + routine + warnings + FAILED))
  expect(texts).toEqual([TELLING, ...Array(5).fill(expect.stringContaining('WARN'))])
})

test('the member’s own lines are preferred, also from a file without events', async () => {
  const noise = many(10, (index) => at(-1, `[INFO] saw ${word(index)}`))
  expect(textsOf(await logsOf({ 'web1.log': noise + FAILED, 'web2.log': TELLING }))).toContain(TELLING)
})

test.each([
  ['8300ms', '210ms'],
  ['2m3s', '3s'],
  ['1h0m0s', '1m0.5s'],
  ['19.5s', '0.2s'],
  ['19000.5ms', '1.2345ms'],
  ['45000 ms', '1100 ms'],
  ['12.1 secs', '1.1 secs'],
])('a duration of %s is not folded into routine ones of %s', async (rare, usual) => {
  const routine = many(300, (index) => at(index - 302, `[INFO] GC in ${usual}`))
  const long = at(-1, `[INFO] GC in ${rare}`)
  expect(textsOf(await logsOf(routine + long + FAILED))).toContain(long)
})

test('quotes follow a clock offset', async () => {
  const offsetsMs = new Map([['a.log', 7_200_000]])
  expect(textsOf(await logsOf(TELLING + FAILED), { offsetsMs })).toEqual([TELLING])
})

slowTest('the sample is bounded, and keeps the lines near an event', async () => {
  const flood = (second, verb) =>
    many(MAX_OTHER_LINES * 0.6, (index) => at(second, `[WARN] ${verb} ${word(index)}`))
  const logs = await logsOf(flood(-900, 'got') + TELLING + FAILED + flood(900, 'sent'))
  expect(logs.others.length).toBeLessThan(MAX_OTHER_LINES)
  expect(textsOf(logs)).toEqual([TELLING])
})

test('the longest of several stalls is shown, and all are counted', async () => {
  const stalls = ['500ms', '1.1s', '9.8s', '58s', '2m3s'].map((time) =>
    at(-1, `[WARN] stalled: time=${time}`),
  )
  expect(quotesOf(await logsOf(stalls.join('') + FAILED))).toMatchObject([
    { number: 1, count: 1 },
    { number: 5, count: 4 },
  ])
})

test('a line does not take its time from beyond a heading', async () => {
  const later = at(7200, '[INFO] serf: EventMemberFailed: web3 192.0.2.3')
  const { incident, otherLines } = buildIncident(
    await logsOf(`web1:\n${FAILED}web2:\n${TELLING}[...]\npanic: lost\n\nUpdate:\n${later}`),
  )
  const quotes = outagesOf(incident).map((outage) => quotesAround(otherLines, incident, occasionOf([outage])))
  expect(quotes).toMatchObject([[{ number: 4 }, { text: 'panic: lost' }], []])
})

test.each([
  ['Here are the logs', (line) => `${line}\n\n### web1\n${FAILED}`],
  ['Likely cause: the firewall', (line) => ['```text', FAILED, '```', line].join('\n')],
  ['I suspect the firewall.', (line) => `${FAILED}\n${line}\n\nweb3:\n`],
  ['panic: lost', (line) => `web1:\n${FAILED}web2:\n${line}`],
  ['[812345.123456] Out of memory', (line) => ({ 'web1.log': FAILED, 'kern.log': line })],
])('"%s" is quoted as having no time', async (text, inputWith) => {
  const logs = await logsOf(inputWith(text))
  const { incident, otherLines } = buildIncident(logs)
  expect(quotesOf(logs)).toEqual([])
  expect(quotesAround(otherLines, incident, 'untimed')).toMatchObject([{ text }])
})

test.each(['', 'x'])('a long line ends in a whole character and an ellipsis (%#)', async (padding) => {
  const long = at(-1, padding + '💥'.repeat(600))
  expect(storedLine(long)).toMatch(/💥…$/)
  expect(quotesOf(await logsOf(long + FAILED))[0].text).toMatch(/Z \*{3}…$/)
})

const KILLED = 'Jun  3 10:00:00 web2 kernel: Out of memory: Killed process 812 (consul)\n'
const failedAt = (time) =>
  `Jun  3 10:00:06 web1 consul[5]: ${time} [INFO] serf: EventMemberFailed: web2 192.0.2.2\n`

test.each(['2025-06-03T10:00:06.000+0200', '2025-06-03T04:30:05.900Z', '2025-06-02T22:00:06.000Z'])(
  'syslog’s local times are placed beside the program’s %s',
  async (time) => {
    const earlier = 'Jun  3 08:00:05 web2 kernel: eth0 is up\n'
    expect(textsOf(await logsOf(earlier + KILLED + failedAt(time)))).toEqual([KILLED])
  },
)

test('local times stay as written if the membership lines have no zone either', async () => {
  const docker = 'Jun  3 09:00:00 web2 dockerd[9]: 2025-06-03T07:00:00.000Z started\n'
  expect(textsOf(await logsOf(docker + KILLED + failedAt('2025/06/03 10:00:06')))).toEqual([KILLED])
})

test('the markup around a paste is not quoted', async () => {
  const paste = `<details><summary>Click</summary>\n<pre>\n${TELLING}${FAILED}</pre>\n</details>\n`
  expect(textsOf(await logsOf(paste))).toEqual([TELLING])
})

test('a line inside markup is quoted', async () => {
  const line = '<code>Out of memory: Killed process 812 (consul)</code>\n'
  expect(textsOf(await logsOf(FAILED + line))).toEqual([line])
})

test.each(['08:00:01', '10:00:01'])('syslog places a line whose own time, %s, has no zone', async (clock) => {
  const stalled = `Jun  3 10:00:01 web2 app[9]: 2025/06/03 ${clock} ERROR disk stalled\n`
  expect(textsOf(await logsOf(stalled + failedAt('2025-06-03T08:00:06.000Z')))).toEqual([stalled])
})

test('each host’s local times have that host’s offset', async () => {
  const docker = 'Jun  3 08:00:00 web2 dockerd[9]: 2025-06-03T07:00:00.000Z started\n'
  const killed = KILLED.replace('10:00:00', '09:00:00')
  expect(textsOf(await logsOf(docker + killed + failedAt('2025-06-03T08:00:06.000Z')))).toEqual([killed])
})
