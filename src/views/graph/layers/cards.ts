/** Draws messages' contents as cards: beside the message under the pointer, or flying from table to table during slow playback. */
import type { ShownMessage } from '../../../model/cluster.ts'
import { type Box, boxAround, centreOf, scaled } from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { clearPlace, flightBetween } from '../card-placement.ts'
import { listBox, OUTLINE_REACH, turned } from '../layout/list-placement.ts'
import { eased, routeBetween } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { type MessageCard, messageCard } from '../tables/message-card.ts'
import { excerpt } from '../tables/table.ts'
import { listBoxesOf, listBoxOf } from './lists.ts'
import { arrowSize, isPointed, messagePosition } from './messages.ts'

export interface PlacedCard {
  readonly message: ShownMessage
  readonly card: MessageCard
  readonly box: Box
}

const CARD_LINES = 8
/** The directions in which to try placing a card, as fractions of a full turn from its message's direction of flight. */
const CARD_ANGLES = [2, -2, 3, -3, 1, -1, 4].map((eighths) => eighths / 8)

function cardScale({ scale }: SceneInput): number {
  return 0.95 * Math.max(0.9, scale)
}

/** Builds the card for a message. Returns null while the message's content is being fetched. */
function cardOf({ t }: SceneInput, message: ShownMessage, heading: string): MessageCard | null {
  const rows = message.rows()
  if (rows === null) return null
  const lines = excerpt(rows, CARD_LINES, ({ isNew }) => (isNew ? 1 : 0))
  const note = rows.length > lines.length ? t.lists.more(rows.length - lines.length) : ''
  return messageCard({ heading, lines, note, ink: message.isNews ? 'follow' : 'ink' })
}

function kindOf({ kinds }: SceneInput, { kind, name }: ShownMessage): string {
  return name?.() ?? kinds[kind ?? -1]?.name ?? ''
}

/** Places the card of the message under the pointer. Returns an array of at most one card. */
export function placeCards(input: SceneInput): PlacedCard[] {
  const { messages, cluster, radius, viewport } = input
  const flying = messages.filter(({ loss }) => loss === null)
  const message = flying.find((each) => isPointed(input, each))
  if (!message) return []
  const heading = `${kindOf(input, message)} ${cluster.name(message.from)} → ${cluster.name(message.to)}`
  const card = cardOf(input, message, heading)
  if (card === null) return []

  const size = arrowSize(input)
  const at = messagePosition(input, message)
  const boxes = CARD_ANGLES.map((turns) =>
    listBox(at, turned(at.heading, turns), scaled(card.size, cardScale(input)), 0.8 * size),
  )
  const taken = [...listBoxesOf(input), ...(viewport.tools ?? [])]
  const others = flying.filter((other) => other !== message).map((other) => messagePosition(input, other))
  const obstacles = [
    ...withGap(taken, 2),
    ...withGap(input.positions, OUTLINE_REACH * radius),
    ...withGap(others, size),
  ]
  const involved = [message.from, message.to]
  const texts = listBoxesOf(input, involved)
  const box =
    firstClear(boxes, obstacles, { x: 0, y: 0, ...viewport.size }) ??
    clearPlace(input, boxes[0] as Box, { involved, texts, arrow: [at] })
  return [{ message, card, box }]
}

/**
 * Returns the card that flies from table to table during slow playback, as an array of at most one. Cards for
 * every message would pile up, so only one node's exchange gets one and the other messages stay arrowheads.
 */
export function flyingCopies(input: SceneInput): PlacedCard[] {
  const { messages, calls, level, cluster, isSlow } = input
  if (!isSlow || level !== 'table') return []
  const own = cluster.selected ?? cluster.focus
  const call = calls.find(({ from }) => from === own) ?? calls[0]
  const isOpened = ({ from, to, kind, loss, progress }: ShownMessage): boolean => {
    const isAnswer = cluster.messageKinds[kind ?? -1]?.shape === 'answer'
    const [caller, callee] = isAnswer ? [to, from] : [from, to]
    return caller === call?.from && callee === call.to && loss === null && progress < 1
  }
  const message = messages.find(isOpened)
  const card = message?.rows()?.length ? cardOf(input, message, kindOf(input, message)) : null
  if (!message || card === null) return []
  const { from, to, progress } = message
  const involved = [from, to]
  const size = scaled(card.size, cardScale(input))
  const [source, target] = involved.map((node) => (cluster.observes(node) ? listBoxOf(input, node) : null))
  const route = routeBetween(input, from, to)
  const end = clearPlace(input, boxAround(target ? centreOf(target) : route[2], size), {
    involved,
    texts: [],
  })
  const box = flightBetween(input, source ? centreOf(source) : route[0], end, involved)(progress)
  // The card grows as it leaves the sender's table, and shrinks as it reaches the receiver's.
  const growth = 0.5 + 0.5 * Math.min(eased(progress, 0, 0.15), 1 - eased(progress, 0.85, 1))
  return [
    { message, card, box: boxAround(centreOf(box), scaled(size, Math.min(growth, box.width / size.width))) },
  ]
}

export function cardGroup({ cluster, t }: SceneInput, { message, card, box }: PlacedCard): Group {
  const shapes: Shape[] = []
  card.draw(createPen(shapes, box, box.width / card.size.width))
  return {
    kind: 'message',
    label: t.lists.message(cluster.name(message.from), cluster.name(message.to)),
    shapes,
  }
}
