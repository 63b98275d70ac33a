/** Which beliefs and message kinds the user has hidden in the legend. */
import { BELIEFS } from '../sim/core/members/belief.ts'
import type { MessageKind } from '../sim/core/protocol.ts'

/** The name stored in the `muted` list when nodes that are down are hidden. */
export const MUTED_DOWN = 'down'

/** The name that hides the spread curve's bracket from half of the nodes to all. */
export const MUTED_SECOND_HALF = 'second half'

/**
 * Returns the name stored in the `muted` list for a hidden message kind. A belief is stored under its own
 * name.
 */
export function mutedMessage(kind: string): string {
  return `message ${kind}`
}

/** The hidden legend items as sets of indexes, which are quick to test while drawing. */
export interface Muted {
  /** Indexes into BELIEFS. */
  readonly beliefs: ReadonlySet<number>
  /** Indexes into the protocol's kinds of messages. */
  readonly kinds: ReadonlySet<number>
  readonly down: boolean
}

/** Converts the names in the view state's `muted` list to indexes. */
export function mutedOf(names: readonly string[], kinds: readonly MessageKind[]): Muted {
  return {
    beliefs: indexesOf(BELIEFS, (belief) => names.includes(belief)),
    kinds: indexesOf(kinds, ({ name }) => names.includes(mutedMessage(name))),
    down: names.includes(MUTED_DOWN),
  }
}

function indexesOf<T>(items: readonly T[], holds: (item: T) => boolean): ReadonlySet<number> {
  return new Set(items.flatMap((item, index) => (holds(item) ? [index] : [])))
}
