import { type PointerEvent, useRef } from 'react'

/** Pointer handlers that make a button draggable and keep it clickable. */
export interface DragHandlers {
  onPointerDown(event: PointerEvent<HTMLElement>): void
  onPointerMove(event: PointerEvent<HTMLElement>): void
  onPointerUp(event: PointerEvent<HTMLElement>): void
  /** Called when the system takes over the pointer for its own gesture. */
  onPointerCancel(event: PointerEvent<HTMLElement>): void
}

/** Smaller movements count as a click. */
const SLACK_PX = 5

/** Reports drag positions relative to the element's parent. `wasDrag` distinguishes a drag from a click. */
export function useDrag(moved: (x: number, y: number) => void): DragHandlers & { wasDrag(): boolean } {
  const start = useRef<{ readonly x: number; readonly y: number } | null>(null)
  const dragged = useRef(false)
  const letGo = (): void => {
    start.current = null
  }
  return {
    onPointerDown(event) {
      if (event.button !== 0) return
      start.current = { x: event.clientX, y: event.clientY }
      dragged.current = false
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove(event) {
      if (start.current === null) return
      const far = Math.hypot(event.clientX - start.current.x, event.clientY - start.current.y) > SLACK_PX
      if (far) dragged.current = true
      const box = event.currentTarget.parentElement?.getBoundingClientRect()
      if (dragged.current && box) moved(event.clientX - box.left, event.clientY - box.top)
    },
    onPointerUp: letGo,
    onPointerCancel: letGo,
    wasDrag: () => dragged.current,
  }
}
