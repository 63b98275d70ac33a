import { keyName } from './key-name.ts'

/** Which keys somebody takes, and what they do. */
export interface KeyRules {
  /** Whether a key is taken before what has the focus sees it; `clicked` says that a click put it there, and not the Tab key. */
  isFirst(event: KeyboardEvent, key: string, clicked: boolean): boolean
  /** Whether one is taken that nothing else has. */
  isLeft(event: KeyboardEvent, key: string): boolean
  /** What it does; null where it means nothing. */
  commandOf(event: KeyboardEvent, key: string): (() => void) | null
}

/** Listens to the keys of the whole window; the answer ends it. */
export function hearKeys({ isFirst, isLeft, commandOf }: KeyRules): () => void {
  let clicked = false
  let taken: string | null = null
  const hear = (event: KeyboardEvent, isTaken: (key: string) => boolean): void => {
    const key = keyName(event)
    const command = event.defaultPrevented || event.altKey || !isTaken(key) ? null : commandOf(event, key)
    if (command === null) return
    event.preventDefault()
    event.stopPropagation()
    taken = event.key
    command()
  }
  const over = new AbortController()
  const [early, late] = [{ capture: true, signal: over.signal }, { signal: over.signal }]
  const touch = (): void => {
    clicked = true
  }
  window.addEventListener('mousedown', touch, early)
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Tab') clicked = false
      hear(event, (key) => isFirst(event, key, clicked))
    },
    early,
  )
  window.addEventListener('keydown', (event) => hear(event, (key) => isLeft(event, key)), late)
  // Some browsers press a button when the key comes up, whatever became of its going down.
  window.addEventListener(
    'keyup',
    (event) => {
      if (event.key === taken) event.preventDefault()
      taken = null
    },
    early,
  )
  return () => over.abort()
}
