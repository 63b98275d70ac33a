/** Describes a node's actual state at the cursor. */
import { clockAt, type TimeBase } from '../core/clock.ts'
import { CRASHED, LEFT, NOT_YET, QUIT } from '../core/event.ts'
import type { Messages } from '../locales/index.ts'
import type { Run } from '../run/run.ts'
import type { Frame } from '../trace/frame.ts'

/** Returns the run's time base, which converts between ticks, rounds and milliseconds. */
export function runTimeBase(run: Run): TimeBase {
  return run.store.get().scenario.params
}

/** Describes a node's actual state: up since when, frozen for how long, or how and when it stopped. */
export function describeActualState(frame: Frame, node: number, timeBase: TimeBase, words: Messages): string {
  const nowMs = clockAt(frame.tick, timeBase)
  const sinceMs = clockAt(frame.sinceTick[node] as number, timeBase)
  if (frame.frozen[node] === 1)
    return words.truth.frozen(nowMs - clockAt(frame.frozenTick[node] as number, timeBase))
  if (frame.up[node] === 1) return words.truth.up(sinceMs)
  const reason = frame.reason[node] as number
  return reason === NOT_YET
    ? words.truth.absent
    : words.truth.ended(words.ends[exitReasonKey(reason)], nowMs - sinceMs)
}

/** Maps `reason`, an index into REASONS, to its message key. Defaults to "killed". */
export function exitReasonKey(reason: number): keyof Messages['ends'] {
  return reason === CRASHED ? 'crashed' : reason === LEFT ? 'left' : reason === QUIT ? 'quit' : 'killed'
}
