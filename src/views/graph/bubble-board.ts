/** The room in which bubbles are placed, one after another. */
import { range } from 'd3'
import { isCrowd } from '../../model/cluster.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { type Box, between, overlaps, type Point } from '../../ui/draw/geometry.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import { squareAt } from './layout/list-placement.ts'
import { project, type Viewport } from './layout/projection.ts'
import type { SceneInput } from './scene-input.ts'
import type { Wall } from './walls.ts'

export interface Bubble {
  /** Null if several nodes share it. */
  readonly node: number | null
  /** `truth` is the label of a node's actual state. A `reason` has a second line. */
  readonly form: 'truth' | 'shared' | 'reason' | 'words' | 'sign'
  readonly box: Box
  readonly shapes: readonly Shape[]
}

/** What has been placed so far, with the nodes at rest. */
export interface Board {
  readonly input: SceneInput
  readonly positions: readonly Point[]
  readonly bodies: readonly Box[]
  readonly taken: Box[]
  readonly area: Box
  readonly scale: number
  /** Whether the stage is so small that only the smaller type fits. */
  readonly isCompact: boolean
}

/** How far a bubble may move sideways to find room, as a share of its width. */
export const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4]

const MIN_REGULAR_AREA = { width: 560, height: 260 }

/** The room for a shared bubble with two lines, which also reaches into the nodes' margin. */
const BAND_HEIGHT = 32
/** On a wide stage, a failed node's label needs this share of the width on each side. */
const SIDE_MARGIN = 0.06

/** A crowd has no cards whose room its bubbles could take, so this sets some aside. It returns the same object each time. */
export const withBubbleMargins = perObject((viewport: Viewport): Viewport => {
  const { plotArea, tools = [], textScale } = viewport
  const band = { ...plotArea, height: Math.min(BAND_HEIGHT * textScale, plotArea.height / 8) }
  const toolEnds = tools.filter((tool) => overlaps(tool, band)).map((tool) => tool.y + tool.height)
  const y = Math.max(plotArea.y, ...toolEnds) + band.height
  const margin = plotArea.width > plotArea.height ? SIDE_MARGIN * plotArea.width : 0
  const [width, height] = [plotArea.width - 2 * margin, plotArea.y + plotArea.height - y]
  return { ...viewport, plotArea: { x: plotArea.x + margin, y, width, height } }
})

/** A bubble that crossed a wall would seem to speak for both sides. */
function pointsOfWall({ ends: [x1 = 0, y1 = 0, x2 = 0, y2 = 0] }: Wall): Box[] {
  return range(0, 1.01, 0.025).map((share) => squareAt(between({ x: x1, y: y1 }, { x: x2, y: y2 }, share), 3))
}

export function createBoard(input: SceneInput, covered: readonly Box[]): Board {
  const { tools = [], plotArea, size, textScale } = input.viewport
  const positions = input.layout.positions.map((position) => project(input.projection, position))
  return {
    input,
    positions,
    // A bubble that touched another node could be taken for that node's. A crowd has no room to spare.
    bodies: positions.map((position) => squareAt(position, input.radius + (isCrowd(input.cluster) ? 0 : 3))),
    taken: [...covered, ...tools, ...input.walls.flatMap(pointsOfWall)],
    area: { x: 0, y: 0, width: size.width, height: plotArea.y + plotArea.height },
    scale: textScale,
    isCompact:
      plotArea.width < MIN_REGULAR_AREA.width * textScale ||
      plotArea.height < MIN_REGULAR_AREA.height * textScale,
  }
}
