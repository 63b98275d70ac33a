/** Draws a node's member list at the current level of detail, and its badges. */

import { type Badge, wrongVerdict } from '../../../model/cluster.ts'
import type { MemberListRow } from '../../../model/lists/member-lists.ts'
import { exitReasonKey } from '../../../model/simulated/actual-state.ts'
import { WRONG_SIGN } from '../../../model/verdicts.ts'
import { LIVE } from '../../../sim/core/belief.ts'
import { type Box, clamp, clampBox, contains, type Size, scaled } from '../../../ui/draw/geometry.ts'
import { createPen, type Pen, type TextStyle, textWidth } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { NAMED_RADIUS, noteSize } from '../layout/fit.ts'
import { MAX_FULLY_LINKED } from '../layout/links.ts'
import { listBox, tagBox } from '../layout/list-placement.ts'
import { NUMBER_HEIGHT, NUMBER_SIZE } from '../list-formats.ts'
import { addClockSymbol, addSlowSymbol } from '../node-symbols.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'
import { drawRowCard, drawSingleRow, drawTag, WIDE_ROW } from '../tables/row.ts'
import { drawBars, drawLines, LINE_HEIGHT, STRIP_PADDING } from '../tables/strip.ts'
import { drawCard, drawTable, stateInk, type TableInput } from '../tables/table.ts'

/** Whether a node's own list is shown: the node is up, and no other node is the chosen observer. */
function showsOwnList({ cluster, observer }: SceneInput, node: number): boolean {
  const state = cluster.state(node)
  return (state === 'running' || state === 'paused') && (observer === null || observer === node)
}

/** Returns the box of a node's list, or of the note that replaces it; null if it has neither. */
export function listBoxOf(input: SceneInput, node: number): Box | null {
  const { labelSides, level, sizes, scale, layoutName, cluster } = input
  const labelSide = labelSides[node]
  if (!labelSide || !sizes || input.layout.isCrossing?.(node)) return null
  // Draw no label for a running member at the dial's centre. Its entry for itself says nothing, and space
  // there is tight.
  if (layoutName === 'age' && node === cluster.metric.centre && cluster.state(node) === 'running') return null
  const isNote = level === 'number' ? input.formats.gone.includes(node) : !showsOwnList(input, node)
  const size = isNote ? noteSize(sizes, node) : sizes.sizeOf(node)
  const isOutlined = node === cluster.metric.centre || node === cluster.selected
  if (sizes.isTag && !isOutlined) return tagBox(positionOf(input, node), scaled(size, scale), input.radius)
  return listBox(positionOf(input, node), labelSide, scaled(size, scale), radiusOf(input, node))
}

export function listShapes(input: SceneInput, tables: TableInput | null, node: number): Shape[] {
  const { cluster, level, scale, sizes, muted } = input
  const shapes: Shape[] = []
  const box = listBoxOf(input, node)
  const isUp = cluster.state(node) === 'running' || cluster.state(node) === 'paused'
  if (box && (isUp || !muted.down)) {
    const pen = createPen(shapes, box, scale)
    const size = scaled(box, 1 / scale)
    const hasEntry = tables && cluster.state(node) === 'running' && showsOwnList(input, node)
    if (hasEntry && sizes?.isTag && cluster.detectsFailures) {
      // Among one observer's entries, this tag would seem to be about the observer.
      if (input.observer === null) drawTag(pen, tables, node, focusRow(input, tables, node))
    } else if (hasEntry && sizes?.row) {
      drawRowCard(pen, size)
      drawSingleRow(pen, tables, sizes.row, node, focusRow(input, tables, node))
    } else if (level === 'number' || tables === null) shapes.push(...labelShapes(input, node))
    else if (!showsOwnList(input, node)) drawNote(pen, input, tables, node, size)
    else if (sizes?.table) {
      drawCard(pen, size, node === cluster.selected)
      drawTable(pen, tables, node, sizes.table)
    } else shapes.push(...stripShapes(input, tables, node, box))
  }
  return [...shapes, ...badgeShapes(input, node)]
}

/** Writes lines of text in the place of a node's list, on the side that faces the node. */
export function drawLabel(
  input: SceneInput,
  node: number,
  lines: readonly string[],
  style: Partial<TextStyle>,
): Shape[] {
  const box = listBoxOf(input, node)
  if (!box) return []
  const shapes: Shape[] = []
  const { width, height } = scaled(box, 1 / input.scale)
  const write = lineWriter(createPen(shapes, box, input.scale), input, node, width)
  const fitting = lines.length * NUMBER_HEIGHT > height + 1 ? [lines.join(' ')] : lines
  const lean = clamp(1.5 * (input.labelSides[node]?.y ?? 0), -1, 1)
  const top = ((1 - lean) * (height - fitting.length * NUMBER_HEIGHT)) / 2
  for (const [line, text] of fitting.entries()) write(text, top + (line + 0.5) * NUMBER_HEIGHT, style)
  return shapes
}

/**
 * Returns a function that writes a line of text on a background, so that links do not show through it. A
 * short line is aligned to the side of the box that faces the node.
 */
function lineWriter(pen: Pen, { labelSides }: SceneInput, node: number, width: number) {
  const lean = clamp(1.5 * (labelSides[node]?.x ?? 0), -1, 1)
  return (text: string, y: number, style: Partial<TextStyle>): void => {
    const backing = Math.min(width, textWidth(text, NUMBER_SIZE, style.bold) + 8)
    const x = (width - lean * (width - backing)) / 2
    pen.rect({ x: x - backing / 2, y: y - 7.5, width: backing, height: 15 }, { fill: 'paper', opacity: 0.88 })
    pen.text(text, x, y, { size: NUMBER_SIZE, anchor: 'middle', maxWidth: width, ...style })
  }
}

/** Returns the colour in which a node's entry for the focus member is written. */
function entryStyle({ cluster }: SceneInput, node: number): { readonly ink: Ink } {
  if (!cluster.detectsFailures) return { ink: cluster.metric.shade(node) > 0 ? 'follow' : 'soft' }
  if (wrongVerdict(cluster, node, cluster.focus)) return { ink: 'alarmText' }
  const belief = cluster.belief(node, cluster.focus)
  const ink = belief === LIVE ? 'follow' : stateInk(belief)
  return { ink }
}

/**
 * Returns a node's entry for the focus member where not even a row fits. A belief is left out, because without
 * the member's name it would be mistaken for the node's own state.
 */
function entryLines({ cluster, layoutName, t }: SceneInput, node: number): readonly string[] {
  const { focus, metric, lists, detectsFailures } = cluster
  const text = metric.text(node)
  if (!detectsFailures) return [text]
  // The dial is only about the focus member, so the ≠ sign is clear there without any words.
  if (layoutName === 'age' && wrongVerdict(cluster, node, focus)) return [WRONG_SIGN]
  const isState =
    cluster.belief(node, focus) !== LIVE || text.startsWith(lists?.stateText(LIVE) ?? t.beliefs.live)
  return isState ? [] : [text]
}

function focusRow({ cluster }: SceneInput, tables: TableInput, node: number): MemberListRow {
  const row = tables.lists.row(node, cluster.focus)
  // The metric may add to the state, as in "alive #2". It is not used for a list of an earlier moment that differs.
  const text = tables.lists.drains ? '' : cluster.metric.text(node)
  const isCurrent = tables.lists.stamp(node, row.member) === cluster.lists?.stamp(node, row.member)
  return isCurrent && text.startsWith(row.state) ? { ...row, state: text } : row
}

function stripShapes(input: SceneInput, tables: TableInput, node: number, box: Box): Shape[] {
  const { scale } = input
  const shapes: Shape[] = []
  const pen = createPen(shapes, box, scale)
  const size = scaled(box, 1 / scale)
  drawRowCard(pen, size)
  if (tables.lists.table) drawLines(pen, tables.lists.table, node, size.width)
  else {
    drawBars(pen, tables, node, { x: STRIP_PADDING, y: STRIP_PADDING, width: size.width - 2 * STRIP_PADDING })
    const row = scaled(WIDE_ROW.size, scale)
    const corner = { x: box.x + (box.width - row.width) / 2, y: box.y + box.height - row.height }
    drawSingleRow(createPen(shapes, corner, scale), tables, WIDE_ROW, node, focusRow(input, tables, node))
  }
  return shapes
}

/** Draws a plain label: the node's entry for the focus member, the observer's entry for the node, or its name. */
function labelShapes(input: SceneInput, node: number): Shape[] {
  const { cluster, observer } = input
  const state = cluster.state(node)
  const row = observer === null || observer === node ? null : cluster.lists?.row(observer, node)
  if (row) return drawLabel(input, node, [row.brief], { ink: stateInk(row.belief) })
  if (state === 'running') return drawLabel(input, node, entryLines(input, node), entryStyle(input, node))
  // A node that is not running has a symbol in its body instead of its name, so write the name here.
  const name = cluster.name(node)
  if (!cluster.hasShortNames)
    return drawLabel(input, node, [name], node === cluster.focus ? { ink: 'follow', bold: true } : {})
  const format = input.sizes?.row
  const hasRoom = format && !(format.isStacked && input.formats.gone.includes(node))
  const lines = hasRoom || input.sizes?.isTag ? [name, stateWord(input, node)] : [name]
  return drawLabel(input, node, lines, { ink: state === 'killed' ? 'alarmText' : 'ink', bold: true })
}

/** Says briefly why a node is not running. */
function stateWord({ cluster, t }: SceneInput, node: number): string {
  const state = cluster.state(node)
  if (state === 'paused') return t.legend.states.frozen
  if (state === 'absent') return t.legend.states.absent
  return t.ends[exitReasonKey(cluster.lists?.frame.reason[node] as number)]
}

/** Draws the note that replaces a list: why the node is down, or the observer's entry for it. */
function drawNote(pen: Pen, input: SceneInput, { lists }: TableInput, node: number, { width }: Size): void {
  const { cluster, observer, t } = input
  let lines = [cluster.name(node), cluster.note(node)]
  let ink: Ink = cluster.state(node) === 'killed' ? 'alarmText' : 'soft'
  if (observer !== null && observer !== node) {
    const { value, state, belief } = lists.row(observer, node)
    const actually = t.picture.actually[cluster.state(node)] ?? ''
    lines = [`${value} · ${state}`]
    ink = belief === LIVE ? 'ink' : stateInk(belief)
    if (wrongVerdict(cluster, observer, node)) {
      lines.push(`${WRONG_SIGN} ${actually}`)
      ink = 'alarmText'
    } else if (belief === LIVE && cluster.state(node) !== 'running') lines.push(actually)
  }
  const write = lineWriter(pen, input, node, width)
  for (const [line, text] of lines.entries())
    write(text, (line + 0.5) * LINE_HEIGHT, { ink, bold: line === 0 })
}

const BADGE_SIZE = 12
const BADGE_HEIGHT = 15
const ASIDE = [1, -1].flatMap((sign) => [
  { x: 0, y: sign },
  { x: sign, y: 0 },
])
const ICONS = { clock: addClockSymbol, slow: addSlowSymbol }

/**
 * Draws a node's badges, preferably on the side opposite its list. Small nodes get only the icons, without
 * text.
 */
export function badgeShapes(input: SceneInput, node: number): Shape[] {
  const { cluster, compared, labelSides, level, viewport } = input
  const radius = radiusOf(input, node)
  const badges: Badge[] = [...cluster.badges(node)]
  const difference = compared?.badgeOf(node)
  if (difference) badges.push({ icon: null, text: difference })
  if (cluster.state(node) === 'paused' && (level === 'table' || level === 'strip'))
    badges.unshift({ icon: null, text: `${cluster.name(node)} ${cluster.note(node)}` })
  const hasText = radius >= NAMED_RADIUS && level !== 'dot'
  const shown = badges.filter(({ icon }) => icon || hasText)
  if (shown.length === 0) return []
  const widthOf = ({ icon, text }: Badge): number =>
    (icon ? BADGE_HEIGHT + 2 : 0) + (hasText ? textWidth(text, BADGE_SIZE, true) : 0)
  const size = { width: Math.max(...shown.map(widthOf)), height: shown.length * BADGE_HEIGHT }
  const scale = Math.min(input.scale, Math.max(0.7, radius / 10))
  const labelSide = labelSides[node] ?? { x: 0, y: 1 }
  const position = positionOf(input, node)
  const isInSight = contains({ x: 0, y: 0, ...viewport.size }, position)
  const boxes = [{ x: -labelSide.x, y: -labelSide.y }, ...ASIDE].map((way) => {
    const beside = listBox(position, way, scaled(size, scale), radius)
    return isInSight ? clampBox(beside, viewport.size) : beside
  })
  // Clamping to the screen may have pushed a box back over its node, so prefer the boxes that are clear of
  // it.
  const body = withGap([position], radius)
  const list = listBoxOf(input, node)
  const own = list ? [...body, list] : body
  // A large cluster has no free place, and searching it for every badge would be slow.
  const others = cluster.size > MAX_FULLY_LINKED ? [] : cluster.order
  const all = others.flatMap((other) =>
    [...withGap([positionOf(input, other)], input.radius), listBoxOf(input, other) ?? []].flat(),
  )
  const box =
    firstClear(boxes, [...own, ...all]) ??
    firstClear(boxes, own) ??
    firstClear(boxes, body) ??
    (boxes[0] as Box)
  const shapes: Shape[] = []
  const pen = createPen(shapes, box, scale)
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'paper', opacity: 0.88, radius: 4 })
  for (const [line, badge] of shown.entries()) {
    const [x, y] = [(size.width - widthOf(badge)) / 2, (line + 0.5) * BADGE_HEIGHT]
    if (badge.icon)
      ICONS[badge.icon](shapes, box.x + (x + BADGE_HEIGHT / 2) * scale, box.y + y * scale, 6.3 * scale)
    if (hasText)
      pen.text(badge.text, badge.icon ? x + BADGE_HEIGHT + 2 : x, y, { size: BADGE_SIZE, bold: true })
  }
  return shapes
}
