/** Auto-indentation: the edits made by Tab, Enter and closing brackets. */

/** The text and its selection. Without a selection, `from` and `to` are both the caret. */
export interface EditorState {
  readonly text: string
  readonly from: number
  readonly to: number
}

/** Replaces the range with `text`, and gives the selection afterwards. */
export interface TextEdit extends EditorState {
  readonly chosen: readonly [from: number, to: number]
}

const INDENT = '  '
const OPENS = /[{([]\s*$/
/** Matches on the same line only: a bracket further down closes something else or needs a line in between. */
const CLOSES = /^[^\S\n]*[})\]]/

type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'isComposing' | 'keyCode'
>

/** The key code that Safari reports for the key that ends IME composition. */
const COMPOSING = 229

/** Returns the key's name for `editForKey`. Null for shortcuts and during IME composition. */
export function editorKeyName(pressed: KeyPress): string | null {
  const { key, shiftKey, ctrlKey, metaKey, altKey, isComposing, keyCode } = pressed
  if (ctrlKey || metaKey || altKey || isComposing || keyCode === COMPOSING) return null
  return key === 'Tab' && shiftKey ? 'Shift Tab' : key
}

/** Returns the edit for a key, or null to let the browser handle it. */
export function editForKey(key: string, state: EditorState): TextEdit | null {
  switch (key) {
    case 'Tab':
      return mapSelectedLines(state, (line) => (line === '' && state.from < state.to ? line : INDENT + line))
    case 'Shift Tab':
      return mapSelectedLines(state, (line) =>
        line.startsWith(INDENT) ? line.slice(INDENT.length) : line.trimStart(),
      )
    case 'Enter':
      return newLine(state)
    case '}':
    case ')':
    case ']':
      return closing(key, state)
    default:
      return null
  }
}

/** Keeps the current indentation, plus one level after an opening bracket. */
function newLine({ text, from, to }: EditorState): TextEdit {
  const before = text.slice(lineStart(text, from), from)
  const indent = before.slice(0, before.search(/\S|$/))
  const isInside = OPENS.test(before) && !CLOSES.test(text.slice(to))
  return insert(`\n${indent}${isInside ? INDENT : ''}`, from, to)
}

/** Outdents a closing bracket that starts a line. */
function closing(bracket: string, { text, from, to }: EditorState): TextEdit | null {
  const start = lineStart(text, from)
  const isFirst = from === to && text.slice(start, from).trim() === ''
  return isFirst && from - start >= INDENT.length ? insert(bracket, from - INDENT.length, to) : null
}

/** Transforms the selected lines and preserves the selection. */
function mapSelectedLines({ text, from, to }: EditorState, change: (line: string) => string): TextEdit {
  const start = lineStart(text, from)
  const next = text.indexOf('\n', to)
  const end = next < 0 ? text.length : next
  const lines = text.slice(start, end).split('\n')
  const changed = lines.map(change)
  const moved = (changed[0] as string).length - (lines[0] as string).length
  const written = changed.join('\n')
  const chosen = [
    Math.max(start, from + moved),
    Math.max(start, to + written.length - (end - start)),
  ] as const
  return { text: written, from: start, to: end, chosen }
}

function insert(text: string, from: number, to: number): TextEdit {
  return { text, from, to, chosen: [from + text.length, from + text.length] }
}

function lineStart(text: string, at: number): number {
  return text.lastIndexOf('\n', at - 1) + 1
}
