/** Messages of a round that are seen to fly over the field: those that bring news, and those of whom one looks at. */
import type { Column } from '../../../run/crowd/crowd.ts'
import { newsIn } from '../counts.ts'
import { middleOf, type Places } from './field.ts'

export interface DrawnFlights {
  /** From, to, and 1 if it is lost, for each. */
  readonly news: readonly number[]
  readonly own: readonly number[]
}

/** What of a field decides which messages are shown. */
export interface Watching {
  readonly close: number | null
  /** The stamp that counts as new; null where none is ever news. */
  readonly stamp: number | null
}

/**
 * The messages of a round, of which `before` was the end of the last. News is brought by whoever had it then to whoever did
 * not, be it that another was faster.
 */
export function flightsOf(now: Column, before: Column, { close, stamp }: Watching): DrawnFlights {
  const { calls, lost, member } = now
  const [news, own]: [number[], number[]] = [[], []]
  const isNews = stamp === null ? Number.POSITIVE_INFINITY : newsIn(before, stamp)
  for (let i = 0; i < lost.length; i++) {
    const [from, to] = [calls[2 * i] as number, calls[2 * i + 1] as number]
    const one = [from, to, lost[i] as number]
    if ([from, to].includes(close ?? member)) own.push(...one)
    else if ((before.has[from] as number) >= isNews && (before.has[to] as number) < isNews) news.push(...one)
  }
  return { news: someOf(news), own }
}

/** Of more than so many, the eye sees no single one, and a frame would take too long. */
const MOST_FLIGHTS = 400

/** All flights, or as many from all over the field. */
function someOf(flights: readonly number[]): readonly number[] {
  const every = Math.ceil(flights.length / 3 / MOST_FLIGHTS)
  return every <= 1 ? flights : flights.filter((_, i) => Math.floor(i / 3) % every === 0)
}

/** How long the tail of a message is, in its own widths: hundreds of longer ones would hide the field. */
const TAIL = 4
/** Where a lost one stays. */
const LOST_AT = 0.5
const WIDTH = 2
/** Messages of whom one looks at are so much larger. */
const OWN = 1.6

/** Marks a square of so many pixels around a point. */
export type Plot = (x: number, y: number, side: number, ink: 'paper' | 'ink' | 'alarm') => void

/** Marks the messages when they have come so far, from 0 to 1. */
export function plotFlights(
  { news, own }: DrawnFlights,
  done: number,
  places: Places,
  scale: number,
  plot: Plot,
): void {
  // The light edges come first, so that none hides another message.
  for (const edge of [scale, 0]) {
    plotSwarm(news, done, places, { width: WIDTH * scale, edge }, plot)
    plotSwarm(own, done, places, { width: WIDTH * OWN * scale, edge }, plot)
  }
}

interface Pen {
  readonly width: number
  /** So much is marked around the message instead of itself; 0 marks itself. */
  readonly edge: number
}

function plotSwarm(
  flights: readonly number[],
  done: number,
  places: Places,
  { width, edge }: Pen,
  plot: Plot,
): void {
  const side = width + 2 * edge
  const ink = edge > 0 ? 'paper' : 'ink'
  for (let i = 0; i < flights.length; i += 3) {
    const from = middleOf(flights[i] as number, places)
    const to = middleOf(flights[i + 1] as number, places)
    const isStopped = flights[i + 2] === 1 && done > LOST_AT
    const [dx, dy] = [to.x - from.x, to.y - from.y]
    const head = isStopped ? LOST_AT : done
    const [x, y] = [from.x + dx * head, from.y + dy * head]
    if (isStopped) {
      for (let arm = -2 * width; arm <= 2 * width; arm++) {
        plot(x + arm, y + arm, side, edge > 0 ? 'paper' : 'alarm')
        plot(x + arm, y - arm, side, edge > 0 ? 'paper' : 'alarm')
      }
      continue
    }
    const way = Math.max(Math.abs(dx), Math.abs(dy))
    for (let step = 1; step <= TAIL && step * width <= head * way; step++) {
      const behind = (step * width) / way
      plot(x - dx * behind, y - dy * behind, side, ink)
    }
    // A head says where it goes.
    plot(x, y, 2 * width + 2 * edge, ink)
  }
}
