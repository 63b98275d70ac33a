/** The text input behind every number field. A note floats under it, so that the form never moves. */
import { type ComponentProps, useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import { keepBeside } from '../overlays/floating.ts'
import './number-input.css'

/** What a text means. */
export interface Interpretation<T> {
  readonly value: T
  /** How the text was read, what is wrong with it, or a question. Empty if there is nothing to say. */
  readonly note: string
  readonly isInvalid: boolean
  /** The answers to the question. */
  readonly choices?: readonly { readonly label: string; readonly value: T }[]
}

export type InputAttributes = Omit<ComponentProps<'input'>, 'value' | 'onChange' | 'type' | 'ref'>

/** A text that is being typed, and the value that the form had with it. */
export interface TypedText<T> {
  readonly typed: string
  readonly value: T
}

interface Props<T> extends InputAttributes {
  /** Keeps the text through a reload. It comes back only if the form has the same value again. Memoise it. */
  readonly kept?:
    | { read(): TypedText<T> | undefined; write(text: TypedText<T> | undefined): void }
    | undefined
  readonly value: T
  /** The plain text of `value`, shown unless the user is typing another. */
  readonly text: string
  /** Interprets what was typed, or `value` itself if null. */
  interpret(typed: string | null): Interpretation<T>
  /** Returns the value that an arrow key leads to. */
  stepped?(direction: 1 | -1): T
  /** `typed` is null if the value came from a choice or an arrow key. */
  change(value: T, typed: string | null): void
}

/** Keeps the text as typed while it has the focus or is invalid, and shows the plain value otherwise. */
export function NumberInput<T>({ value, text, interpret, stepped, change, kept, ...attributes }: Props<T>) {
  const noteId = useId()
  const input = useRef<HTMLInputElement>(null)
  const box = useRef<HTMLSpanElement>(null)
  const [typed, setTyped] = useState(() => {
    const earlier = kept?.read()
    return earlier && Object.is(earlier.value, value) ? earlier.typed : null
  })
  useEffect(() => {
    if (typed === null) return
    kept?.write({ typed, value })
    return () => kept?.write(undefined)
  }, [kept, typed, value])
  const [previous, setPrevious] = useState(value)
  const { value: meant, note, isInvalid, choices = [] } = interpret(typed)
  if (!Object.is(value, previous)) {
    setPrevious(value)
    // Something else set the value, such as a preset.
    if (!Object.is(value, meant)) setTyped(null)
  }
  const set = (next: T): void => {
    setTyped(null)
    change(next, null)
    input.current?.focus()
  }
  useLayoutEffect(() => {
    input.current?.setCustomValidity(isInvalid ? note : '')
    if (note === '' || !input.current || !box.current) return
    return keepBeside(input.current, box.current, 'bottom-start')
  }, [note, isInvalid])
  const noteClass = isInvalid ? 'wrong' : 'reads'
  return (
    <span className="number-input">
      <input
        {...attributes}
        ref={input}
        type="text"
        autoComplete="off"
        spellCheck={false}
        value={typed ?? text}
        aria-invalid={isInvalid || attributes['aria-invalid']}
        aria-describedby={`${noteId} ${attributes['aria-describedby'] ?? ''}`.trim()}
        onChange={({ target }) => {
          setTyped(target.value)
          change(interpret(target.value).value, target.value)
        }}
        onBlur={() => isInvalid || setTyped(null)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
          // An input method uses the arrows for its own candidates.
          if (!stepped || event.nativeEvent.isComposing) return
          event.preventDefault()
          set(stepped(event.key === 'ArrowUp' ? 1 : -1))
        }}
        onInvalid={(event) => {
          if (!isInvalid) return
          // The note already says what the browser's own message would.
          event.preventDefault()
          event.currentTarget.focus()
        }}
      />
      <span ref={box} id={noteId} className="floating number-note" aria-live="polite">
        {note !== '' && (
          <span className={choices.length > 0 ? 'asks' : noteClass}>
            <span>{note}</span>
            {choices.map((choice) => (
              <button key={choice.label} type="button" onClick={() => set(choice.value)}>
                {choice.label}
              </button>
            ))}
          </span>
        )}
      </span>
    </span>
  )
}
