/**
 * Finds echoes of a verdict. An observer has taken a dead member back, and then a message makes it declare the member
 * dead again, although no node has reached a new verdict in between.
 */
import { DEAD, LIVE } from '../../core/members/belief.ts'
import { createRoundIndex, perTrace } from '../derived.ts'
import { eventOffsetAt } from '../event-offset.ts'
import { stepListener } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

/** Enough to span the gaps between echoes, and few enough to read for every caption. */
const RECENT_ROUNDS = 6

/** Returns the members whose verdicts have echoed in the last few rounds before a position, in ascending order. */
export function echoedMembersAt(trace: Trace, position: number): number[] {
  const now = eventOffsetAt(trace, position)
  /** By member: the observers that have taken it back since the last new verdict. */
  const takenBack = new Map<number, Set<number>>()
  const echoed = new Set<number>()
  for (let round = Math.max(0, now.round - RECENT_ROUNDS); round <= now.round; round++)
    for (const { at, observer, member, kind } of changes(trace).of(round)) {
      if (round === now.round && at >= now.at) break
      if (kind === 'declared') takenBack.delete(member)
      if (kind === 'revived')
        takenBack.set(member, (takenBack.get(member) ?? new Set<number>()).add(observer))
      if (kind === 'told' && takenBack.get(member)?.has(observer)) echoed.add(member)
    }
  return [...echoed].sort((a, b) => a - b)
}

interface Change {
  readonly at: number
  readonly observer: number
  readonly member: number
  readonly kind: 'declared' | 'told' | 'revived'
}

const changes = perTrace((trace) => createRoundIndex(trace, readChanges, 2 * RECENT_ROUNDS))

function readChanges(words: Uint32Array): Change[] {
  const found: Change[] = []
  let isDelivery = false
  readEvents(words, {
    ...stepListener((kind) => {
      isDelivery = kind === 'deliver'
    }),
    judge(_tick, observer, member, from, to, at) {
      if (to === DEAD) found.push({ at, observer, member, kind: isDelivery ? 'told' : 'declared' })
      if (from === DEAD && to === LIVE) found.push({ at, observer, member, kind: 'revived' })
    },
  })
  return found
}
