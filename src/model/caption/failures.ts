/** The caption's facts about members that are down or paused: who they are, and what the running nodes believe. */
import { range } from 'd3'
import type { Failures, Stopped } from '../../locales/en/narration.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, isFailed, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { LEFT, NOT_YET } from '../../sim/core/records/event.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import {
  countAware,
  countGivenUp,
  type DetectionCounts,
  isDetectedByAll,
} from '../../sim/trace/queries/detection.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { isTimestamp } from '../presenters/stamps.ts'
import { recentFlights } from '../simulated/messages-in-flight.ts'
import { latestDetection } from '../trade-off.ts'

/** Returns the members that have crashed or are paused. A member that has left has not failed. */
export function stoppedIn({ nodes, up, frozen, reason }: Frame, focus: number): Stopped {
  return {
    focus,
    down: range(nodes).filter((node) => up[node] !== 1 && reason[node] !== LEFT && reason[node] !== NOT_YET),
    paused: range(nodes).filter((node) => up[node] === 1 && frozen[node] === 1),
  }
}

/** Returns what holds for all the stopped members; null unless the focus member is one of several. */
export function readFailures(run: Run, counts: DetectionCounts): Failures | null {
  const stopped = stoppedIn(run.frame, counts.node)
  const members = [...stopped.down, ...stopped.paused]
  if (members.length < 2 || !members.includes(counts.node)) return null
  return { ...stopped, ...(run.samples ? beliefsInSample(counts) : beliefsInTrace(run, members)) }
}

type Beliefs = Omit<Failures, keyof Stopped>

function beliefsInTrace({ frame, protocol, schedule }: Run, members: readonly number[]): Beliefs {
  const running = range(frame.nodes).filter((node) => isRunning(frame, node))
  /** Finds the nodes that hold a belief about any of the members, and says which members those are. */
  const holdersOf = (matches: (belief: number) => boolean) => {
    const holds = (node: number, member: number): boolean =>
      matches(frame.beliefs[node * frame.nodes + member] as number)
    const held = members.filter((member) => running.some((node) => holds(node, member)))
    const holders = running.filter((node) => held.some((member) => holds(node, member)))
    const holdAll = holders.every((node) => members.every((member) => holds(node, member)))
    const part = held.length === 1 ? (held[0] as number) : 'some'
    const about: Beliefs['about'] = holdAll ? 'all' : part
    return { count: holders.length, about, survivor: running.length === 1 ? (running[0] as number) : null }
  }
  const observers = holdersOf((belief) => belief !== UNKNOWN).count
  const alive = holdersOf((belief) => belief === LIVE)
  if (alive.count > 0) return { ...alive, observers, belief: 'alive' }
  const suspect = holdersOf((belief) => belief === SUSPECT)
  if (suspect.count > 0) return { ...suspect, observers, belief: 'suspect' }
  const dead = holdersOf(isFailed)
  // A node that started after a failure has no verdict on that member, so no one count would be true of all.
  if (dead.count === 0 || dead.about === 'some') return { ...dead, observers, belief: 'unlisted' }
  const areRemoved =
    protocol.bySilence &&
    !schedule.scenario.code &&
    holdersOf((belief) => isFailed(belief) && belief !== REMOVED).count === 0
  return { ...dead, observers, belief: areRemoved ? 'removed' : 'dead' }
}

/** A large cluster records only the beliefs about its focus member. */
function beliefsInSample(counts: DetectionCounts): Beliefs {
  const { node, believers, suspicious } = counts
  const known = { about: node, observers: countAware(counts), survivor: null }
  if (believers > 0) return { ...known, belief: 'alive', count: believers }
  if (suspicious > 0) return { ...known, belief: 'suspect', count: suspicious }
  return { ...known, belief: known.observers > 0 ? 'dead' : 'unlisted', count: countGivenUp(counts) }
}

/**
 * Returns the crashed members that nobody will detect, because nobody knows them or can still hear of them. Empty
 * unless the focus member is one of them.
 */
export function undetectableIn(run: Run, counts: DetectionCounts): readonly number[] {
  if (counts.truth !== 'down' || counts.observers === 0 || countAware(counts) > 0) return []
  const { frame } = run
  const { down, paused } = stoppedIn(frame, counts.node)
  // A paused node's list and inbox, or a message from a node that has since stopped, may still name the member.
  if (!down.includes(counts.node) || paused.length > 0) return []
  if (run.samples) return down.length === 1 ? down : []
  if (recentFlights(run).some(({ from }) => !isRunning(frame, from))) return []
  const isKnown = (member: number): boolean =>
    range(frame.nodes).some((node) => frame.beliefs[node * frame.nodes + member] !== UNKNOWN)
  // The nodes that detected a crash may all have restarted since.
  return down.some(isKnown) || latestDetection(run, counts.node)?.ms !== null ? [] : down
}

const frameBeforeVerdict = createFrameReader()

/**
 * Whether all nodes gave up each of the stopped members in one and the same tick, with the same timestamp for it and
 * the same time on their clocks.
 */
export function areDetectedAtOnce(
  { trace, frame, protocol, schedule }: Run,
  counts: DetectionCounts,
): boolean {
  const { code, params } = schedule.scenario
  if (!isTimestamp(protocol) || code || !isDetectedByAll(counts)) return false
  // The removal of a stale entry is a later moment.
  if (counts.declaredDead > 0 && params.tFailMs !== params.tCleanupMs) return false
  if (counts.truth === 'up' || (counts.truth === 'down' && frame.reason[counts.node] === LEFT)) return false
  const outages = outagesAt(trace, frame.tick).filter(
    ({ kind, endTick }) => kind !== 'leave' && endTick === null,
  )
  const tick = outages[0]?.detectedTick ?? null
  if (tick === null || !trace.holds(Math.floor(tick / trace.ticksPerRound))) return false
  const isAtOnce = outages.every(
    (outage) =>
      outage.detectedTick === tick &&
      outage.tick < tick &&
      outage.givenUp.size > 1 &&
      [...outage.givenUp.values()].every((since) => since === tick),
  )
  if (!isAtOnce) return false
  const { nodes, stamps } = frameBeforeVerdict(trace, tick)
  return outages.every(({ node, givenUp }) => {
    const held = new Set([...givenUp.keys()].map((observer) => stamps[observer * nodes + node]))
    const clocks = new Set([...givenUp.keys()].map((observer) => schedule.clockOf(observer).at(tick)))
    return held.size === 1 && !held.has(ABSENT) && clocks.size === 1
  })
}
