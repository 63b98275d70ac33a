import type { Point } from '../../draw/point.ts'
import type { Shape } from '../../draw/shape.ts'

/** A message that did not arrive: a line that ends half way, in a cross. */
export function lostLine(from: Point, to: Point, scale: number): Shape[] {
  const [x, y, arm] = [(from.x + to.x) / 2, (from.y + to.y) / 2, 7 * scale]
  const strokes = [
    { x1: from.x, y1: from.y, x2: x, y2: y },
    { x1: x - arm, y1: y - arm, x2: x + arm, y2: y + arm },
    { x1: x - arm, y1: y + arm, x2: x + arm, y2: y - arm },
  ]
  const drawn = (ink: 'paper' | 'ink', width: number): Shape[] =>
    strokes.map((ends) => ({ shape: 'line', ...ends, ink, width: width * scale, opacity: 1 }))
  return [...drawn('paper', 6), ...drawn('ink', 2)]
}
