/**
 * Encodes a heat map cell's belief and age as one number, its style, and draws it. Live is filled and fades
 * with age, stale is striped, suspect half filled, removed hollow, dead crossed and unknown a dot, so that
 * colour is never the only cue. A wrong verdict has its sign on top.
 */

import { BELIEFS, DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import { filledRect, type Ink, line, outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { addWrongSymbol } from '../graph/node-symbols.ts'

/** The number of distinguishable age steps. */
export const SHADES = 12
/** The style of the diagonal, where a node is its own observer. */
export const SELF_CELL = BELIEFS.length * SHADES
/** The style of an empty cell: the observer is down, or the belief is hidden in the legend. */
export const EMPTY_CELL = SELF_CELL + 1
/** Added to the style of a belief that is a wrong verdict. */
const WRONG = SELF_CELL + SHADES

/** Returns a belief's style. `age` is a fraction of the time until the next state change. */
export function cellStyle(belief: number, age: number, isWrong = false): number {
  const shade = Math.floor(age * SHADES)
  return (isWrong ? WRONG : 0) + belief * SHADES + Math.min(Math.max(shade, 0), SHADES - 1)
}

/** Returns a style's belief, or null for the diagonal and for empty cells. */
export function beliefOfStyle(style: number): number | null {
  const plain = style % WRONG
  return plain < SELF_CELL ? Math.floor(plain / SHADES) : null
}

export function isWrongStyle(style: number): boolean {
  return style >= WRONG
}

/** Returns a style's opacity, which falls with age. A live cell fades almost away, and a verdict stays visible. */
export function opacityOfStyle(style: number): number {
  const faintest = beliefOfStyle(style) === LIVE ? 0.1 : 0.6
  const freshness = 1 - (style % SHADES) / (SHADES - 1)
  // The eye tells faint shades apart better than strong ones, so the first steps are larger.
  return faintest + (1 - faintest) * freshness ** 1.5
}

const INKS: Readonly<Record<number, Ink>> = {
  [LIVE]: 'live',
  [STALE]: 'stale',
  [SUSPECT]: 'suspect',
  [REMOVED]: 'removed',
  [DEAD]: 'dead',
  [UNKNOWN]: 'line',
}

/** The backgrounds of the cells that show numbers. */
export const ENTRY_TINTS: Readonly<Record<number, Ink>> = {
  [STALE]: 'stale',
  [SUSPECT]: 'suspect',
  [DEAD]: 'dead',
}

/** The one ink of a cell that is too small for shapes. */
export function inkOfStyle(style: number): Ink {
  return isWrongStyle(style) ? 'alarm' : (INKS[beliefOfStyle(style) ?? UNKNOWN] as Ink)
}

/** Whether a cell is too small for shapes. */
export function isTinyCell(cellPx: number): boolean {
  return cellPx < 7
}

/** Returns the shapes of a cell with its top-left corner at (x, y). */
export function styleShapes(style: number, x: number, y: number, size: number): Scene {
  const shapes = [...beliefShapes(style, x, y, size)]
  const radius = Math.max(0.24 * size, Math.min(0.42 * size, 7))
  if (isWrongStyle(style)) addWrongSymbol(shapes, x + size / 2, y + size / 2, radius)
  return shapes
}

function beliefShapes(style: number, x: number, y: number, size: number): Scene {
  const belief = beliefOfStyle(style)
  const gap = size >= 8 ? 1 : 0
  const left = x + gap
  const top = y + gap
  const side = size - 2 * gap
  const thin = Math.max(1, size * 0.07)
  const stroke = (x1: number, y1: number, x2: number, y2: number, ink: Ink, width: number): Shape =>
    line(left + x1 * side, top + y1 * side, left + x2 * side, top + y2 * side, ink, width)
  const filled = (ink: Ink, share: number, opacity: number): Shape =>
    filledRect({ x: left, y: top, width: side * share, height: side }, ink, opacity)
  const framed = (ink: Ink, width: number): Shape =>
    outlinedRect(
      { x: left + width / 2, y: top + width / 2, width: side - width, height: side - width },
      ink,
      width,
    )
  switch (belief) {
    case LIVE:
      return [filled('live', 1, opacityOfStyle(style))]
    case STALE: {
      const stripe = Math.max(1, size * 0.12)
      return [
        filled('stale', 1, opacityOfStyle(style)),
        stroke(0, 0.5, 0.5, 0, 'paper', stripe),
        stroke(0, 1, 1, 0, 'paper', stripe),
        stroke(0.5, 1, 1, 0.5, 'paper', stripe),
      ]
    }
    case SUSPECT:
      return [filled('suspect', 0.5, 1), framed('suspect', 1.5 * thin)]
    case REMOVED:
      return [framed('removed', 1.5 * thin)]
    case DEAD:
      return [
        framed('dead', 1.5 * thin),
        stroke(0.2, 0.2, 0.8, 0.8, 'dead', 2 * thin),
        stroke(0.2, 0.8, 0.8, 0.2, 'dead', 2 * thin),
      ]
    case UNKNOWN:
      return [disc({ x: x + size / 2, y: y + size / 2 }, Math.max(0.5, size * 0.08), 'line', null, 0)]
    default:
      return style === SELF_CELL ? [stroke(0, 0, 1, 1, 'line', 1.5 * thin)] : []
  }
}

/**
 * Whether a pixel is painted in a cell too small for shapes. Each belief has its own fill pattern, down to
 * cells of two pixels.
 */
export function isInked(belief: number, x: number, y: number, size: number): boolean {
  switch (belief) {
    case LIVE:
      return true
    case STALE:
      return size < 4 ? (x + y) % 2 === 0 : (x + y) % 4 < 2
    case SUSPECT:
      return 2 * x < size
    case REMOVED:
      return size < 4 ? x + y === 0 : x * y === 0 || x === size - 1 || y === size - 1
    case DEAD:
      return size < 4 ? x === 1 || y === 1 : x === y || x + y === size - 1
    default:
      return size >= 4 && x === size >> 1 && y === size >> 1
  }
}
