/** Compares a script's run with the built-in protocol's at one tick, as pairs of expected and actual values. */
import { frameAt } from '../../../sim/trace/derived.ts'
import { messagesSentBetween } from '../../../sim/trace/queries/sent-messages.ts'
import type { Trace } from '../../../sim/trace/trace.ts'

interface Pair<Value> {
  readonly node: number
  readonly expected: Value
  readonly actual: Value
}

interface SentMessage {
  readonly to: number
  readonly bytes: number
}

export type Difference =
  | (Pair<boolean> & { readonly kind: 'up' })
  | (Pair<readonly SentMessage[]> & { readonly kind: 'sent' })
  /** A stamp may be ABSENT, and a belief is an index into BELIEFS. */
  | (Pair<number> & { readonly kind: 'stamp' | 'belief'; readonly member: number })

/** One bug usually shows at every node at once, and a few rows say as much as all. */
const MAX_DIFFERENCES = 4

/** Returns what differs once `tick` has run, beginning with the node `first`. */
export function differencesAt(
  expected: Trace,
  actual: Trace,
  tick: number,
  first: number,
): readonly Difference[] {
  const [right, wrong] = [frameAt(expected, tick + 1), frameAt(actual, tick + 1)]
  const { nodes } = right
  const members = [...right.up.keys()]
  const round = Math.floor(tick / expected.ticksPerRound)
  const sentIn = (trace: Trace, node: number): readonly SentMessage[] =>
    messagesSentBetween(trace, round, round)
      .filter(({ from, sentTick }) => from === node && sentTick === tick)
      .map(({ to, bytes }) => ({ to, bytes }))
  const valuesOf = (node: number): readonly Difference[] => {
    // A node that has crashed differs in everything else too.
    if (right.up[node] !== wrong.up[node])
      return [{ kind: 'up', node, expected: right.up[node] === 1, actual: wrong.up[node] === 1 }]
    const entries = members.flatMap((member) =>
      (['stamp', 'belief'] as const).map((kind) => {
        const [one, other] = [right, wrong].map((frame) => frame[`${kind}s`][node * nodes + member] as number)
        return { kind, node, member, expected: one as number, actual: other as number }
      }),
    )
    return [
      ...entries,
      { kind: 'sent', node, expected: sentIn(expected, node), actual: sentIn(actual, node) },
    ]
  }
  return [first, ...members.filter((node) => node !== first)]
    .flatMap(valuesOf)
    .filter((pair) => JSON.stringify(pair.expected) !== JSON.stringify(pair.actual))
    .slice(0, MAX_DIFFERENCES)
}
