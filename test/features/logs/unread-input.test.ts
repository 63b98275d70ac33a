/** A date in another language or format is read or refused, and so is the output of grep that lacks lines. */
import { expect, test } from 'vitest'
import { cli } from '../../support/cli.ts'
import { eventsIn } from './support.ts'

const HOUR_MS = 3_600_000
const outage = (from, to) =>
  [
    `${from} alder consul[812]: [INFO] serf: EventMemberFailed: birch 10.0.0.2`,
    `${to} alder consul[812]: [INFO] serf: EventMemberJoin: birch 10.0.0.2`,
  ].join('\n')

test.each([
  ['Okt', 'Nov', 10],
  ['Mär', 'Apr', 3],
  ['Mai', 'Jun', 5],
  ['Dez', 'Jan', 12],
  ['juil.', 'août', 7],
  ['déc.', 'janv.', 12],
  ['ago', 'sep', 8],
  ['ott', 'nov', 10],
  ['mrt', 'apr', 3],
  ['out', 'nov', 10],
  ['мая', 'июн', 5],
  ['10月', '11月', 10],
  [' 7월', ' 8월', 7],
])('an outage from 30 %s to 2 %s lasts three days', async (first, second, month) => {
  const stdin = outage(`${first} 30 14:00:00`, `${second} 02 15:00:00`)
  const { outages } = JSON.parse((await cli('logs - --json', { stdin })).stdout)
  expect(outages).toMatchObject([{ durationMs: 73 * HOUR_MS, reporters: ['alder'] }])
  expect(outages[0].start).toContain(`${month}-30T14:00`)
})

test.each([
  'paź 30 14:00:00',
  'jui 30 14:00:00',
  'March 4th 2026, 14:00:00',
  '2026年03月04日 14:00:00',
  '2026/3/4 下午 2:00:00',
  'date=2026-03-04 time=14:00:00',
  '04.03. 14:00:00',
  'paź  4 14:00:00',
  'de març 04 14:00:00',
  'Thg 10 04 14:00:00',
  'ต.ค. 04 14:00:00',
  '04-Okt-2026 14:00:00',
  'paź 30 14:00:00 INFO  14:00:00,123',
  '04.25.2025 14:00:00',
])('the date of %s is refused', async (time) =>
  expect(await eventsIn(outage(time, time))).toEqual({ code: 'unread-date', file: 'a.log', line: 1 }),
)

test.each([
  ['Okt  4', 'Okt  6'],
  ['Okt  9', 'Okt 11'],
  ['Okt 4', 'Okt 6'],
  ['sept  04', 'sept  06'],
])('%s is two days before %s', async (first, second) => {
  const [start, end] = await eventsIn(outage(`${first} 14:00:00`, `${second} 14:00:00`))
  expect(end.timeMs - start.timeMs).toBe(48 * 3_600_000)
})

test.each(['2026-03-04, 14:00:00', '2026-03-04\t14:00:00', '[2026-03-04] [14:00:00]'])(
  'the date of %s is read',
  async (time) =>
    expect((await eventsIn(outage(time, time)))[0].timeMs).toBe(Date.parse('2026-03-04T14:00Z')),
)

test.each([
  'INFO  14:00:00,000',
  '[worker-2048] 14:00:00',
  'node 1 14:00:00',
  'app-2026-03-04.log:14:00:00',
  '2026-03-04/n1.log:14:00:00',
  'paź 30 14:00:00 2026-10-30T14:00:00Z',
])('%s needs no other date', async (time) => expect(await eventsIn(outage(time, time))).toHaveLength(2))

test.each([
  'grep: /var/log/serf.log: binary file matches',
  'Binary file (standard input) matches',
  'grep: a.log: Übereinstimmungen in Binärdatei',
  'grep: a.log: 匹配到二进制文件',
  'a.log: binary file matches (found "\\0" byte around offset 9)',
])('a log that ends in %j is refused', async (note) => {
  const text = `${outage('Oct 30 14:00:00', 'Oct 30 15:00:00')}\n${note}\n`
  expect(await eventsIn(text)).toEqual({ code: 'binary-match', file: 'a.log', line: 3 })
})

test.each(['/usr/bin', 'binaries'])('a complaint of grep about %s is no obstacle', async (folder) => {
  const text = `${outage('Oct 30 14:00:00', 'Oct 30 15:00:00')}\n\ngrep: ${folder}: Is a directory`
  expect(await eventsIn(text)).toHaveLength(2)
})
