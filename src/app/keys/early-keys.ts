/**
 * Keeps the keys that are pressed before the part that understands them was fetched; the answer presses them again, when
 * it is there.
 */
export function keepEarlyKeys(): () => void {
  const kept: KeyboardEvent[] = []
  const keep = (event: KeyboardEvent): void => void kept.push(event)
  window.addEventListener('keydown', keep)
  return () => {
    window.removeEventListener('keydown', keep)
    for (const event of kept)
      if (!event.defaultPrevented) event.target?.dispatchEvent(new KeyboardEvent(event.type, event))
  }
}
