/** Draws a node's belief ring and name, and a node as one observer believes it to be. */
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import { isFalsePositive } from '../../sim/trace/queries/detection.ts'
import type { Ink, Label, Shape } from '../../ui/draw/shape.ts'
import type { GraphSceneInput } from './scene-input.ts'

/** Smaller bodies show no name unless the node is selected. */
export const LABEL_RADIUS = 8

/** What the ring shows, clockwise. */
const RING_ORDER = [LIVE, SUSPECT, STALE, DEAD, REMOVED, UNKNOWN]

/** A part of a ring: so many nodes that hold one belief. */
export interface RingPart {
  readonly belief: number
  readonly count: number
  /** The share of their timeout that is left; null if none is running. */
  readonly left: number | null
}

/** A ring's parts from the number of nodes that hold each belief. */
export function ringParts(opinions: readonly number[], left: number | null = null): RingPart[] {
  return RING_ORDER.map((belief) => ({ belief, count: opinions[belief] as number, left })).filter(
    ({ count }) => count > 0,
  )
}

/** A live part never gets thinner than this share of the ring's width. */
const THINNEST = 0.22

/**
 * Live is solid and thins as its timeout runs out. Suspect is finely dashed, stale coarsely, dead is notched,
 * removed is hollow and unknown is a dotted line. A belief that the legend has hidden leaves a gap. `gap`
 * parts the parts, in turns.
 */
export function addRing(
  shapes: Shape[],
  { places, radius, muted }: Pick<GraphSceneInput, 'places' | 'radius' | 'muted'>,
  node: number,
  parts: readonly RingPart[],
  gap = 0,
): void {
  const total = parts.reduce((sum, { count }) => sum + count, 0)
  const { x, y } = places[node] as { x: number; y: number }
  const width = Math.max(2.5, radius * 0.3)
  const r = radius * 1.36
  let start = 0
  for (const { belief, count, left } of parts) {
    const [from, to] = [start + gap / 2, start + count / total - gap / 2]
    start += count / total
    if (muted.beliefs.has(belief)) continue
    const add = (ink: Ink, dash: readonly number[], thickness: number): void => {
      shapes.push({ shape: 'arc', x, y, r, from, to, ink, width: thickness, dash })
    }
    if (belief === LIVE) add('live', [], width * (THINNEST + (1 - THINNEST) * (left ?? 1)))
    if (belief === STALE) add('stale', [width * 0.7, width * 0.4], width)
    if (belief === SUSPECT) add('suspect', [width * 0.35, width * 0.35], width)
    if (belief === DEAD) {
      add('dead', [], width)
      add('paper', [width * 0.25, width], width - 2)
    }
    if (belief === REMOVED) {
      add('removed', [], width)
      add('paper', [], width - 2)
    }
    if (belief === UNKNOWN) add('bodyEdge', [1.5, 3], 1.5)
  }
}

export function nodeNameLabel(x: number, y: number, text: string, radius: number, textScale: number): Label {
  const size = Math.min(
    Math.max(15 * textScale, radius * 0.5),
    Math.max(8, (radius * 1.6) / Math.max(2, text.length * 0.62)),
  )
  return { shape: 'label', x, y: y + size * 0.35, text, size, weight: 600, ink: 'ink' }
}

// Draws a node as one observer believes it to be. A small badge shows the actual state where the belief is
// wrong.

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
  if (isFalsePositive(frame, observer, node)) addTruth(shapes, input, node)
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
