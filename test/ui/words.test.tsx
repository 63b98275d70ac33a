import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { unbreakablePieces } from '../../src/locales/words.ts'
import { wrapText } from '../../src/ui/draw/pen.ts'
import { WholeWords } from '../../src/ui/whole-words.tsx'

const CAPTION = 'n3 写下时间戳（表示“我还存活”），随后宕机。其他节点 5\u00a0秒后判定它失效，这不是误报。'
const TERMS = ['时间戳', '存活”），', '（表示', '宕机。', '节点', '5\u00a0秒', '判定', '失效，', '误报。']

test('terms, units and punctuation stay together', () => {
  const pieces = unbreakablePieces(CAPTION)
  expect(pieces.join('')).toBe(CAPTION)
  expect(TERMS.filter((term) => !pieces.some((piece) => piece.includes(term)))).toEqual([])
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(7)
})

test.each([7, 8, 9, 10, 11, 12, 13])('a picture wraps between words in %i ems', (width) => {
  const lines = wrapText(CAPTION, 1, width)
  expect(lines.length).toBeGreaterThan(2)
  expect(TERMS.filter((term) => !lines.some((line) => line.includes(term)))).toEqual([])
})

test('only Chinese that is wider than a line is cut', () => {
  expect(wrapText('时间戳过旧', 1, 2)).toEqual(['时间', '戳过', '旧'])
  expect(wrapText('a timestamp expires', 1, 2)).toEqual(['a', 'timestamp', 'expires'])
})

test('the page gets places to break, and no other text', () => {
  const markup = renderToStaticMarkup(<WholeWords>{CAPTION}</WholeWords>)
  expect(markup).toContain('<wbr/>判定')
  expect(markup.replaceAll(/<[^>]*>/g, '')).toBe(CAPTION)
  expect(renderToStaticMarkup(<WholeWords>No message yet.</WholeWords>)).toBe('No message yet.')
})
