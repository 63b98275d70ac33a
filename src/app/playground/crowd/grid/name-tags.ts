/** Draws name tags for the few nodes that the user has to find in the grid. */

import { nodeName } from '../../../../locales/node-name.ts'
import type { Scene } from '../../../../ui/draw/shape.ts'
import { widthInEms } from '../../../../ui/draw/text-width.ts'
import { type GridLayout, ringRadius, squareCentre } from './grid.ts'

/** The font size in CSS pixels. */
const FONT_SIZE = 13

export interface TagScale {
  /** Device pixels per CSS pixel. */
  readonly scale: number
  /** The theme's text size factor. */
  readonly textScale: number
}

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Draws a node's name next to its ring, on the side with room, after a cross if the node is down. */
export function tagShapes(node: number, isDown: boolean, layout: GridLayout, tagScale: TagScale): Scene {
  return labelShapes(boxOf(node, isDown, layout, tagScale), node, isDown, tagScale)
}

/** Draws dashed rings around the first detectors. Their names come last, so that no ring covers one. */
export function firstDetectorShapes(nodes: readonly number[], layout: GridLayout, tagScale: TagScale): Scene {
  const { scale } = tagScale
  const rings = nodes.flatMap((node): Scene => {
    const round = { shape: 'circle', r: ringRadius(layout, scale * tagScale.textScale), fill: null } as const
    const ring = { ...round, ...squareCentre(node, layout) }
    return [
      { ...ring, ink: 'paper', width: 6 * scale, dash: [] },
      { ...ring, ink: 'ink', width: 2.5 * scale, dash: [5 * scale, 4 * scale] },
    ]
  })
  const boxes = withoutOverlap(nodes.map((node) => boxOf(node, false, layout, tagScale)))
  return [...rings, ...boxes.flatMap((box, i) => labelShapes(box, nodes[i] as number, false, tagScale))]
}

const sizeOf = ({ scale, textScale }: TagScale): number => FONT_SIZE * scale * textScale

function boxOf(node: number, isDown: boolean, layout: GridLayout, tagScale: TagScale): Box {
  const { x, y } = squareCentre(node, layout)
  const size = sizeOf(tagScale)
  const width = (widthInEms(nodeName(node)) + (isDown ? 2 : 0.8)) * size
  const height = 1.5 * size
  const away = ringRadius(layout, tagScale.scale * tagScale.textScale) + 3 * tagScale.scale
  const isRight = x > layout.left + (layout.columns * layout.cell) / 2
  return { x: isRight ? x - away - width : x + away, y: y - height / 2, width, height }
}

/** Moves each box down until it clears the boxes before it. */
function withoutOverlap(boxes: readonly Box[]): readonly Box[] {
  const placed: Box[] = []
  for (const box of boxes) {
    const below = placed.filter(
      ({ x, y, width, height }) => x < box.x + box.width && box.x < x + width && box.y < y + height,
    )
    placed.push({ ...box, y: Math.max(box.y, ...below.map(({ y, height }) => y + height)) })
  }
  return placed
}

function labelShapes(box: Box, node: number, isDown: boolean, tagScale: TagScale): Scene {
  const size = sizeOf(tagScale)
  const y = box.y + box.height / 2
  const before = isDown ? 1.2 * size : 0
  const letter = { shape: 'label', weight: 700, ink: 'ink' } as const
  const cross = { shape: 'cross', x: box.x + 0.85 * size, y, size: 0.35 * size, opacity: 1 } as const
  return [
    { shape: 'rect', ...box, fill: 'paper', opacity: 1, ink: 'ink', line: 1.5 * tagScale.scale },
    ...(isDown ? [{ ...cross, ink: 'ink', width: 0.16 * size } as const] : []),
    { ...letter, x: box.x + (box.width + before) / 2, y: y + 0.36 * size, text: nodeName(node), size },
  ]
}
