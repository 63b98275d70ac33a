/** Reads from the trace why a SWIM node suspects a member, and whose ack it is waiting for. */
import { happeningsOf } from '../../session/steps/happenings.ts'
import { SUSPECT } from '../../sim/core/members/belief.ts'
import { createRoundIndex, perKey } from '../../sim/trace/derived.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { Source } from './presenter.ts'

/** An older suspicion is given no cause. */
const MAX_ROUNDS_BACK = 128
/** A step shows the member that it is about, which may differ from the one before. */
const MAX_MEMBERS = 2

interface Onset {
  readonly tick: number
  readonly observer: number
  /** Null if the observer's own probe failed. */
  readonly informant: number | null
}

const onsets = perKey(MAX_MEMBERS, (trace, member: number) =>
  createRoundIndex(trace, (words) => readOnsets(words, member), MAX_ROUNDS_BACK + 1),
)

function readOnsets(words: Uint32Array, member: number): Onset[] {
  const found: Onset[] = []
  let informant: number | null = null
  readEvents(words, {
    about: member,
    wake() {
      informant = null
    },
    deliver(_tick, from) {
      informant = from
    },
    judge(tick, observer, _member, _from, to) {
      if (to === SUSPECT) found.push({ tick, observer, informant })
    },
  })
  return found
}

function lastRound({ run, frame }: Source): number {
  return Math.ceil(frame.tick / run.trace.ticksPerRound) - 1
}

/** Returns when and how an observer came to suspect a member; undefined if that is not known. */
export function onsetOf(source: Source, observer: number, member: number): Onset | undefined {
  const {
    run: { trace },
    frame,
  } = source
  const last = lastRound(source)
  for (let round = last; round >= Math.max(0, last - MAX_ROUNDS_BACK); round--) {
    if (trace.missing({ from: round, to: round + 1 })) break
    const onset = onsets(trace, member)
      .of(round)
      .findLast((one) => one.observer === observer && one.tick < frame.tick)
    // A process that restarts with its memory brings its suspicions along.
    if (onset) return onset.tick > (frame.sinceTick[observer] as number) ? onset : undefined
  }
  return undefined
}

/** Returns the target of each node whose latest probe has had no ack. */
export function awaitedAcks(source: Source): ReadonlyMap<number, number> {
  const { run, frame } = source
  const round = lastRound(source)
  const targets = new Map<number, number>()
  if (round < 0 || run.trace.missing({ from: round, to: round + 1 })) return targets
  for (const { prober, target, startTick, ackedAt } of happeningsOf(run, round).probes) {
    if (startTick + 1 > frame.tick || startTick < (frame.sinceTick[prober] as number)) continue
    if (ackedAt > frame.tick) targets.set(prober, target)
    else targets.delete(prober)
  }
  return targets
}
