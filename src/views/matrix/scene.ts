/**
 * Draws the matrix pair by pair. A cell is an observer's entry for a member or, in a heat map, its belief and age.
 * The margins show the actual state.
 */

import { isDown, markedMember } from '../../model/cluster.ts'
import { LIVE } from '../../sim/core/members/belief.ts'
import { centreOf } from '../../ui/draw/geometry.ts'
import { filledRect, line, outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { addLeftSymbol } from '../graph/node-symbols.ts'
import { pairAt, positionOf } from './axes.ts'
import { cellStyle, EMPTY_CELL, isTinyCell, SELF_CELL } from './cell-style.ts'
import { entryShapes } from './entries.ts'
import {
  boxOf,
  type CellPosition,
  cellsIn,
  type Grid,
  grown,
  isInGrid,
  rowBox,
  TEXT_LINE,
} from './geometry.ts'
import { focusOf, litRows, type MatrixInput } from './input.ts'
import { marginShapes, uprightNames } from './margins.ts'
import type { MatrixPicture } from './picture.ts'
import { stepArrows, stepOutlines } from './step.ts'

export function pairPicture(input: MatrixInput): MatrixPicture {
  const { layout } = input
  const { grid, lens } = layout
  const isHeatMap = grid.entryScale === null
  const marks = [
    ...(isHeatMap ? [...followedCells(input), ...leftSymbols(input), ...focusOutline(input)] : []),
    ...gridShapes(input, grid),
    ...sideBorders(input),
    ...rowOutline(input),
    ...stepArrows(input),
    ...activeOutline(input),
    ...(lens ? lensShapes(input, lens) : []),
  ]
  return {
    ...layout,
    cells: isHeatMap ? [{ grid, styleAt: cellStyles(input) }] : [],
    marks,
    uprightNames: uprightNames(input),
  }
}

/** What the matrix and its lens both have. */
function gridShapes(input: MatrixInput, grid: Grid): Scene {
  return [
    ...entryShapes(input, grid),
    ...differences(input, grid),
    ...dimOtherRows(input, grid),
    ...marginShapes(input, grid),
    ...stepOutlines(input, grid),
    ...cellOutline(grid, selectedCell(input), 3),
  ]
}

export function cellStyles({ cluster, pairs, axes }: Pick<MatrixInput, 'cluster' | 'pairs' | 'axes'>) {
  const isBlank = axes.rows.map((observer) => isDown(cluster, observer))
  return (row: number, column: number): number => {
    const observer = axes.rows[row] as number
    const member = axes.columns[column] as number
    if (observer === member) return SELF_CELL
    const belief = cluster.belief(observer, member)
    if (isBlank[row] || pairs.hidden.has(belief)) return EMPTY_CELL
    const age = belief === LIVE ? (pairs.entries?.age(observer, member) ?? 0) : 0
    const isWrong = cluster.checkVerdict(observer, member, belief) !== null
    return cellStyle(belief, age, isWrong)
  }
}

/** The cell that the user selected, or that the event at the cursor is about. */
function selectedCell({ cluster: { event }, pairs, axes }: MatrixInput): CellPosition | null {
  if (!event || event.subject === null) return positionOf(axes, pairs.entries?.selected)
  return positionOf(axes, { observer: event.observer, subject: event.subject })
}

/** Dims the lists that take no part. The followed update's column stays bright, to show how far it has got. */
function dimOtherRows(input: MatrixInput, grid: Grid): Scene {
  const { cluster, axes } = input
  const lit = litRows(input)
  if (!lit) return []
  const start = grid.first.column
  const end = start + grid.columns
  const followed = axes.columns.indexOf(cluster.spread?.origin ?? -1)
  const gap = followed >= start && followed < end ? followed : end
  return axes.rows.flatMap((node, row) => {
    if (lit.includes(node) || isDown(cluster, node) || !isInGrid(grid, { row, column: start })) return []
    const left = boxOf(grid, { row, column: start }, 1, gap - start)
    const right = boxOf(grid, { row, column: gap + 1 }, 1, end - gap - 1)
    return [left, right].filter(({ width }) => width > 0).map((box) => filledRect(box, 'paper', 0.62))
  })
}

function sideBorders({ axes, layout: { grid } }: MatrixInput): Scene {
  const { width, height } = boxOf(grid, grid.first, grid.rows, grid.columns)
  return axes.borders.flatMap((border) => {
    const { x, y } = boxOf(grid, { row: border, column: border })
    const across = line(grid.x, y, grid.x + width, y, 'soft', 1.5)
    return border < grid.columns ? [across, line(x, grid.y, x, grid.y + height, 'soft', 1.5)] : [across]
  })
}

/** Fills the cell of each observer that has the followed update, and puts a dot in it. */
function followedCells({ cluster, axes, layout: { grid } }: MatrixInput): Scene {
  const { spread } = cluster
  if (!spread) return []
  const column = axes.columns.indexOf(spread.origin)
  return axes.rows.flatMap((observer, row) => {
    if (!spread.has(observer) || isDown(cluster, observer)) return []
    const box = boxOf(grid, { row, column })
    return [filledRect(box, 'follow'), disc(centreOf(box), 0.2 * box.width, 'paper', null, 0)]
  })
}

/** A small square in the corner of each cell that differs in the other run. */
function differences({ pairs, axes }: MatrixInput, grid: Grid): Scene {
  const differs = pairs.entries?.differs
  if (!differs) return []
  const size = grid.entryScale === null ? Math.max(2, grid.cell.width * 0.36) : 7 * grid.entryScale
  return cellsIn(grid)
    .filter((position) => differs(pairAt(axes, position)))
    .map((position): Shape => {
      const { x, y, width } = boxOf(grid, position)
      const corner = { x: x + width - size, y, width: size, height: size }
      return { ...outlinedRect(corner, 'paper', width >= 12 ? 1 : 0), fill: 'follow' }
    })
}

/** An arrow in each cell whose member left, rather than was removed. */
function leftSymbols({ cluster: { holdsLeft }, axes, layout: { grid } }: MatrixInput): Scene {
  if (!holdsLeft) return []
  const shapes: Shape[] = []
  for (const position of cellsIn(grid)) {
    const { observer, subject } = pairAt(axes, position)
    if (observer === subject || !holdsLeft(observer, subject)) continue
    const box = boxOf(grid, position)
    const { x, y } = centreOf(box)
    shapes.push(filledRect(grown(box, -0.16 * box.width), 'paper'))
    addLeftSymbol(shapes, x, y, grid.cell.width * 0.6)
  }
  return shapes
}

/** An outline must not hide a thin row or column. */
function outlineGap({ cell }: Grid): number {
  return isTinyCell(cell.height) ? 1.5 : 0
}

function focusOutline({ cluster, axes, layout: { grid } }: MatrixInput): Scene {
  const top = { ...grid.first, column: axes.columns.indexOf(focusOf(cluster) ?? -1) }
  if (!isInGrid(grid, top)) return []
  return [outlinedRect(grown(boxOf(grid, top, grid.rows), outlineGap(grid)), 'soft', 1.5)]
}

/** Outlines the list of the node as which the cluster is viewed, or else of the marked one. A step has its own outlines. */
function rowOutline({ cluster, pairs, axes, layout: { grid } }: MatrixInput): Scene {
  const row = axes.rows.indexOf(pairs.entries?.observer ?? markedMember(cluster) ?? -1)
  if (cluster.step || !isInGrid(grid, { ...grid.first, row })) return []
  return [outlinedRect(grown(rowBox(grid, row), outlineGap(grid)), 'ink', 1)]
}

function cellOutline(grid: Grid, position: CellPosition | null, width: number): Scene {
  return position && isInGrid(grid, position) ? [outlinedRect(boxOf(grid, position), 'ink', width)] : []
}

function activeOutline({ active, isFocused, layout: { grid } }: MatrixInput): Scene {
  if (!active || !isInGrid(grid, active)) return []
  const box = grown(boxOf(grid, active), outlineGap(grid))
  return [isFocused ? outlinedRect(grown(box, 2), 'ink', 3) : outlinedRect(box, 'ink', 1.5)]
}

/** The lens on a backing, since it may cover the matrix, and a frame around the cells that it magnifies. */
function lensShapes(input: MatrixInput, lens: Grid): Scene {
  const { grid, margin } = input.layout
  const box = boxOf(lens, lens.first, lens.rows, lens.columns)
  const head = TEXT_LINE * (lens.entryScale ?? 1)
  const backing = { x: box.x - margin, y: box.y - head, width: box.width + margin, height: box.height + head }
  return [
    outlinedRect(boxOf(grid, lens.first, lens.rows, lens.columns), 'ink', 1.5),
    { ...outlinedRect(grown(backing, 2), 'ink', 1.5), fill: 'paper' },
    ...gridShapes(input, lens),
    ...cellOutline(lens, input.active, 2),
  ]
}
