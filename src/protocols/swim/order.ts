/**
 * The precedence of SWIM updates, as one table per dialect. The verdict depends on the update's type, the
 * locally held state, and whether the update's incarnation is older, the same or newer.
 */
import { memberlistOrder } from './memberlist-order.ts'
import { paperOrder } from './paper-order.ts'
import type { SwimSettings } from './settings.ts'
import type { Age, Held, UpdateVerdict, Word } from './verdict.ts'

const COLUMNS: Readonly<Record<Age, number>> = { older: 0, same: 1, newer: 2, elsewhere: 3 }

/** Looks up the verdict in the dialect's table. */
export function verdictOn(
  { dialect }: Pick<SwimSettings, 'dialect'>,
  word: Word,
  held: Held,
  age: Age,
): UpdateVerdict {
  const order = dialect === 'paper' ? paperOrder : memberlistOrder
  return order[word][held][COLUMNS[age]] as UpdateVerdict
}
