/** Draws a node's member list at the current level of detail. */

import { sentenceOf } from '../../../model/cards/sentence.ts'
import { exitReasonKey } from '../../../model/simulated/actual-state.ts'
import { type Box, clamp, directionOf, moved, scaled } from '../../../ui/draw/geometry.ts'
import { createPen, type Pen, type TextStyle, textWidth } from '../../../ui/draw/pen.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { textBox } from '../../../ui/draw/text-box.ts'
import { noteSize } from '../layout/fit.ts'
import { listBox } from '../layout/list-placement.ts'
import { NUMBER_HEIGHT, NUMBER_SIZE } from '../list-formats.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'
import { drawLines, drawSentence } from '../tables/sentence-card.ts'
import { drawCard, drawTable, type TableInput } from '../tables/table.ts'

/**
 * Whether a node's own list is shown: the node is up. A paused node shows its table but no card,
 * because a card describes a current belief.
 */
function showsOwnList({ cluster, sizes }: SceneInput, node: number): boolean {
  const state = cluster.state(node)
  return state === 'running' || (state === 'paused' && !sizes?.card)
}

/** Returns the box of a node's list, or of the note that replaces it; null if it has neither. */
export function listBoxOf(input: SceneInput, node: number): Box | null {
  const { labelSides, level, sizes, scale, layoutName, cluster } = input
  const labelSide = labelSides[node]
  if (!labelSide || !sizes || input.speech || input.layout.isCrossing?.(node)) return null
  // Draw no label for a running member at the dial's centre. Its entry for itself is not informative, and
  // space there is tight.
  if (layoutName === 'age' && node === cluster.metric.centre && cluster.state(node) === 'running') return null
  const isNote = level === 'number' ? input.formats.failed.includes(node) : !showsOwnList(input, node)
  const size = isNote ? noteSize(sizes, node) : sizes.sizeOf(node)
  return listBox(positionOf(input, node), labelSide, scaled(size, scale), radiusOf(input, node), sizes.reach)
}

export function listBoxesOf(input: SceneInput, nodes = input.cluster.order): Box[] {
  return nodes.flatMap((node) => listBoxOf(input, node) ?? [])
}

export function listShapes(input: SceneInput, tables: TableInput | null, node: number): Shape[] {
  const box = listBoxOf(input, node)
  const isUp = input.cluster.state(node) === 'running' || input.cluster.state(node) === 'paused'
  return box && (isUp || !input.muted.down) ? shapesInBox(input, tables, node, box) : []
}

function shapesInBox(input: SceneInput, tables: TableInput | null, node: number, box: Box): Shape[] {
  const { cluster, level, scale, sizes } = input
  const shapes: Shape[] = []
  const pen = createPen(shapes, box, scale)
  const size = scaled(box, 1 / scale)
  const isRunning = cluster.state(node) === 'running'
  if (tables && sizes?.card && isRunning) {
    const sentence = sentenceOf(cluster, tables.lists, node, input.t)
    if (input.muted.beliefs.has(sentence.belief)) return []
    shapes.push(...cardShapes(input, node, box, sentence.isOwn))
    drawSentence(pen, sizes.card, sentence, cluster.metric.shade(node) > 0)
  } else if (level === 'number' || tables === null || !showsOwnList(input, node))
    return labelShapes(input, node)
  else if (sizes?.table) {
    drawCard(pen, size, node === cluster.selected)
    drawTable(pen, tables, node, sizes.table)
  } else if (tables.lists.table) {
    shapes.push(...cardShapes(input, node, box))
    drawLines(pen, tables.lists.table, node, size)
  }
  return shapes
}

const TAIL_SIZE = 7

/**
 * Draws an empty card with a tail that points at its node. Without the tail, users mistake the member's name
 * on the card for the name of the node.
 */
function cardShapes(input: SceneInput, node: number, box: Box, isFocus = false): Shape[] {
  const shapes: Shape[] = []
  const position = positionOf(input, node)
  const inset = TAIL_SIZE * input.scale
  const root = {
    x: clamp(position.x, box.x + inset, box.x + box.width - inset),
    y: clamp(position.y, box.y + inset, box.y + box.height - inset),
  }
  const towards = directionOf(root, position)
  createPen(shapes, moved(root, towards, inset), input.scale).triangle(
    { x: 0, y: 0 },
    towards,
    2 * TAIL_SIZE,
    'bodyEdge',
  )
  createPen(shapes, { x: 0, y: 0 }, 1).rect(box, {
    fill: 'panel',
    ink: isFocus ? 'ink' : 'line',
    radius: 4 * input.scale,
  })
  return shapes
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
  const { scale } = input
  const { width, height } = scaled(box, 1 / scale)
  const write = lineWriter(createPen(shapes, box, scale), input, node, width)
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

/** Draws a plain label: the value of the protocol's metric, or the node's name and why it is not running. */
function labelShapes(input: SceneInput, node: number): Shape[] {
  const { cluster, level, sizes, formats } = input
  const { metric } = cluster
  const state = cluster.state(node)
  // Without the member's name, a belief would seem to be about the node itself.
  const about = cluster.detectsFailures ? `${cluster.name(cluster.focus)} ` : ''
  if (state === 'running')
    return drawLabel(input, node, [about + metric.text(node)], {
      ink: metric.shade(node) > 0 ? 'follow' : 'soft',
    })
  // A node that is not running has a symbol in its body instead of its name, so write the name here.
  const name = cluster.name(node)
  if (!cluster.hasShortNames)
    return drawLabel(input, node, [name], node === cluster.focus ? { bold: true } : {})
  const lines = [name]
  if (level !== 'number') lines.push(cluster.note(node))
  else if (sizes?.card && !formats.failed.includes(node)) lines.push(stateWord(input, node))
  const ink = state === 'killed' ? 'alarmText' : 'ink'
  // All cards are about the focus member, so its actual state gets a filled label, to be more prominent than
  // the beliefs.
  const isTopic = level === 'card' && sizes?.card && node === cluster.focus
  return isTopic ? solidLabel(input, node, lines, ink) : drawLabel(input, node, lines, { ink, bold: true })
}

function solidLabel(input: SceneInput, node: number, lines: readonly string[], fill: Ink): Shape[] {
  const box = listBoxOf(input, node) as Box
  const { scale } = input
  const style = { scale, fill, lineHeight: NUMBER_HEIGHT, padding: { x: 2, y: 2 }, width: box.width / scale }
  const texts = lines.map((text) => ({ text, size: NUMBER_SIZE, ink: 'paper', bold: true }) as const)
  return textBox(texts, style).at(box)
}

/** Returns a word or two for why a node is not running. */
function stateWord({ cluster, t }: SceneInput, node: number): string {
  const state = cluster.state(node)
  if (state === 'paused') return t.legend.states.frozen
  if (state === 'absent') return t.legend.states.absent
  return t.ends[exitReasonKey(cluster.lists?.frame.reason[node] as number)]
}
