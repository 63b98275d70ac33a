import { expect, test } from 'vitest'
import { enCodeView } from '../../../../src/locales/en/code-view.ts'
import { createFormat } from '../../../../src/locales/format.ts'
import { PROTOCOL_LISTINGS } from '../../../../src/sim/script/listings/registry.ts'
import { isHelperBlock, splitIntoBlocks } from '../../../../src/views/code/debugger/listing.tsx'
import { tokenizeLine } from '../../../../src/views/code/tokens.ts'

const texts = PROTOCOL_LISTINGS.map(({ protocol, text }) => [protocol, text] as const)

test.each(texts)(
  '%s: every non-blank line is in exactly one block, at its place in the script',
  (_, text) => {
    const lines = splitIntoBlocks(text).flatMap((block) => block.lines)
    expect(lines.map((line) => line.text).filter((line) => line !== '')).toEqual(
      text.split('\n').filter((line) => line !== ''),
    )
    for (const line of lines) {
      expect(text.slice(line.start, line.start + line.text.length)).toBe(line.text)
      expect(text.slice(0, line.start).split('\n')).toHaveLength(line.number)
    }
  },
)

test.each(PROTOCOL_LISTINGS.map((listing) => [listing.protocol, listing] as const))(
  '%s: the part shown first has at most eighty lines and includes its functions',
  (_, { text, rule = [] }) => {
    const blocks = splitIntoBlocks(text)
    expect(blocks.map(({ name }) => name)).toEqual(expect.arrayContaining([...rule]))
    const first = blocks.flatMap((block) =>
      rule.length > 0 && isHelperBlock(block, rule) ? block.lines.slice(0, 1) : block.lines,
    )
    expect(first.length).toBeLessThanOrEqual(80)
  },
)

test('each function of the timestamps listing has a note on the original', () => {
  const names = splitIntoBlocks(PROTOCOL_LISTINGS[0]?.text ?? '').map(({ name }) => name)
  const { notes } = enCodeView(createFormat('en')).original
  expect(Object.keys(notes)).toEqual(names.map((name) => name || 'variables'))
})

test('the tokens of any line concatenate to that line', () => {
  const lines = [
    ...texts.flatMap(([, text]) => text.split('\n')),
    "send('never closed",
    'a /b/ c // and so on',
    '€ 1_000.5 `x` $y(',
    '',
  ]
  for (const line of lines)
    expect(
      tokenizeLine(line)
        .map(({ text }) => text)
        .join(''),
    ).toBe(line)
  expect(tokenizeLine("if (Call(id) > 3) // 'no'").filter(({ kind }) => kind !== 'plain')).toEqual([
    { kind: 'keyword', text: 'if' },
    { kind: 'function', text: 'Call' },
    { kind: 'word', text: 'id' },
    { kind: 'number', text: '3' },
    { kind: 'comment', text: "// 'no'" },
  ])
})
