import { areSame } from '../session/equality.ts'
import type { Run } from '../session/session.ts'

/** Returns a cache of one value, which is read again when an item of its key changes. */
export function lastValue<Value>(): (key: readonly unknown[], read: () => Value) => Value {
  let last: { readonly key: readonly unknown[]; readonly value: Value } | null = null
  return (key, read) => {
    if (!last || !areSame(last.key, key)) last = { key, value: read() }
    return last.value
  }
}

/** Returns a key that changes when any round before `toRound` is added, computed again, evicted or restored. */
export function traceKey({ trace, schedule }: Run, toRound: number): readonly unknown[] {
  const rounds = Math.min(toRound, trace.rounds)
  return [trace, schedule, rounds, trace.wordsOf(rounds - 1), trace.heldFrom(rounds)]
}
