import { type KeyboardEvent, type RefObject, useRef } from 'react'
import type { Complaint } from '../../../core/complaint.ts'
import type { Params } from '../../../core/parameter.ts'
import { CodeLine } from '../code-line.tsx'
import { bringIntoSight } from '../use-in-sight.ts'
import { useWordTip } from '../use-word-tip.tsx'
import { type Edit, editBy, keyOf } from './typing.ts'

interface Props {
  readonly text: string
  /** The settings of the run, which the text may speak of. */
  readonly params: Params
  /** What a screen reader calls it. */
  readonly label: string
  readonly complaints: readonly Complaint[]
  /** The field in which one writes. */
  readonly field: RefObject<HTMLTextAreaElement | null>
  /** The line of the cursor, from 1. */
  readonly cursor: number
  moveCursor(line: number): void
  change(text: string): void
}

/**
 * A program that is written: a field whose letters cannot be seen, over the same lines with their numbers and colours. So
 * the browser itself moves the cursor, takes back and reads aloud.
 */
export function TextEditor({ text, params, label, complaints, field, cursor, moveCursor, change }: Props) {
  const { pointing, tip } = useWordTip(params)
  /** After Escape the Tab key leaves. */
  const leaves = useRef(false)
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { currentTarget } = event
    const key = keyOf(event.nativeEvent)
    if (key === null || key === 'Shift') return
    const isLeaving = leaves.current && key.endsWith('Tab')
    leaves.current = key === 'Escape'
    const { selectionStart: from, selectionEnd: to } = currentTarget
    const edit = editBy(key, { text, from, to })
    if (isLeaving || edit === null) return
    event.preventDefault()
    write(currentTarget, edit)
  }
  return (
    <div className="code-text code-editor" {...pointing}>
      <ol aria-hidden="true">
        {text.split('\n').map((line, i) => {
          const wrong = complaints.find((one) => one.line === i + 1)
          const from = (wrong?.column ?? 1) - 1
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: a line has no other name than its place.
            <li key={i} className={cursor === i + 1 ? 'here' : undefined}>
              <CodeLine
                number={i + 1}
                text={line}
                mark="wrong"
                from={from}
                to={from + (wrong?.length ?? 0)}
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

/** Changes a part of what stands in a field as if it were typed, so that it can be taken back like all else. */
export function write(field: HTMLTextAreaElement, { text, from, to, chosen }: Edit): void {
  field.focus()
  field.setSelectionRange(from, to)
  // Nothing else that a script can do is remembered by the browser as a change that can be taken back.
  // To delete nothing would take the letter before it.
  if (text !== '' || from < to) document.execCommand(text === '' ? 'delete' : 'insertText', false, text)
  field.setSelectionRange(...chosen)
}

type LineAndColumn = Pick<Complaint, 'line' | 'column'>

/** Goes on writing there. */
export function goTo(field: HTMLTextAreaElement, place: LineAndColumn): void {
  field.focus({ preventScroll: true })
  moveInto(field, place)
}

/** Puts the cursor there, and the line into sight. */
export function moveInto(field: HTMLTextAreaElement, { line, column }: LineAndColumn): void {
  const before = field.value.split('\n').slice(0, line - 1)
  const at = before.reduce((length, one) => length + one.length + 1, 0) + column - 1
  field.setSelectionRange(at, at)
  const box = field.parentElement
  const row = box?.querySelectorAll('li')[line - 1]
  if (box && row) bringIntoSight(box, row)
}
