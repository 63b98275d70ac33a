/**
 * The one place that keeps what is derived from a trace, so that whoever asks is a function of the trace and holds
 * nothing. What is kept hears of the trace by itself; see TraceListener.
 */
import type { Frame } from './frame.ts'
import type { Trace } from './trace.ts'

/** It is told what happens to its trace until it is closed. */
export interface Derived {
  close(): void
}

/** What is derived from a trace once, when it is first asked for, and kept as long as the trace is. */
export function perTrace<Kept extends Derived>(make: (trace: Trace) => Kept): (trace: Trace) => Kept {
  const known = new WeakMap<Trace, Kept>()
  return (trace) => {
    const old = known.get(trace)
    if (old) return old
    const made = make(trace)
    known.set(trace, made)
    return made
  }
}

/** The same for each of some values. Of one trace at most `most` are kept; the one that was made first goes first. */
export function perKey<Values extends readonly number[], Kept extends Derived>(
  most: number,
  make: (trace: Trace, ...values: Values) => Kept,
): (trace: Trace, ...values: Values) => Kept {
  const known = new WeakMap<Trace, Map<string, Kept>>()
  return (trace, ...values) => {
    const kept = known.get(trace) ?? new Map<string, Kept>()
    known.set(trace, kept)
    const key = values.join(' ')
    const old = kept.get(key)
    if (old) return old
    const made = make(trace, ...values)
    kept.set(key, made)
    dropFirst(kept, most, (first) => first.close())
    return made
  }
}

/** Keeps a map within a bound: what was put there first goes first. */
export function dropFirst<Key, Kept>(
  kept: Map<Key, Kept>,
  most: number,
  gone: (first: Kept) => void = () => {},
): void {
  for (const [key, first] of kept) {
    if (kept.size <= most) return
    kept.delete(key)
    gone(first)
  }
}

/** Returns the frame at any position that is at hand. The frame is reused by the next call: read it, do not keep it. */
export type FrameReader = (trace: Trace, position: number) => Frame

/** A reader with a frame of its own for each trace, so that two readers can stand at different positions. */
export function createFrameReader(): FrameReader {
  const frames = perTrace((trace) => {
    const frame = trace.firstFrame()
    const close = trace.listen({
      cut(round) {
        if (frame.tick > round * trace.ticksPerRound) trace.seek(frame, 0)
      },
    })
    return { frame, close }
  })
  return (trace, position) => {
    const { frame } = frames(trace)
    trace.seek(frame, position)
    return frame
  }
}

/** The shared reader, for queries that are not about the cursor's position. */
export const frameAt: FrameReader = createFrameReader()
