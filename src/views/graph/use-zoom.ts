/** Zooming and panning by wheel, pinch, drag and keys. */
import { zoom as createZoom, select, zoomIdentity, zoomTransform } from 'd3'
import { type RefObject, useEffect, useMemo, useState } from 'react'
import type { Point } from '../../ui/draw/geometry.ts'
import { useVisible } from '../../ui/painters.ts'
import { NO_ZOOM } from './layout/projection.ts'
import type { GraphRenderer } from './renderer.ts'
import { onZoomRequest } from './zoom-requests.ts'

export interface GraphZoom {
  readonly isZoomed: boolean
  /** Zooms by a factor, around the focus member. */
  by(factor: number): void
  reset(): void
  /** Pans so that a point of the screen moves to the middle. */
  centreOn(at: Point): void
}

/** A drag shorter than this is a click, in pixels. */
const CLICK_DISTANCE = 5

/** Another number of nodes starts unzoomed. */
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
      .filter((event: Event) => isZoomGesture(event, zoomTransform(limited().node() as HTMLElement).k))
      .on('zoom', ({ transform }) => {
        // Zooming in and out by the same steps leaves a rounding error.
        const zoom = transform.k > 1.001 ? transform : NO_ZOOM
        renderer.current?.zoomTo(zoom)
        setZoomed(zoom !== NO_ZOOM)
      })
    /** The picture's size and how far it can be zoomed change with the window and the run. */
    const limited = () => {
      const extent: [[number, number], [number, number]] = [
        [0, 0],
        [element().clientWidth, element().clientHeight],
      ]
      behaviour
        .scaleExtent([1, renderer.current?.maxZoom ?? 1])
        .extent(extent)
        .translateExtent(extent)
      return select(element())
    }
    return {
      behaviour,
      by(factor: number): void {
        const input = renderer.current?.input
        const around = input?.places[input.cluster.focus]
        behaviour.scaleBy(limited(), factor, around && [around.x, around.y])
      },
      reset: (): void => behaviour.transform(limited(), zoomIdentity),
      centreOn: ({ x, y }: Point): void =>
        behaviour.translateTo(limited(), ...zoomTransform(element()).invert([x, y])),
    }
  }, [stage, renderer])

  useEffect(() => {
    const element = stage.current
    if (!element || nodes === 0) return
    const target = select(element).call(control.behaviour).on('dblclick.zoom', null)
    const sizes = new ResizeObserver(() => stage.current && control.by(1))
    sizes.observe(element)
    return () => {
      control.behaviour.transform(target, zoomIdentity)
      target.on('.zoom', null)
      sizes.disconnect()
    }
  }, [stage, control, nodes])
  const visible = useVisible()
  useEffect(() => (visible ? onZoomRequest(control.by) : undefined), [visible, control])
  return { ...control, isZoomed }
}

/**
 * Dragging a node moves it and dragging over text selects it. Until it is zoomed, one finger swipes between
 * views.
 */
function isZoomGesture(event: Event, k: number): boolean {
  if (event instanceof WheelEvent) {
    // In a frame, the wheel scrolls the host page. A pinch on a trackpad arrives with Ctrl.
    const scrollsHost = window.parent !== window && k === 1 && !event.ctrlKey
    return !scrollsHost && Math.abs(event.deltaY) > Math.abs(event.deltaX)
  }
  const isOn = (selector: string): boolean =>
    event.target instanceof Element && event.target.closest(selector) !== null
  if (event instanceof MouseEvent) return k > 1 && event.button === 0 && !isOn('button, text, .cut-layer')
  return (event as TouchEvent).touches.length > 1 || (k > 1 && !isOn('button, .cut-layer'))
}
