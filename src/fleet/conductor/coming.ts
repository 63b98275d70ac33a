import { NEVER } from '../../core/clock.ts'

/** What comes in the order of its ticks, and is taken when its tick has come. */
export interface Coming<Item> {
  /** When the next of it comes; NEVER when there is no more. */
  readonly nextTick: number
  /** The next of it, if it has come by a tick. */
  take(tick: number): Item | null
}

/** Of these, in the order of their ticks, those that do not come before `now`. */
export function createComing<Item extends { readonly at: number }>(
  items: readonly Item[],
  now: number,
): Coming<Item> {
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
