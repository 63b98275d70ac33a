import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { scriptCsv, spreadsheetCsv } from '../../src/analysis/csv.ts'
import { CASES } from '../support/cases.ts'

/** Splits CSV as a spreadsheet does: a quote counts only at the start of a cell. */
function cellsOf(csv: string, separator = ','): string[][] {
  const cell = new RegExp(`(?:"((?:[^"]|"")*)")?([^${separator}\\r\\n]*)(${separator}|\\r\\n?|\\n|$)`, 'gy')
  const rows: string[][] = [[]]
  for (const [all, quoted = '', rest, end] of csv.replace('\ufeff', '').matchAll(cell)) {
    if (all === '') break
    rows.at(-1)?.push(quoted.replaceAll('""', '"') + rest)
    if (end !== separator) rows.push([])
  }
  return rows.filter((row) => row.length > 0)
}

const ROWS = [
  ['=1+1', -489.5],
  ['-x', null],
  ['Größe, "中"', 0],
  ['1-2', true],
]
const PLAN = { values: ['=1+1', 'push-pull', -5] }

test('the command’s CSV has plain lines, and its plan in a comment', () => {
  const lines = scriptCsv(ROWS, JSON.stringify(PLAN)).split('\n')
  expect(lines).toEqual([
    "'=1+1,-489.5",
    "'-x,",
    '"Größe, ""中""",0',
    '1-2,true',
    '# {"values":["\\u003d1+1","push-pull",-5]}',
  ])
})

test('the page’s CSV has a byte order mark, names as text, and its plan in a comment', () => {
  const csv = spreadsheetCsv(ROWS, JSON.stringify(PLAN))
  expect([...Buffer.from(csv).subarray(0, 3)]).toEqual([0xef, 0xbb, 0xbf])
  expect(cellsOf(csv).slice(0, -1)).toEqual([
    ["'=1+1", '-489.5'],
    ["'-x", ''],
    ['Größe, "中"', '0'],
    ["'1-2", 'true'],
  ])
  expect(csv.split('\r\n').slice(-2)).toEqual(['# {"values":["\\u003d1+1","push-pull", -5]}', ''])
})

test('no name becomes a formula with either separator, and the plan keeps its meaning', async () => {
  const names = fc.string({ unit: fc.constantFrom(...'=+-@＝,;"\\ \t\r\n#a1\u001b\u202e'), maxLength: 8 })
  const check = (line: string, across: string): void => {
    const plan = { values: [line, across] }
    const given = [[[line, across, 1]], JSON.stringify(plan)] as const
    const [forScripts, forPeople] = [scriptCsv(...given), spreadsheetCsv(...given)]
    for (const csv of [forScripts, forPeople])
      for (const separator of ',;')
        expect(
          cellsOf(csv, separator)
            .flat()
            .filter((cell) => /^\s*[=+@＝-]/.test(cell)),
        ).toEqual([])
    expect(forScripts.split('\n'), 'a name cannot start a line').toHaveLength(2)
    expect(forPeople.replaceAll('\r\n', '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u)
    for (const footer of [forScripts.split('\n').at(-1), forPeople.split('\r\n').at(-2)])
      expect(JSON.parse(footer?.slice(2) ?? '')).toEqual(plan)
  }
  await fc.assert(fc.property(names, names, check), { numRuns: CASES.plain })
})
