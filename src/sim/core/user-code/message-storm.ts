/** A message storm: a user's code multiplies its messages until they no longer fit in memory, which ends the run. */
import type { InputError } from '../result.ts'

export interface MessageStorm extends InputError {
  readonly code: 'message-storm'
  /** The first tick of the round that did not fit, the messages in flight at that tick, and the limit in megabytes. */
  readonly values: Readonly<Record<'tick' | 'before' | 'limitMb', number>>
  /** Whether only the page's memory guard stopped the run, which can then go on without it. */
  readonly isPrecaution?: boolean
}

/** Returns the error that an engine throws. Its `cause`, unlike its class, survives a copy to another thread. */
export function stormError(storm: MessageStorm): Error {
  const { tick, before, limitMb } = storm.values
  const messages = before ? `the ${before} in flight` : 'they'
  return new Error(
    `Messages are multiplying, so the run stopped at tick ${tick}. Within one more round, ${messages} ` +
      `would grow beyond the limit of ${limitMb} MB. Check what the code sends when it receives a message. ` +
      'In Node, --max-old-space-size raises the limit.',
    { cause: storm },
  )
}

export function readStorm(error: unknown): MessageStorm | null {
  const cause = error instanceof Error ? (error.cause as InputError | undefined) : undefined
  return cause?.code === 'message-storm' ? (cause as MessageStorm) : null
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
