/** Which beliefs and message kinds the user has hidden in the legend. */
import { BELIEFS } from '../sim/core/belief.ts'
import type { MessageKind } from '../sim/core/protocol.ts'

/** The name for nodes that are down. */
export const MUTED_DOWN = 'down'

/** Returns the name for a message kind. Beliefs use their own names. */
export function mutedMessage(kind: string): string {
  return `message ${kind}`
}

/** The hidden items, in the form that scenes need. */
export interface Muted {
  /** Indexes into BELIEFS. */
  readonly beliefs: ReadonlySet<number>
  /** Indexes into the protocol's kinds of messages. */
  readonly kinds: ReadonlySet<number>
  readonly down: boolean
}

/** Resolves the stored names. */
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
