/** Packs scheduled actions into rows below the timeline, and groups those that do not fit. */

/** An item to place, in pixels along the timeline. */
export interface LaneItem {
  readonly key: number
  readonly x: number
  /** 0 for an instantaneous action. */
  readonly width: number
  /** The label's width. */
  readonly label: number
}

interface LaneConstraints {
  readonly width: number
  /** The maximum number of rows. */
  readonly rows: number
  /** The minimum width of a bar that can be grabbed. */
  readonly minWidth: number
}

export interface PlacedBar {
  readonly key: number
  readonly row: number
  /** The bar's start and width, widened to the minimum. */
  readonly x: number
  readonly width: number
  /** The width available to the label, inside and after the bar. */
  readonly labelWidth: number
}

/** Overlapping items that share one button. */
export interface PlacedGroup {
  readonly keys: readonly number[]
  readonly row: number
  readonly x: number
  readonly width: number
  /** The width available to a label after the button. */
  readonly labelWidth: number
}

type Group = Omit<PlacedGroup, 'labelWidth'>

interface LaneLayout {
  readonly bars: readonly PlacedBar[]
  readonly groups: readonly PlacedGroup[]
  readonly rows: number
}

const GAP_PX = 4

interface Box {
  readonly key: number
  readonly from: number
  readonly to: number
  readonly label: number
  readonly isPoint: boolean
}

/** Places items in time order, each in the first row with room for it and its label. */
export function layoutLanes(items: readonly LaneItem[], constraints: LaneConstraints): LaneLayout {
  const boxes = items.map((item) => boxOf(item, constraints)).sort((a, b) => a.from - b.from || b.to - a.to)
  const whole = fill(boxes, constraints.rows, constraints.width)
  if (whole.left.length === 0) return withLabelWidths(whole.rows, [], constraints.width)
  // Reserve the last row for the overflow.
  const part = fill(boxes, constraints.rows - 1, constraints.width)
  // Actions of one instant stay together, or the one that fits would seem to stand for them all.
  const instants = new Set(part.left.flatMap(({ from, isPoint }) => (isPoint ? from : [])))
  const placed = part.rows.map((row) => row.filter(({ from, isPoint }) => !(isPoint && instants.has(from))))
  const fitting = new Set(placed.flat())
  const [singles, groups] = groupOverlapping(
    boxes.filter((box) => !fitting.has(box)),
    constraints.rows - 1,
  )
  return withLabelWidths([...placed, singles], groups, constraints.width)
}

/** Returns an item's extent, widened to the minimum and kept within the timeline. */
function boxOf({ key, x, width, label }: LaneItem, constraints: LaneConstraints): Box {
  const isPoint = width === 0
  const wide = Math.max(width, constraints.minWidth)
  const from = isPoint ? x - wide / 2 : x
  const inside = Math.min(from, constraints.width + constraints.minWidth / 2 - wide)
  return { key, from: inside, to: inside + wide, label, isPoint }
}

/**
 * Fills `count` rows; `left` holds the items that did not fit. Space for labels is dropped before any item
 * is.
 */
function fill(boxes: readonly Box[], count: number, width: number): Filled {
  const labelled = fillRows(boxes, count, ({ from, to, label, isPoint }) => {
    const end = isPoint ? to + label : Math.max(to, from + label)
    return end <= width ? end : to
  })
  return labelled.left.length === 0 ? labelled : fillRows(boxes, count, ({ to }) => to)
}

interface Filled {
  readonly rows: Box[][]
  readonly left: Box[]
}

function fillRows(boxes: readonly Box[], count: number, endOf: (box: Box) => number): Filled {
  const rows: Box[][] = []
  const left: Box[] = []
  const ends: number[] = []
  for (const box of boxes) {
    const free = ends.findIndex((end) => end <= box.from)
    const row = free < 0 ? ends.length : free
    if (row >= count) {
      left.push(box)
      continue
    }
    rows[row] = [...(rows[row] ?? []), box]
    ends[row] = endOf(box) + GAP_PX
  }
  return { rows, left }
}

/** Merges overlapping boxes into groups. */
function groupOverlapping(boxes: readonly Box[], row: number): readonly [Box[], Group[]] {
  const clusters: Box[][] = []
  let end = Number.NEGATIVE_INFINITY
  for (const box of boxes) {
    if (box.from < end + GAP_PX) clusters.at(-1)?.push(box)
    else clusters.push([box])
    end = Math.max(end, box.to)
  }
  const singles = clusters.filter(({ length }) => length === 1).flat()
  const groups = clusters
    .filter(({ length }) => length > 1)
    .map((cluster) => {
      const x = (cluster[0] as Box).from
      const to = Math.max(...cluster.map((box) => box.to))
      return { keys: cluster.map(({ key }) => key), row, x, width: to - x }
    })
  return [singles, groups]
}

/** Lets each label extend to the next item in its row. */
function withLabelWidths(rows: readonly Box[][], groups: readonly Group[], width: number): LaneLayout {
  const nextIn = (row: number, after: number): number => {
    const starts = [
      ...(rows[row] ?? []).map(({ from }) => from),
      ...groups.filter((group) => group.row === row).map(({ x }) => x),
    ]
    return Math.min(width, ...starts.filter((start) => start > after).map((start) => start - GAP_PX))
  }
  const bars = rows.flatMap((boxes, row) =>
    boxes.map(({ key, from, to, isPoint }) => {
      const labelWidth = Math.max(0, nextIn(row, from) - (isPoint ? to : from))
      return { key, row, x: from, width: to - from, labelWidth }
    }),
  )
  const last = Math.max(-1, ...bars.map(({ row }) => row), ...groups.map(({ row }) => row))
  return {
    bars,
    groups: groups.map((group) => ({
      ...group,
      labelWidth: Math.max(0, nextIn(group.row, group.x) - group.x - group.width),
    })),
    rows: last + 1,
  }
}
