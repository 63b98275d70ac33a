/** A scene is a list of shapes as plain data, which can be painted on a canvas or rendered as SVG. */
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
  | 'stale'
  | 'staleText'
  | 'removed'
  | 'suspect'
  | 'dead'
  | 'alarm'
  | 'alarmText'
  | 'follow'
  | 'followSoft'
  | 'ok'

export interface Line {
  readonly shape: 'line'
  readonly x1: number
  readonly y1: number
  readonly x2: number
  readonly y2: number
  readonly ink: Ink
  readonly width: number
  readonly opacity: number
  /** Defaults to a solid line. */
  readonly dash?: readonly number[]
}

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
  readonly strikethrough?: boolean
}

/** A message glyph, pointing in its direction of travel, with a trail behind it. */
export interface Envelope {
  readonly shape: 'envelope'
  readonly x: number
  readonly y: number
  /** The direction of travel, as a unit vector. */
  readonly dx: number
  readonly dy: number
  readonly size: number
  readonly tail: number
  readonly look: 'letter' | 'ask' | 'answer'
  /** The letter that identifies the message kind, or null if none is needed. */
  readonly letter: string | null
  readonly ink: Ink
}

export interface Cross {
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

/** A batch of triangles of one style: six coordinates for each. */
export interface Triangles {
  readonly shape: 'triangles'
  readonly points: readonly number[]
  readonly ink: Ink
  readonly opacity: number
  /** Whether to draw the outline only. */
  readonly hollow: boolean
}

export type Shape = Line | Rect | Circle | Arc | Label | Envelope | Cross | Strokes | Triangles
export type Scene = readonly Shape[]
