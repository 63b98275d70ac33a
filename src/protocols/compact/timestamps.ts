/**
 * Timestamps for thousands of nodes: what `timestamps.ts` does, message for message, with lists of 16-bit numbers. What a
 * node believes is not kept but follows from a stamp and from what its clock reads, so that nobody has to go through
 * a list when somebody in it grows stale.
 */
import { LIVE } from '../../core/belief.ts'
import type { Message, Protocol } from '../../core/protocol.ts'
import { REQUEST, timestampsDeclaration } from '../timestamps.ts'
import { createBounds } from './bounds.ts'
import type { Lists } from './lists.ts'
import { NEVER_HEARD, type Numbering } from './numbering.ts'
import { type CompactState, createBeliefs } from './timestamps/beliefs.ts'
import { createCalls } from './timestamps/calls.ts'
import { type CompactBody, createMerging } from './timestamps/merging.ts'

/** The protocol for the nodes whose lists these are; in `held` stand those lists that are in use beside them. */
export function createCompactTimestamps(
  lists: Lists,
  numbering: Numbering,
  held: Set<number>,
): Protocol<CompactState, typeof timestampsDeclaration.parameters> {
  const oldestFor = createBounds(lists, numbering, held)
  const scratch = lists.take()
  held.add(scratch)
  const beliefs = createBeliefs(lists, numbering)
  const calls = createCalls({ lists, numbering, beliefs, held, scratch, oldestFor })
  const { merge, garble } = createMerging(lists, numbering, scratch, oldestFor)

  return {
    ...timestampsDeclaration,

    start(env) {
      // At first all lists are as new, and whoever wrote into them would wait for their memory.
      if (env.tick > 0) lists.at(env.place).fill(NEVER_HEARD)
      calls.forget(env.place)
      beliefs.stampSelf(env)
      const { nextRoundTick: roundTick, clockMs } = env
      return { wakeTick: roundTick, sendTick: roundTick, roundTick, clockMs, live: 1 }
    },

    onTick(state, env) {
      const begins = env.tick >= state.roundTick
      if (begins) {
        beliefs.stampSelf(env)
        state.roundTick = env.nextRoundTick
      }
      beliefs.lookAtClock(state, env)
      const outgoing = begins ? calls.begin(state, env) : []
      state.wakeTick = state.roundTick
      state.sendTick = state.roundTick
      return outgoing
    },

    onMessage(state, { from, kind, body }: Message, env) {
      const asks = kind === REQUEST && env.params.exchange === 'pull'
      // Whom the receiver does not believe live is let in by its own call.
      const isKnown = asks && beliefs.of(env.place, from, state.clockMs, env.params) === LIVE
      // What grows stale at this very tick does so when all messages are read.
      if (env.clockMs < state.clockMs) beliefs.lookAtClock(state, env)
      if (!isKnown) merge(body as CompactBody, env)
      return kind === REQUEST ? [calls.reply(from, env)] : []
    },

    elapse: beliefs.lookAtClock,
    garble: (body, subject, bit) => garble(body as CompactBody, subject, bit),
    glance: beliefs.glance,
    members: beliefs.members,
  }
}
