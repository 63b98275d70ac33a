/** The symbols for a node's state, drawn as shapes so that canvas and SVG output match. */
import { line, type Shape } from '../../ui/draw/shape.ts'

/** Two bars: the node is paused. */
export function addPauseSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  const width = Math.max(2, r * 0.26)
  for (const side of [-1, 1]) {
    const at = x + side * r * 0.26
    shapes.push(line(at, y - r * 0.45, at, y + r * 0.45, 'ink', width))
  }
}

/** An arrow: the node has left. */
export function addLeftSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  const head = r * 0.3
  const tip = x + r * 0.45
  shapes.push(
    line(x - r * 0.45, y, tip, y, 'soft', 2),
    line(tip - head, y - head, tip, y, 'soft', 2),
    line(tip - head, y + head, tip, y, 'soft', 2),
  )
}

/** A plus: the node has yet to join. */
export function addJoinSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  const reach = r * 0.4
  shapes.push(line(x - reach, y, x + reach, y, 'soft', 2), line(x, y - reach, x, y + reach, 'soft', 2))
}

/** A clock face: the node's clock is skewed. */
export function addClockSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  shapes.push(
    { shape: 'circle', x, y, r, fill: 'paper', ink: 'ink', width: 1.5, dash: [] },
    line(x, y, x, y - r * 0.62, 'ink', 1.5),
    line(x, y, x + r * 0.5, y + r * 0.2, 'ink', 1.5),
  )
}

/** An hourglass: the node is slow. */
export function addSlowSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  const w = r * 0.6
  const h = r * 0.85
  shapes.push(
    { shape: 'circle', x, y, r, fill: 'paper', ink: null, width: 0, dash: [] },
    line(x - w, y - h, x + w, y - h, 'ink', 1.5),
    line(x - w, y + h, x + w, y + h, 'ink', 1.5),
    line(x - w, y - h, x + w, y + h, 'ink', 1.5),
    line(x + w, y - h, x - w, y + h, 'ink', 1.5),
  )
}

/** A flag: the node is a seed, whose address the others always know. */
export function addSeedSymbol(shapes: Shape[], x: number, y: number, r: number): void {
  const pole = x - r * 0.6
  shapes.push(
    line(pole, y - r, pole, y + r, 'ink', 1.5),
    line(pole, y - r, x + r * 0.8, y - r * 0.4, 'ink', 1.5),
    line(pole, y + r * 0.2, x + r * 0.8, y - r * 0.4, 'ink', 1.5),
  )
}
