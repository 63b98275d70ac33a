/** The marks on a lane: a process starting or stopping, and its belief changes about other members. */

import { nodeName } from '../../locales/node-name.ts'
import { DEAD, isSuspectedOrFailed, LIVE, REMOVED, STALE, SUSPECT } from '../../sim/core/belief.ts'
import { CRASHED, LEFT, QUIT } from '../../sim/core/event.ts'
import { classifyBelief } from '../../sim/core/truth.ts'
import type { BeliefEvent } from '../../sim/trace/queries/event-groups.ts'
import type { Ink, Label, Shape } from '../../ui/draw/shape.ts'
import { actualStateAt, type DiagramContent } from './content.ts'
import type { DiagramLayout } from './layout.ts'

export interface EventMark {
  readonly node: number
  readonly tick: number
  /** The mark's symbol, explained in the view's legend. */
  readonly letter: string
  /** For a belief change, the member that it is about. */
  readonly subject: number | null
  readonly isFalseAlarm: boolean
  readonly ink: Ink
}

/** The letter of each belief, and its ink. */
export const BELIEF_SYMBOLS: Readonly<Record<number, { readonly letter: string; readonly ink: Ink }>> = {
  [LIVE]: { letter: 'L', ink: 'live' },
  [STALE]: { letter: 'S', ink: 'stale' },
  [REMOVED]: { letter: 'R', ink: 'removed' },
  [SUSPECT]: { letter: '?', ink: 'suspect' },
  [DEAD]: { letter: 'D', ink: 'dead' },
}

/** Symbols by index into REASONS. The default is K, for killed. */
const DOWN_LETTERS: Readonly<Record<number, string>> = { [CRASHED]: 'C', [LEFT]: 'X', [QUIT]: 'Q' }

/**
 * Returns the marks for the content. First hearing of a member gets no mark, and suspicion across a partition
 * is not a false positive.
 */
export function laneMarks(
  content: DiagramContent,
  isCutOff: (judgement: BeliefEvent) => boolean = () => false,
): EventMark[] {
  const event = { subject: null, isFalseAlarm: false }
  const marks: EventMark[] = content.pauses.map(({ node, fromTick }) => ({
    node,
    tick: fromTick,
    letter: 'F',
    ink: 'soft',
    ...event,
  }))
  for (const { step } of content.steps) {
    const { node, tick, kind } = step
    if (kind === 'down')
      marks.push({ node, tick, letter: DOWN_LETTERS[step.reason] ?? 'K', ink: 'alarm', ...event })
    if (kind === 'up' && tick > 0) marks.push({ node, tick, letter: 'U', ink: 'ink', ...event })
    for (const { subject, from, to } of step.judged) {
      const symbol = BELIEF_SYMBOLS[to]
      if (!symbol || !(isSuspectedOrFailed(to) || isSuspectedOrFailed(from))) continue
      const isFalseAlarm =
        classifyBelief(actualStateAt(content, subject, tick), to) === 'false-alarm' &&
        !isCutOff({ tick, observer: node, node: subject })
      marks.push({ node, tick, subject, isFalseAlarm, ...symbol })
    }
  }
  return marks.sort((a, b) => a.tick - b.tick)
}

/** Thinner lanes have no room for a letter. */
const LETTER_LANE_PX = 11
const WIDE_LETTER = 0.62

/** Overlapping marks on one lane, which share a box. */
interface Group {
  readonly x: number
  readonly first: EventMark
  count: number
  /** Null if the marks are of different kinds. */
  letter: string | null
  ink: Ink
  isFalseAlarm: boolean
}

/** Adds the marks before `beforeTick`. A lower `opacity` fades them while a step is selected. */
export function addMarks(
  shapes: Shape[],
  marks: readonly EventMark[],
  plane: DiagramLayout,
  beforeTick: number,
  textScale: number,
  opacity: number,
): void {
  const { laneHeight } = plane
  const height = Math.min(17 * textScale, laneHeight - 1)
  const size = height * 0.78
  const widthOf = (group: Group): number => size * WIDE_LETTER * textOf(group).length + 6
  const latest = new Map<number, Group>()
  const groups: Group[] = []
  for (const mark of marks) {
    const { node, tick, ink } = mark
    const x = plane.xOf(tick)
    if (tick >= beforeTick || x < plane.left - 1 || x > plane.right) continue
    if (node < plane.firstLane || node > plane.lastLane) continue
    if (laneHeight < LETTER_LANE_PX) {
      const side = Math.max(2, height)
      shapes.push(box(x, plane.yOf(node) - side / 2, Math.max(2, side * 0.3), side, 'full', ink, opacity))
      continue
    }
    const last = latest.get(node)
    if (last && x < last.x + widthOf(last) + 2) join(last, mark)
    else {
      const group = { x, first: mark, count: 1, ...mark }
      latest.set(node, group)
      groups.push(group)
    }
  }
  for (const group of groups) {
    const { node, subject } = group.first
    const y = plane.yOf(node)
    const style = subject === null ? 'full' : 'outlined'
    // The box starts at the event, so that it reveals nothing early.
    shapes.push(box(group.x, y - height / 2, widthOf(group), height, style, group.ink, opacity))
    const colour = style === 'full' ? 'paper' : 'ink'
    if (opacity === 1) shapes.push(letters(group.x + 3, y + size * 0.36, textOf(group), size, colour))
  }
}

function join(group: Group, { letter, ink, isFalseAlarm }: EventMark): void {
  group.count++
  if (letter !== group.letter) group.letter = null
  if (ink !== group.ink) group.ink = 'soft'
  group.isFalseAlarm ||= isFalseAlarm
}

/** A group's label, such as "S n4", "S ×3" or "×5 !". */
function textOf({ first: { subject }, count, letter, isFalseAlarm }: Group): string {
  const name = subject === null ? '' : nodeName(subject)
  const who = count > 1 ? `×${count}` : name
  return [letter, who, isFalseAlarm && '!'].filter(Boolean).join(' ')
}

type BoxStyle = 'full' | 'outlined'

function box(
  x: number,
  y: number,
  width: number,
  height: number,
  style: BoxStyle,
  ink: Ink,
  opacity: number,
): Shape {
  const fill = style === 'full' || opacity < 1 ? ink : 'paper'
  const edge = opacity < 1 ? null : ink
  return { shape: 'rect', x, y, width, height, fill, opacity, ink: edge, line: 1.5 }
}

function letters(x: number, y: number, text: string, size: number, ink: Ink): Label {
  return { shape: 'label', x, y, text, size, weight: 700, ink, anchor: 'start' }
}
