/** Drag, pinch and wheel gestures for the space–time diagram. */
import { type PointerEvent, type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import { canScroll } from '../../ui/can-scroll.ts'
import { distance, type Point } from '../../ui/draw/geometry.ts'
import type { Viewport } from './use-viewport.ts'

/** Smaller movements count as a click. */
const DRAG_THRESHOLD_PX = 5
/** Turning the wheel this far doubles or halves the zoom. */
const WHEEL_PX = 400

/** Returns the pointer handlers for the stage. */
export function useGestures(
  stage: RefObject<HTMLElement | null>,
  viewport: Viewport,
  click: (at: Point) => void,
) {
  const pointers = useRef(new Map<number, Point>())
  const dragged = useRef(false)
  const pointOf = ({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>): Point => {
    const { left = 0, top = 0 } = stage.current?.getBoundingClientRect() ?? {}
    return { x: clientX - left, y: clientY - top }
  }

  const onWheel = useEffectEvent((event: WheelEvent): void => {
    const { deltaX, deltaY, shiftKey, ctrlKey } = event
    const isSideways = shiftKey || Math.abs(deltaX) > Math.abs(deltaY)
    if (!isSideways && !ctrlKey && canScroll(stage.current)) return
    event.preventDefault()
    const { x } = pointOf(event)
    const { left, tickAt } = viewport.layout()
    if (x < left) viewport.pan(0, deltaY)
    else if (isSideways) viewport.pan(deltaX || deltaY, 0)
    else viewport.zoom(2 ** (-deltaY / WHEEL_PX), tickAt(x))
  })
  // React's listeners for these are passive, so they could not keep the page from scrolling or zooming.
  useEffect(() => {
    const listening = new AbortController()
    const options = { passive: false, signal: listening.signal }
    const onTouchMove = (event: TouchEvent): void => {
      if (event.touches.length > 1) event.preventDefault()
    }
    stage.current?.addEventListener('wheel', onWheel, options)
    stage.current?.addEventListener('touchmove', onTouchMove, options)
    return () => listening.abort()
  }, [stage])

  const pinch = (before: Point, now: Point, other: Point): void => {
    const factor = Math.max(8, Math.abs(now.x - other.x)) / Math.max(8, Math.abs(before.x - other.x))
    viewport.zoom(factor, viewport.layout().tickAt((now.x + other.x) / 2))
  }
  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (pointers.current.size === 0) dragged.current = false
      pointers.current.set(event.pointerId, pointOf(event))
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const before = pointers.current.get(event.pointerId)
      if (!before) return
      const now = pointOf(event)
      if (!dragged.current && distance(now, before) <= DRAG_THRESHOLD_PX) return
      if (!dragged.current) event.currentTarget.setPointerCapture(event.pointerId)
      dragged.current = true
      const [other] = [...pointers.current].filter(([id]) => id !== event.pointerId)
      if (other) pinch(before, now, other[1])
      else viewport.pan(before.x - now.x, before.y - now.y)
      pointers.current.set(event.pointerId, now)
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const pointer = pointers.current.get(event.pointerId)
      pointers.current.delete(event.pointerId)
      if (pointer && !dragged.current) click(pointer)
    },
    onPointerCancel(event: PointerEvent<HTMLElement>) {
      pointers.current.delete(event.pointerId)
    },
  }
}
