/** What the running nodes have believed about one member over time. */
import { UNKNOWN } from '../../core/members/belief.ts'
import { createFrameReader, createRoundIndex, perKey } from '../derived.ts'
import { eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { type DetectionCounts, detectionCountsOf } from './detection.ts'

export interface BeliefSample {
  readonly tick: number
  /** After the events of that tick. They hold until the next sample. */
  readonly counts: DetectionCounts
}

/** A change of one observer. It keeps whatever is left out. */
interface ObserverChange {
  readonly tick: number
  readonly at: number
  readonly observer: number
  readonly up?: number
  readonly frozen?: number
  readonly belief?: number
}

const frameAtStart = createFrameReader()

/**
 * Returns a sample for `fromTick`, and one for each later tick before a position in which an observer changed. Null if
 * those rounds are no longer in memory.
 */
export function beliefHistoryOf(
  trace: Trace,
  member: number,
  fromTick: number,
  position: number,
): readonly BeliefSample[] | null {
  const start = eventOffsetAt(trace, fromTick)
  const end = eventOffsetAt(trace, position)
  if (trace.missing({ from: start.round, to: Math.ceil(position / trace.ticksPerRound) })) return null
  const { nodes, up, frozen, beliefs } = frameAtStart(trace, fromTick)
  const state = { nodes, up: up.slice(), frozen: frozen.slice(), beliefs: beliefs.slice() }
  const changes = changeIndex(trace, member)
    .between(start.round, end.round)
    .flatMap((all, index) =>
      all.filter(
        ({ at, tick }) => tick >= fromTick && isOffsetBefore({ round: start.round + index, at }, end),
      ),
    )

  const samples: BeliefSample[] = []
  let tick = fromTick
  const sample = (): unknown => samples.push({ tick, counts: detectionCountsOf(state, member) })
  for (const change of changes) {
    if (change.tick > tick) sample()
    tick = change.tick
    const { observer } = change
    if (change.up !== undefined) state.up[observer] = change.up
    if (change.frozen !== undefined) state.frozen[observer] = change.frozen
    if (change.belief !== undefined) state.beliefs[observer * nodes + member] = change.belief
  }
  sample()
  return samples
}

const changeIndex = perKey(1, (trace, member: number) =>
  createRoundIndex(trace, (words) => {
    const changes: ObserverChange[] = []
    readEvents(words, {
      about: member,
      // An observer that goes down forgets what it believed.
      down: (tick, observer, _reason, at) =>
        changes.push({ tick, at, observer, up: 0, frozen: 0, belief: UNKNOWN }),
      up: (tick, observer, at) => changes.push({ tick, at, observer, up: 1 }),
      froze: (tick, observer, at) => changes.push({ tick, at, observer, frozen: 1 }),
      resumed: (tick, observer, at) => changes.push({ tick, at, observer, frozen: 0 }),
      judge: (tick, observer, _member, _from, belief, at) => changes.push({ tick, at, observer, belief }),
    })
    return changes
  }),
)
