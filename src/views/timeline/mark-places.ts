/** Lays out the timeline's marks without overlaps. */
import { FALSE_POSITIVE_RANK, type TimelineMark } from './marks.ts'

export interface PlacedMark extends TimelineMark {
  readonly x: number
  readonly lane: number
  /** The part of the text that fits. */
  readonly label: string
  /** The number of other marks that this one stands for. */
  readonly hidden: number
}

export interface MarkConstraints {
  readonly width: number
  readonly spanTicks: number
  readonly lanes: number
  /** Half the width of a mark without its label, in pixels. */
  readonly halfWidth: number
  /** Returns a label's width in pixels. */
  measure(text: string): number
  /** Formats a short "and n more". */
  more(count: number): string
}

const GAP_PX = 8
/** The stem of a mark in an upper lane passes through the lanes below it. */
const STEM_PX = 3

/** Places the marks by rank and counts those that do not fit. Labels then get the remaining space. */
export function layoutMarks(
  marks: readonly TimelineMark[],
  constraints: MarkConstraints,
): readonly PlacedMark[] {
  const placed: PlacedMark[] = []
  for (const mark of dedupe(marks, constraints).sort((a, b) => a.rank - b.rank || a.tick - b.tick)) {
    const x = (mark.tick / constraints.spanTicks) * constraints.width
    const place = fitInLane({ ...mark, x, lane: 0, label: '', hidden: 0 }, placed, constraints)
    if (place) placed.push(place)
    else countNearest(placed, x)
  }
  placed.forEach((bare, i) => {
    const others = placed.filter((_, other) => other !== i)
    const labelled = labelsOf(bare, constraints).map((label) =>
      fitInLane({ ...bare, label }, others, constraints),
    )
    placed[i] = labelled.find((place) => place !== null) ?? bare
  })
  return placed
}

/** Returns a mark's candidate labels, longest first. */
function labelsOf({ text, hidden }: PlacedMark, { more }: MarkConstraints): readonly string[] {
  return hidden === 0 ? [text] : [`${text} ${more(hidden)}`, more(hidden)]
}

/** Returns the mark in the lowest lane with room for it and its label, or null. */
function fitInLane(
  mark: PlacedMark,
  others: readonly PlacedMark[],
  constraints: MarkConstraints,
): PlacedMark | null {
  const end = endOf(mark, constraints)
  if (mark.label !== '' && end > constraints.width + 2 * GAP_PX) return null
  for (let lane = 0; lane < constraints.lanes; lane++) {
    const isFree = others.every((other) => {
      if (other.lane > lane)
        return end <= other.x - STEM_PX || mark.x - constraints.halfWidth >= other.x + STEM_PX
      const reach = other.lane < lane ? STEM_PX : constraints.halfWidth
      const reached = other.lane < lane ? mark.x + STEM_PX : end
      return reached <= other.x - constraints.halfWidth || mark.x - reach >= endOf(other, constraints)
    })
    if (isFree) return { ...mark, lane }
  }
  return null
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
