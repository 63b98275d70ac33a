/**
 * The timestamps protocol for large clusters: the same messages as `../timestamps.ts`, with lists of 16-bit
 * ranks. Beliefs are derived from the stamp and the clock instead of stored, so no sweep is needed when an
 * entry goes stale.
 */
import { LIVE } from '../../core/members/belief.ts'
import type { Message, Protocol } from '../../core/protocol.ts'
import { REQUEST, timestampsDeclaration } from '../timestamps.ts'
import type { Lists } from './lists.ts'
import { type CompactState, createBeliefs } from './timestamp-beliefs.ts'
import { type CompactBody, createMerger, createSender } from './timestamp-exchange.ts'
import { createBounds, type Ranks, UNKNOWN_RANK } from './timestamp-ranks.ts'

/** Creates the protocol over `lists`. It registers in `held` the extra lists that it keeps in use. */
export function createCompactTimestamps(
  lists: Lists,
  ranks: Ranks,
  held: Set<number>,
): Protocol<CompactState, typeof timestampsDeclaration.parameters> {
  const oldestFor = createBounds(lists, ranks, held)
  const scratch = lists.take()
  held.add(scratch)
  const beliefs = createBeliefs(lists, ranks)
  const sender = createSender({ lists, ranks, beliefs, held, scratch, oldestFor })
  const { merge, garble } = createMerger(lists, ranks, scratch, oldestFor)

  return {
    ...timestampsDeclaration,

    start(env) {
      // At tick 0 the lists are still zero, and writing to them would page in their memory.
      if (env.tick > 0) lists.at(env.nodeIndex).fill(UNKNOWN_RANK)
      sender.forget(env.nodeIndex)
      beliefs.stampSelf(env)
      const { nextRoundTick: roundTick, clockMs } = env
      const joinEndMs = env.monotonicMs + env.params.tFailMs
      return { wakeTick: roundTick, sendTick: roundTick, roundTick, clockMs, joinEndMs, live: 1 }
    },

    onTick(state, env) {
      const begins = env.tick >= state.roundTick
      if (begins) {
        beliefs.stampSelf(env)
        state.roundTick = env.nextRoundTick
      }
      beliefs.observeClock(state, env)
      const outgoing = begins ? sender.begin(state, env) : []
      state.wakeTick = state.roundTick
      state.sendTick = state.roundTick
      return outgoing
    },

    onMessage(state, { from, kind, body }: Message, env) {
      const asks = kind === REQUEST && env.params.exchange === 'pull'
      // A pull request only adds its sender if the receiver does not believe it live.
      const isKnown = asks && beliefs.of(env.nodeIndex, from, state.clockMs, env.params) === LIVE
      // An entry that expires in this very tick does so after all messages are read.
      if (env.clockMs < state.clockMs) beliefs.observeClock(state, env)
      if (!isKnown) merge(body as CompactBody, env)
      return kind === REQUEST ? [sender.reply(from, env)] : []
    },

    elapse: beliefs.observeClock,
    garble: (body, subject, bit) => garble(body as CompactBody, subject, bit),
    summarize: beliefs.summarize,
    members: beliefs.members,
  }
}
