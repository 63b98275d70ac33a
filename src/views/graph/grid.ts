/**
 * Where the nodes come to rest: on a staggered grid that fills the area, with a gap between the sides of a partition.
 * Each node stays within a cell of its own, so that nodes at rest cannot overlap.
 */
import type { Point } from '../../draw/point.ts'
import type { Size } from '../../draw/size.ts'

export interface Grid {
  /** The largest factor by which the box can be scaled and still fit a cell. */
  readonly fit: number
  /** The nodes' homes, side after side, for the box at a scale no greater than `fit`. */
  homes(scale: number): Point[]
}

/** The gap between two sides, in cells. */
const SIDE_GAP = 0.6
/** Shares of a cell's spare room, which add up to less than a half. */
const OUTWARD = 0.38
const STAGGER = 0.24
const JITTER = 0.2

/** The roomiest grid for sides of these sizes. They stand next to each other along the longer edge. */
export function gridFor(sides: readonly number[], area: Size, box: Size): Grid {
  if (sides.length > 1 && area.height > area.width) {
    const turned = gridFor(sides, transposed(area), transposed(box))
    return { fit: turned.fit, homes: (scale) => turned.homes(scale).map(({ x, y }) => ({ x: y, y: x })) }
  }
  const cellFor = (rows: number): Size => {
    const columns = sides.reduce((sum, count) => sum + Math.ceil(count / rows), SIDE_GAP * (sides.length - 1))
    return { width: area.width / columns, height: area.height / rows }
  }
  const fitOf = ({ width, height }: Size): number => Math.min(width / box.width, height / box.height)
  let rows = 1
  for (let tried = 2; tried <= Math.max(...sides); tried++)
    if (fitOf(cellFor(tried)) > fitOf(cellFor(rows))) rows = tried
  const cell = cellFor(rows)

  const homes = (scale: number): Point[] => {
    const spare = { width: cell.width - box.width * scale, height: cell.height - box.height * scale }
    let left = 0
    return sides.flatMap((count) => {
      const columns = Math.ceil(count / rows)
      const centre = { x: left + (columns * cell.width) / 2, y: area.height / 2 }
      left += (columns + SIDE_GAP) * cell.width
      return block(count, Math.min(rows, count), cell, spare).map(({ x, y }) => ({
        x: centre.x + x,
        y: centre.y + y,
      }))
    })
  }
  return { fit: fitOf(cell), homes }
}

/** The homes of one side, around (0, 0). */
function block(count: number, rows: number, cell: Size, spare: Size): Point[] {
  const points: Point[] = []
  for (let row = 0; row < rows; row++) {
    const length = Math.ceil((count * (row + 1)) / rows) - Math.ceil((count * row) / rows)
    for (let column = 0; column < length; column++) {
      const [across, down] = [column - (length - 1) / 2, row - (rows - 1) / 2]
      const offset = rows > 2 ? scatter(points.length, row) : outward(across, length, down)
      points.push({
        x: across * cell.width + offset.x * spare.width,
        y: down * cell.height + offset.y * spare.height,
      })
    }
  }
  return points
}

/** One or two rows move to the edges, which leaves the middle to the messages. */
function outward(across: number, length: number, down: number): Point {
  return { x: length > 1 ? (OUTWARD * 2 * across) / (length - 1) : 0, y: OUTWARD * Math.sign(down) }
}

/**
 * On an exact grid, many links would run through other nodes. The jitter is the R2 sequence (Roberts 2018), so the
 * picture is the same every time.
 */
function scatter(index: number, row: number): Point {
  const jitter = (step: number): number => JITTER * (2 * ((0.5 + index * step) % 1) - 1)
  return {
    x: (row % 2 === 0 ? -STAGGER : STAGGER) + jitter(0.7548776662466927),
    y: jitter(0.5698402909980532),
  }
}

function transposed({ width, height }: Size): Size {
  return { width: height, height: width }
}
