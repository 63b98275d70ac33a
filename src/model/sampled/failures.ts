/**
 * Applies the failure record's rules to a large cluster. Its samples show the beliefs about one member once a round,
 * so a count is a lower bound and a time is an upper bound.
 */
import type { RoundSamples } from '../../session/samples/round-samples.ts'
import type { Run } from '../../session/session.ts'
import { isFailed, UNKNOWN } from '../../sim/core/members/belief.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { type DetectionCounts, isDetectedByAll } from '../../sim/trace/queries/detection.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import { sampleCounts } from './counts.ts'

/** A large cluster's `events` are the starts, ends and pauses of its processes. */
export interface SampledRun extends Pick<Run, 'schedule' | 'events'> {
  readonly samples: Pick<RoundSamples, 'at'>
}

/** A sample shows the state before this tick. */
export function tickOf({ schedule }: SampledRun, { round }: RoundSample): number {
  return round * schedule.timeBase.ticksPerRound
}

export function eventsBefore(
  { events }: SampledRun,
  tick: number,
): Exclude<ClusterEvent, { kind: 'agreed' }>[] {
  return events.filter((event) => event.kind !== 'agreed').filter((event) => event.tick < tick)
}

export function pausedBefore(run: SampledRun, tick: number): ReadonlySet<number> {
  const paused = new Set<number>()
  for (const { kind, node } of eventsBefore(run, tick)) {
    if (kind === 'froze') paused.add(node)
    else paused.delete(node)
  }
  return paused
}

/** Returns the consecutive stored samples up to `now`, about whichever member had the focus. It starts no replay. */
export function storedUpTo({ samples }: SampledRun, now: RoundSample): RoundSample[] {
  const stored: RoundSample[] = []
  for (let sample: RoundSample | null = now; sample; sample = samples.at(sample.round - 1))
    stored.push(sample)
  return stored.reverse()
}

/** Caches a result by sample. A null result is computed again, because a replay may bring what it lacked. */
export function perSample<Value>(compute: (run: SampledRun, sample: RoundSample) => Value): typeof compute {
  const cache = new WeakMap<RoundSample, Value>()
  return (run, sample) => {
    const value = cache.get(sample) ?? compute(run, sample)
    cache.set(sample, value)
    return value
  }
}

/** Counts the running nodes' beliefs about the sample's member. A paused node is no observer. */
export const observerCounts = perSample((run, sample): DetectionCounts => {
  const paused = pausedBefore(run, tickOf(run, sample))
  if (paused.size === 0) return sampleCounts(sample)
  const up = sample.up.map((isUp, node) => (paused.has(node) && node !== sample.member ? 0 : isUp))
  return sampleCounts({ ...sample, up })
})

/** A crash or a leave. */
interface SampledOutage extends Pick<Outage, 'kind' | 'tick'> {
  endTick: number | null
}

/** Returns the crashes and leaves of the sample's member, oldest first. */
export function outagesIn(run: SampledRun, now: RoundSample): SampledOutage[] {
  const events = eventsBefore(run, tickOf(run, now)).filter(({ node }) => node === now.member)
  const endAfter = (tick: number): number | null =>
    events.find((event) => event.kind === 'up' && event.tick >= tick)?.tick ?? null
  const outages: SampledOutage[] = []
  for (const event of events) {
    const last = outages.at(-1)
    if (event.kind === 'up' && last) last.endTick ??= event.tick
    if (event.kind === 'down')
      outages.push({ kind: event.reason === LEFT ? 'leave' : 'crash', tick: event.tick, endTick: null })
  }
  // A node that quits by itself has no event. Its outage counts from the last sample in which it was up.
  const stored = storedUpTo(run, now)
  stored.forEach((sample, index) => {
    const next = stored[index + 1]
    if (sample.up[now.member] !== 1 || next?.up[now.member] !== 0) return
    const tick = tickOf(run, sample)
    if (!outages.some((outage) => covers(outage, tickOf(run, next))))
      outages.push({ kind: 'crash', tick, endTick: endAfter(tickOf(run, next)) })
  })
  return outages.sort((a, b) => a.tick - b.tick)
}

function covers({ tick, endTick }: SampledOutage, position: number): boolean {
  return tick < position && position <= (endTick ?? NEVER)
}

interface SampledCrash extends SampledOutage {
  /** All had detected it by this tick; null if no sample shows that. */
  readonly detectedTick: number | null
  /** The beliefs at that tick, or else in the outage's last sample; null if it has none. */
  readonly counts: DetectionCounts | null
  readonly wasPaused: boolean
}

/** Returns the latest crash of the sample's member. */
export function latestCrashIn(run: SampledRun, now: RoundSample): SampledCrash | null {
  const crash = outagesIn(run, now).findLast(
    ({ kind, tick, endTick }) => kind === 'crash' && tick !== endTick,
  )
  if (!crash) return null
  // The sample just before the crash shows its start, unless the observers change in the same tick.
  const isAlone = run.events.filter(({ tick }) => tick === crash.tick).length === 1
  const during = storedUpTo(run, now).filter((sample) => {
    const tick = tickOf(run, sample)
    return sample.member === now.member && (covers(crash, tick) || (isAlone && tick === crash.tick))
  })
  const detected = during.find((sample) => isDetectedByAll(observerCounts(run, sample)))
  const last = detected ?? during.at(-1)
  return {
    ...crash,
    detectedTick: detected ? tickOf(run, detected) : null,
    counts: last ? observerCounts(run, last) : null,
    wasPaused: pausedBefore(run, crash.tick).has(now.member),
  }
}

/**
 * By observer: 1 if no sample since the member's return shows that it has heard of that, so that a verdict is out of
 * date. Null if the member has not returned, or those samples are not stored.
 */
export const unawareOfReturn = perSample((run, sample): Uint8Array | null => {
  const { member, round, beliefs } = sample
  const before = run.samples.at(round - 1)
  const start = eventsBefore(run, tickOf(run, sample)).findLast(
    ({ kind, node }) => kind === 'up' && node === member,
  )
  if (!start || before?.member !== member) return null
  const isUnaware = (belief: number): number => Number(belief === UNKNOWN || isFailed(belief))
  const earlier =
    start.tick >= tickOf(run, before) ? before.beliefs.map(isUnaware) : unawareOfReturn(run, before)
  if (!earlier?.includes(1)) return earlier
  return earlier.map((was, observer) => was && isUnaware(beliefs[observer] as number))
})
