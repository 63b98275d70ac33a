import { readdirSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { isLogFile } from '../../../../src/features/logs/page/log-file.ts'
import { isLogText } from '../../../../src/features/logs/page/log-request.ts'

const LINE = '2025/03/04 09:00:02 [INFO] serf: EventMemberJoin: a 10.0.0.1\n'

test.each([
  LINE,
  `\`\`\`text\n${LINE}\`\`\``,
  `// from host a\n${LINE}`,
  '{"@level":"info","@message":"serf: EventMemberJoin: a","@timestamp":"2025-08-05T05:00:01Z"}',
  '{"log":"Suspect a has failed\\n","stream":"stderr","time":"2025-08-05T05:00:01Z"}',
  '[pod/a/consul] 2025-08-05T05:00:01Z [INFO] agent: started',
  '[812] 18 Mar 08:20:16.480 * Ready to accept connections',
  '<14>Apr  8 14:10:01 alder consul[812]: agent: started',
])('%j is a log, pasted or as a file of any name', async (text) => {
  expect(isLogText(text)).toBe(true)
  expect(await isLogFile(new File([text], 'a.json'))).toBe(true)
})

test('so are gzip, UTF-16, an empty .log file and any other plain text', async () => {
  const contents = [gzipSync(LINE), Buffer.from(`\ufeff${LINE}`, 'utf16le'), 'started\n']
  for (const content of contents) expect(await isLogFile(new File([content], 'messages'))).toBe(true)
  expect(await isLogFile(new File([], 'consul.log.1'))).toBe(true)
})

test.each([
  '// saved at 09:00:02\n{ "nodes": 3 }',
  '{\n  "system": "serf",\n  "events": [\n{"time":"2025-03-04T09:00:02Z"}]}',
  '<svg><metadata>{}</metadata></svg>',
  'round,time_ms,observer\n',
  'n0 {"n0":1}\n',
  '\x89PNG\r\n\x1a\n\0\0\0',
])('%j is left to the reader of files', async (text) => {
  expect(isLogText(text)).toBe(false)
  expect(await isLogFile(new File([text], 'a.txt'))).toBe(false)
})

test('so is every sample of the page’s own formats, even a wrong one', async () => {
  const folder = inProject('test/formats/samples')
  for (const name of readdirSync(folder))
    expect(await isLogFile(new File([readFileSync(`${folder}/${name}`)], name)), name).toBe(false)
})

test('pasted prose and a forwarded link are not logs', () => {
  expect(isLogText('See you later')).toBe(false)
  expect(isLogText('Sent 09:00:02\nhttps://example.org/#run=eyJub2RlcyI6M30')).toBe(false)
})
