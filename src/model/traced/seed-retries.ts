/** Finds the calls to members that the caller has given up. Unexplained, they look like a fault of the detector. */
import type { Run } from '../../session/session.ts'
import { scriptForNode } from '../../sim/core/custom-protocol.ts'
import { seedsOf } from '../../sim/core/node-schedule.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import { messageKey } from '../../sim/trace/reader.ts'
import type { Presenter } from '../presenters/presenter.ts'
import { presenterFor } from '../presenters/registry.ts'

const LIST_CALLS = ['push', 'pull', 'push-pull']

/** Returns the seeds with which a node's latest process before `tick` started. One that joined has only its contact. */
export function startingSeeds({ schedule }: Run, node: number, tick: number): readonly number[] {
  const start = transitionsOf(schedule).findLast(
    (one) => one.change.node === node && one.tick < tick && one.before === 'down' && one.after === 'up',
  )
  return start?.change.does === 'join' ? [start.change.through] : seedsOf(schedule, node)
}

/** Says why a message goes to a member that its sender has given up in `frame`; null if it has not. */
export function whyStillCalled(
  run: Run,
  { from, to, kind }: Pick<InFlightMessage, 'from' | 'to' | 'kind'>,
  frame: Frame,
): ReturnType<Presenter['whyStillCalled']> {
  const { protocol } = run
  const { scenario } = run.schedule
  const presenter = presenterFor(protocol)
  const reason = presenter.whyStillCalled(frame.beliefs[from * frame.nodes + to] as number, scenario.params)
  if (reason === null || !detectsFailures(protocol) || scriptForNode(scenario, from) !== undefined)
    return null
  if (!LIST_CALLS.includes(presenter.purposeOf(protocol.messageKinds[kind]?.name ?? '', scenario.params)))
    return null
  return reason === 'seed' && !startingSeeds(run, from, frame.tick).includes(to) ? null : reason
}

const readFrame = createFrameReader()
/** By a round's words and a message's key. The graph asks on every animation frame. */
const rounds = new WeakMap<Uint32Array, Map<number, boolean>>()

/** Judges by the caller's list when it sent the message, because the reply may since have revived the seed. */
export function isSeedRetry(run: Run, flight: InFlightMessage): boolean {
  const { trace } = run
  const round = Math.floor(flight.sentTick / trace.ticksPerRound)
  if (!trace.holds(round) || scriptForNode(run.schedule.scenario, flight.from) !== undefined) return false
  const known = rounds.get(trace.wordsOf(round)) ?? new Map<number, boolean>()
  rounds.set(trace.wordsOf(round), known)
  const key = messageKey(trace.nodes, flight.from, flight.seq)
  const isRetry =
    known.get(key) ?? whyStillCalled(run, flight, readFrame(trace, flight.sentTick + 1)) === 'seed'
  known.set(key, isRetry)
  return isRetry
}

/** Whether some node has removed one of its seeds, and so may retry it in any round. */
export function retriesSeeds(run: Run): boolean {
  const { frame, protocol, schedule } = run
  if (protocol.partnerPool?.(schedule.scenario.params) !== 'live') return false
  const retries = (from: number, to: number): boolean =>
    protocol.messageKinds.some((_, kind) => whyStillCalled(run, { from, to, kind }, frame) === 'seed')
  return frame.up.some(
    (_, node) => isRunning(frame, node) && seedsOf(schedule, node).some((seed) => retries(node, seed)),
  )
}
