/** The overlay on which the user draws a line through the graph to partition the cluster. */

import { pairs, polygonContains, sum } from 'd3'
import { type PointerEvent, type RefObject, useState } from 'react'
import { centroid, directionOf, distance, moved, type Point } from '../../ui/draw/geometry.ts'
import { type PartitionDraft, toggleSide } from './partition-draft.ts'
import type { GraphRenderer } from './renderer.ts'
import './partition-layer.css'

interface Props {
  readonly cutting: PartitionDraft
  readonly renderer: RefObject<GraphRenderer | null>
}

/** A pointer movement shorter than this counts as a click and not as a line. */
const SLACK_PX = 6
/** The minimum distance between two recorded points of the line. */
const STEP_PX = 3

/** Captures the line that partitions the cluster. A click on a node moves it to the other side. */
export function PartitionLayer({ cutting, renderer }: Props) {
  const [line, setLine] = useState<readonly Point[]>([])
  const [drawing, setDrawing] = useState(false)
  const pointOf = ({ currentTarget, clientX, clientY }: PointerEvent<Element>): Point => {
    const box = currentTarget.getBoundingClientRect()
    return { x: clientX - box.left, y: clientY - box.top }
  }
  const begin = (event: PointerEvent<SVGSVGElement>): void => {
    if (event.button !== 0 || !event.isPrimary) return
    event.currentTarget.setPointerCapture(event.pointerId)
    setDrawing(true)
    setLine([pointOf(event)])
  }
  const draw = (event: PointerEvent<SVGSVGElement>): void => {
    const last = line.at(-1)
    const next = pointOf(event)
    if (drawing && last && distance(last, next) >= STEP_PX) setLine([...line, next])
  }
  const end = (): void => {
    const first = line[0]
    const current = renderer.current
    if (!drawing || !first || !current) return
    setDrawing(false)
    const isLine = line.some((point) => distance(point, first) > SLACK_PX)
    const target = current.targetAt(first, 'mouse')
    if (isLine) {
      const side = splitByLine(line, current.input?.positions ?? [])
      cutting.setSideA(new Set(side))
    } else {
      setLine([])
      if (target.kind === 'node') cutting.setSideA(toggleSide(cutting.sideA, target.node))
    }
  }
  // Clear the line when the page resets the partition.
  const shown = drawing || cutting.sideA !== null ? line : []
  return (
    <svg
      className="cut-layer"
      aria-hidden="true"
      onPointerDown={begin}
      onPointerMove={draw}
      onPointerUp={end}
      onPointerCancel={() => setDrawing(false)}
    >
      <polyline points={shown.map(({ x, y }) => `${x},${y}`).join(' ')} />
    </svg>
  )
}

/** An end of the line is extended in the direction of its last stretch, measured over this many pixels. */
const DIRECTION_PX = 24
/**
 * A line is a closed loop if its ends are closer than this many pixels, and than CLOSED_SHARE of its length.
 */
const CLOSED_PX = 40
const CLOSED_SHARE = 0.2
/** The number of segments in the arc that closes an open line. */
const ARC_STEPS = 16

/** Returns the nodes on the smaller side of the line, or null if all are on one side. */
export function splitByLine(line: readonly Point[], positions: readonly Point[]): readonly number[] | null {
  const [first, last] = [line[0], line.at(-1)]
  if (!first || !last) return null
  const isClosed = distance(first, last) < Math.min(CLOSED_PX, CLOSED_SHARE * sum(pairs(line, distance)))
  const around = isClosed ? line : closedPolygon(line, positions)
  if (around === null) return null
  const polygon = around.map(({ x, y }): [number, number] => [x, y])
  const inside = positions.flatMap(({ x, y }, node) => (polygonContains(polygon, [x, y]) ? [node] : []))
  if (inside.length === 0 || inside.length === positions.length) return null
  if (inside.length <= positions.length / 2) return inside
  const enclosed = new Set(inside)
  return [...positions.keys()].filter((node) => !enclosed.has(node))
}

/**
 * Closes an open line into a polygon, by extending both ends and joining them with an arc around the graph.
 */
function closedPolygon(line: readonly Point[], positions: readonly Point[]): readonly Point[] | null {
  const all = [...line, ...positions]
  const centre = centroid(all)
  const far = 4 * (1 + Math.max(...all.map((point) => distance(point, centre))))
  const start = outward(line, far)
  const end = outward(line.toReversed(), far)
  if (start === null || end === null) return null
  return [start, ...line, end, ...arcAround(end, start, centre)]
}

/** Returns the point `far` pixels before the start of a line, continuing in its direction. */
function outward(line: readonly Point[], far: number): Point | null {
  const end = line[0] as Point
  const from = line.find((point) => distance(point, end) >= DIRECTION_PX) ?? line.at(-1)
  return from && distance(from, end) > 0 ? moved(end, directionOf(from, end), far) : null
}

/**
 * Returns points on an arc around `centre`, from the angle of `from` to that of `to`, outside all the nodes.
 */
function arcAround(from: Point, to: Point, centre: Point): readonly Point[] {
  const start = Math.atan2(from.y - centre.y, from.x - centre.x)
  const end = Math.atan2(to.y - centre.y, to.x - centre.x)
  const turn = (end - start + 2 * Math.PI) % (2 * Math.PI)
  const radius = Math.max(distance(from, centre), distance(to, centre))
  return Array.from({ length: ARC_STEPS + 1 }, (_, step) => {
    const angle = start + (turn * step) / ARC_STEPS
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) }
  })
}
