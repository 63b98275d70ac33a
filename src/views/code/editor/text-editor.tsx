/** A small code editor: a transparent textarea over highlighted lines. */
import { type KeyboardEvent, type RefObject, useRef } from 'react'
import type { Diagnostic } from '../../../sim/core/diagnostic.ts'
import type { Params } from '../../../sim/core/parameter.ts'
import { CodeLine } from '../code-line.tsx'
import { scrollWithin } from '../scroll-into-view.ts'
import { useTokenTooltip } from '../token-help.tsx'
import { editForKey, editorKeyName, type TextEdit } from './auto-indent.ts'

interface Props {
  readonly text: string
  /** The run's parameters, which the script can refer to. */
  readonly params: Params
  /** The accessible name. */
  readonly label: string
  readonly diagnostics: readonly Diagnostic[]
  readonly field: RefObject<HTMLTextAreaElement | null>
  /** The cursor's line (1-based). */
  readonly cursor: number
  moveCursor(line: number): void
  change(text: string): void
}

/** The textarea leaves caret movement, undo and screen reader support to the browser. */
export function TextEditor({ text, params, label, diagnostics, field, cursor, moveCursor, change }: Props) {
  const { pointing, tip } = useTokenTooltip(params)
  /** After Escape, Tab moves the focus instead of indenting. */
  const tabLeaves = useRef(false)
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { currentTarget } = event
    const key = editorKeyName(event.nativeEvent)
    if (key === null || key === 'Shift') return
    const isLeaving = tabLeaves.current && key.endsWith('Tab')
    tabLeaves.current = key === 'Escape'
    const { selectionStart: from, selectionEnd: to } = currentTarget
    const edit = editForKey(key, { text, from, to })
    if (isLeaving || edit === null) return
    event.preventDefault()
    applyEdit(currentTarget, edit)
  }
  return (
    <div className="code-text code-editor" {...pointing}>
      <ol aria-hidden="true">
        {text.split('\n').map((line, i) => {
          const diagnostic = diagnostics.find((one) => one.line === i + 1)
          const from = (diagnostic?.column ?? 1) - 1
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: lines are identified by position.
            <li key={i} className={cursor === i + 1 ? 'here' : undefined}>
              <CodeLine
                number={i + 1}
                text={line}
                mark="wrong"
                from={from}
                to={from + (diagnostic?.length ?? 0)}
              />
            </li>
          )
        })}
      </ol>
      <textarea
        ref={field}
        aria-label={label}
        value={text}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        onChange={({ target }) => change(target.value)}
        onKeyDown={onKeyDown}
        onSelect={({ currentTarget: { value, selectionEnd } }) =>
          moveCursor(value.slice(0, selectionEnd).split('\n').length)
        }
      />
      {tip}
    </div>
  )
}

/** Applies an edit as if it were typed, so that it can be undone. */
export function applyEdit(field: HTMLTextAreaElement, { text, from, to, chosen }: TextEdit): void {
  field.focus()
  field.setSelectionRange(from, to)
  // Only execCommand records a change in the browser's undo stack. Deleting an empty selection would remove
  // the previous character.
  if (text !== '' || from < to) document.execCommand(text === '' ? 'delete' : 'insertText', false, text)
  field.setSelectionRange(...chosen)
}

type LineAndColumn = Pick<Diagnostic, 'line' | 'column'>

/** Focuses the editor at a line and column. */
export function focusAt(field: HTMLTextAreaElement, position: LineAndColumn): void {
  field.focus({ preventScroll: true })
  moveCaret(field, position)
}

/** Moves the caret and scrolls its line into view. */
export function moveCaret(field: HTMLTextAreaElement, { line, column }: LineAndColumn): void {
  const before = field.value.split('\n').slice(0, line - 1)
  const at = before.reduce((length, one) => length + one.length + 1, 0) + column - 1
  field.setSelectionRange(at, at)
  const box = field.parentElement
  const row = box?.querySelectorAll('li')[line - 1]
  if (box && row) scrollWithin(box, row)
}
