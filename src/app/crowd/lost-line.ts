import type { Point } from '../../draw/point.ts'
import type { Shape } from '../../draw/shape.ts'

/** Draws a lost message: a line that ends halfway in a cross. */
export function lostLine(from: Point, to: Point, scale: number): Shape[] {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2]
  const drawn = (ink: 'paper' | 'ink', width: number): Shape[] => [
    { shape: 'line', x1: from.x, y1: from.y, x2: x, y2: y, ink, width: width * scale, opacity: 1 },
    { shape: 'cross', x, y, size: 7 * scale, ink, width: width * scale, opacity: 1 },
  ]
  return [...drawn('paper', 6), ...drawn('ink', 2)]
}
