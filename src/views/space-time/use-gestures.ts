/** Drag, pinch and wheel gestures for the space-time diagram. */
import { type PointerEvent, type RefObject, useEffect, useRef } from 'react'
import type { Point } from '../../ui/draw/geometry.ts'
import {
  type DiagramLayout,
  type DiagramViewport,
  panViewport,
  type ViewportBounds,
  zoomViewport,
} from './layout.ts'

/** The state that gestures read and the commands that they call. */
export interface GestureTarget {
  plane(): DiagramLayout
  pane(): DiagramViewport
  bounds(): ViewportBounds
  move(pane: DiagramViewport): void
  /** Called on a click or tap. */
  choose(x: number, y: number): void
}

/** Smaller movements count as a click. */
const DRAG_THRESHOLD_PX = 5
const WHEEL_PX = 400

/** Handles drag, pinch and wheel gestures. Returns the pointer handlers for the element. */
export function useGestures(stage: RefObject<HTMLElement | null>, target: GestureTarget) {
  const pointers = useRef(new Map<number, Point>())
  const dragged = useRef(false)
  const latest = useRef(target)
  latest.current = target

  useEffect(() => {
    const box = stage.current
    if (!box) return
    // React's wheel listener is passive, so it cannot stop the page from scrolling.
    const onWheel = (event: WheelEvent): void => {
      event.preventDefault()
      const { plane, pane, bounds, move } = latest.current
      const now = pane()
      const rect = box.getBoundingClientRect()
      const [x, y] = [event.clientX - rect.left, event.clientY - rect.top]
      const { left, right } = plane()
      const ticksPerPx = now.spanTicks / (right - left)
      const sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)
      if (x < left) move(panViewport(now, 0, event.deltaY, bounds()))
      else if (sideways) move(panViewport(now, (event.deltaX || event.deltaY) * ticksPerPx, 0, bounds()))
      else if (y >= 0) move(zoomViewport(now, 2 ** (-event.deltaY / WHEEL_PX), plane().tickAt(x), bounds()))
    }
    // Keep two-finger gestures from zooming the page.
    const onTouchMove = (event: TouchEvent): void => {
      if (event.touches.length > 1) event.preventDefault()
    }
    box.addEventListener('wheel', onWheel, { passive: false })
    box.addEventListener('touchmove', onTouchMove, { passive: false })
    return () => {
      box.removeEventListener('wheel', onWheel)
      box.removeEventListener('touchmove', onTouchMove)
    }
  }, [stage])

  const pointOf = (event: PointerEvent<HTMLElement>): Point => {
    const box = event.currentTarget.getBoundingClientRect()
    return { x: event.clientX - box.left, y: event.clientY - box.top }
  }
  const drag = (before: Point, now: Point): void => {
    const { plane, pane, bounds, move } = target
    const { left, right } = plane()
    const byTicks = ((before.x - now.x) * pane().spanTicks) / (right - left)
    move(panViewport(pane(), byTicks, before.y - now.y, bounds()))
  }
  const pinch = (before: Point, now: Point, other: Point): void => {
    const { plane, pane, bounds, move } = target
    const by = Math.max(8, Math.abs(now.x - other.x)) / Math.max(8, Math.abs(before.x - other.x))
    move(zoomViewport(pane(), by, plane().tickAt((now.x + other.x) / 2), bounds()))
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
      if (!dragged.current && Math.hypot(now.x - before.x, now.y - before.y) <= DRAG_THRESHOLD_PX) return
      if (!dragged.current) event.currentTarget.setPointerCapture(event.pointerId)
      dragged.current = true
      const [other] = [...pointers.current].filter(([id]) => id !== event.pointerId)
      if (other) pinch(before, now, other[1])
      else drag(before, now)
      pointers.current.set(event.pointerId, now)
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const pointer = pointers.current.get(event.pointerId)
      pointers.current.delete(event.pointerId)
      if (pointer && !dragged.current) target.choose(pointer.x, pointer.y)
    },
    onPointerCancel(event: PointerEvent<HTMLElement>) {
      pointers.current.delete(event.pointerId)
    },
  }
}
