/** Finds the moments at which a node raised its own incarnation number in answer to a message. */
import { LIVE } from '../../core/members/belief.ts'
import { perTrace } from '../derived.ts'
import { createFold } from '../fold.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { actsOf } from './acts.ts'
import type { ClusterEvent } from './cluster-event.ts'

/** Like false positives, the oldest are dropped when there are too many. */
const MAX_REFUTATIONS = 5000

/** Returns the refutations in order. Call it once before the first round is evicted. */
export function refutationsOf(trace: Trace): readonly ClusterEvent[] {
  return folds(trace).upTo(trace.rounds)?.items ?? []
}

const folds = perTrace((trace) =>
  createFold<{ items: ClusterEvent[] }>(trace, {
    start: (round) => ({ round, late: false, state: { items: [] } }),
    round({ items }, words, round) {
      // Few rounds have one, and decoding the acts of all would be slow.
      let hasAny = false
      readEvents(words, {
        learn(_tick, node, member, _stamp, from) {
          hasAny ||= node === member && from >= 0
        },
      })
      if (!hasAny) return
      for (const { kind, tick, node, learned, after } of actsOf(trace, round))
        if (kind === 'deliver' && learned.includes(node))
          items.push({ kind: 'refuted', tick, node, observer: node, to: LIVE, position: after })
      items.splice(0, items.length - MAX_REFUTATIONS)
    },
    rewind(state, round) {
      state.items = state.items.filter(({ tick }) => tick < round * trace.ticksPerRound)
    },
  }),
)
