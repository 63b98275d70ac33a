/** Finds the faults of the network that steps follow, and what they did to a message. */
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { NETWORK_CATEGORIES } from '../../sim/core/actions/fault.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { HANDSHAKE, latencyTicks } from '../../sim/core/network/latency.ts'
import { REASONS } from '../../sim/core/records/event.ts'
import { createRoundIndex, perTrace } from '../../sim/trace/derived.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messageKey, originalSeq, readEvents } from '../../sim/trace/reader.ts'
import type { Topic } from '../topic/topic.ts'
import type { StepSource } from './happenings.ts'

/** Returns those in force at a tick. One that the run starts with is a setting, unless the network is the topic. */
export function networkFaultsAt(
  { activeFaults }: FaultSchedule,
  tick: number,
  topic: Topic['kind'],
): ActiveFault[] {
  if (topic === 'update') return []
  return activeFaults
    .filter(
      ({ fault, from, until }) => NETWORK_CATEGORIES.has(fault.category) && from <= tick && tick < until,
    )
    .filter(({ from }) => from > 0 || topic === 'network')
}

type FaultEffect = 'lost' | 'duplicated' | 'garbled' | 'retimed'

/** Returns null if the message would have fared the same without any fault of the network. */
export function faultEffectOn({ trace, schedule }: StepSource, flight: InFlightMessage): FaultEffect | null {
  const { from, to, seq, sentTick, dueTick, isStream, loss } = flight
  if (loss && loss.reason >= REASONS.length) return 'lost'
  if (seq !== originalSeq(seq)) return 'duplicated'
  const garbled = garbledIn(trace).of(Math.floor(sentTick / trace.ticksPerRound))
  if (garbled.has(messageKey(trace.nodes, from, seq))) return 'garbled'
  const usualTicks = latencyTicks(schedule.scenario, from, sentTick, to, seq) * (isStream ? 1 + HANDSHAKE : 1)
  return dueTick - sentTick === usualTicks ? null : 'retimed'
}

const garbledIn = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const keys = new Set<number>()
    readEvents(words, { garbled: (_tick, from, seq) => void keys.add(messageKey(trace.nodes, from, seq)) })
    return keys
  }),
)
