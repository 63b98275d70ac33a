/**
 * The order on beliefs, as a table: what a member makes of an update, by what it says, by what is believed already, and
 * by whether its incarnation is older than the one believed, the same, or newer. Each dialect has a table of its own.
 */
import { memberlistOrder } from './memberlist-order.ts'
import { paperOrder } from './paper-order.ts'
import type { SwimSettings } from './settings.ts'
import type { Age, Held, UpdateVerdict, Word } from './verdict.ts'

const COLUMNS: Readonly<Record<Age, number>> = { older: 0, same: 1, newer: 2, elsewhere: 3 }

/** Looks a verdict up. */
export function verdictOn(
  { dialect }: Pick<SwimSettings, 'dialect'>,
  word: Word,
  held: Held,
  age: Age,
): UpdateVerdict {
  const order = dialect === 'paper' ? paperOrder : memberlistOrder
  return order[word][held][COLUMNS[age]] as UpdateVerdict
}
