/** Zooming and panning by wheel, pinch, drag and keys. */

import { zoom as createZoom, select, type ZoomTransform, zoomIdentity, zoomTransform } from 'd3'
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react'
import { watchPart } from '../../session/store.ts'
import { canScroll } from '../../ui/can-scroll.ts'
import { clamp, contains, type Point } from '../../ui/draw/geometry.ts'
import { usePainter, useVisible } from '../../ui/painters.ts'
import { useShell } from '../shell.ts'
import { NO_ZOOM, project, unproject, type Viewport } from './layout/projection.ts'
import type { GraphRenderer } from './renderer.ts'
import type { SceneInput } from './scene-input.ts'

/** One press of a key or button zooms by this factor. */
export const ZOOM_STEP = 1.6

export interface GraphZoom {
  readonly isZoomed: boolean
  /** Zooms by a factor, towards the selected node or else the focus member. */
  by(factor: number): void
  reset(): void
  /** Pans a node to the middle if it is off the stage. */
  bringIntoView(node: number): void
}

/** A drag shorter than this is a click, in pixels. */
export const CLICK_DISTANCE = 5
/** How far a zoomed picture can be panned past its edge, in pixels, so that an edge node's table can be seen. */
const MAX_OVERSCROLL = 260

/** Attaches d3-zoom to the stage. The zoom is reset when the number of nodes changes. */
export function useZoom(
  stage: RefObject<HTMLElement | null>,
  renderer: RefObject<GraphRenderer | null>,
  nodes: number,
): GraphZoom {
  const [isZoomed, setZoomed] = useState(false)
  const control = useMemo(() => {
    const element = (): HTMLElement => stage.current as HTMLElement
    const behaviour = createZoom<HTMLElement, unknown>()
      .clickDistance(CLICK_DISTANCE)
      .touchable(true)
      .wheelDelta(wheelDelta)
      // A pan can go on after the graph has closed, so this takes the size from d3 and not from the stage.
      .constrain((transform, [, [width, height]]) => constrained(transform, width, height))
      .filter((event: Event) => isZoomGesture(event, limited().node() as HTMLElement))
      .on('zoom', ({ transform }) => {
        // Zooming in and back out leaves a rounding error, so treat a scale very close to 1 as no zoom.
        const zoom = transform.k > 1.001 ? transform : NO_ZOOM
        renderer.current?.zoomTo(zoom)
        setZoomed(zoom !== NO_ZOOM)
      })
    /** Updates the zoom's limits, which depend on the window and the run, and returns the stage's selection. */
    const limited = () => {
      const extent: [[number, number], [number, number]] = [
        [0, 0],
        [element().clientWidth, element().clientHeight],
      ]
      behaviour.scaleExtent([1, renderer.current?.maxZoom ?? 1]).extent(extent)
      return select(element())
    }
    const centreOn = (at: Point, painted: SceneInput): void =>
      behaviour.translateTo(limited(), ...unzoomed(at, painted))
    return {
      behaviour,
      centreOn,
      by(factor: number): void {
        const input = renderer.current?.input
        const position = input?.positions[input.cluster.selected ?? input.cluster.focus]
        behaviour.scaleBy(limited(), factor)
        if (position && factor > 1) centreOn(position, input)
      },
      reset: (): void => behaviour.transform(limited(), zoomIdentity),
      bringIntoView(node: number): void {
        const input = renderer.current?.input
        const position = input?.positions[node]
        if (!position) return
        const [x, y] = zoomTransform(element()).apply(unzoomed(position, input))
        if (!contains({ x: 0, y: 0, ...input.viewport.size }, { x, y })) centreOn(position, input)
      },
    }
  }, [stage, renderer])

  useEffect(() => {
    const element = stage.current
    if (!element || nodes === 0) return
    const target = select(element).call(control.behaviour).on('dblclick.zoom', null)
    // d3-drag stops the touch events on a node from propagating, so the zoom listens in the capture phase.
    for (const type of ['touchstart', 'touchmove', 'touchend', 'touchcancel']) {
      const listener = target.on(`${type}.zoom`)
      if (listener) target.on(`${type}.zoom`, listener, { capture: true, passive: false })
    }
    // At either zoom limit, d3 passes a trackpad pinch on to the browser, which would zoom the whole page.
    target.on('wheel.pinch', (event: WheelEvent) => event.ctrlKey && event.preventDefault(), {
      passive: false,
    })
    return () => {
      control.behaviour.transform(target, zoomIdentity)
      target.on('.zoom .pinch', null)
    }
  }, [stage, control, nodes])
  // A resize fits the layout again. Pan afterwards, so that the same point of the layout stays in the middle.
  const lastInput = useRef<SceneInput | null>(null)
  usePainter(() => {
    const [before, now] = [lastInput.current, renderer.current?.input]
    // Skip a hidden graph, which has no size. When it reappears, it is compared with the last visible frame.
    if (!now || now.viewport.size.width <= 1) return
    lastInput.current = now
    if (!before || now.viewport.zoom === NO_ZOOM || !isResized(before.viewport, now.viewport)) return
    const { width, height } = before.viewport.size
    const middle = unproject(before.projection, { x: width / 2, y: height / 2 })
    control.centreOn(project({ ...now.projection, confine: undefined }, middle), now)
  })
  const visible = useVisible()
  const { graph } = useShell()
  useEffect(() => {
    if (!visible) return
    return watchPart(graph, 'zoom', (zoom) => zoom && control.by(zoom.factor))
  }, [graph, visible, control])
  return { ...control, isZoomed }
}

/** Undoes the zoom with which a point was painted. The current zoom may have changed since that frame. */
function unzoomed({ x, y }: Point, { viewport: { zoom } }: SceneInput): [number, number] {
  return [(x - zoom.x) / zoom.k, (y - zoom.y) / zoom.k]
}

function isResized(before: Viewport, now: Viewport): boolean {
  return before.plotArea.width !== now.plotArea.width || before.plotArea.height !== now.plotArea.height
}

function constrained({ k, x, y }: ZoomTransform, width: number, height: number): ZoomTransform {
  const past = MAX_OVERSCROLL * Math.min(1, (k - 1) / (ZOOM_STEP - 1))
  const within = (at: number, length: number): number => clamp(at, length * (1 - k) - past, past)
  return zoomIdentity.translate(within(x, width), within(y, height)).scale(k)
}

/**
 * Converts a wheel event to a zoom step. A trackpad pinch arrives as many small wheel events with Ctrl held,
 * so those are amplified. The step is capped, because Ctrl with a real mouse wheel would otherwise zoom too
 * far.
 */
function wheelDelta({ deltaY, deltaMode, ctrlKey }: WheelEvent): number {
  const perUnit = [0.002, 0.05, 1][deltaMode] as number
  const limit = Math.log2(ZOOM_STEP)
  return clamp(-deltaY * perUnit * (ctrlKey ? 10 : 1), -limit, limit)
}

/**
 * Whether an event should zoom or pan the graph. Dragging a node or selecting text does neither. One finger
 * pans only when zoomed in.
 */
function isZoomGesture(event: Event, element: HTMLElement): boolean {
  const { k } = zoomTransform(element)
  if (event instanceof WheelEvent) {
    const scrolls = k === 1 && !event.ctrlKey && canScroll(element)
    return !scrolls && Math.abs(event.deltaY) > Math.abs(event.deltaX)
  }
  const isOn = (selector: string): boolean =>
    event.target instanceof Element && event.target.closest(selector) !== null
  if (event instanceof MouseEvent)
    return event.button === 0 && !isOn('button, text, .cut-layer, .timeout-handle')
  return (event as TouchEvent).touches.length > 1 || (k > 1 && !isOn('button, .cut-layer, .timeout-handle'))
}
