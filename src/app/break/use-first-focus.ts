import { type RefObject, useEffect, useRef } from 'react'

/** The elements worth focusing first. */
const FOCUSABLE = 'input[type=radio]:checked, .fault, input, select, button'

/** Focuses an element's first control when it mounts and whenever `page` changes. */
export function useFirstFocus<T extends HTMLElement>(page: string): RefObject<T | null> {
  const ref = useRef<T>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page has its own first control.
  useEffect(() => {
    // Deferred, because an opening dialog focuses its first button after this effect.
    queueMicrotask(() => ref.current?.querySelector<HTMLElement>(FOCUSABLE)?.focus())
  }, [page])
  return ref
}
