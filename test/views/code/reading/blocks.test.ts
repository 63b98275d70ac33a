import { expect, test } from 'vitest'
import { TEACHING_TEXTS } from '../../../../src/code/texts/registry.ts'
import { blocksOf, isBeside } from '../../../../src/views/code/reading/blocks.ts'
import { ORIGINAL } from '../../../../src/views/code/reading/original.ts'
import { tokensOf } from '../../../../src/views/code/tokens.ts'

const texts = TEACHING_TEXTS.map(({ protocol, text }) => [protocol, text] as const)

test.each(texts)(
  '%s: every non-blank line is in exactly one block, at its place in the script',
  (_, text) => {
    const lines = blocksOf(text).flatMap((block) => block.lines)
    expect(lines.map((line) => line.text).filter((line) => line !== '')).toEqual(
      text.split('\n').filter((line) => line !== ''),
    )
    for (const line of lines) {
      expect(text.slice(line.start, line.start + line.text.length)).toBe(line.text)
      expect(text.slice(0, line.start).split('\n')).toHaveLength(line.number)
    }
  },
)

test.each(TEACHING_TEXTS.map((told) => [told.protocol, told] as const))(
  '%s: the part shown first has at most eighty lines and includes its functions',
  (_, { text, rule = [] }) => {
    const blocks = blocksOf(text)
    expect(blocks.map(({ name }) => name)).toEqual(expect.arrayContaining([...rule]))
    const first = blocks.flatMap((block) =>
      rule.length > 0 && isBeside(block, rule) ? block.lines.slice(0, 1) : block.lines,
    )
    expect(first.length).toBeLessThanOrEqual(80)
  },
)

test("each function of the original is shown beside the script's function of the same name", () => {
  const names = blocksOf(TEACHING_TEXTS[0]?.text ?? '').map(({ name }) => name)
  for (const { scriptFunction } of ORIGINAL) expect(names).toContain(scriptFunction)
})

test('the tokens of any line concatenate to that line', () => {
  const lines = [
    ...texts.flatMap(([, text]) => text.split('\n')),
    ...ORIGINAL.flatMap((part) => part.lines),
    "send('never closed",
    'a /b/ c // and so on',
    '€ 1_000.5 `x` $y(',
    '',
  ]
  for (const line of lines)
    expect(
      tokensOf(line)
        .map(({ text }) => text)
        .join(''),
    ).toBe(line)
  expect(tokensOf("if (Call(id) > 3) // 'no'").filter(({ kind }) => kind !== 'plain')).toEqual([
    { kind: 'keyword', text: 'if' },
    { kind: 'function', text: 'Call' },
    { kind: 'word', text: 'id' },
    { kind: 'number', text: '3' },
    { kind: 'comment', text: "// 'no'" },
  ])
})
