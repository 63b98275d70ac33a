/**
 * The state that is shared while speech bubbles are placed one after another: the free area and the
 * obstacles.
 */
import { range } from 'd3'
import { isCrowded } from '../../model/cluster.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { type Box, between, overlaps, type Point } from '../../ui/draw/geometry.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import { squareAt } from './layout/list-placement.ts'
import { project, type Viewport } from './layout/projection.ts'
import type { SceneInput } from './scene-input.ts'
import type { Wall } from './walls.ts'

export interface Bubble {
  /** The node that the bubble points at. Null if several nodes share the bubble. */
  readonly node: number | null
  /**
   * `truth` labels a node's actual state. The others show a belief: `shared` for a group, `reason` with a
   * second line of evidence, `words` as a short text, and `sign` as a symbol.
   */
  readonly form: 'truth' | 'shared' | 'reason' | 'words' | 'sign'
  readonly box: Box
  readonly shapes: readonly Shape[]
}

/** The input and the obstacles for placing bubbles. All coordinates are for the nodes' resting positions. */
export interface Board {
  readonly input: SceneInput
  readonly positions: readonly Point[]
  readonly bodies: readonly Box[]
  /** The boxes that a bubble must not cover. Each placed bubble adds its own. */
  readonly taken: Box[]
  readonly area: Box
  readonly scale: number
  /** Whether the plot area is so small that bubbles use the smaller font. */
  readonly isCompact: boolean
}

/** The sideways offsets to try for a bubble, as fractions of its width. */
export const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4]

/** A plot area that is narrower or shorter than this, in pixels at scale 1, gets compact bubbles. */
const MIN_REGULAR_AREA = { width: 560, height: 260 }

/**
 * The height reserved above the nodes for a two-line shared bubble, which also extends into the nodes'
 * margin.
 */
const BAND_HEIGHT = 32
/** The fraction of a wide plot area's width that is reserved on each side for a failed node's label. */
const SIDE_MARGIN = 0.06

/**
 * Returns a viewport whose plot area has margins for bubbles. A small cluster's bubbles use the space
 * reserved for its cards, but a large cluster has no cards. The result is cached per viewport.
 */
export const withBubbleMargins = perObject((viewport: Viewport): Viewport => {
  const { plotArea, tools = [], textScale } = viewport
  const band = { ...plotArea, height: Math.min(BAND_HEIGHT * textScale, plotArea.height / 8) }
  const toolEnds = tools.filter((tool) => overlaps(tool, band)).map((tool) => tool.y + tool.height)
  const y = Math.max(plotArea.y, ...toolEnds) + band.height
  const margin = plotArea.width > plotArea.height ? SIDE_MARGIN * plotArea.width : 0
  const [width, height] = [plotArea.width - 2 * margin, plotArea.y + plotArea.height - y]
  return { ...viewport, plotArea: { x: plotArea.x + margin, y, width, height } }
})

/** Returns small boxes along a wall, as obstacles. A bubble across a wall would seem to belong to both sides. */
function pointsOfWall({ ends: [x1 = 0, y1 = 0, x2 = 0, y2 = 0] }: Wall): Box[] {
  return range(0, 1.01, 0.025).map((share) => squareAt(between({ x: x1, y: y1 }, { x: x2, y: y2 }, share), 3))
}

export function createBoard(input: SceneInput, covered: readonly Box[]): Board {
  const { tools = [], plotArea, size, textScale } = input.viewport
  const positions = input.layout.positions.map((position) => project(input.projection, position))
  return {
    input,
    positions,
    // Pad the bodies, because a bubble that touches another node seems to belong to it. A large cluster has
    // no space for padding.
    bodies: positions.map((position) =>
      squareAt(position, input.radius + (isCrowded(input.cluster) ? 0 : 3)),
    ),
    taken: [...covered, ...tools, ...input.walls.flatMap(pointsOfWall)],
    area: { x: 0, y: 0, width: size.width, height: plotArea.y + plotArea.height },
    scale: textScale,
    isCompact:
      plotArea.width < MIN_REGULAR_AREA.width * textScale ||
      plotArea.height < MIN_REGULAR_AREA.height * textScale,
  }
}
