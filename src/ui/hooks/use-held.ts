import { useRef } from 'react'

/** Returns the value or, while it is null, the last one that was not. */
export function useHeld<Value>(value: Value | null): Value | null {
  const held = useRef(value)
  if (value !== null) held.current = value
  return held.current
}
