/**
 * Keeps Next step to the deliveries of the followed update: the messages that bring it to a node that lacks it. Each
 * of them is also an ordinary step, so this only chooses where the cursor stops.
 */
import type { Frame } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { type Infection, infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Cursor } from '../player/cursor.ts'
import { type FollowedSource, followedIn } from '../topic/followed.ts'
import type { Followed } from '../topic/topic-reducer.ts'

/** An update may never reach another node. If it does not in this many rounds, the steps are the ordinary ones. */
const MAX_SEARCH_ROUNDS = 32

/** Returns a round's deliveries, keyed by the position just after each, in order. */
function deliveriesIn(trace: Trace, { member, stamp }: Followed, round: number): Map<number, Infection> {
  const deliveries = new Map<number, Infection>()
  const infections = infectionIntervalsOf(trace, member, stamp, (round + 1) * trace.ticksPerRound)
    .map(({ infection }) => infection)
    .filter(({ offset, from }) => offset.round === round && from >= 0)
  if (infections.length === 0) return deliveries
  for (const act of actsOf(trace, round)) {
    const infection = infections.find(({ from, seq }) => act.from === from && act.seq === seq)
    if (infection) deliveries.set(act.after, infection)
  }
  return deliveries
}

/** Returns the delivery that ends at a position, if there is one. */
export function deliveryAt(
  run: FollowedSource & { readonly trace: Trace },
  position: number,
): Infection | null {
  const followed = followedIn(run)
  const round = Math.ceil(position / run.trace.ticksPerRound) - 1
  return (followed && deliveriesIn(run.trace, followed, round).get(position)) ?? null
}

function isEverywhere({ up, stamps, nodes }: Frame, { member, stamp }: Followed): boolean {
  return (
    up.includes(1) && up.every((isUp, node) => !isUp || (stamps[node * nodes + member] as number) >= stamp)
  )
}

/** Returns the followed update of a traced run, unless every node that is up has it. */
export function spreadingUpdate(run: FollowedSource): Followed | null {
  const followed = followedIn(run)
  return followed && !isEverywhere(run.frame, followed) ? followed : null
}

/** Returns the position after the next delivery, or the previous one if `direction` is −1. Null if none is near. */
export async function nextDelivery(
  cursor: Cursor,
  followed: Followed,
  direction: number,
  isWanted: () => boolean,
): Promise<number | null> {
  const { recording, store } = cursor
  const { cursorTick } = store.get()
  if (direction > 0 && isEverywhere(cursor.frameAtCursor(), followed)) return null
  // The steps after the last delivery are ordinary ones, and stepping back retraces them.
  const endingRound = Math.ceil(cursorTick / recording.trace.ticksPerRound) - 1
  const isAtDelivery = deliveriesIn(recording.trace, followed, endingRound).has(cursorTick)
  if (direction < 0 && !isAtDelivery && (await nextDelivery(cursor, followed, 1, isWanted)) === null)
    return null

  const near = Math.floor(cursorTick / recording.trace.ticksPerRound)
  for (let round = near; round >= 0 && Math.abs(round - near) < MAX_SEARCH_ROUNDS; round += direction) {
    await recording.settle(round + 1)
    await recording.ensureInMemory(round, isWanted)
    if (!isWanted()) return null
    const positions = [...deliveriesIn(recording.trace, followed, round).keys()]
    const next =
      direction > 0
        ? positions.find((position) => position > cursorTick)
        : positions.findLast((position) => position < cursorTick)
    if (next !== undefined) return next
  }
  return null
}
