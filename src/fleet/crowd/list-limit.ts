import type { Message } from '../../core/protocol.ts'
import { isRecord } from '../../core/scenario.ts'
import { PUSH_PULL, PUSH_PULL_REPLY } from '../../protocols/swim/wire.ts'

/** Per round. 10,000 nodes with distinct lists, syncing as often as memberlist does, send seven million. */
export const MAX_SYNC_ENTRIES = 12_000_000

/**
 * Returns a send listener that throws a RangeError when one round's SWIM push/pull messages exceed
 * `maxEntries` entries, as when thousands join at once. Each entry is an object, and a browser kills the
 * whole tab when a worker's heap fills up, so the run has to stop first.
 */
export function createListLimit(
  ticksPerRound: number,
  maxEntries: number,
): (message: Pick<Message, 'kind' | 'body' | 'sentTick'>) => void {
  let round = 0
  let entries = 0
  return ({ kind, body, sentTick }) => {
    if ((kind !== PUSH_PULL && kind !== PUSH_PULL_REPLY) || !isRecord(body) || !Array.isArray(body.updates))
      return
    const now = Math.floor(sentTick / ticksPerRound)
    entries = (now > round ? 0 : entries) + body.updates.length
    round = now
    if (entries > maxEntries) throw new RangeError('the lists of this round would fill the heap')
  }
}
