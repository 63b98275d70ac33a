/**
 * Draws a node as one observer believes it to be. A small badge shows the actual state where the belief is
 * wrong.
 */
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../core/belief.ts'
import type { Ink, Shape } from '../../draw/shape.ts'
import { isMistaken } from '../../trace/questions/notice.ts'
import { addRing, LABEL_RADIUS, nodeNameLabel } from './node-parts.ts'
import type { GraphSceneInput } from './scene-input.ts'

/** The part of the scene's input that this needs. */
export type BelievedInput = Pick<
  GraphSceneInput,
  'frame' | 'places' | 'radius' | 'names' | 'textScale' | 'muted'
>

/** A body's style for a belief. */
interface Believed {
  readonly ink: Ink
  readonly dash: readonly number[]
  readonly filled: boolean
}

const BELIEVED: Readonly<Record<number, Believed>> = {
  [LIVE]: { ink: 'bodyEdge', dash: [], filled: true },
  [SUSPECT]: { ink: 'suspect', dash: [2, 3], filled: true },
  [STALE]: { ink: 'stale', dash: [5, 4], filled: true },
  [REMOVED]: { ink: 'removed', dash: [], filled: false },
  [DEAD]: { ink: 'dead', dash: [4, 4], filled: false },
  [UNKNOWN]: { ink: 'line', dash: [1.5, 4], filled: false },
}

/** Adds a node as the observer believes it to be. */
export function addBelieved(shapes: Shape[], input: BelievedInput, node: number, observer: number): void {
  const { frame, places, radius, names, textScale } = input
  const { x, y } = places[node] as { x: number; y: number }
  const belief = frame.beliefs[observer * frame.nodes + node] as number
  const { ink, dash, filled } = BELIEVED[belief] as Believed
  addRing(shapes, input, node, [{ belief, count: 1, left: null }])
  const width = belief === LIVE ? 1.5 : 2
  shapes.push({ shape: 'circle', x, y, r: radius, fill: filled ? 'body' : 'paper', ink, width, dash })
  if (belief === DEAD) shapes.push({ shape: 'cross', x, y, size: radius * 0.42, ink, width: 2.5, opacity: 1 })
  else if (radius >= LABEL_RADIUS) shapes.push(nodeNameLabel(x, y, names[node] ?? '', radius, textScale))
  if (isMistaken(frame, observer, node)) addTruth(shapes, input, node)
}

/** Adds the actual-state badge: a cross for a node that is down, a small body for one that is up. */
function addTruth(shapes: Shape[], { frame, places, radius }: BelievedInput, node: number): void {
  const place = places[node] as { x: number; y: number }
  const r = Math.max(3, radius * 0.26)
  const [x, y] = [place.x + radius * 1.28, place.y + radius * 1.28]
  const up = frame.up[node] === 1
  shapes.push({
    shape: 'circle',
    x,
    y,
    r,
    fill: up ? 'body' : 'paper',
    ink: up ? 'bodyEdge' : 'soft',
    width: 1,
    dash: up ? [] : [2, 2],
  })
  if (!up) shapes.push({ shape: 'cross', x, y, size: r * 0.5, ink: 'soft', width: 1.5, opacity: 1 })
}
