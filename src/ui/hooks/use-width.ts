/** The hooks that track an element's size. */
import { type RefObject, useEffect, useRef, useState } from 'react'

/** A ref, and its element's length in whole pixels, which is 0 before layout. */
type Measured<T> = readonly [RefObject<T | null>, number]

export const useWidth = <T extends Element>(): Measured<T> => useLength('width')
export const useHeight = <T extends Element>(): Measured<T> => useLength('height')

function useLength<T extends Element>(side: 'width' | 'height'): Measured<T> {
  const ref = useRef<T>(null)
  const [length, setLength] = useState(0)
  useEffect(() => {
    if (!ref.current) return
    const observer = new ResizeObserver(([entry]) => setLength(Math.round(entry?.contentRect[side] ?? 0)))
    observer.observe(ref.current)
    return () => observer.disconnect()
  }, [side])
  return [ref, length]
}
