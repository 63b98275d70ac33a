/** The transparent button over each node of the graph, for focus, selection and dragging. */
import { type KeyboardEvent, memo, type RefObject, useRef } from 'react'
import type { Point } from '../../ui/draw/geometry.ts'
import { elementCentre, useOpenMenu } from '../context-menu.ts'
import { toggleSide, usePartitionDraft } from '../partition-draft.ts'
import type { GraphRenderer } from './renderer.ts'
import type { DragHandlers } from './use-pointer.ts'

interface Props {
  readonly node: number
  readonly label: string
  readonly selected: boolean
  /** Whether this node is the graph's single tab stop. Arrow keys move between nodes. */
  readonly isStop: boolean
  reach(node: number): void
  readonly renderer: RefObject<GraphRenderer | null>
}

/** While Shift is held, the arrow keys drag the node by this much. */
const NUDGE_PX = 16
const NUDGES: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-NUDGE_PX, 0],
  ArrowRight: [NUDGE_PX, 0],
  ArrowUp: [0, -NUDGE_PX],
  ArrowDown: [0, NUDGE_PX],
}

/** Makes a node on the canvas focusable, labelled, selectable and draggable. */
export const NodeButton = memo(function NodeButton({
  node,
  label,
  selected,
  isStop,
  reach,
  renderer,
}: Props) {
  const isHeld = useRef(false)
  const hold = (at: Point | null): void => {
    if (at || isHeld.current) renderer.current?.hold(node, at)
    isHeld.current = at !== null
  }
  const { wasDrag, ...dragHandlers } = useDrag(hold)
  const point = useOpenMenu()
  const cutting = usePartitionDraft()
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const isMenuKey = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)
    if (isMenuKey && renderer.current?.input?.cluster.takesFaults) {
      event.preventDefault()
      point({ target: { kind: 'node', node }, ...elementCentre(event.currentTarget) })
      return
    }
    const way = event.shiftKey ? NUDGES[event.key] : undefined
    const place = renderer.current?.input?.places[node]
    if (!way || !place) return
    event.preventDefault()
    event.stopPropagation()
    hold({ x: place.x + way[0], y: place.y + way[1] })
  }
  return (
    <button
      type="button"
      className="graph-node"
      data-node={node}
      aria-label={label}
      aria-pressed={selected}
      tabIndex={isStop ? 0 : -1}
      onFocus={() => reach(node)}
      onBlur={() => hold(null)}
      {...dragHandlers}
      onKeyDown={onKeyDown}
      onKeyUp={({ key }) => key === 'Shift' && hold(null)}
      onClick={() => {
        if (cutting) cutting.setSideA(toggleSide(cutting.sideA, node))
        else if (!wasDrag()) renderer.current?.input?.cluster.select(selected ? null : node)
      }}
    />
  )
})

/** Smaller movements count as a click. */
const SLACK_PX = 5

/** Reports drag positions relative to the element's parent, and null at the end. `wasDrag` tells a drag from a click. */
function useDrag(moved: (at: Point | null) => void): DragHandlers & { wasDrag(): boolean } {
  const start = useRef<{ readonly x: number; readonly y: number } | null>(null)
  const dragged = useRef(false)
  const letGo = (): void => {
    start.current = null
    moved(null)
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
      if (dragged.current && box) moved({ x: event.clientX - box.left, y: event.clientY - box.top })
    },
    onPointerUp: letGo,
    onPointerCancel: letGo,
    wasDrag() {
      // The next click may come from the keyboard.
      const was = dragged.current
      dragged.current = false
      return was
    },
  }
}
