/** The transparent button over each node of the graph, for focus, selection and dragging. */
import { type KeyboardEvent, memo, type RefObject, useRef } from 'react'
import type { Run } from '../../session/session.ts'
import { elementCentre, useOpenMenu } from '../context-menu.ts'
import { toggleSide, usePartitionDraft } from '../partition-draft.ts'
import type { GraphRenderer } from './renderer.ts'
import type { DragHandlers } from './use-pointer.ts'

interface Props {
  readonly run: Run
  readonly node: number
  readonly label: string
  readonly selected: boolean
  /** Whether this node is the graph's single tab stop. Arrow keys move between nodes. */
  readonly isStop: boolean
  reach(node: number): void
  readonly picture: RefObject<GraphRenderer | null>
}

/** With Shift, the arrow keys move the node by this much. */
const NUDGE_PX = 16
const NUDGES: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-NUDGE_PX, 0],
  ArrowRight: [NUDGE_PX, 0],
  ArrowUp: [0, -NUDGE_PX],
  ArrowDown: [0, NUDGE_PX],
}

/** Makes a node on the canvas focusable, labelled, selectable and draggable. */
export const NodeButton = memo(function NodeButton({
  run,
  node,
  label,
  selected,
  isStop,
  reach,
  picture,
}: Props) {
  const drag = useDrag((x, y) => picture.current?.pin(node, { x, y }))
  const point = useOpenMenu()
  const cutting = usePartitionDraft()
  const hover = (at: number | null): void => picture.current?.hover(at)
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
      event.preventDefault()
      point({ target: { kind: 'node', node }, ...elementCentre(event.currentTarget) })
      return
    }
    const way = event.shiftKey ? NUDGES[event.key] : undefined
    const place = picture.current?.input.places[node]
    if (!way || !place) return
    event.preventDefault()
    event.stopPropagation()
    picture.current?.pin(node, { x: place.x + way[0], y: place.y + way[1] })
  }
  return (
    <button
      type="button"
      className="graph-node"
      data-node={node}
      aria-label={label}
      aria-pressed={selected}
      tabIndex={isStop ? 0 : -1}
      onFocus={({ currentTarget }) => {
        reach(node)
        if (currentTarget.matches(':focus-visible')) hover(node)
      }}
      onBlur={() => hover(null)}
      onPointerEnter={({ pointerType, buttons }) =>
        hover(pointerType === 'mouse' && buttons === 0 ? node : null)
      }
      onPointerLeave={() => hover(null)}
      onPointerDown={drag.onPointerDown}
      onPointerMove={drag.onPointerMove}
      onPointerUp={drag.onPointerUp}
      onPointerCancel={drag.onPointerCancel}
      onKeyDown={onKeyDown}
      onDoubleClick={() => picture.current?.release(node)}
      onClick={() => {
        if (cutting) cutting.setSideA(toggleSide(cutting.sideA, node))
        else if (!drag.wasDrag()) run.viewState.set({ selected: selected ? null : node })
      }}
    />
  )
})

/** Smaller movements count as a click. */
const SLACK_PX = 5

/** Reports drag positions relative to the element's parent. `wasDrag` distinguishes a drag from a click. */
function useDrag(moved: (x: number, y: number) => void): DragHandlers & { wasDrag(): boolean } {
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
