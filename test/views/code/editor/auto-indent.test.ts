import { afterEach, expect, test, vi } from 'vitest'
import { editForKey, editorKeyName } from '../../../../src/views/code/editor/auto-indent.ts'
import { applyEdit } from '../../../../src/views/code/editor/text-editor.tsx'

/** Presses a key in a text whose selection is marked with ‹ ›. */
function press(key: string, written: string): string | null {
  const [from, to] = [written.indexOf('‹'), written.indexOf('›') - 1]
  const text = written.replace(/[‹›]/g, '')
  const edit = editForKey(key, { text, from, to })
  if (edit === null) return null
  const next = text.slice(0, edit.from) + edit.text + text.slice(edit.to)
  const [start, end] = edit.chosen
  return `${next.slice(0, start)}‹${next.slice(start, end)}›${next.slice(end)}`
}

test.each([
  ['Enter', 'if (a) {‹›', 'if (a) {\n  ‹›'],
  ['Enter', 'if (a) {‹›\n}', 'if (a) {\n  ‹›\n}'],
  ['Enter', 'if (a) {‹› }', 'if (a) {\n‹› }'],
  ['Enter', '  f()‹›\n}', '  f()\n  ‹›\n}'],
  ['Enter', 'f()‹g()›', 'f()\n‹›'],
  ['Enter', '‹›\na', '\n‹›\na'],
  ['}', '  if (a) {\n    ‹›', '  if (a) {\n  }‹›'],
  ['}', 'const a = { b: 3 ‹›', null],
  ['Tab', 'f‹›()', '  f‹›()'],
  ['Tab', 'a\nb‹b\n\nc›c\nd', 'a\n  b‹b\n\n  c›c\nd'],
  ['Tab', 'a\n‹›\nb', 'a\n  ‹›\nb'],
  ['Shift Tab', '    a‹b\n c›\nd', '  a‹b\nc›\nd'],
  ['Shift Tab', '‹›a', '‹›a'],
  ['a', 'a‹›', null],
])('%s keeps the indentation: %j', (key, written, next) => {
  expect(press(key, written)).toBe(next)
})

test('the Enter that ends an IME composition inserts no line', () => {
  const alone = {
    shiftKey: false,
    ctrlKey: false,
    metaKey: false,
    altKey: false,
    isComposing: false,
    keyCode: 13,
  }
  const enter = { ...alone, key: 'Enter' }
  expect(editorKeyName(enter)).toBe('Enter')
  expect(
    [{ isComposing: true }, { keyCode: 229 }].map((part) => editorKeyName({ ...enter, ...part })),
  ).toEqual([null, null])
  expect(editorKeyName({ ...enter, ctrlKey: true })).toBeNull()
  expect(editorKeyName({ ...alone, key: 'Tab', shiftKey: true })).toBe('Shift Tab')
})

afterEach(() => vi.unstubAllGlobals())

test('an unindented empty line cannot be outdented', () => {
  const execCommand = vi.fn()
  vi.stubGlobal('document', { execCommand })
  const field = { focus: vi.fn(), setSelectionRange: vi.fn() } as unknown as HTMLTextAreaElement
  const edit = editForKey('Shift Tab', { text: 'a\n\nb', from: 2, to: 2 })
  expect(edit).not.toBeNull()
  if (edit) applyEdit(field, edit)
  expect(execCommand).not.toHaveBeenCalled()
})
