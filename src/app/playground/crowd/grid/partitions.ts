/** Draws a large cluster's partitions as areas of the grid. */

import type { ActiveFault } from '../../../../sim/core/active-fault.ts'
import { inMemberSet } from '../../../../sim/core/member-set.ts'
import type { Ink, Scene, Shape } from '../../../../ui/draw/shape.ts'
import { type GridLayout, squareCentre } from './grid.ts'

/**
 * Returns each node's group, or null if there is no partition. Two partitions at once give up to four groups.
 */
export function partitionGroupsOf(activeFaults: readonly ActiveFault[], nodes: number): Uint8Array | null {
  const sides = activeFaults.flatMap(({ action, fault }) => {
    const field = fault.fields.find((each) => each.kind === 'members' && each.proper)
    return field ? [String(action[field.name])] : []
  })
  if (sides.length === 0) return null
  const names = new Map<string, number>()
  return Uint8Array.from({ length: nodes }, (_, node) => {
    const name = sides.map((side) => (inMemberSet(side, node) ? 1 : 0)).join('')
    const group = names.get(name) ?? names.size
    names.set(name, group)
    return group
  })
}

/** Returns a group's letter. */
export function groupName(group: number): string {
  return String.fromCharCode(65 + group)
}

/** The approximate dash length of an outline, in CSS pixels. */
const DASH = 12
const INKS: readonly Ink[] = ['ink', 'soft']
/** Groups that interleave like a chessboard have no readable outline. */
const MAX_EDGES = 3000

/** Each node's group, and whether messages get from one group to another. */
export interface PartitionGroups {
  readonly groups: Uint8Array
  readonly isOpen: boolean
}

/**
 * Draws the wall between groups while nothing gets through. Its disappearance is the first visible sign of a
 * heal.
 */
export function wallShapes({ groups, isOpen }: PartitionGroups, layout: GridLayout, scale: number): Scene {
  if (isOpen) return []
  const { columns, cell, left, top } = layout
  const points: number[] = []
  groups.forEach((group, node) => {
    const [x, y] = [left + (node % columns) * cell, top + Math.floor(node / columns) * cell]
    if (node % columns > 0 && groups[node - 1] !== group) points.push(x, y, x, y + cell)
    if (node >= columns && groups[node - columns] !== group) points.push(x, y, x + cell, y)
  })
  if (points.length > 4 * MAX_EDGES) return []
  const strokes = { shape: 'strokes', points, opacity: 1, dash: [] } as const
  return [
    { ...strokes, ink: 'paper', width: 11 * scale },
    { ...strokes, ink: 'ink', width: 7 * scale },
  ]
}

/** Draws each group's outline, dashed if messages get through, and its letter in the centre. */
export function groupShapes({ groups, isOpen }: PartitionGroups, layout: GridLayout, scale: number): Scene {
  const pen: Pen = { inset: 1.5 * scale, dash: isOpen ? Math.ceil((DASH * scale) / layout.cell) : null }
  const count = Math.max(...groups) + 1
  return Array.from({ length: count }, (_, group) => {
    const ink = INKS[group] ?? 'ink'
    const points = edgesOf(group, groups, layout, pen)
    const strokes = { shape: 'strokes', points, opacity: 1, dash: [] } as const
    const outline: Scene =
      points.length > 4 * MAX_EDGES
        ? []
        : [
            { ...strokes, ink: 'paper', width: 6 * scale },
            { ...strokes, ink, width: 3 * scale },
          ]
    return [...outline, ...nameShapes(group, groups, layout, { ink, scale })]
  }).flat()
}

interface Pen {
  /** How far the outline lies inside its group. */
  readonly inset: number
  /** The length of a dash and of a gap, in squares; null draws a solid line. */
  readonly dash: number | null
}

/** Returns the edges of a group's squares that border another group or the outside. */
function edgesOf(
  group: number,
  groups: Uint8Array,
  { columns, cell, left, top }: GridLayout,
  { inset, dash }: Pen,
): number[] {
  const points: number[] = []
  const isDrawn = (index: number): boolean => dash === null || Math.floor(index / dash) % 2 === 0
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
  layout: GridLayout,
  { ink, scale }: { readonly ink: Ink; readonly scale: number },
): readonly Shape[] {
  const sum = { x: 0, y: 0, nodes: 0 }
  groups.forEach((each, node) => {
    if (each !== group) return
    const middle = squareCentre(node, layout)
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
