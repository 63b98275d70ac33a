/**
 * Draws a single step over the faded graph: its messages as arrows, the earlier messages of the same probe,
 * and its timeouts as bars that empty. For a message that carries entries, `exchange.ts` adds a card with
 * them.
 */

import { groups, sort } from 'd3'
import type { LabelledCall, ShownStep, Timeout } from '../../../model/cluster.ts'
import { NO_CHANGES } from '../../../model/lists/changes.ts'
import type { MemberListRow } from '../../../model/lists/member-lists.ts'
import { isSuspectedOrFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { pointOn } from '../../../ui/draw/curve.ts'
import { type Box, boxAround, directionOf, distance, type Size, scaled } from '../../../ui/draw/geometry.ts'
import { boxOfLabel, createPen, type Pen, textWidth } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import { isLabel, type Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { clearPlace } from '../card-placement.ts'
import { distanceToBox, listBox } from '../layout/list-placement.ts'
import { eased, routeBetween, routeFraction } from '../routes.ts'
import { positionOf, radiusOf, type SceneInput, showsEntries } from '../scene-input.ts'
import { drawTimeLeft, type TableInput } from '../tables/table.ts'
import { TAKES_EFFECT } from '../transitions.ts'
import { uncovered } from '../uncovered.ts'
import { badgeShapes } from './badges.ts'
import { type ExchangeScene, exchangeScene, FLIGHT } from './exchange.ts'
import { mutualShapes } from './links.ts'
import { listBoxesOf, listBoxOf, listShapes } from './lists.ts'
import { callShapes } from './messages.ts'
import { timerShapes } from './timers.ts'

/** When a step animates a timeout, the bar starts at this fraction of its full length and empties. */
const TIMEOUT_START_SHARE = 0.3
/** The most labels to show for a step's messages, or for its timers. If there are more, only one is shown. */
const MAX_LABELS = 4

export function stepScene(input: SceneInput, tables: TableInput, step: ShownStep): ExchangeScene {
  const { cluster, progress } = input
  const { merge } = cluster
  const width = 2 * Math.sqrt(input.viewport.textScale)
  const flown = merge ? eased(progress.step, ...FLIGHT) : eased(progress.step, 0, TAKES_EFFECT)
  const calls = step.calls.map((call) => ({
    ...call,
    progress: call.progress * flown,
    isLost: call.isLost && flown === 1,
  }))
  const left = TIMEOUT_START_SHARE * Math.max(0, 1 - progress.step / TAKES_EFFECT)
  const bystanders = bystandersOf(input, step)
  const unfaded = [...step.nodes, ...bystanders]
  const badges = unfaded.flatMap((node) => badgeShapes(input, node).filter(isLabel).map(boxOfLabel))
  const texts = [...listBoxesOf(input, unfaded), ...badges]
  const labels = [...callLabels(input, step.calls, texts), ...timerLabels(input, step, left, texts)]
  const labelBoxes = labels.map(({ box }) => box)
  // While its content is being fetched, a message is only an arrow.
  const exchange = merge?.rows ? exchangeScene(input, tables, merge, labelBoxes) : null
  const ends = exchange && merge ? [merge.flight.from, merge.flight.to] : []
  const drained = drainedTables(tables, step, left)
  const listOf = (node: number, shown: TableInput): Group => ({
    kind: 'list',
    label: tables.lists.title(node),
    shapes: [...listShapes(input, shown, node), ...badgeShapes(input, node)],
  })
  const lists = step.nodes.filter((node) => !ends.includes(node)).map((node) => listOf(node, drained))
  const faded = { ...tables, readable: judgedMembers(input, step) }
  const others = bystanders.map((node) => listOf(node, faded)).filter(({ shapes }) => shapes.length > 0)
  const covers = [...labelBoxes, ...(exchange?.covers ?? [])]
  const arrows = [
    ...callShapes(input, step.earlier, 0.75 * width, 0.25),
    ...callShapes(input, calls, width, 1),
    ...callShapes(input, left > 0 ? [] : step.retries, width, 1).map(dashed),
  ]
  return {
    covers,
    groups: [
      ...uncovered(others, covers),
      { kind: 'step arrows', label: null, shapes: arrows },
      ...lists,
      { kind: 'step labels', label: null, shapes: labels.flatMap(({ shapes }) => shapes) },
      ...(exchange?.groups ?? []),
    ],
  }
}

/** Returns the members about which the step's timeouts, or its messages about the focus member, change a belief. */
function judgedMembers({ cluster }: SceneInput, { timeouts, nodes, changes }: ShownStep): number[] {
  const { lists, focus, detectsFailures } = cluster
  if (!lists || !detectsFailures) return []
  const accusesFocus = nodes.some((node) => {
    const [old, belief] = [changes(node, focus), lists.belief(node, focus)]
    return old !== null && old.belief !== belief && isSuspectedOrFailed(belief)
  })
  const timedOut = timeouts.filter(({ observer, member }) => changes(observer, member))
  return [...new Set([...timedOut.map(({ member }) => member), ...(accusesFocus ? [focus] : [])])]
}

/**
 * Returns the nodes that have no part in the step, but show an entry for a member that it judges. These entries are
 * not faded, because they show who disagrees, and why.
 */
export function bystandersOf(input: SceneInput, step: ShownStep): number[] {
  const { cluster, level } = input
  const shown = judgedMembers(input, step).filter((member) => level === 'table' || member === cluster.focus)
  if (shown.length === 0) return []
  // Beside bubbles, all that a node shows of its entry is the timer's bar.
  const showsEntry = (node: number): boolean =>
    input.speech
      ? timerShapes(input, [node]).length > 0
      : listBoxOf(input, node) !== null &&
        shown.some((member) => cluster.lists?.belief(node, member) !== UNKNOWN)
  return cluster.order.filter(
    (node) => !step.nodes.includes(node) && cluster.state(node) === 'running' && showsEntry(node),
  )
}

/** Makes an arrow dashed, to show a message that has been sent but has not arrived yet. */
function dashed(shape: Shape): Shape {
  return shape.shape === 'curves' ? { ...shape, dash: [7, 5] } : shape
}

/**
 * Draws the links that the step's timeouts break, in the layout by links only. Draws none if the step shows the
 * earlier messages of a probe, because those arrows would lie on the links.
 */
export function timedOutLinks(input: SceneInput, { timeouts, earlier }: ShownStep): Shape[] {
  if (input.layoutName !== 'links' || earlier.length > 0) return []
  return mutualShapes(input, ({ a, b }) =>
    timeouts.some(
      ({ observer, member }) => Math.min(observer, member) === a && Math.max(observer, member) === b,
    ),
  )
}

/**
 * Returns the tables to draw during a step. Until it takes effect, each row that times out shows the fraction
 * `left` of its bar. After that, the changed rows are highlighted.
 */
function drainedTables(tables: TableInput, { timeouts, changes }: ShownStep, left: number): TableInput {
  if (left === 0) return { ...tables, changes }
  const row = (observer: number, member: number): MemberListRow => {
    const actual = tables.lists.row(observer, member)
    const timesOut = timeouts.some((timeout) => timeout.observer === observer && timeout.member === member)
    return timesOut && actual.left !== null ? { ...actual, left: Math.max(actual.left, left) } : actual
  }
  return { ...tables, changes: NO_CHANGES, lists: { ...tables.lists, row } }
}

interface PlacedLabel {
  readonly box: Box
  readonly shapes: readonly Shape[]
}

const LABEL_SIZE = 14
const LABEL_HEIGHT = 21
const BAR_HEIGHT = 7

function labelScale({ viewport }: SceneInput): number {
  return Math.max(1, viewport.textScale)
}

/** A call's label is outlined and not filled, because a filled label is the style of a verdict. */
const CALL_LABEL = { fill: 'panel', ink: 'ink', radius: 12, padding: { x: 6, y: 1 } } as const

/** Returns the calls' labels. Each avoids the boxes in `texts`, and its own box is appended to that array. */
function callLabels(input: SceneInput, calls: readonly LabelledCall[], texts: Box[]): PlacedLabel[] {
  const scale = labelScale(input)
  const labels = calls.flatMap(({ from, to, progress, label, shortLabel }) => {
    const text = shortLabel ?? label
    if (!text) return []
    const route = routeBetween(input, from, to)
    const tag = textTag({ text, size: LABEL_SIZE, bold: true }, scale, CALL_LABEL)
    const at = pointOn(route, routeFraction(input, route, progress) / 2)
    return [{ tag, at, involved: [from, to], length: distance(route[0], route[2]) }]
  })
  // The messages of one step have the same purpose, so if space is short, only the longest arrow is labelled.
  const labelsAll = labels.length <= MAX_LABELS && labels.every(({ tag, length }) => length > 1.6 * tag.width)
  const shown = labelsAll ? labels : sort(labels, ({ length }) => -length).slice(0, 1)
  return shown.map(({ tag, at, involved }) => {
    const box = clearPlace(input, boxAround(at, tag), { involved, texts })
    texts.push(box)
    return { box, shapes: tag.at(box) }
  })
}

/** A timer that is further than this from its node, in node radii, could be taken for another node's. */
const MAX_TIMER_DISTANCE = 3

/**
 * Draws a labelled bar beside each node that times out, unless its list already shows a bar for that timeout.
 * A bar that does not fit beside its node is omitted, except the first.
 */
function timerLabels(
  input: SceneInput,
  { timeouts, before }: ShownStep,
  left: number,
  texts: readonly Box[],
): PlacedLabel[] {
  const { t, level, cluster } = input
  const lists = timeouts.length > 0 && (showsEntries(input) || input.speech) ? before().lists : null
  const hasBar = ({ observer, member }: Timeout): boolean =>
    (level === 'table' || member === cluster.focus) && (lists?.left(observer, member) ?? null) !== null
  const firstOfNode = groups(timeouts, ({ observer }) => observer).map(([, [first]]) => first as Timeout)
  const unshown = firstOfNode.filter((timeout) => !hasBar(timeout))
  // While bubbles are shown, draw no bar if many nodes time out. A single bar would suggest that only one
  // node did.
  if (unshown.length === 0 || (unshown.length > MAX_LABELS && input.speech)) return []
  const scale = labelScale(input)
  const placed: PlacedLabel[] = []
  const taken = [...texts]
  const bodies = withGap(input.positions, input.radius)
  for (const { observer, member, label } of unshown.length > MAX_LABELS ? unshown.slice(0, 1) : unshown) {
    const waiting = t.steps.waiting(member)
    const inner = Math.max(...[waiting, label].map((text) => textWidth(text, LABEL_SIZE, true)))
    const size = { width: inner + 12, height: LABEL_HEIGHT + BAR_HEIGHT + 6 }
    const at = positionOf(input, observer)
    const towards = directionOf(at, positionOf(input, member))
    const radius = radiusOf(input, observer)
    const wanted = listBox(at, towards, scaled(size, scale), radius)
    const box = clearPlace(input, wanted, { involved: [observer, member], texts: taken })
    const isFree = firstClear([box], [...withGap(taken, 2), ...bodies])
    if (placed.length > 0 && (!isFree || distanceToBox(at, box) > MAX_TIMER_DISTANCE * radius)) continue
    const shapes: Shape[] = []
    drawTimer(createPen(shapes, box, scale), size, left > 0 ? waiting : label, left)
    placed.push({ box, shapes })
    taken.push(box)
  }
  return placed
}

function drawTimer(pen: Pen, size: Size, text: string, left: number): void {
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink: 'ink', radius: 6 })
  pen.text(text, size.width / 2, LABEL_HEIGHT / 2 + 1, {
    size: LABEL_SIZE,
    bold: true,
    anchor: 'middle',
  })
  const track = { x: 6, y: LABEL_HEIGHT, width: size.width - 12, height: BAR_HEIGHT }
  drawTimeLeft(pen, track, { belief: LIVE, left })
}
