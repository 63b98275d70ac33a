import { expect, test } from 'vitest'
import { decodeScript } from '../../../src/features/lab/script-encoding.ts'

/** Each character of the text stands for one byte. */
const decode = (text: string) => decodeScript(Buffer.from(text, 'latin1'))

test.each([
  ['Windows-1252', 'let a = 1 // Gr\xf6\xdfe\r\nlet b', 'let a = 1 // Gr\ufffd\ufffde\r\nlet b'],
  ['GBK', '/* \xd0\xc4\n\xcc\xf8*/ let a', '/* \ufffd\ufffd\n\ufffd\ufffd*/ let a'],
  ['Shift JIS', '// \x95\\\nlet a', '// \ufffd\\\nlet a'],
  ['a script with a syntax error', 'let = = ( // \xe9', 'let = = ( // \ufffd'],
])('a comment in %s does no harm', (_, bytes, value) => {
  expect(decode(bytes)).toEqual({ ok: true, value })
})

test.each([
  ['a string', '// \xe9\nlet a = "\xe9"', 10],
  ['a string that looks like a comment', '// \xe9\nlet a = "// \xe9"', 13],
  ['a template', '\nlet a = `/*\xe9*/`', 12],
  ['a name', '/* \xe9 */\nlet gr\xf6\xdfe', 7],
  ['a string whose last byte escapes its quote', '\nlet a = "\x95\\"', 10],
])('a code page in %s is an error that names the place', (_, bytes, column) => {
  expect(decode(bytes)).toMatchObject({ error: { code: 'unknown-encoding', values: { line: 2, column } } })
})
