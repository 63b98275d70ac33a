/** The room in which bubbles are placed, one after another. */
import { range } from 'd3'
import { type Box, between, type Point } from '../../ui/draw/geometry.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import { squareAt } from './layout/list-placement.ts'
import { project } from './layout/projection.ts'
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

const MIN_ROOMY = { width: 560, height: 260 }

/** A bubble that crossed a wall would seem to speak for both sides. */
function pointsOfWall({ ends: [x1 = 0, y1 = 0, x2 = 0, y2 = 0] }: Wall): Box[] {
  return range(0, 1.01, 0.025).map((share) => squareAt(between({ x: x1, y: y1 }, { x: x2, y: y2 }, share), 3))
}

export function createBoard(input: SceneInput, covered: readonly Box[]): Board {
  const { tools = [], room, size, textScale } = input.viewport
  const positions = input.layout.positions.map((position) => project(input.projection, position))
  return {
    input,
    positions,
    bodies: positions.map((position) => squareAt(position, input.radius)),
    taken: [...covered, ...tools, ...input.walls.flatMap(pointsOfWall)],
    area: { x: 0, y: 0, width: size.width, height: room.y + room.height },
    scale: textScale,
    isCompact: room.width < MIN_ROOMY.width * textScale || room.height < MIN_ROOMY.height * textScale,
  }
}
