import { useState } from 'react'

/** Returns the text or, while it is null, the last one that was not. */
export function useHeld(text: string | null): string | null {
  const [held, setHeld] = useState(text)
  if (text !== null && text !== held) setHeld(text)
  return text ?? held
}
