import { expect, test } from 'vitest'
import { beliefsIn, logsOf } from '../support.ts'

const SUSPECT = '[INFO] memberlist: Suspect elm has failed, no acks received'
const TIME = '2025-05-06T11:20:02.100Z'

test.each(
  Object.entries({
    Kibana: `"@timestamp","host.name",message\n"May 6, 2025 @ 11:20:02.100",ash,"${SUSPECT}"`,
    semicolons: `sep=;\r\nMessage;Pod;Time\r\n${SUSPECT};ash;06.05.2025 11:20:02,100\r\n`,
    'tabs, below a title': `Export\n\nHostname\tDate\tTime\tLog\nash\t2025-05-06\t11:20:02.100\t${SUSPECT}`,
    'a Markdown table': `| time | host | message |\n| - | - | - |\n| ${TIME} | ash | ${SUSPECT} |`,
    "Grafana's labels": `"Time","Line","labels"\n1746530402100,"${SUSPECT}","{""app"":""consul"",""pod"":""ash""}"`,
    'JSON in a cell': `pod,message\nash,"{""@timestamp"":""${TIME}"",""@message"":""${SUSPECT}""}"`,
    'a pod and its node': `host.name,kubernetes.pod.name,message\nworker-1,ash,"${TIME} ${SUSPECT}"`,
    'a missing pod': `host.name,kubernetes.pod.name,message\nash,-,"${TIME} ${SUSPECT}"`,
    'a cell of two lines': `time,message,host\n${TIME},"${SUSPECT}\nagain",ash`,
    'commas without quotes': `time,message,host\n${TIME},${SUSPECT},ash`,
    'curly quotes in a cell': `time,message,host\n${TIME},"“x” ${SUSPECT}",ash`,
    'a syslog line in a cell': `time,message\n${TIME},"May  6 11:20:02 ash consul[1]: ${SUSPECT}"`,
  }),
)('reads an export with %s', async (_, text) => {
  expect(beliefsIn(await logsOf(text))).toEqual([
    { time: TIME, observer: 'ash', subject: 'elm', becomes: 'suspect' },
  ])
})

test('rows keep their line numbers, and a quote that never closes loses no line', async () => {
  const rows = [
    'time,host,message',
    `${TIME},ash,"a\nb"`,
    `${TIME},ash,"${SUSPECT}"`,
    `${TIME},ash,"cut`,
    `${TIME},ash,${SUSPECT}`,
  ]
  expect((await logsOf(rows.join('\n'))).events.map(({ line }) => line.number)).toEqual([4, 6])
})

test.each(['web"1', 'web"a"', 'web"a"-1'])('the name %s is not cut at its quote', async (name) => {
  const line = `${TIME} [INFO] serf: EventMemberFailed: ${name} 192.0.2.1`
  for (const text of [line, `message\n"${line.replaceAll('"', '""')}"`, JSON.stringify({ log: line })])
    expect(beliefsIn(await logsOf(text))[0].subject).toBe(name)
})

test('a date with slashes has its day first if it cannot be a month', async () => {
  const [{ time }] = beliefsIn(await logsOf(`time;message\n16/05/2025 11:20:02;${SUSPECT}`))
  expect(time).toBe('2025-05-16T11:20:02.000Z')
})
