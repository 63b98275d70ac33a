/** The names of the few nodes of a field that one has to find. */
import type { Scene } from '../../../draw/shape.ts'
import { emsOf } from '../../../draw/text-width.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { middleOf, type Places, ringRadius } from './field.ts'

/** How high the letters are, in pixels of the page. */
const LETTERS = 13

/** How a name is written. */
export interface Letters {
  /** Device pixels for each of the page's. */
  readonly scale: number
  /** How much larger than usual the page's letters are. */
  readonly textScale: number
}

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** A node's name beside its ring, on the side where there is room; that of one that is down has a cross before it. */
export function tagShapes(node: number, isDown: boolean, places: Places, letters: Letters): Scene {
  return writtenIn(boxOf(node, isDown, places, letters), node, isDown, letters)
}

/** Dashed rings around those that noticed first, and then their names, so that no ring hides one. */
export function firstShapes(nodes: readonly number[], places: Places, letters: Letters): Scene {
  const { scale } = letters
  const rings = nodes.flatMap((node): Scene => {
    const round = { shape: 'circle', r: ringRadius(places, scale * letters.textScale), fill: null } as const
    const ring = { ...round, ...middleOf(node, places) }
    return [
      { ...ring, ink: 'paper', width: 6 * scale, dash: [] },
      { ...ring, ink: 'ink', width: 2.5 * scale, dash: [5 * scale, 4 * scale] },
    ]
  })
  const boxes = apart(nodes.map((node) => boxOf(node, false, places, letters)))
  return [...rings, ...boxes.flatMap((box, i) => writtenIn(box, nodes[i] as number, false, letters))]
}

const sizeOf = ({ scale, textScale }: Letters): number => LETTERS * scale * textScale

function boxOf(node: number, isDown: boolean, places: Places, letters: Letters): Box {
  const { x, y } = middleOf(node, places)
  const size = sizeOf(letters)
  const width = (emsOf(nodeName(node)) + (isDown ? 2 : 0.8)) * size
  const height = 1.5 * size
  const away = ringRadius(places, letters.scale * letters.textScale) + 3 * letters.scale
  const isRight = x > places.left + (places.columns * places.cell) / 2
  return { x: isRight ? x - away - width : x + away, y: y - height / 2, width, height }
}

/** The same from top to bottom, each moved down as far as it would lie on one before it. */
function apart(boxes: readonly Box[]): readonly Box[] {
  const placed: Box[] = []
  for (const box of boxes) {
    const below = placed.filter(
      ({ x, y, width, height }) => x < box.x + box.width && box.x < x + width && box.y < y + height,
    )
    placed.push({ ...box, y: Math.max(box.y, ...below.map(({ y, height }) => y + height)) })
  }
  return placed
}

function writtenIn(box: Box, node: number, isDown: boolean, letters: Letters): Scene {
  const size = sizeOf(letters)
  const y = box.y + box.height / 2
  const before = isDown ? 1.2 * size : 0
  const letter = { shape: 'label', weight: 700, ink: 'ink' } as const
  const cross = { shape: 'cross', x: box.x + 0.85 * size, y, size: 0.35 * size, opacity: 1 } as const
  return [
    { shape: 'rect', ...box, fill: 'paper', opacity: 1, ink: 'ink', line: 1.5 * letters.scale },
    ...(isDown ? [{ ...cross, ink: 'ink', width: 0.16 * size } as const] : []),
    { ...letter, x: box.x + (box.width + before) / 2, y: y + 0.36 * size, text: nodeName(node), size },
  ]
}
