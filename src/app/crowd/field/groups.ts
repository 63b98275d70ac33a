/** The parts into which the network of a crowd is divided, as areas of the field. */
import { isAmong } from '../../../core/members.ts'
import type { Span } from '../../../core/span.ts'
import type { Ink, Scene, Shape } from '../../../draw/shape.ts'
import { middleOf, type Places } from './field.ts'

/** By node: in which part it is. Null while the network is whole. Two partitions at once make up to four parts. */
export function groupsOf(spans: readonly Span[], nodes: number): Uint8Array | null {
  const sides = spans.flatMap(({ action, fault }) => {
    const field = fault.fields.find((each) => each.kind === 'members' && each.proper)
    return field ? [String(action[field.name])] : []
  })
  if (sides.length === 0) return null
  const names = new Map<string, number>()
  return Uint8Array.from({ length: nodes }, (_, node) => {
    const name = sides.map((side) => (isAmong(side, node) ? 1 : 0)).join('')
    const group = names.get(name) ?? names.size
    names.set(name, group)
    return group
  })
}

/** What a part is called. */
export function groupName(group: number): string {
  return String.fromCharCode(65 + group)
}

/** About so long are the dashes of an outline, in pixels of the page. */
const DASH = 12
const INKS: readonly Ink[] = ['sideA', 'sideB']
/** Parts that lie among each other like the squares of a chessboard have no outline that anybody could read. */
const MOST_EDGES = 3000

/** By node its part, and whether anything gets from one to another. */
export interface Parts {
  readonly groups: Uint8Array
  readonly isOpen: boolean
}

/** The wall between the parts while nothing gets through: that it falls is all that is seen of a healing at first. */
export function wallShapes({ groups, isOpen }: Parts, places: Places, scale: number): Scene {
  if (isOpen) return []
  const { columns, cell, left, top } = places
  const points: number[] = []
  groups.forEach((group, node) => {
    const [x, y] = [left + (node % columns) * cell, top + Math.floor(node / columns) * cell]
    if (node % columns > 0 && groups[node - 1] !== group) points.push(x, y, x, y + cell)
    if (node >= columns && groups[node - columns] !== group) points.push(x, y, x + cell, y)
  })
  if (points.length > 4 * MOST_EDGES) return []
  const strokes = { shape: 'strokes', points, opacity: 1, dash: [] } as const
  return [
    { ...strokes, ink: 'paper', width: 11 * scale },
    { ...strokes, ink: 'ink', width: 7 * scale },
  ]
}

/** An outline around each part, which is dashed where something gets through, and its name in the middle of it. */
export function groupShapes({ groups, isOpen }: Parts, places: Places, scale: number): Scene {
  const pen: Pen = { inset: 1.5 * scale, dash: isOpen ? Math.ceil((DASH * scale) / places.cell) : null }
  const count = Math.max(...groups) + 1
  return Array.from({ length: count }, (_, group) => {
    const ink = INKS[group] ?? 'ink'
    const points = edgesOf(group, groups, places, pen)
    const strokes = { shape: 'strokes', points, opacity: 1, dash: [] } as const
    const outline: Scene =
      points.length > 4 * MOST_EDGES
        ? []
        : [
            { ...strokes, ink: 'paper', width: 6 * scale },
            { ...strokes, ink, width: 3 * scale },
          ]
    return [...outline, ...nameShapes(group, groups, places, { ink, scale })]
  }).flat()
}

interface Pen {
  /** The outline lies within its part by so much. */
  readonly inset: number
  /** It is drawn along so many squares, and then left out along as many; null draws all of it. */
  readonly dash: number | null
}

/** The sides of its squares behind which another part begins, or nothing. */
function edgesOf(
  group: number,
  groups: Uint8Array,
  { columns, cell, left, top }: Places,
  { inset, dash }: Pen,
): number[] {
  const points: number[] = []
  const isDrawn = (place: number): boolean => dash === null || Math.floor(place / dash) % 2 === 0
  const isOther = (column: number, node: number): boolean =>
    column < 0 || column >= columns || groups[node] !== group
  for (let node = 0; node < groups.length; node++) {
    if (groups[node] !== group) continue
    const column = node % columns
    const row = Math.floor(node / columns)
    const [x1, y1] = [left + column * cell, top + row * cell]
    const [x2, y2] = [x1 + cell, y1 + cell]
    if (isDrawn(row)) {
      if (isOther(column - 1, node - 1)) points.push(x1 + inset, y1, x1 + inset, y2)
      if (isOther(column + 1, node + 1)) points.push(x2 - inset, y1, x2 - inset, y2)
    }
    if (isDrawn(column)) {
      if (isOther(column, node - columns)) points.push(x1, y1 + inset, x2, y1 + inset)
      if (isOther(column, node + columns)) points.push(x1, y2 - inset, x2, y2 - inset)
    }
  }
  return points
}

function nameShapes(
  group: number,
  groups: Uint8Array,
  places: Places,
  { ink, scale }: { readonly ink: Ink; readonly scale: number },
): readonly Shape[] {
  const sum = { x: 0, y: 0, nodes: 0 }
  groups.forEach((each, node) => {
    if (each !== group) return
    const middle = middleOf(node, places)
    sum.x += middle.x
    sum.y += middle.y
    sum.nodes++
  })
  const [x, y] = [sum.x / sum.nodes, sum.y / sum.nodes]
  const size = 22 * scale
  return [
    { shape: 'circle', x, y, r: size, fill: 'paper', ink, width: 3 * scale, dash: [] },
    { shape: 'label', x, y: y + size * 0.36, text: groupName(group), size, weight: 700, ink },
  ]
}
