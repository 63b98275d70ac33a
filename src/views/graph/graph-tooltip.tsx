/** The graph's tooltip, which describes the node under the pointer or with the keyboard's focus. */
import { type RefObject, useEffect, useState } from 'react'
import { distance, type Point } from '../../ui/draw/geometry.ts'
import { usePainter } from '../../ui/painters.ts'
import { ViewTooltip } from '../canvas/tooltip.tsx'
import { OUTLINE_REACH } from './layout/list-placement.ts'
import type { GraphRenderer } from './renderer.ts'
import { radiusOf } from './scene-input.ts'

interface Props {
  readonly stage: RefObject<HTMLElement | null>
  readonly renderer: RefObject<GraphRenderer | null>
}

/** The pointer's position in the graph, or the element that has the keyboard's focus. */
type Spot = Point | HTMLElement

/**
 * The smallest distance from a node's centre at which the tooltip appears, in pixels, so that tiny dots can
 * be hit.
 */
const MIN_REACH = 7

export function GraphTooltip({ stage, renderer }: Props) {
  const [spot, setSpot] = useState<Spot | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    const listen = <Type extends keyof HTMLElementEventMap>(
      type: Type,
      listener: (event: HTMLElementEventMap[Type]) => void,
    ): void => stage.current?.addEventListener(type, listener, { signal: controller.signal })
    const hide = (): void => setSpot(null)
    listen('pointermove', ({ pointerType, buttons, clientX, clientY }) => {
      const box = stage.current?.getBoundingClientRect()
      if (pointerType !== 'mouse' || !box) return
      setSpot(buttons === 0 ? { x: clientX - box.left, y: clientY - box.top } : null)
    })
    listen('focusin', ({ target }) => {
      const isFocusedNode = target instanceof HTMLElement && target.matches('.graph-node:focus-visible')
      setSpot(isFocusedNode ? target : null)
    })
    // Hide on any key, or the tooltip would cover the key's effect. If the key moves the focus, `focusin`
    // shows it again.
    for (const type of ['pointerleave', 'pointerdown', 'keydown', 'focusout'] as const) listen(type, hide)
    return () => controller.abort()
  }, [stage])
  // Re-render whenever the nodes move, so that the tooltip follows its node, or closes once that leaves the
  // pointer.
  const [, setPositions] = useState<unknown>(null)
  usePainter(() => spot && setPositions(renderer.current?.input?.positions))
  const input = renderer.current?.input
  if (!spot || !input) return null
  const isFocused = spot instanceof HTMLElement
  const target = isFocused ? { node: Number(spot.dataset.node) } : renderer.current?.targetAt(spot, 'mouse')
  const position = target && 'node' in target && input.positions[target.node]
  if (!position) return null
  const reach = Math.max(MIN_REACH, OUTLINE_REACH * radiusOf(input, target.node))
  // The hit test also matches a node's list, but only the node's circle has a tooltip.
  if (!isFocused && distance(position, spot) > reach) return null
  return (
    <ViewTooltip x={position.x} top={position.y - reach} bottom={position.y + reach}>
      {input.cluster.describe(target.node)}
    </ViewTooltip>
  )
}
