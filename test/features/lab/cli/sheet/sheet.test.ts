import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readSheet } from '../../../../../src/features/lab/cli/sheet/sheet.ts'
import { share } from '../../../../support/sample.ts'

const ENCODINGS: Record<string, (text: string) => Buffer> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a BOM': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16 with a BOM': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'big-endian UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
}

const withMarks = (file: Uint8Array, column: number, marks: Record<number, string>): Buffer => {
  const texts = new Map(Object.entries(marks).map(([row, text]) => [Number(row), text]))
  return Buffer.from(readSheet(file, 'a.csv').withCells(column, texts))
}

test.each(Object.entries(ENCODINGS))('in %s, only the marks change', (_, encode) => {
  for (const separator of [',', ';', '\t'])
    for (const newline of ['\n', '\r\n', '\r']) {
      const sheet = (first: string, second: string): Buffer =>
        encode(
          `"Name, or; so"|Lab|Note\n"Zoë ""Z"""|${first}|"two\nlines"\n\n 007 |${second}|5" disk\nCy|EX|`
            .replaceAll('|', separator)
            .replaceAll('\n', newline),
        )
      const file = sheet('"old"', '')
      expect(readSheet(file, 'a.csv')).toMatchObject({
        headings: ['Name, or; so', 'Lab', 'Note'],
        rows: [
          ['Zoë "Z"', 'old', `two${newline}lines`],
          ['007', '', '5" disk'],
          ['Cy', 'EX', ''],
        ],
      })
      expect(withMarks(file, 1, { 0: '9', 1: '6,67' })).toEqual(
        sheet('"9"', separator === ',' ? '"6,67"' : '6,67'),
      )
    }
})

test.each([
  ['GBK', '\xcd\xf5\xb7\xbc'],
  ['Windows-1251', '\xc8\xe2\xe0\xed'],
  ['Windows-1252', 'Zo\xeb'],
])('a sheet in %s is refused, so that no name is garbled', (_, name) => {
  expect(() => readSheet(Buffer.from(`Name,ID,Lab\r\nAda,1,\r\n${name},2,\r\n`, 'latin1'), 'a.csv')).toThrow(
    'a.csv: Line 3 is not in UTF-8. Export the sheet again, or save it as "CSV UTF-8" in your spreadsheet.',
  )
})

test('a row that ends early is extended to its mark', () => {
  expect(withMarks(Buffer.from('a,b,c,d\r\n1,2\r\n3,4,5,'), 3, { 0: '8', 1: '9' }).toString()).toBe(
    'a,b,c,d\r\n1,2,,8\r\n3,4,5,9',
  )
})

test('any quoted cells come out as they went in', async () => {
  const cell = fc.string({
    unit: fc.constantFrom('a', 'é', '王', '😀', '\ufffd', '"', ',', ';', '\t', '\r', '\n', '\x1b'),
  })
  const quoted = cell.map((text) => `"${text.replaceAll('"', '""')}"`)
  const encodings = fc.constantFrom(...Object.values(ENCODINGS))
  const check = fc.property(quoted, quoted, quoted, encodings, (before, old, after, encode) => {
    const sheet = (mark: string): Buffer =>
      encode(`a,b,c\n${before},${old},${after}\n${after},${mark},${before}`)
    expect(withMarks(sheet(old), 1, { 1: '9' })).toEqual(sheet('"9"'))
  })
  await fc.assert(check, { numRuns: share(1000) })
})

test.each([
  ['PK\x03\x04\0\0', 'not a text file'],
  ['Marks\na,b\n', 'does not begin with headings'],
  ['sep=,\na,b\n', 'does not begin with headings'],
  ['\n', 'does not begin with headings'],
  ['a,b\n1,"2\n', 'Quote Not Closed'],
  ['a,b\nOne, Student,\n', 'row 2 has more cells'],
])('%j is refused', (text, cause) => {
  expect(() => readSheet(Buffer.from(text), 'a.csv')).toThrow(cause)
})
