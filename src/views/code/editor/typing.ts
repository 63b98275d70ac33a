/** What some keys do to a program beside writing a letter: its lines stay set in as they belong. */

/** A text, and the part of it that is chosen; where nothing is, the cursor stands at both. */
export interface Writing {
  readonly text: string
  readonly from: number
  readonly to: number
}

/** A part of a text that another is put in the place of, and what is chosen afterwards. */
export interface Edit extends Writing {
  readonly chosen: readonly [from: number, to: number]
}

const STEP = '  '
const OPENS = /[{([]\s*$/
/** On the same line, for one that stands further down closes something else or waits for a line in between. */
const CLOSES = /^[^\S\n]*[})\]]/

type Pressed = Pick<
  KeyboardEvent,
  'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'isComposing' | 'keyCode'
>

/** What Safari calls the key that ends a word which is put together. */
const COMPOSING = 229

/** The name of a key for `editBy`; null for a command, and while a word is put together, as Chinese ones are. */
export function keyOf(pressed: Pressed): string | null {
  const { key, shiftKey, ctrlKey, metaKey, altKey, isComposing, keyCode } = pressed
  if (ctrlKey || metaKey || altKey || isComposing || keyCode === COMPOSING) return null
  return key === 'Tab' && shiftKey ? 'Shift Tab' : key
}

/** What a key does; null where it only writes what stands on it, or nothing. */
export function editBy(key: string, writing: Writing): Edit | null {
  switch (key) {
    case 'Tab':
      return withLines(writing, (line) => (line === '' && writing.from < writing.to ? line : STEP + line))
    case 'Shift Tab':
      return withLines(writing, (line) =>
        line.startsWith(STEP) ? line.slice(STEP.length) : line.trimStart(),
      )
    case 'Enter':
      return newLine(writing)
    case '}':
    case ')':
    case ']':
      return closing(key, writing)
    default:
      return null
  }
}

/** The line below is set in like this one, and more behind a bracket that opens. */
function newLine({ text, from, to }: Writing): Edit {
  const before = text.slice(startOf(text, from), from)
  const indent = before.slice(0, before.search(/\S|$/))
  const isInside = OPENS.test(before) && !CLOSES.test(text.slice(to))
  return put(`\n${indent}${isInside ? STEP : ''}`, from, to)
}

/** A bracket that closes stands as far out as the line that has opened it. */
function closing(bracket: string, { text, from, to }: Writing): Edit | null {
  const start = startOf(text, from)
  const isFirst = from === to && text.slice(start, from).trim() === ''
  return isFirst && from - start >= STEP.length ? put(bracket, from - STEP.length, to) : null
}

/** Changes the lines in which something is chosen, and leaves that chosen. */
function withLines({ text, from, to }: Writing, change: (line: string) => string): Edit {
  const start = startOf(text, from)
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

function put(text: string, from: number, to: number): Edit {
  return { text, from, to, chosen: [from + text.length, from + text.length] }
}

function startOf(text: string, at: number): number {
  return text.lastIndexOf('\n', at - 1) + 1
}
