/** The hooks that track an element's size. */
import { type RefObject, useEffect, useRef, useState } from 'react'
import { createSizeObserver } from '../size-observer.ts'

/** A ref, and its element's length in whole pixels, which is 0 before layout. */
type Measured<T> = readonly [RefObject<T | null>, number]

export const useWidth = <T extends Element>(): Measured<T> => useLength('width')
export const useHeight = <T extends Element>(): Measured<T> => useLength('height')

function useLength<T extends Element>(side: 'width' | 'height'): Measured<T> {
  const ref = useRef<T>(null)
  const [length, setLength] = useState(0)
  useEffect(() => {
    const element = ref.current
    if (!element) return
    const observer = createSizeObserver(() => setLength(contentLength(element, side)))
    observer.observe(element)
    return () => observer.disconnect()
  }, [side])
  return [ref, length]
}

function contentLength(element: Element, side: 'width' | 'height'): number {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element)
  const [length, before, after] =
    side === 'width'
      ? [element.clientWidth, paddingLeft, paddingRight]
      : [element.clientHeight, paddingTop, paddingBottom]
  return Math.max(0, Math.round(length - Number.parseFloat(before) - Number.parseFloat(after)) || 0)
}
