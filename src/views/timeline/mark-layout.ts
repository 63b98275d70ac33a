/** Places the timeline's marks so that they do not overlap. */
import { FALSE_POSITIVE_RANK, type TimelineMark } from '../../model/event-marks.ts'

export interface PlacedMark extends TimelineMark {
  readonly x: number
  /** The text, if it fits. */
  readonly label: string
  /** The number of other marks that this one stands for. */
  readonly hidden: number
}

export interface MarkConstraints {
  readonly width: number
  readonly spanTicks: number
  /** Half the width of a mark without its label, in pixels. */
  readonly halfWidth: number
  /** Returns a label's width in pixels. */
  measure(text: string): number
}

const GAP_PX = 8

/** Places the marks by rank and counts those that do not fit. Labels then get the remaining space. */
export function layoutMarks(
  marks: readonly TimelineMark[],
  constraints: MarkConstraints,
): readonly PlacedMark[] {
  const placed: PlacedMark[] = []
  for (const mark of dedupe(marks, constraints).sort((a, b) => a.rank - b.rank || a.tick - b.tick)) {
    const x = (mark.tick / constraints.spanTicks) * constraints.width
    const bare = { ...mark, x, label: '', hidden: 0 }
    if (fits(bare, placed, constraints)) placed.push(bare)
    else countNearest(placed, x)
  }
  return placed.map((bare) => {
    const labelled = { ...bare, label: bare.brief ?? bare.text }
    const others = placed.filter((other) => other !== bare)
    return fits(labelled, others, constraints) ? labelled : bare
  })
}

function fits(mark: PlacedMark, others: readonly PlacedMark[], constraints: MarkConstraints): boolean {
  const { width, halfWidth } = constraints
  const end = endOf(mark, constraints)
  if (mark.label !== '' && end > width + 2 * GAP_PX) return false
  return others.every(
    (other) => end <= other.x - halfWidth || mark.x - halfWidth >= endOf(other, constraints),
  )
}

function endOf({ x, label }: PlacedMark, { halfWidth, measure }: MarkConstraints): number {
  return x + halfWidth + (label === '' ? 0 : 2 + measure(label)) + GAP_PX
}

/** Keeps one false positive mark per slot, because a run can have thousands. */
function dedupe(
  marks: readonly TimelineMark[],
  { width, spanTicks, halfWidth }: MarkConstraints,
): TimelineMark[] {
  const unique = new Map<string, TimelineMark>()
  for (const mark of marks) {
    const place = Math.floor(((mark.tick / spanTicks) * width) / (2 * halfWidth))
    const key = mark.rank < FALSE_POSITIVE_RANK ? mark.key : `${place}`
    if (!unique.has(key)) unique.set(key, mark)
  }
  return [...unique.values()]
}

function countNearest(placed: PlacedMark[], x: number): void {
  let nearest = 0
  placed.forEach((place, i) => {
    if (Math.abs(place.x - x) < Math.abs((placed[nearest] as PlacedMark).x - x)) nearest = i
  })
  const place = placed[nearest]
  if (place) placed[nearest] = { ...place, hidden: place.hidden + 1 }
}
