/** Computes a message's position between its sender and its receiver. */
import type { Point } from '../../draw/point.ts'
import type { Size } from '../../draw/size.ts'
import { type InFlightMessage, messageProgress } from '../../trace/questions/flight.ts'
import type { GraphGeometry } from './geometry.ts'

export interface MessagePathInput extends Pick<GraphGeometry, 'level' | 'hubs' | 'cards' | 'radius'> {
  /** Whether the link in this direction was cut at a tick. */
  isCut(from: number, to: number, tick: number): boolean
}

/** An in-flight message's position, in pixels. */
export interface MessagePosition extends Point {
  /** The direction of flight, as a unit vector. */
  readonly dx: number
  readonly dy: number
  /** The distance travelled. */
  readonly behind: number
}

/** A message leaves and reaches a node this many radii from its centre. */
const PORT = 1.5
/** The fraction of a cut link that a message travels. */
const CUT_AT = 0.5
const POINT: Size = { width: 0, height: 0 }

/** Returns where a message of the given size is at a cursor position. */
export function messagePosition(
  flight: InFlightMessage,
  input: MessagePathInput,
  position: number,
  size = POINT,
): MessagePosition {
  const { from, to, sentTick, isStream } = flight
  const [a, b] = [input.hubs[from] as Point, input.hubs[to] as Point]
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length]
  /** From the centre of a box to its edge, along the link. */
  const toEdge = ({ width, height }: Size): number =>
    Math.min(width / 2 / Math.abs(dx || 1e-9), height / 2 / Math.abs(dy || 1e-9))
  const node = input.level === 'table' ? toEdge(input.cards[from] as Size) : input.radius * PORT
  const port = Math.min(length / 2, node + toEdge(size))
  const reach = !isStream && input.isCut(from, to, sentTick) ? CUT_AT : 1
  const behind = (length - 2 * port) * reach * messageProgress(flight, position)
  return { x: a.x + dx * (port + behind), y: a.y + dy * (port + behind), dx, dy, behind }
}
