import { expect, test } from 'vitest'
import { enOriginal } from '../../../src/locales/en/code-original.ts'
import { PROTOCOL_LISTINGS } from '../../../src/sim/script/listings/registry.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import { lineOfFunction, noteOfLine } from '../../../src/views/code/original-notes.tsx'
import { tokenizeLine } from '../../../src/views/code/tokens.ts'

test('each function of the timestamps listing has a note on the original', () => {
  const names = [...TIMESTAMPS.matchAll(/^function (\w+)\(/gm)].map(([, name]) => name)
  expect(Object.keys(enOriginal.comparison.notes)).toEqual(['variables', ...names])
})

test('a line belongs to the note of its function', () => {
  const head = lineOfFunction(TIMESTAMPS, 'Receive')
  const notes = [1, head - 2, head, head + 6].map((line) => noteOfLine(TIMESTAMPS, line))
  expect(notes).toEqual(['variables', 'Call', 'Receive', 'Receive'])
})

test('the tokens of any line concatenate to that line', () => {
  const lines = [
    ...PROTOCOL_LISTINGS.flatMap(({ text }) => text.split('\n')),
    "send('never closed",
    'a /b/ c // and so on',
    '€ 1_000.5 `x` $y(',
    '',
  ]
  for (const line of lines) expect(tokenizeLine(line).join('')).toBe(line)
  expect(tokenizeLine("Call(id) !== 3 // 'no'")).toEqual([
    'Call',
    '(',
    'id',
    ') ',
    '!==',
    ' ',
    '3',
    ' ',
    "// 'no'",
  ])
})
