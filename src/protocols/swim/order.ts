/**
 * The precedence of SWIM updates, as one table per dialect. The verdict depends on the update's type, the
 * locally held state, and whether the update's incarnation is older, the same or newer.
 */
import { memberlistPrecedence } from './memberlist-order.ts'
import { paperPrecedence } from './paper-order.ts'
import type { SwimSettings } from './settings.ts'
import type { HeldState, IncarnationAge, UpdateType, UpdateVerdict } from './verdict.ts'

const COLUMNS: Readonly<Record<IncarnationAge, number>> = { older: 0, same: 1, newer: 2, elsewhere: 3 }

/** Looks up the verdict in the dialect's table. */
export function updateVerdict(
  { dialect }: Pick<SwimSettings, 'dialect'>,
  word: UpdateType,
  held: HeldState,
  age: IncarnationAge,
): UpdateVerdict {
  const order = dialect === 'paper' ? paperPrecedence : memberlistPrecedence
  return order[word][held][COLUMNS[age]] as UpdateVerdict
}
