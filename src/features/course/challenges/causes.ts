/** What the explanations read from a winning run. */
import { LIVE } from '../../../sim/core/members/belief.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { frameAt } from '../../../sim/trace/derived.ts'
import { type EventListener, readEvents } from '../../../sim/trace/reader.ts'
import type { Attempt } from '../challenge.ts'
import type { ScenarioTrace } from '../lesson.ts'

/** Reads the events in the tick range [fromTick, toTick), as far as those rounds are in memory. */
function readBetween(
  { trace }: ScenarioTrace,
  fromTick: number,
  toTick: number,
  listener: EventListener,
): void {
  const endRound = Math.min(trace.rounds, Math.ceil(toTick / trace.ticksPerRound))
  const bounded: EventListener = { ...listener, tick: (tick) => tick < toTick }
  for (let round = Math.floor(fromTick / trace.ticksPerRound); round < endRound; round++)
    if (trace.holds(round)) readEvents(trace.wordsOf(round), bounded)
}

export interface SentMessage {
  readonly tick: number
  readonly from: number
  readonly seq: number
  readonly to: number
  readonly isStream: boolean
  fate: 'pending' | 'lost' | 'read'
}

/** Returns the messages sent in the tick range [fromTick, toTick), and what had become of each by its end. */
export function messagesBetween(played: ScenarioTrace, fromTick: number, toTick: number): SentMessage[] {
  const messages = new Map<string, SentMessage>()
  const settle = (from: number, seq: number, fate: SentMessage['fate']): void => {
    const message = messages.get(`${from} ${seq}`)
    if (message) message.fate = fate
  }
  readBetween(played, fromTick, toTick, {
    send(tick, from, seq, to, _dueTick, _kind, _bytes, isStream) {
      if (tick >= fromTick) messages.set(`${from} ${seq}`, { tick, from, seq, to, isStream, fate: 'pending' })
    },
    drop: (_tick, from, seq) => settle(from, seq, 'lost'),
    deliver: (_tick, from, seq) => settle(from, seq, 'read'),
  })
  return [...messages.values()]
}

/** Returns when a node last got a new stamp of a member before `toTick`, and in which message. */
export function lastHeard(
  played: ScenarioTrace,
  observer: number,
  member: number,
  toTick: number,
): { readonly tick: number; readonly from: number; readonly seq: number } {
  let last = { tick: 0, from: -1, seq: -1 }
  readBetween(played, 0, toTick, {
    about: member,
    learn(tick, node, _member, _stamp, from, seq) {
      if (node === observer) last = { tick, from, seq }
    },
  })
  return last
}

/** Returns what held up a message that a node read at `readTick`: its own pause, something else, or nothing. */
export function holdupOf(
  { scenario, faults }: Attempt,
  receiver: number,
  sentTick: number,
  readTick: number,
): 'queued' | 'delayed' | null {
  if (readTick - sentTick <= Number(scenario.params.latencyMaxTicks)) return null
  const hasJustResumed = faults.some(
    ({ action: { kind, node }, until }) => kind === 'freeze' && node === receiver && until === readTick,
  )
  return hasJustResumed ? 'queued' : 'delayed'
}

interface OldestTimestamp {
  readonly observer: number
  readonly member: number
  readonly ageMs: number
  readonly tick: number
}

/** Returns the nearest miss of timestamp gossip with true clocks: the oldest timestamp of a member that never failed. */
export function oldestTimestamp(played: ScenarioTrace, fromTick: number, toTick: number): OldestTimestamp {
  const { scenario, trace } = played
  const { nodes } = trace
  const up = frameAt(trace, toTick).up.slice()
  const first = frameAt(trace, fromTick)
  const stamps = first.stamps.map((stamp, pair) => (first.beliefs[pair] === LIVE ? stamp : Number.NaN))
  let oldest: OldestTimestamp = { observer: 0, member: 1, ageMs: 0, tick: fromTick }
  const measure = (tick: number, observer: number, member: number): void => {
    const ageMs = clockAt(tick, scenario.params) - (stamps[observer * nodes + member] as number)
    if (ageMs > oldest.ageMs && observer !== member && up[observer] === 1 && up[member] === 1)
      oldest = { observer, member, ageMs, tick }
  }
  readBetween(played, fromTick, toTick, {
    learn(tick, observer, member, stamp) {
      if (tick < fromTick) return
      measure(tick, observer, member)
      stamps[observer * nodes + member] = stamp
    },
  })
  for (let pair = 0; pair < stamps.length; pair++) measure(toTick - 1, Math.floor(pair / nodes), pair % nodes)
  return oldest
}
