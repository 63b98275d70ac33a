/** Buffers key presses until the keyboard handler has loaded. Returns a function that replays them. */
export function bufferEarlyKeys(): () => void {
  const buffered: KeyboardEvent[] = []
  const buffer = (event: KeyboardEvent): void => void buffered.push(event)
  window.addEventListener('keydown', buffer)
  return () => {
    window.removeEventListener('keydown', buffer)
    for (const event of buffered)
      if (!event.defaultPrevented) event.target?.dispatchEvent(new KeyboardEvent(event.type, event))
  }
}
