/** A read-once queue of events sorted by tick. */
import { NEVER } from '../core/clock.ts'

export interface EventQueue<Item> {
  /** The tick of the next event, or NEVER. */
  readonly nextTick: number
  /** Removes and returns the next event if it is due by `tick`. */
  take(tick: number): Item | null
}

/** Creates a queue of the items at or after `now`. `items` must be sorted by tick. */
export function createEventQueue<Item extends { readonly at: number }>(
  items: readonly Item[],
  now: number,
): EventQueue<Item> {
  let next = 0
  while ((items[next]?.at ?? NEVER) < now) next++
  return {
    get nextTick() {
      return items[next]?.at ?? NEVER
    },
    take(tick) {
      const item = items[next]
      if (item === undefined || item.at > tick) return null
      next++
      return item
    },
  }
}
