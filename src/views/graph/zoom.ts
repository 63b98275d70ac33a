/** Zooming and panning by wheel, pinch and drag. Loaded after the first picture. */
import { zoom as createZoom, select, zoomIdentity, zoomTransform } from 'd3'
import type { Point } from '../../ui/draw/geometry.ts'
import type { Zoom } from './stage.ts'

export interface ZoomControl {
  /** Zooms by a factor around a point of the screen, by default the middle. */
  by(factor: number, around?: Point): void
  reset(): void
  /** Pans so that a point of the screen moves to the middle. */
  centreOn(at: Point): void
  dispose(): void
}

/** A drag shorter than this is a click, in pixels. */
const CLICK_DISTANCE = 5

export function attachZoom(
  stage: HTMLElement,
  maxZoom: () => number,
  changed: (zoom: Zoom) => void,
): ZoomControl {
  const target = select(stage)
  const behaviour = createZoom<HTMLElement, unknown>()
    .clickDistance(CLICK_DISTANCE)
    .touchable(true)
    .filter((event: Event) => {
      limit()
      return isZoomGesture(event, zoomTransform(stage).k)
    })
    .on('zoom', ({ transform }) => changed(transform))
  /** The picture's size and how far it can be zoomed change with the window and the run. */
  const limit = (): void => {
    const extent: [[number, number], [number, number]] = [
      [0, 0],
      [stage.clientWidth, stage.clientHeight],
    ]
    behaviour.scaleExtent([1, maxZoom()]).extent(extent).translateExtent(extent)
  }
  const by: ZoomControl['by'] = (factor, around) => {
    limit()
    behaviour.scaleBy(target, factor, around && [around.x, around.y])
  }
  // A double click releases a node that was dragged.
  target.call(behaviour).on('dblclick.zoom', null)
  const sizes = new ResizeObserver(() => by(1))
  sizes.observe(stage)
  return {
    by,
    reset: () => behaviour.transform(target, zoomIdentity),
    centreOn({ x, y }) {
      limit()
      behaviour.translateTo(target, ...zoomTransform(stage).invert([x, y]))
    },
    dispose() {
      behaviour.transform(target, zoomIdentity)
      target.on('.zoom', null)
      sizes.disconnect()
    },
  }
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
