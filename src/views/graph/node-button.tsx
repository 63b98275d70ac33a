/** The transparent button over each node of the graph, for focus, selection and dragging. */
import { type D3DragEvent, drag, select } from 'd3'
import { type KeyboardEvent, memo, type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import { distance, moved, type Point } from '../../ui/draw/geometry.ts'
import { useHeld } from '../../ui/hooks/use-held.ts'
import { elementCentre } from '../menu-request.ts'
import { useOpenMenu } from '../use-open-menu.ts'
import { toggleSide, usePartitionDraft } from './partition-draft.ts'
import type { GraphRenderer } from './renderer.ts'
import { CLICK_DISTANCE } from './use-zoom.ts'

interface Props {
  readonly node: number
  readonly name: string
  /** The node's description, or null to keep the last one. */
  readonly label: string | null
  readonly selected: boolean
  /** Whether this node is the graph's single tab stop. Arrow keys move between nodes. */
  readonly isTabStop: boolean
  reach(node: number): void
  readonly renderer: RefObject<GraphRenderer | null>
}

/** While Shift is held, the arrow keys drag the node by this much. */
const NUDGE_PX = 16
/** The direction of each arrow key. */
const ARROW_DIRECTIONS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
}

/** Makes a node on the canvas focusable, labelled, selectable and draggable. */
export const NodeButton = memo(function NodeButton({
  node,
  name,
  label,
  selected,
  isTabStop,
  reach,
  renderer,
}: Props) {
  const isHeld = useRef(false)
  const hold = (at: Point | null): void => {
    if (at || isHeld.current) renderer.current?.hold(node, at)
    isHeld.current = at !== null
  }
  const button = useRef<HTMLButtonElement>(null)
  useDrag(button, hold)
  const point = useOpenMenu()
  const cutting = usePartitionDraft()
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const isMenuKey = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)
    if (isMenuKey && renderer.current?.input?.cluster.takesFaults) {
      event.preventDefault()
      point({ target: { kind: 'node', node }, ...elementCentre(event.currentTarget) })
      return
    }
    const way = event.shiftKey ? ARROW_DIRECTIONS[event.key] : undefined
    const position = renderer.current?.input?.positions[node]
    if (!way || !position) return
    event.preventDefault()
    event.stopPropagation()
    hold(moved(position, way, NUDGE_PX))
  }
  return (
    <button
      ref={button}
      type="button"
      className="graph-node"
      data-node={node}
      aria-label={useHeld(label) ?? name}
      aria-pressed={selected}
      tabIndex={isTabStop ? 0 : -1}
      onFocus={() => reach(node)}
      onBlur={() => hold(null)}
      onKeyDown={onKeyDown}
      onKeyUp={({ key }) => key === 'Shift' && hold(null)}
      onClick={() => {
        if (cutting) cutting.setSideA(toggleSide(cutting.sideA, node))
        else renderer.current?.input?.cluster.click(node)
      }}
    />
  )
})

/**
 * Calls `onDrag` with the button's centre, in graph coordinates, while it is dragged, and with null on
 * release.
 */
function useDrag(button: RefObject<HTMLElement | null>, onDrag: (at: Point | null) => void): void {
  const onMove = useEffectEvent(onDrag)
  useEffect(() => {
    const element = button.current
    const graph = element?.parentElement
    if (!element || !graph) return
    let isDragging = false
    const behaviour = drag<HTMLElement, unknown, Point>()
      .container(graph)
      .subject(() => moved(elementCentre(element), graph.getBoundingClientRect(), -1))
      .clickDistance(CLICK_DISTANCE)
      .touchable(true)
      .on('drag', (event: D3DragEvent<HTMLElement, unknown, Point>) => {
        isDragging ||= distance(event, event.subject) > CLICK_DISTANCE
        if (isDragging) onMove({ x: event.x, y: event.y })
      })
    const letGo = (): void => {
      isDragging = false
      onMove(null)
    }
    select(element).call(behaviour.on('end', letGo))
    // A second finger turns the drag into a pinch, so release the node and let the zoom handle it.
    const letGoInPinch = ({ touches }: TouchEvent): void => void (touches.length > 1 && letGo())
    window.addEventListener('touchstart', letGoInPinch, { capture: true, passive: true })
    return () => {
      select(element).on('.drag', null)
      window.removeEventListener('touchstart', letGoInPinch, true)
    }
  }, [button])
}
