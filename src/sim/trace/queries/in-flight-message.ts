/** An in-flight message and its progress from sender to receiver. */
import type { Frame } from '../frame.ts'

export interface InFlightMessage {
  readonly from: number
  readonly to: number
  readonly seq: number
  readonly kind: number
  readonly bytes: number
  readonly isStream: boolean
  readonly sentTick: number
  /** Its original due tick. */
  readonly dueTick: number
  /** When it came into existence. A duplicate starts from where its original was at that tick. */
  readonly bornTick: number
  /** Changes to its due tick, each with the tick at which it was made. */
  readonly moves: readonly Move[]
  /** When and why it was lost; null if it was not lost in the rounds read. */
  readonly loss: { readonly tick: number; readonly reason: number } | null
}

interface Move {
  readonly tick: number
  readonly dueTick: number
}

/** Returns a message's progress at a position, from 0 at the sender to 1 at the receiver. */
export function messageProgress(
  { sentTick, dueTick, moves, loss }: InFlightMessage,
  position: number,
): number {
  const end = loss === null ? position : Math.min(position, loss.tick)
  let progress = 0
  let tick = sentTick
  let due = dueTick
  const advance = (until: number): void => {
    const share = due <= tick ? 1 : Math.min(1, Math.max(0, (until - tick) / (due - tick)))
    progress += (1 - progress) * share
  }
  for (const move of moves) {
    // A change at tick t is not yet visible at position t.
    if (move.tick >= position) break
    advance(move.tick)
    tick = move.tick
    due = move.dueTick
  }
  advance(end)
  return progress
}

/** Returns the due tick as it stood at a position. */
export function dueAt({ dueTick, moves }: InFlightMessage, position: number): number {
  return moves.findLast(({ tick }) => tick < position)?.dueTick ?? dueTick
}

/** Whether a message is in flight at a position, or waiting at a paused node. */
export function isInFlight(
  flight: InFlightMessage,
  { frozen, frozenTick }: Pick<Frame, 'frozen' | 'frozenTick'>,
  position: number,
): boolean {
  const { to, bornTick, loss } = flight
  if (bornTick >= position || (loss !== null && loss.tick < position)) return false
  if (messageProgress(flight, position) < 1) return true
  return frozen[to] === 1 && dueAt(flight, position) >= (frozenTick[to] as number)
}
