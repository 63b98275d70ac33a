/** Finds out whether the detection of a crash was under way before the crash, which makes its time look too good. */
import type { Run } from '../session/session.ts'
import { STALE } from '../sim/core/members/belief.ts'
import { clockAt } from '../sim/core/time/clock.ts'
import { createFrameReader } from '../sim/trace/derived.ts'
import type { Outage } from '../sim/trace/queries/outages.ts'

export type HeadStart = 'nearlyStale' | 'partlyStale' | 'nearlyTimedOut' | 'suspected' | 'partlyGivenUp'

/** A large cluster does not record when each observer changed its belief. */
type Crash = Pick<Outage, 'node' | 'tick' | 'detectedTick'> & Partial<Pick<Outage, 'noticed' | 'givenUp'>>

/** A timeout has nearly run out if no more than this share of it is left. */
const MAX_SHARE_LEFT = 0.4

/** Returns null if there was no head start, or until all have detected the crash. */
export function headStartOf(run: Run, crash: Crash): HeadStart | null {
  const { tick, detectedTick, noticed, givenUp } = crash
  if (detectedTick === null) return null
  const hadBegun = (since?: ReadonlyMap<number, number>): boolean =>
    [...(since?.values() ?? [])].includes(tick)
  if (run.protocol.beliefs.includes(STALE)) {
    // Each entry has its own timer, so an early verdict does not speed up the others.
    if (!hadNearlyTimedOut(run, crash, detectedTick)) return null
    return givenUp && !hadBegun(givenUp) ? 'nearlyStale' : 'partlyStale'
  }
  if (hadBegun(givenUp)) return 'partlyGivenUp'
  if (hadBegun(noticed)) return 'suspected'
  return hadNearlyTimedOut(run, crash, detectedTick) ? 'nearlyTimedOut' : null
}

function hadNearlyTimedOut(run: Run, crash: Crash, detectedTick: number): boolean {
  const { scenario, timeBase, activeFaults } = run.schedule
  // A script may ignore the timeout.
  if (scenario.code) return false
  const msSince = (tick: number): number => clockAt(detectedTick, timeBase) - clockAt(tick, timeBase)
  // φ accrual has no fixed timeout, so the silence that led to the verdict stands in for it.
  const { tFailMs, nodeTimeoutMs } = scenario.params
  const timeoutMs = Number(tFailMs ?? nodeTimeoutMs ?? msSince(lastHeardTick(run, crash)))
  // A clock that jumps or runs fast after the crash uses the timeout up sooner.
  const onFaultyClocks = activeFaults.flatMap(({ fault, action }) => {
    if (fault.category !== 'clock' || fault.node(action) === crash.node) return []
    const clock = run.schedule.clockOf(fault.node(action))
    return clock.at(detectedTick) - clock.at(crash.tick)
  })
  return Math.max(msSince(crash.tick), ...onFaultyClocks) <= MAX_SHARE_LEFT * timeoutMs
}

const frameAtCrash = createFrameReader()

/** Returns when an observer last took a heartbeat before the crash; the crash's own tick if that is not known. */
function lastHeardTick({ trace, protocol }: Run, { node, tick, givenUp }: Crash): number {
  if (!givenUp || protocol.stamp !== 'heartbeat' || !trace.holds(Math.floor(tick / trace.ticksPerRound)))
    return tick
  const { nodes, learnedTicks } = frameAtCrash(trace, tick)
  return Math.max(...[...givenUp.keys()].map((observer) => learnedTicks[observer * nodes + node] as number))
}
