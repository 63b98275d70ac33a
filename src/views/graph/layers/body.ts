/**
 * Draws a node's body (its circle). A running node is shaded by the protocol's metric. In any other state,
 * the body shows a symbol for that state.
 */

import { lookOf } from '../../../model/belief-look.ts'
import { accuses, type Stance } from '../../../model/cards/stance.ts'
import type { ActualState } from '../../../model/cluster.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { MIN_TEXT_PX } from '../../../ui/draw/pen.ts'
import type { Circle, Ink, Label, Shape } from '../../../ui/draw/shape.ts'
import { addJoinSymbol, addLeftSymbol, addPauseSymbol } from '../node-symbols.ts'

export function disc(
  { x, y }: Point,
  r: number,
  fill: Ink | null,
  ink: Ink | null,
  width = 1,
  dash: readonly number[] = [],
): Circle {
  return { shape: 'circle', x, y, r, fill, ink, width, dash }
}

/** Above this tint, a body's label is drawn in the background colour so that it stays legible. */
const DARK_TINT = 0.7

export function bodyLabel({ x, y }: Point, text: string, radius: number, tint: number): Label {
  const fitting = Math.min(0.72 * radius + 2, (2.55 * radius) / Math.max(2.4, text.length))
  const size = Math.max(MIN_TEXT_PX, fitting)
  return {
    shape: 'label',
    x,
    y: y + size * 0.35,
    text,
    size,
    weight: 600,
    ink: tint > DARK_TINT ? 'paper' : 'ink',
  }
}

/**
 * Returns a body coloured by its node's own belief. Beliefs also differ in outline and lightness, so colour
 * is not the only cue.
 */
export function stanceBody(at: Point, r: number, { kind, belief, isWrong, left }: Stance): Shape[] {
  const { fill } = lookOf(belief, isWrong)
  if (kind === 'failed') return [disc(at, r, fill, null)]
  if (kind === 'unknown') return [disc(at, r, 'paper', 'soft', 1, [1.5, 2.5])]
  const body =
    kind === 'alive'
      ? disc(at, r, 'paper', 'soft')
      : { ...disc(at, r, fill, 'ink', 1.25, [3, 2]), tint: 0.55 }
  if (left === null) return [body]
  return [{ shape: 'arc', ...at, r: 1.3 * r, from: 0, to: left, ink: fill, width: 0.22 * r, dash: [] }, body]
}

/**
 * Like `stanceBody`, for a suspicion's tree. It has no timer arc and no mark for a wrong belief, because a
 * bar and the member's label show those.
 */
export function treeBody(at: Point, r: number, stance: Stance): Shape {
  if (!accuses(stance)) return disc(at, r, 'paper', 'soft')
  const { fill, isSolid } = lookOf(stance.belief)
  return { ...disc(at, r, fill, fill, 1.5), tint: isSolid ? 0.75 : 0.5 }
}

/** The smallest radius, in pixels, at which a detailed symbol fits in a body. */
const DETAILED = 7

export function addIdleBody(
  shapes: Shape[],
  position: Point,
  r: number,
  state: Exclude<ActualState, 'running'>,
): void {
  const { x, y } = position
  const line = Math.min(2.5, Math.max(1, r / 6))
  if (state === 'killed') {
    shapes.push(disc(position, r, 'paper', 'alarm', line))
    shapes.push({ shape: 'cross', x, y, size: r * 0.45, ink: 'alarm', width: 1.3 * line, opacity: 1 })
  } else if (state === 'paused') {
    shapes.push(disc(position, r, 'mute', 'soft', line))
    addPauseSymbol(shapes, x, y, r)
  } else if (state === 'left' || state === 'absent') {
    shapes.push(disc(position, r, 'paper', 'soft', 0.7 * line, [2, 4]))
    const addSymbol = state === 'left' ? addLeftSymbol : addJoinSymbol
    addSymbol(shapes, x, y, r)
  } else addLoggedBody(shapes, position, r, state === 'logged')
}

/**
 * Draws a member from imported logs, whose actual state is unknown. It gets an icon of text lines if its own
 * log was loaded, and otherwise a question mark.
 */
function addLoggedBody(shapes: Shape[], position: Point, r: number, hasLog: boolean): void {
  const { x, y } = position
  shapes.push(
    disc(
      position,
      r,
      hasLog ? 'mute' : 'paper',
      hasLog ? 'soft' : 'bodyEdge',
      1.25,
      r < DETAILED ? [] : [2, 3],
    ),
  )
  if (r < DETAILED) return
  if (!hasLog) {
    shapes.push({ ...bodyLabel(position, '?', Math.max(r, 11), 0), ink: 'soft' })
    return
  }
  const points = [0.4, 0.4, 0.1].flatMap((end, row) => {
    const level = y + (row - 1) * r * 0.32
    return [x - r * 0.4, level, x + r * end, level]
  })
  shapes.push({ shape: 'strokes', points, ink: 'soft', width: Math.max(1, r * 0.09), opacity: 1, dash: [] })
}
