/** A scene is a list of shapes as plain data, which can be painted on a canvas or rendered as SVG. */
import type { Box } from './geometry.ts'

/** A colour role. The theme maps it to a colour. */
export type Ink =
  | 'ink'
  | 'soft'
  | 'line'
  | 'paper'
  | 'panel'
  | 'mute'
  | 'changed'
  | 'body'
  | 'bodyEdge'
  | 'live'
  | 'bar'
  | 'stale'
  | 'staleText'
  | 'removed'
  | 'suspect'
  | 'dead'
  | 'alarm'
  | 'alarmText'
  | 'follow'
  | 'ok'
  | 'okText'

export interface Rect {
  readonly shape: 'rect'
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly fill: Ink | null
  readonly opacity: number
  readonly ink: Ink | null
  /** The stroke width. */
  readonly line: number
  /** The corner radius. Defaults to square corners. */
  readonly radius?: number
  readonly dash?: readonly number[]
}

export interface Circle {
  readonly shape: 'circle'
  readonly x: number
  readonly y: number
  readonly r: number
  readonly fill: Ink | null
  /** How much of the fill is mixed into the paper, from 0 to 1. Defaults to 1. */
  readonly tint?: number
  readonly ink: Ink | null
  readonly width: number
  readonly dash: readonly number[]
}

/** A circular arc. `from` and `to` are in turns, clockwise from twelve o'clock. */
export interface Arc {
  readonly shape: 'arc'
  readonly x: number
  readonly y: number
  readonly r: number
  readonly from: number
  readonly to: number
  readonly ink: Ink
  readonly width: number
  readonly dash: readonly number[]
}

export interface Label {
  readonly shape: 'label'
  readonly x: number
  readonly y: number
  readonly text: string
  readonly size: number
  readonly weight: number
  readonly ink: Ink
  /** The text anchor. Defaults to the middle. */
  readonly anchor?: 'start' | 'end'
}

/** The width of a polygon's outline. */
export const POLYGON_LINE = 1.5

export interface Polygon {
  readonly shape: 'polygon'
  /** x and y of each corner. */
  readonly points: readonly number[]
  readonly fill: Ink
  /** The fill's opacity. Defaults to 1. */
  readonly opacity?: number
  /** The outline's colour. */
  readonly ink: Ink | null
}

/** A batch of discs of one style: x and y for each. */
export interface Dots {
  readonly shape: 'dots'
  readonly points: readonly number[]
  readonly r: number
  readonly fill: Ink
  readonly tint: number
}

interface Cross {
  readonly shape: 'cross'
  readonly x: number
  readonly y: number
  readonly size: number
  readonly ink: Ink
  readonly width: number
  readonly opacity: number
}

/** A batch of line segments of one style: x1, y1, x2, y2 for each. */
export interface Strokes {
  readonly shape: 'strokes'
  readonly points: readonly number[]
  readonly ink: Ink
  readonly width: number
  readonly opacity: number
  readonly dash: readonly number[]
}

/** A batch of quadratic curves of one style: x and y of the start, the control point and the end of each. */
export interface Curves extends Omit<Strokes, 'shape'> {
  readonly shape: 'curves'
}

/** A batch of triangles of one style: six coordinates for each. */
export interface Triangles {
  readonly shape: 'triangles'
  readonly points: readonly number[]
  readonly ink: Ink
  readonly opacity: number
  /** Whether to draw the outline only. */
  readonly hollow: boolean
}

export type Shape = Rect | Circle | Arc | Label | Polygon | Dots | Cross | Strokes | Curves | Triangles
export type Scene = readonly Shape[]

export function filledRect({ x, y, width, height }: Box, fill: Ink, opacity = 1): Rect {
  return { shape: 'rect', x, y, width, height, fill, opacity, ink: null, line: 0 }
}

export function outlinedRect({ x, y, width, height }: Box, ink: Ink, line: number): Rect {
  return { shape: 'rect', x, y, width, height, fill: null, opacity: 1, ink, line }
}

export function line(x1: number, y1: number, x2: number, y2: number, ink: Ink, width: number): Strokes {
  return { shape: 'strokes', points: [x1, y1, x2, y2], ink, width, opacity: 1, dash: [] }
}

export function isLabel(shape: Shape): shape is Label {
  return shape.shape === 'label'
}
