import { type PointerEvent, type RefObject, useEffect, useRef } from 'react'
import type { Point } from '../../draw/point.ts'
import { type PaneBounds, panned, zoomed } from './pane.ts'
import type { Pane, Plane } from './plane.ts'

/** What a gesture on the picture needs to know, and what it changes. */
export interface GestureTarget {
  plane(): Plane
  pane(): Pane
  bounds(): PaneBounds
  move(pane: Pane): void
  /** A click, or a tap. */
  choose(x: number, y: number): void
}

/** A hand that trembles does not drag. */
const SLACK_PX = 5
const WHEEL_PX = 400

/** Drags, pinches and turns the wheel on a picture; answers with the handlers of its element. */
export function useGestures(stage: RefObject<HTMLElement | null>, target: GestureTarget) {
  const fingers = useRef(new Map<number, Point>())
  const dragged = useRef(false)
  const latest = useRef(target)
  latest.current = target

  useEffect(() => {
    const box = stage.current
    if (!box) return
    // React listens to the wheel in a way that cannot keep the page from moving.
    const turn = (event: WheelEvent): void => {
      event.preventDefault()
      const { plane, pane, bounds, move } = latest.current
      const now = pane()
      const place = box.getBoundingClientRect()
      const [x, y] = [event.clientX - place.left, event.clientY - place.top]
      const { left, right } = plane()
      const ticksPerPx = now.spanTicks / (right - left)
      const sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)
      if (x < left) move(panned(now, 0, event.deltaY, bounds()))
      else if (sideways) move(panned(now, (event.deltaX || event.deltaY) * ticksPerPx, 0, bounds()))
      else if (y >= 0) move(zoomed(now, 2 ** (-event.deltaY / WHEEL_PX), plane().tickAt(x), bounds()))
    }
    // Two fingers are for the picture, however the browser would like to use them.
    const keep = (event: TouchEvent): void => {
      if (event.touches.length > 1) event.preventDefault()
    }
    box.addEventListener('wheel', turn, { passive: false })
    box.addEventListener('touchmove', keep, { passive: false })
    return () => {
      box.removeEventListener('wheel', turn)
      box.removeEventListener('touchmove', keep)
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
    move(panned(pane(), byTicks, before.y - now.y, bounds()))
  }
  const pinch = (before: Point, now: Point, other: Point): void => {
    const { plane, pane, bounds, move } = target
    const by = Math.max(8, Math.abs(now.x - other.x)) / Math.max(8, Math.abs(before.x - other.x))
    move(zoomed(pane(), by, plane().tickAt((now.x + other.x) / 2), bounds()))
  }

  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (fingers.current.size === 0) dragged.current = false
      fingers.current.set(event.pointerId, pointOf(event))
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const before = fingers.current.get(event.pointerId)
      if (!before) return
      const now = pointOf(event)
      if (!dragged.current && Math.hypot(now.x - before.x, now.y - before.y) <= SLACK_PX) return
      if (!dragged.current) event.currentTarget.setPointerCapture(event.pointerId)
      dragged.current = true
      const [other] = [...fingers.current].filter(([id]) => id !== event.pointerId)
      if (other) pinch(before, now, other[1])
      else drag(before, now)
      fingers.current.set(event.pointerId, now)
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const finger = fingers.current.get(event.pointerId)
      fingers.current.delete(event.pointerId)
      if (finger && !dragged.current) target.choose(finger.x, finger.y)
    },
    onPointerCancel(event: PointerEvent<HTMLElement>) {
      fingers.current.delete(event.pointerId)
    },
  }
}
