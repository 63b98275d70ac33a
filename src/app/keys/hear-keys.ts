import { keyName } from './key-name.ts'

/** Decides which keys a listener takes and what they do. */
export interface KeyRules {
  /**
   * Whether to take a key before the focused element sees it. `clicked` is true if a click moved the focus there,
   * not Tab.
   */
  takesFirst(event: KeyboardEvent, key: string, clicked: boolean): boolean
  /** Whether to take a key that nothing else handled. */
  takesUnhandled(event: KeyboardEvent, key: string): boolean
  /** Returns the key's command, or null. */
  commandOf(event: KeyboardEvent, key: string): (() => void) | null
}

/** Listens for keys on the window. Returns a function that stops listening. */
export function addKeyListener({ takesFirst, takesUnhandled, commandOf }: KeyRules): () => void {
  let clicked = false
  let taken: string | null = null
  const handle = (event: KeyboardEvent, isTaken: (key: string) => boolean): void => {
    const key = keyName(event)
    const command = event.defaultPrevented || event.altKey || !isTaken(key) ? null : commandOf(event, key)
    if (command === null) return
    event.preventDefault()
    event.stopPropagation()
    taken = event.key
    command()
  }
  const controller = new AbortController()
  const [capturing, bubbling] = [{ capture: true, signal: controller.signal }, { signal: controller.signal }]
  const onMouseDown = (): void => {
    clicked = true
  }
  window.addEventListener('mousedown', onMouseDown, capturing)
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Tab') clicked = false
      handle(event, (key) => takesFirst(event, key, clicked))
    },
    capturing,
  )
  window.addEventListener('keydown', (event) => handle(event, (key) => takesUnhandled(event, key)), bubbling)
  // Some browsers activate a button on keyup even if keydown was prevented.
  window.addEventListener(
    'keyup',
    (event) => {
      if (event.key === taken) event.preventDefault()
      taken = null
    },
    capturing,
  )
  return () => controller.abort()
}
