/**
 * Encodes a heat map cell's belief and age as one number, its style, and draws it. Live is filled and fades with age,
 * suspect is half filled and unknown a dot. A verdict is solid, with stripes for stale, a cross for dead and a hole for
 * removed, so that colour is never the only cue. A wrong belief has its sign on top.
 */

import { type BeliefLook, DRAIN_OPACITY, lookOf } from '../../model/belief-look.ts'
import { BELIEFS, DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { createPen } from '../../ui/draw/pen.ts'
import { filledRect, type Ink, line, outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { drawWrongSign } from '../beliefs/label.ts'
import { disc } from '../graph/layers/body.ts'

/** The number of distinguishable age steps. */
export const SHADES = 12
/** The style of the diagonal, where a node is its own observer. */
export const SELF_CELL = BELIEFS.length * SHADES
/** The style of an empty cell: the observer is down, or the belief is hidden in the legend. */
export const EMPTY_CELL = SELF_CELL + 1
/** Added to the style of a belief that is a wrong verdict. */
const WRONG = SELF_CELL + SHADES
/** The opacity of the oldest live cell. */
const FAINTEST = 0.1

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

/** Returns a style's opacity. A live cell fades almost away with age, and no other fades. */
export function opacityOfStyle(style: number): number {
  if (beliefOfStyle(style) !== LIVE) return 1
  const freshness = 1 - (style % SHADES) / (SHADES - 1)
  // The eye tells faint shades apart better than strong ones, so the first steps are larger.
  return FAINTEST + (1 - FAINTEST) * freshness ** 1.5
}

function lookOfStyle(style: number): BeliefLook {
  return lookOf(beliefOfStyle(style) ?? UNKNOWN, isWrongStyle(style))
}

/** The one ink of a cell that is too small for shapes. */
export function inkOfStyle(style: number): Ink {
  const { outline, fill } = lookOfStyle(style)
  return beliefOfStyle(style) === UNKNOWN ? 'line' : (outline ?? fill)
}

/** Whether a cell is too small for shapes. */
export function isTinyCell(cellPx: number): boolean {
  return cellPx < 7
}

/** Returns the shapes of a cell with its top-left corner at (x, y). */
export function styleShapes(style: number, x: number, y: number, size: number): Scene {
  const shapes = [...beliefShapes(style, x, y, size)]
  if (!isWrongStyle(style)) return shapes
  const look = lookOfStyle(style)
  const pen = createPen(shapes, { x, y }, 1)
  const radius = Math.max(0.22 * size, Math.min(0.3 * size, 7))
  drawWrongSign(pen, { x: size / 2, y: size / 2 }, radius, look.isSolid ? look : undefined)
  return shapes
}

function beliefShapes(style: number, x: number, y: number, size: number): Scene {
  const belief = beliefOfStyle(style)
  const { fill, outline, text } = lookOfStyle(style)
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
      return [filled(fill, 1, opacityOfStyle(style))]
    case SUSPECT:
      return [filled(fill, 1, DRAIN_OPACITY.track), filled(fill, 0.5, 1), framed(outline ?? fill, thin)]
    case STALE:
      return [filled(fill, 1, 1), stroke(0, 0.42, 0.42, 0, text, thin), stroke(0.58, 1, 1, 0.58, text, thin)]
    case DEAD:
      return [
        filled(fill, 1, 1),
        stroke(0.15, 0.15, 0.85, 0.85, text, 1.3 * thin),
        stroke(0.15, 0.85, 0.85, 0.15, text, 1.3 * thin),
      ]
    case REMOVED: {
      const hole = { x: left + side / 3, y: top + side / 3, width: side / 3, height: side / 3 }
      return [filled(fill, 1, 1), ...(isWrongStyle(style) ? [] : [filledRect(hole, text)])]
    }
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
      return (x + y) % Math.min(size, 4) !== 1
    case SUSPECT:
      return 2 * x < size
    case REMOVED:
      return [x, y].some((at) => Math.abs(at - size / 2 + 0.25) > Math.max(0.25, size / 6))
    case DEAD:
      return size < 4 ? x === 1 || y === 1 : x !== y && x + y !== size - 1
    default:
      return size >= 4 && x === size >> 1 && y === size >> 1
  }
}
