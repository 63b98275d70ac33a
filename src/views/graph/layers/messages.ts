/** Draws the messages as small arrows on their links, and their contents on cards where there is room. */
import {
  type Box,
  clamp,
  clampBox,
  distance,
  overlaps,
  type Point,
  scaled,
} from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import { type Ink, line, type Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import type { ShownMessage } from '../../cluster/cluster.ts'
import { arrowShapes, PLAIN_ARROW } from '../arrows.ts'
import { MAX_FULLY_LINKED } from '../layout/links.ts'
import { distanceToBox, listBox, OUTLINE_REACH, RING_REACH } from '../layout/list-placement.ts'
import { placeOf, radiusOf, type SceneInput } from '../scene-input.ts'
import { type MessageCard, messageCard } from '../tables/card.ts'
import { disc } from './body.ts'
import { listBoxOf } from './lists.ts'

interface Position extends Point {
  /** The direction of flight, as a unit vector. */
  readonly heading: Point
  readonly travelled: number
}

function arrowSize({ radius, viewport }: SceneInput): number {
  return clamp(0.42 * radius, 4.5, 9 * viewport.textScale)
}

export function messagePosition(input: SceneInput, { from, to, progress }: ShownMessage): Position {
  const [start, end] = [placeOf(input, from), placeOf(input, to)]
  const length = distance(start, end) || 1
  const heading = { x: (end.x - start.x) / length, y: (end.y - start.y) / length }
  const size = arrowSize(input)
  const portAt = (node: number): number => Math.min(length / 2, RING_REACH * radiusOf(input, node) + size)
  const travelled = (length - portAt(from) - portAt(to)) * progress
  const along = portAt(from) + travelled
  return { x: start.x + heading.x * along, y: start.y + heading.y * along, heading, travelled }
}

function inkOf({ observer }: SceneInput, { from, to, isNews }: ShownMessage): Ink {
  if (isNews) return 'follow'
  return observer === null || observer === from || observer === to ? 'ink' : 'removed'
}

function isPointed({ pointed }: SceneInput, { from, seq }: ShownMessage): boolean {
  return pointed?.kind === 'message' && pointed.from === from && pointed.seq === seq
}

/** In a larger cluster, trails all the way back to the senders would hide the links. */
const SHORT_TRAIL = 26
/** What brings news is also larger, because colour must not be the only cue. */
const NEWS_SIZE = 1.25

export function messageShapes(input: SceneInput): Shape[] {
  const { messages, kinds, cluster, compared } = input
  const size = arrowSize(input)
  const hasLongTrails = cluster.size <= MAX_FULLY_LINKED
  const trails = new Map<Ink, number[]>()
  const heads: Shape[] = []
  for (const message of messages) {
    const { x, y, heading, travelled } = messagePosition(input, message)
    const { kind, loss, isNews, isStream } = message
    if (loss !== null) {
      const length = Math.min(travelled, SHORT_TRAIL)
      const trail = line(x - heading.x * length, y - heading.y * length, x, y, 'alarm', 1.5)
      heads.push(
        { ...trail, opacity: 0.6 * loss },
        { shape: 'cross', x, y, size: 0.65 * size, ink: 'alarm', width: 0.28 * size, opacity: loss },
      )
      continue
    }
    const ink = inkOf(input, message)
    // A message that waits at a paused node has long stopped moving.
    const length = hasLongTrails && message.progress < 1 ? travelled : Math.min(travelled, SHORT_TRAIL)
    const points = trails.get(ink) ?? []
    trails.set(ink, points)
    // A stream leaves two rails, where a datagram leaves one.
    for (const aside of isStream ? [-0.35 * size, 0.35 * size] : [0]) {
      const [tipX, tipY] = [x - heading.y * aside, y + heading.x * aside]
      points.push(tipX - heading.x * length, tipY - heading.y * length, tipX, tipY)
    }
    if (compared?.lacks(message) || isPointed(input, message))
      heads.push(disc({ x, y }, 1.7 * size, null, 'ink'))
    const arrow = kinds[kind ?? -1]?.arrow ?? PLAIN_ARROW
    heads.push(...arrowShapes(arrow, { x, y }, heading, isNews ? NEWS_SIZE * size : size, ink))
  }
  const opacity = hasLongTrails ? clamp(7 / messages.length, 0.15, 0.5) : 0.45
  const width = size < 6 ? 1 : 0.2 * size
  const lines = [...trails].map(
    ([ink, points]): Shape => ({ shape: 'strokes', points, ink, width, opacity, dash: [] }),
  )
  return [...lines, ...heads]
}

export interface PlacedCard {
  readonly message: ShownMessage
  readonly card: MessageCard
  readonly box: Box
}

const CARD_LINES = 8
/** Tries these directions from a message, as angles from its heading. */
const CARD_ANGLES = [2, -2, 3, -3, 1, -1, 4].map((eighths) => (eighths * Math.PI) / 4)

/** A message has a card while it is pointed at, and beside full tables while it stands still and has room. */
export function placeCards(input: SceneInput): PlacedCard[] {
  const { messages, level, cluster, radius, kinds, viewport, t } = input
  const flying = messages.filter(({ loss }) => loss === null)
  const pointed = flying.filter((message) => isPointed(input, message))
  const wanted = level === 'table' && cluster.motion === 'still' ? new Set([...pointed, ...flying]) : pointed
  const cards: PlacedCard[] = []
  let lists: readonly Box[] | null = null
  const size = arrowSize(input)
  const scale = 0.95 * Math.max(0.9, input.scale)
  for (const message of wanted) {
    const rows = message.rows()
    if (rows === null) continue
    lists ??= cluster.order.flatMap((node) => listBoxOf(input, node) ?? [])
    // Without its explanation in brackets, which would make the card twice as wide.
    const name = (kinds[message.kind ?? -1]?.name ?? '').replace(/^.*[(（](.*)[)）]$/, '$1')
    const heading = `${name} ${cluster.name(message.from)} → ${cluster.name(message.to)}`
    const card = messageCard(heading, rows, CARD_LINES, t.lists.more, message.isNews ? 'follow' : 'soft')
    const at = messagePosition(input, message)
    const boxes = CARD_ANGLES.map((turn) => {
      const angle = Math.atan2(at.heading.y, at.heading.x) + turn
      return listBox(at, { x: Math.cos(angle), y: Math.sin(angle) }, scaled(card.size, scale), 0.8 * size)
    })
    const clearsLists = (box: Box): boolean => !lists?.some((list) => overlaps(box, list, 2))
    const isFree = (box: Box): boolean =>
      clearsLists(box) &&
      distance(clampBox(box, viewport.size), box) === 0 &&
      !cards.some((other) => overlaps(box, other.box, 3)) &&
      input.places.every((place) => distanceToBox(place, box) > OUTLINE_REACH * radius) &&
      flying.every((other) => other === message || distanceToBox(messagePosition(input, other), box) > size)
    let box = boxes.find(isFree)
    if (isPointed(input, message))
      box ??= clampBox(boxes.find(clearsLists) ?? (boxes[0] as Box), viewport.size)
    if (box) cards.push({ message, card, box })
  }
  return cards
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
