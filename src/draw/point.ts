/** A position in scene coordinates. */
export interface Point {
  readonly x: number
  readonly y: number
}
