/** What the space–time diagram's keys, clicks and buttons do. */
import { least } from 'd3'
import type { KeyboardEvent } from 'react'
import type { Cluster } from '../../model/cluster.ts'
import type { History, LaneEvent } from '../../model/history.ts'
import { distance, type Point } from '../../ui/draw/geometry.ts'
import { type Diagram, readDiagram } from './diagram.ts'
import { eventsInView } from './events.ts'
import type { Viewport } from './use-viewport.ts'

export interface Commands {
  zoomIn(): void
  zoomOut(): void
  click(at: Point): void
  onKeyDown(event: KeyboardEvent): void
}

/** The zoom factor of a key press or button click. */
const ZOOM_STEP = 1.5
/** About the precision of a finger. */
const HIT_RADIUS_PX = 18

export function useCommands(history: History, cluster: Cluster, viewport: Viewport): Commands {
  /** Zooms around the cursor if it is in view. */
  const zoom = (factor: number): void => {
    const { fromTick, spanTicks } = viewport.range()
    const cursor = history.cursor()
    const isInView = cursor >= fromTick && cursor <= fromTick + spanTicks
    viewport.zoom(factor, isInView ? cursor : fromTick + spanTicks / 2)
  }
  const zoomIn = (): void => zoom(ZOOM_STEP)
  const zoomOut = (): void => zoom(1 / ZOOM_STEP)

  /** A click on a name selects its member, and one on a lane moves the cursor: to an event's step, if there are steps. */
  const click = (at: Point): void => {
    const layout = viewport.layout()
    const { left, tickAt, shown, yOf, laneHeight } = layout
    if (at.x < left && !history.story?.silence(layout)) {
      const member = [...shown].find((node) => Math.abs(yOf(node) - at.y) <= laneHeight / 2)
      if (member !== undefined) cluster.click(member)
    } else if (history.story) {
      const event = eventAt(readDiagram(history, cluster, layout), at)
      if (event) void history.story.stepTo(event)
    } else history.seek(tickAt(at.x))
  }

  const pageHeight = (): number => (viewport.layout().bottom - viewport.layout().top) / 2
  const scrollKeys: Keys = {
    ArrowUp: () => viewport.pan(0, -viewport.layout().laneHeight),
    ArrowDown: () => viewport.pan(0, viewport.layout().laneHeight),
    // In a simulated run, these are a clicker's keys.
    ...(!history.story && {
      PageUp: () => viewport.pan(0, -pageHeight()),
      PageDown: () => viewport.pan(0, pageHeight()),
    }),
  }
  const zoomKeys: Keys = { '+': zoomIn, '=': zoomIn, '-': zoomOut, '0': viewport.followCursor }
  const onKeyDown = (event: KeyboardEvent): void => {
    const command = zoomKeys[event.key] ?? scrollKeys[event.key]
    if (!command || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    event.stopPropagation()
    command()
  }
  return { zoomIn, zoomOut, click, onKeyDown }
}

type Keys = Readonly<Record<string, () => void>>

function eventAt(diagram: Diagram, at: Point): LaneEvent | undefined {
  const { xOf, yOf, shown } = diagram.layout
  const away = ({ node, tick }: LaneEvent): number =>
    distance(at, { x: xOf(tick), y: diagram.silence ? at.y : yOf(node) })
  return least(
    eventsInView(diagram).filter((event) => shown.has(event.node) && away(event) <= HIT_RADIUS_PX),
    away,
  )
}
