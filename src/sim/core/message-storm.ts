/** A message storm: a node that runs a user's code has exceeded its limit of messages in flight, which ends the run. */
import type { InputError } from './result.ts'

export interface MessageStorm extends InputError {
  readonly code: 'message-storm'
  /** `before` is the node's number of messages in flight at the start of the round. */
  readonly values: Readonly<Record<'tick' | 'node' | 'before' | 'limit', number>>
}

/** Returns the error that an engine throws. */
export function stormError({ tick, node, before, limit }: MessageStorm['values']): Error {
  return new Error(
    `Messages are multiplying, so the run stopped at tick ${tick}. Within one round, n${node} went from ${before} ` +
      `messages in flight to more than its limit of ${limit}. Check what the code sends when it receives a message.`,
  )
}

const STORM_TEXT = /^Error: Messages are multiplying\D+(\d+)\D+(\d+)\D+(\d+)\D+(\d+)/

/** Recognises a `stormError` by its text, which is all that is left of an error from another thread. */
export function readStorm(error: unknown): MessageStorm | null {
  const match = STORM_TEXT.exec(String(error))
  if (match === null) return null
  const [tick = 0, node = 0, before = 0, limit = 0] = match.slice(1).map(Number)
  return { code: 'message-storm', values: { tick, node, before, limit } }
}

/** Runs `work`, and returns the storm that ended it, if any. */
export function catchStorm(work: () => void): MessageStorm | null {
  try {
    work()
    return null
  } catch (error) {
    const storm = readStorm(error)
    if (storm === null) throw error
    return storm
  }
}

/** Several nodes may reach their limits in one window. Every engine reports the same one. */
export function firstStorm(storms: readonly (MessageStorm | null)[]): MessageStorm | null {
  const found = storms.filter((storm) => storm !== null)
  return found.sort(({ values: a }, { values: b }) => a.tick - b.tick || a.node - b.node)[0] ?? null
}
