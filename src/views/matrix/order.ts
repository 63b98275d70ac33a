/** Sorts the matrix's rows and columns. */
import { ABSENT } from '../../core/belief.ts'
import type { Frame } from '../../trace/frame.ts'
import { NO_SIDE } from '../../trace/questions/sides.ts'

export const SORTS = ['id', 'age', 'side'] as const

export type MatrixSort = (typeof SORTS)[number]

/** Ages are bucketed, so that small changes do not reorder the matrix. */
const BANDS = 4

/**
 * Returns the nodes in display order. `sides` gives each node's partition side, and `ageOf` a pair's age as a
 * fraction of the timeout.
 */
export function sortNodes(
  frame: Frame,
  sort: MatrixSort,
  sides: Int32Array,
  ageOf: (pair: number) => number,
): Int32Array<ArrayBuffer> {
  const ids = Int32Array.from({ length: frame.nodes }, (_, node) => node)
  if (sort === 'id') return ids
  const keys = sort === 'side' ? sideKeys(sides) : ageKeys(frame, ageOf)
  return ids.sort((a, b) => (keys[a] as number) - (keys[b] as number) || a - b)
}

/** Returns the positions in `order` at which a new side starts. Nodes that are down form a side too. */
export function sideBorders(sides: Int32Array, order: Int32Array): readonly number[] {
  const keys = sideKeys(sides)
  const borders: number[] = []
  for (let at = 1; at < order.length; at++)
    if (keys[order[at] as number] !== keys[order[at - 1] as number]) borders.push(at)
  return borders
}

/** Nodes that are down sort last. */
function sideKeys(sides: Int32Array): Int32Array {
  return sides.map((side) => (side === NO_SIDE ? sides.length : side))
}

/** The bucketed mean age of the stamps that others hold for each node. A missing stamp counts as oldest. */
function ageKeys({ nodes, up, stamps }: Frame, ageOf: (pair: number) => number): Int32Array {
  return Int32Array.from({ length: nodes }, (_, subject) => {
    let sum = 0
    let observers = 0
    for (let observer = 0; observer < nodes; observer++) {
      const pair = observer * nodes + subject
      if (observer === subject || up[observer] !== 1) continue
      observers++
      sum += stamps[pair] === ABSENT ? 2 : Math.min(Math.max(ageOf(pair), 0), 2)
    }
    return observers === 0 ? 0 : Math.floor((BANDS * sum) / observers)
  })
}
