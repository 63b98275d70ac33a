/** Lists what a viewer can step to in a round: the messages that arrive, and the timers that have an effect. */

import type { ChosenCall } from '../../sim/core/actions/chosen-calls.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { isSuspectedOrFailed, LIVE, REMOVED } from '../../sim/core/members/belief.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import { roundPhaseOf } from '../../sim/core/time/round-phase.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { type Act, actsOf, type BeliefChange } from '../../sim/trace/queries/acts.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { messageKey, originalSeq } from '../../sim/trace/reader.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import { actsWithLossesInPlace, DROP_FAULT, isChosenLoss } from './chosen-losses.ts'
import { type Probe, type ProbePart, type Probes, traceProbes } from './probes.ts'

export interface StepSource {
  readonly trace: Trace
  readonly schedule: FaultSchedule
  readonly protocol: Declaration
}

/** An act, or a `wait`: a message reaches a paused node, which the trace does not record. */
export interface Happening extends Omit<Act, 'kind' | 'sent'> {
  readonly kind: Act['kind'] | 'wait'
  /** The message that arrives, unless it was sent in a round that is no longer in memory. */
  readonly flight?: InFlightMessage
  /** That message's part in a probe. */
  readonly part?: ProbePart
  /** The probe that this timer ends, by changing the node's belief that the target is alive. */
  readonly failedProbe?: Probe
  /** The messages that it sent because a timeout ran out, as opposed to those of every round. */
  readonly retries: readonly Retry[]
  /** All the messages that it sent, without the copies that the network made. */
  readonly sends: readonly InFlightMessage[]
}

interface Retry {
  readonly flight: InFlightMessage
  readonly kind: 'ping' | 'request' | 'nack'
  readonly part?: ProbePart
}

export interface RoundHappenings {
  /** Every act and every wait, in order of position. */
  readonly happenings: readonly Happening[]
  readonly probes: readonly Probe[]
}

/** Lifeguard stretches a probe over up to nine rounds. */
export const PROBE_ROUNDS = 10

const NO_RETRIES: readonly Retry[] = []

/** The frame at the start of a round. The next call reuses it. */
export const frameAtStart = createFrameReader()

/** Returns the calls that have been chosen by a position, and whose exchanges may not be over. */
export function callsUnderWay({ schedule }: StepSource, position: number): readonly ChosenCall[] {
  const roundTrip = 2 * schedule.latency.max
  return schedule.calls.filter(
    ({ action, until }) => action.at <= Math.ceil(position) && position <= until + roundTrip,
  )
}

export function isMessage({ from }: Happening): boolean {
  return from >= 0
}

/** Whether the node takes back a member that it had suspected or given up. */
export function revives({ changes }: Happening): boolean {
  return changes.some(({ from, to }) => isSuspectedOrFailed(from) && to === LIVE)
}

/** Returns the probe of which a message or a timeout is a part. */
export function probeOf({ part, retries, failedProbe }: Happening): Probe | undefined {
  return part?.probe ?? failedProbe ?? retries[0]?.part?.probe
}

/** A round that is computed again has new words. The caption asks for the same round many times. */
const latestRounds = new WeakMap<Trace, RoundHappenings & { readonly words: Uint32Array }>()

export function happeningsOf(source: StepSource, round: number): RoundHappenings {
  const words = source.trace.wordsOf(round)
  const known = latestRounds.get(source.trace)
  if (known?.words === words) return known
  const read = { ...readHappenings(source, round), words }
  latestRounds.set(source.trace, read)
  return read
}

function readHappenings(source: StepSource, round: number): RoundHappenings {
  const { trace, schedule, protocol } = source
  const { scenario } = schedule
  // A script may use the same kinds of messages for something else.
  const kinds = scenario.code ? undefined : protocol.probeKinds
  const hasProbes = kinds?.request !== undefined
  const start = frameAtStart(trace, round * trace.ticksPerRound)
  const firstRound = Math.max(0, hasProbes ? round - PROBE_ROUNDS : round)
  const hasDrops = scenario.actions.some(({ kind }) => kind === DROP_FAULT)
  const flights = messagesSentBetween(
    trace,
    Math.min(firstRound, firstPausedRound(start, trace)) - schedule.flightRounds - Number(hasDrops),
    round,
  )
  const byKey = new Map<number, InFlightMessage>()
  for (const flight of flights) byKey.set(messageKey(trace.nodes, flight.from, flight.seq), flight)
  const flightOf = (from: number, seq: number) => byKey.get(messageKey(trace.nodes, from, seq))
  const rounds = Array.from({ length: round - firstRound + 1 }, (_, i) =>
    hasDrops ? actsWithLossesInPlace(trace, firstRound + i, flightOf) : actsOf(trace, firstRound + i),
  )
  const probes: Probes = traceProbes(hasProbes ? rounds.flat() : [], {
    flightOf: (from, seq) => flightOf(from, originalSeq(seq)),
    kinds,
    isAllTcp: protocol.onlyStreams?.(scenario.params) ?? false,
  })

  const retriesOf = ({ node, tick, sent }: Act): Retry[] =>
    sent.flatMap((seq): Retry[] => {
      const flight = flightOf(node, seq)
      if (!kinds || !flight || seq !== originalSeq(seq)) return []
      const part = probes.partOf(node, seq)
      if (flight.kind === kinds.request) return [{ flight, kind: 'request', part }]
      if (flight.kind === kinds.nack) return [{ flight, kind: 'nack', part }]
      // Without probes, as in Redis, only a timeout sends a ping between two of the node's rounds.
      const isRetry = hasProbes
        ? part?.role === 'tcp-ping'
        : flight.kind === kinds.ping && tick % trace.ticksPerRound !== roundPhaseOf(scenario, node)
      return isRetry ? [{ flight, kind: 'ping', part }] : []
    })
  const failedProbeOf = (wake: Act): Probe | undefined => {
    const probe = probes.probeAt(wake)
    const endsIt = ({ member, from, to }: BeliefChange): boolean =>
      member === probe?.target && from === LIVE && to !== REMOVED
    return wake.changes.some(endsIt) ? probe : undefined
  }
  const waits = waitsIn(actsOf(trace, round), flights, start, trace.ticksPerRound)
  const lostWaits = waits.filter(({ kind }) => kind === 'drop')
  const acts = (rounds.at(-1) ?? []).filter(
    (act) => !lostWaits.some(({ from, seq }) => from === act.from && seq === act.seq),
  )
  const inOrder = waits.length === 0 ? acts : [...acts, ...waits].sort((a, b) => a.after - b.after)
  // A round can have 65,000 acts. Naming every field is many times faster than spreading them.
  const happenings = inOrder.map((act): Happening => {
    const { kind, node, tick, before, after, from, seq, changes, learned } = act
    const flight = flightOf(from, seq)
    const part = hasProbes ? probes.partOf(from, seq) : undefined
    const failedProbe = act.kind === 'wake' ? failedProbeOf(act) : undefined
    const retries = act.kind === 'wake' ? retriesOf(act) : NO_RETRIES
    return {
      kind,
      node,
      tick,
      before,
      after,
      from,
      seq,
      changes,
      learned,
      flight,
      part,
      failedProbe,
      retries,
      sends: act.sent.flatMap((own) => (own === originalSeq(own) && flightOf(node, own)) || []),
    }
  })
  return { happenings, probes: probes.all }
}

/** A paused node reads its messages later than they were due, so they may have been sent long ago. */
function firstPausedRound({ frozen, frozenTick, tick }: Frame, { ticksPerRound }: Trace): number {
  const firstTick = Math.min(tick, ...frozenTick.filter((_, node) => frozen[node] === 1))
  return Math.floor(firstTick / ticksPerRound)
}

type Wait = Omit<Act, 'kind'> & { readonly kind: 'wait' | 'drop' }

/** Returns the messages that reach a paused node in the round that begins with `start`, or are lost instead. */
function waitsIn(
  acts: readonly Act[],
  flights: readonly InFlightMessage[],
  start: Frame,
  ticksPerRound: number,
): Wait[] {
  const isPaused = Array.from(start.frozen, Boolean)
  if (!isPaused.includes(true) && !acts.some(({ kind }) => kind === 'freeze')) return []
  const waits: Wait[] = []
  for (let tick = start.tick; tick < start.tick + ticksPerRound; tick++) {
    const ofTick = acts.filter((act) => act.tick === tick)
    for (const { kind, node } of ofTick)
      if (kind === 'freeze' || kind === 'resume' || kind === 'down') isPaused[node] = kind === 'freeze'
    const isLost = ({ loss }: InFlightMessage): boolean => loss !== null && loss.tick <= tick
    const due = flights.filter(
      (flight) =>
        isPaused[flight.to] && dueAt(flight, tick + 1) === tick && (!isLost(flight) || isChosenLoss(flight)),
    )
    // The waits share the positions within one act, at which that act has not happened yet. It is the act
    // after a pause that begins in this tick, so that the node is seen to be paused.
    const next = ofTick[ofTick.findLastIndex(({ kind }) => kind === 'freeze') + 1] ?? ofTick.at(-1)
    const [before, end] = next ? [next.before, next.after] : [tick, tick + 1]
    for (const [order, flight] of due.entries()) {
      const { from, seq, to } = flight
      const after = before + ((end - before) * (order + 1)) / (due.length + 1)
      waits.push({
        kind: isLost(flight) ? 'drop' : 'wait',
        node: to,
        tick,
        before,
        after,
        from,
        seq,
        changes: [],
        learned: [],
        sent: [],
      })
    }
  }
  return waits
}
