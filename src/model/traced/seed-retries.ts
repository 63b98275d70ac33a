/** Finds the seed nodes, and the calls that retry them. Without an explanation, a call to a failed member looks like a bug. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { seedsOf } from '../../sim/core/actions/node-schedule.ts'
import { LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { createFrameReader, createRoundIndex, perTrace } from '../../sim/trace/derived.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import { messageKey } from '../../sim/trace/reader.ts'
import type { Presenter } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'

const LIST_CALLS = ['push', 'pull', 'push-pull']

/** Returns the seeds of a node's latest process before `tick`. If it joined through a member, that is its only seed. */
export function startingSeeds({ schedule }: Run, node: number, tick: number): readonly number[] {
  const start = transitionsOf(schedule).findLast(
    (one) => one.change.node === node && one.tick < tick && one.before === 'down' && one.after === 'up',
  )
  return start?.change.does === 'join' ? [start.change.through] : seedsOf(schedule, node)
}

/** Whether a built-in failure detector offers or asks for a list with this message. */
function isListCall({ protocol, schedule: { scenario } }: Run, { from, kind }: InFlightMessage): boolean {
  if (!detectsFailures(protocol) || scriptForNode(scenario, from) !== undefined) return false
  const name = protocol.messageKinds[kind]?.name ?? ''
  return LIST_CALLS.includes(presenterFor(protocol).purposeOf(name, scenario.params))
}

/** Returns why a message goes to a member that its sender believes failed in `frame`; null if no reason applies. */
export function whyStillCalled(
  run: Run,
  flight: InFlightMessage,
  frame: Frame,
): ReturnType<Presenter['whyStillCalled']> {
  if (!isListCall(run, flight)) return null
  const { from, to } = flight
  const belief = frame.beliefs[from * frame.nodes + to] as number
  const reason = presenterFor(run.protocol).whyStillCalled(belief, run.schedule.scenario.params)
  return reason === 'seed' && !startingSeeds(run, from, frame.tick).includes(to) ? null : reason
}

const readFrame = createFrameReader()
/** Caches `isSeedRetry` by round and message, because the graph calls it on every animation frame. */
const seedRetryCache = perTrace((trace) => createRoundIndex(trace, () => new Map<number, boolean>(), 2))

/**
 * Whether a message goes to a failed member only because that member is a seed. It checks the sender's list at the
 * time of sending, because the reply may since have revived the seed.
 */
export function isSeedRetry(run: Run, flight: InFlightMessage): boolean {
  const { trace } = run
  const round = Math.floor(flight.sentTick / trace.ticksPerRound)
  if (!trace.holds(round) || !isListCall(run, flight)) return false
  const known = seedRetryCache(trace).of(round)
  const key = messageKey(trace.nodes, flight.from, flight.seq)
  const isRetry =
    known.get(key) ?? whyStillCalled(run, flight, readFrame(trace, flight.sentTick + 1)) === 'seed'
  known.set(key, isRetry)
  return isRetry
}

/** Returns the seeds that some node has removed, and so may retry in any round. */
export function retriedSeeds(run: Run): number[] {
  const { frame, protocol, schedule } = run
  const { params, code } = schedule.scenario
  if (code || !protocol.bySilence || protocol.partnerPool?.(params) !== 'live') return []
  const removedBy = (node: number): number[] =>
    startingSeeds(run, node, frame.tick).filter(
      (seed) => frame.beliefs[node * frame.nodes + seed] === REMOVED,
    )
  return [...frame.up.keys()].filter((node) => isRunning(frame, node)).flatMap(removedBy)
}

/** Whether the nodes start out knowing only their seeds. Otherwise they know their neighbours, or all addresses. */
export function usesSeeds(run: Run, t: Messages): boolean {
  const { frame, protocol } = run
  const { shape, meaning } = presenterFor(protocol).topology({ run, frame, t })
  return detectsFailures(protocol) && shape === 'mesh' && !meaning
}

/** Whether the node is one of those whose address all the others start with. */
export function isSeedNode(run: Run, node: number, t: Messages): boolean {
  const { scenario, absent } = run.schedule
  const founders = [...run.frame.up.keys()].filter((member) => !absent.has(member))
  return founders.slice(0, scenario.params.seeds).includes(node) && usesSeeds(run, t)
}

/** If more nodes than this have nobody left, the network is at fault, and marking the seeds would only add clutter. */
const MAX_ALONE = 4

/** Returns the seed nodes that someone relies on, because it is joining or has nobody left to call. */
export function neededSeeds(run: Run, t: Messages): number[] {
  const { frame } = run
  const isAlone = (node: number): boolean => {
    const beliefs = frame.beliefs.subarray(node * frame.nodes, (node + 1) * frame.nodes)
    if (beliefs.some((belief, member) => member !== node && (belief === LIVE || belief === SUSPECT)))
      return false
    // In the first round of a run everyone is joining, and the links show the seeds.
    return (
      (frame.sinceTick[node] as number) > 0 ||
      beliefs.some((belief, member) => member !== node && belief !== UNKNOWN)
    )
  }
  const alone = [...frame.up.keys()].filter((node) => isRunning(frame, node) && isAlone(node))
  if (alone.length > MAX_ALONE) return []
  const seeds = new Set(alone.flatMap((node) => startingSeeds(run, node, frame.tick)))
  return [...seeds].filter((seed) => isSeedNode(run, seed, t))
}
