/**
 * A limit on the whole lists that a crowd of SWIM writes out, as when thousands join at once. Each entry is an object, and
 * where those fill a worker's heap, a browser ends the whole tab: the crowd has to stop before.
 */
import type { Message } from '../../core/protocol.ts'
import { isRecord } from '../../core/scenario.ts'
import { PUSH_PULL, PUSH_PULL_REPLY } from '../../protocols/swim/wire.ts'

/** In a round. When 10,000 that all differ exchange their lists as often as memberlist does, there are seven million. */
export const MOST_ENTRIES = 12_000_000

/** Is shown each message that is sent, and throws a RangeError when the lists of one round have more than `most` entries. */
export function createListLimit(
  ticksPerRound: number,
  most: number,
): (message: Pick<Message, 'kind' | 'body' | 'sentTick'>) => void {
  let round = 0
  let entries = 0
  return ({ kind, body, sentTick }) => {
    if ((kind !== PUSH_PULL && kind !== PUSH_PULL_REPLY) || !isRecord(body) || !Array.isArray(body.updates))
      return
    const now = Math.floor(sentTick / ticksPerRound)
    entries = (now > round ? 0 : entries) + body.updates.length
    round = now
    if (entries > most) throw new RangeError('the lists of this round would fill the heap')
  }
}
