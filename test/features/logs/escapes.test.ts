/** An escape in a quoted line is judged as the character that it stands for. Every password here is made up. */
import { expect, test } from 'vitest'
import { createRedactor } from '../../../src/features/logs/text/redact.ts'

const redact = createRedactor([])

/** «…» marks what must be masked. Everything else must stay. */
test.each([
  String.raw`{"message":"read tcp [2001:db8::10]:40112-\u003e[2001:db8::12]:8301: i/o timeout"}`,
  String.raw`{"message":"failed\nconnection refused\ttimeout\r\n"}`,
  String.raw`failed\nconnection refused\ttimeout`,
  String.raw`{"message":"login «xq7zk»\nconnection refused\t«xq7zk»"}`,
  String.raw`{"message":"login «Admin\u0026123» failed"}`,
  String.raw`{"message":"login «xq7zk\u003cerror\u003e12» failed"}`,
  String.raw`{"message":"login «xq7zk\\nerror» failed"}`,
  String.raw`login «xq7zk\t12\nerror» failed`,
  String.raw`login error\«rxq7zk» failed`,
  String.raw`cannot open C:\network\timeout`,
])('%s', (marked) => {
  expect(redact(marked.replace(/[«»]/g, ''))).toBe(marked.replace(/«.*?»/g, '***'))
})
