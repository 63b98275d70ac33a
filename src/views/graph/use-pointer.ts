/** Pointer handling on the graph: hover, selection and context menus. */
import { type DOMAttributes, type MouseEvent, type RefObject, useRef } from 'react'
import type { SessionHandle } from '../../session/session.ts'
import { elementCentre, type MenuTarget } from '../menu-request.ts'
import { useOpenMenu } from '../use-open-menu.ts'
import type { GraphRenderer } from './renderer.ts'

type Spot = Pick<MouseEvent, 'target' | 'currentTarget' | 'clientX' | 'clientY'>

/** How long a touch must last to count as a long press. */
const LONG_PRESS_MS = 500
const SLACK_PX = 8

/**
 * Returns the graph's pointer handlers. A right click or long press opens the target's menu. Messages and
 * links cannot be selected, so a plain click opens their menu too.
 */
export function useGraphPointer(
  run: SessionHandle,
  renderer: RefObject<GraphRenderer | null>,
): DOMAttributes<HTMLElement> {
  const openMenu = useOpenMenu()
  const openMenuFor: typeof openMenu = (pointed) => {
    if (!renderer.current?.input?.cluster.takesFaults) return
    // Pause, so that the message is still in flight when the user picks a fault for it.
    if (pointed.target.kind === 'message') run.controls.pause()
    openMenu(pointed)
  }
  const touch = useRef<{ readonly x: number; readonly y: number; readonly timer: number } | null>(null)

  const targetOf = ({ target, currentTarget, clientX, clientY }: Spot, by: 'mouse' | 'touch'): MenuTarget => {
    const box = currentTarget.getBoundingClientRect()
    const found = renderer.current?.targetAt({ x: clientX - box.left, y: clientY - box.top }, by) ?? {
      kind: 'cluster',
    }
    const node = nodeOf(target)
    return node !== null && found.kind !== 'message' ? { kind: 'node', node } : found
  }
  const cancelLongPress = (): void => {
    clearTimeout(touch.current?.timer)
    touch.current = null
  }

  return {
    onPointerDown(event) {
      cancelLongPress()
      if (event.pointerType === 'mouse' || !event.isPrimary) return
      // React clears `currentTarget` after dispatch, so the timer needs a copy.
      const spot = { ...event }
      const timer = window.setTimeout(() => {
        swallowClick()
        openMenuFor({ target: targetOf(spot, 'touch'), x: spot.clientX, y: spot.clientY })
      }, LONG_PRESS_MS)
      touch.current = { x: event.clientX, y: event.clientY, timer }
    },
    onPointerMove(event) {
      const { x, y } = touch.current ?? { x: event.clientX, y: event.clientY }
      if (Math.hypot(event.clientX - x, event.clientY - y) > SLACK_PX) cancelLongPress()
      if (event.pointerType !== 'mouse' || event.buttons !== 0) return
      const target = targetOf(event, 'mouse')
      renderer.current?.highlight(target)
      event.currentTarget.dataset.over = target.kind
    },
    onPointerUp: cancelLongPress,
    // The system has taken over the pointer for its own gesture.
    onPointerCancel: cancelLongPress,
    onPointerLeave(event) {
      renderer.current?.highlight(null)
      event.currentTarget.dataset.over = ''
    },
    onContextMenu(event) {
      event.preventDefault()
      cancelLongPress()
      // A menu opened by keyboard has no pointer position.
      const focused = event.button === 2 ? null : nodeOf(event.target)
      const at =
        focused === null ? { x: event.clientX, y: event.clientY } : elementCentre(event.target as Element)
      const target: MenuTarget = focused === null ? targetOf(event, 'mouse') : { kind: 'node', node: focused }
      openMenuFor({ target, ...at })
    },
    onClick(event) {
      if (event.target instanceof Element && event.target.closest('.timeout-handle')) return
      // Ignore the click that ends a text selection.
      if (
        getSelection()?.isCollapsed === false &&
        event.currentTarget.contains(getSelection()?.anchorNode ?? null)
      )
        return
      const target = targetOf(event, 'mouse')
      if (target.kind === 'message' || target.kind === 'link')
        openMenuFor({ target, x: event.clientX, y: event.clientY })
      // Clicking a node's list selects the node, just as clicking its button does.
      const isOnList = event.target instanceof Element && event.target.closest('button, .cut-layer') === null
      if (target.kind === 'node' && isOnList) renderer.current?.input?.cluster.click(target.node)
    },
  }
}

/**
 * Suppresses the click that ends a long press, which might otherwise land on the menu that has just opened.
 */
function swallowClick(): void {
  const controller = new AbortController()
  const { signal } = controller
  const swallow = (event: Event): void => {
    event.stopPropagation()
    event.preventDefault()
    controller.abort()
  }
  window.addEventListener('click', swallow, { capture: true, signal })
  for (const next of ['pointerdown', 'keydown'])
    window.addEventListener(next, () => controller.abort(), { capture: true, signal })
}

/** Returns the node whose button contains the target, or null. */
function nodeOf(target: EventTarget): number | null {
  const button = target instanceof Element ? target.closest<HTMLElement>('.graph-node') : null
  return button && Number(button.dataset.node)
}
