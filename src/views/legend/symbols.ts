/** The legend's symbols, drawn with the graph's own shapes. */

import { BELIEF_LOOKS, paleLookOf } from '../../model/belief-look.ts'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import { createPen, type Pen } from '../../ui/draw/pen.ts'
import type { Ink, Scene, Shape } from '../../ui/draw/shape.ts'
import { drawBeliefLabel } from '../beliefs/label.ts'
import { type Arrow, arrowShapes } from '../graph/arrows.ts'
import { sampleBubble } from '../graph/bubble-shapes.ts'
import {
  addClockSymbol,
  addJoinSymbol,
  addLeftSymbol,
  addPauseSymbol,
  addSlowSymbol,
} from '../graph/node-symbols.ts'

/** Draws a sign around a point. At scale 1 it fits a square of SYMBOL_SIZE. */
export type LegendSymbol = (centre: Point, scale: number) => Scene

export const SYMBOL_SIZE = 16

const all =
  (...signs: LegendSymbol[]): LegendSymbol =>
  (centre, scale) =>
    signs.flatMap((sign) => sign(centre, scale))

export const drawn =
  (draw: (pen: Pen) => void): LegendSymbol =>
  (centre, scale) => {
    const shapes: Shape[] = []
    draw(createPen(shapes, centre, scale))
    return shapes
  }

const ofNode =
  (add: typeof addPauseSymbol, r: number): LegendSymbol =>
  ({ x, y }, scale) => {
    const shapes: Shape[] = []
    add(shapes, x, y, r * scale)
    return shapes
  }

const circle =
  (r: number, fill: Ink | null, ink: Ink, width: number, dash: readonly number[] = []): LegendSymbol =>
  (centre, scale) => [{ shape: 'circle', ...centre, r: r * scale, fill, ink, width: width * scale, dash }]

const cross =
  (size: number, ink: Ink): LegendSymbol =>
  (centre, scale) => [{ shape: 'cross', ...centre, size: size * scale, ink, width: 2 * scale, opacity: 1 }]

const arc =
  (from: number, to: number, ink: Ink): LegendSymbol =>
  (centre, scale) => [{ shape: 'arc', ...centre, r: 6 * scale, from, to, ink, width: 3 * scale, dash: [] }]

const link = (ink: Ink, dash: readonly number[] = []): LegendSymbol =>
  drawn((pen) => pen.strokes([-8, 4, 8, -4], ink, 1.75, dash))

export const toldSymbol = (ink: Ink, width = 1.5, head = 6): LegendSymbol =>
  drawn((pen) => {
    pen.strokes([-8, 0, 3, 0], ink, width)
    pen.triangle({ x: 8 - 0.55 * head, y: 0 }, { x: 1, y: 0 }, head, ink)
  })

const { alive, suspicion, verdict } = BELIEF_LOOKS

export const LEGEND_SYMBOLS = {
  body: circle(6.5, 'body', 'bodyEdge', 1.5),
  ring: all(arc(0, 0.7, alive.fill), arc(0.72, 0.98, verdict.fill)),
  arc: arc(0, 0.6, alive.fill),
  charted: circle(6, null, 'live', 2.5),
  killed: cross(4.5, 'alarm'),
  link: link('bodyEdge'),
  weakLink: link(alive.fill),
  snappedLink: drawn((pen) => pen.strokes([-8, 4, -3, 1.5, 3, -1.5, 8, -4], verdict.fill, 1.25)),
  call: drawn((pen) => {
    pen.strokes([-8, 0, 4, 0], 'ink', 1.25)
    pen.triangle({ x: 4.5, y: 0 }, { x: 1, y: 0 }, 6, 'ink')
  }),
  seedRetry: drawn((pen) => {
    pen.strokes([-8, 0, 4, 0], 'soft', 1.25, [1.25, 3])
    pen.triangle({ x: 4.5, y: 0 }, { x: 1, y: 0 }, 6, 'soft')
  }),
  refused: drawn((pen) => {
    pen.text('12', 0, 0, { size: 11, anchor: 'middle', ink: 'soft' })
    pen.strokes([-8, 0, 8, 0], 'soft', 1.25)
  }),
  arrow: all(
    link('soft'),
    drawn((pen) => pen.triangle({ x: 5, y: -2.5 }, { x: 0.89, y: -0.45 }, 8, 'soft')),
  ),
  deadLink: link('alarm', [4, 3]),
  toldNow: toldSymbol('follow', 3.5, 9),
  told: toldSymbol('follow', 1, 5),
  reply: drawn((pen) => {
    pen.strokes([-8, 0, 1, 0], 'follow', 1.75, [3, 2])
    pen.strokes([1, -3.5, 8, 0, 8, 0, 1, 3.5, 1, 3.5, 1, -3.5], 'follow', 1)
  }),
  number: all(
    circle(7, 'ink', 'ink', 1),
    drawn((pen) => pen.text('1', 0, 0, { size: 11, bold: true, anchor: 'middle', ink: 'paper' })),
  ),
  wasted: link('soft', [1.5, 3]),
  rounds: all(
    circle(7, 'paper', 'follow', 1.25),
    drawn((pen) => pen.text('2', 0, 0, { size: 11, bold: true, anchor: 'middle' })),
  ),
  bar: drawn((pen) => {
    pen.rect({ x: -8, y: -3, width: 16, height: 6 }, { fill: 'mute', radius: 3 })
    pen.rect({ x: -8, y: -3, width: 10, height: 6 }, { fill: alive.fill, radius: 3 })
  }),
  changed: drawn((pen) =>
    pen.rect({ x: -7.5, y: -5.5, width: 15, height: 11 }, { fill: 'changed', ink: 'bodyEdge', radius: 3 }),
  ),
  newRow: drawn((pen) => pen.triangle({ x: 0, y: 0 }, { x: 0, y: -1 }, 8, 'ink')),
  lowerRow: drawn((pen) => pen.triangle({ x: 0, y: 0 }, { x: 0, y: 1 }, 8, 'ink')),
  stream: drawn((pen) => pen.strokes([-8, -2, 8, -2, -8, 2, 8, 2], 'soft', 1.5)),
  wall: drawn((pen) => pen.strokes([0, -8, 0, 8], 'alarm', 3)),
} satisfies Record<string, LegendSymbol>

export const STATE_SYMBOLS = {
  frozen: ofNode(addPauseSymbol, 11),
  slow: ofNode(addSlowSymbol, 7),
  clock: ofNode(addClockSymbol, 6.5),
  left: ofNode(addLeftSymbol, 13),
  absent: ofNode(addJoinSymbol, 13),
  cut: drawn((pen) => {
    pen.strokes([-8, 0, -3, 0, 3, 0, 8, 0], 'soft', 1.5)
    pen.strokes([-3, -5, -3, 5, 3, -5, 3, 5], 'alarm', 2)
  }),
  lost: all(
    drawn((pen) => pen.strokes([-8, 0, 0, 0], 'alarm', 1)),
    cross(3, 'alarm'),
  ),
} satisfies Record<string, LegendSymbol>

const RINGS: Readonly<Record<number, LegendSymbol>> = {
  [LIVE]: circle(6.5, null, alive.fill, 1.5),
  [STALE]: circle(6.5, null, verdict.fill, 2.6),
  [SUSPECT]: circle(6.5, null, suspicion.fill, 2.6, [1.2, 1.2]),
  [DEAD]: circle(6.5, null, verdict.fill, 2.6),
  [REMOVED]: all(circle(7.4, null, verdict.fill, 0.9), circle(5.4, null, verdict.fill, 0.9)),
  [UNKNOWN]: circle(6.5, null, 'bodyEdge', 1.5, [1.5, 2.5]),
}

/** A belief as a label. */
export function labelSymbol(belief: number, isWrong = false): LegendSymbol {
  const box = { x: -8, y: -5.5, width: 16, height: 11 }
  return drawn((pen) =>
    drawBeliefLabel(pen, box, { belief, texts: [], wrongTexts: isWrong ? [''] : undefined, left: 0.6 }, 0),
  )
}

/** A belief as a node's card or bubble, with a stroke for its letters. */
export function cardSymbol(belief: number): LegendSymbol {
  const { fill, opacity, outline, text } = paleLookOf(belief)
  return drawn((pen) => {
    pen.rect({ x: -7.5, y: -5.5, width: 15, height: 11 }, { fill, opacity, ink: outline, radius: 3 })
    pen.strokes([-4, 0, 4, 0], text, 2)
  })
}

/** A belief as a bubble with a sign. */
export function signSymbol(belief: number): LegendSymbol {
  return (centre, scale) => sampleBubble(belief, centre, scale)
}

/** A belief as a ring around a node. */
export function ringSymbol(belief: number): LegendSymbol {
  return all(circle(3.2, 'body', 'bodyEdge', 1), RINGS[belief] as LegendSymbol)
}

export function arrowSymbol(arrow: Arrow, ink: Ink): LegendSymbol {
  return (centre, scale) => arrowShapes(arrow, centre, { x: 1, y: 0 }, 6 * scale, ink)
}
