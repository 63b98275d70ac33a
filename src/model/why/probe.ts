import type { Run } from '../../session/session.ts'
import { wasPausedDuring } from '../../session/steps/probes.ts'
import { GONE } from '../../sim/core/records/event.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import type { Hop } from '../cluster.ts'
import { type Cause, happeningOf, messageOf } from './cause.ts'

/** Returns the ping and the failure of the probe that caused a change, if one did. */
export function causesOfProbe(run: Run, member: number, change: EntryChange): Cause[] {
  const { tick, node, belief, cause } = change
  const { ack, nack, request } = run.protocol.probeKinds ?? {}
  const probe = cause === 'wake' && request !== undefined ? happeningOf(run, change)?.failedProbe : undefined
  if (probe?.target !== member) return []
  const isLost = ({ loss }: InFlightMessage): boolean => loss !== null && loss.reason !== GONE
  // Show the messages that had ended by the failure. Skip nacks, and acks that were not lost.
  const shown = probe.flights.filter((flight) => {
    const endTick = flight.loss?.tick ?? dueAt(flight, tick)
    return endTick <= tick && flight.kind !== nack && (flight.kind !== ack || isLost(flight))
  })
  const hopsWith = (content: Hop['content'], isPart: (flight: InFlightMessage) => boolean): Hop[] =>
    shown.filter(isPart).map((flight) => ({ ...messageOf(flight), content, isLost: isLost(flight) }))

  // Skip memberlist's second ping over a stream, whose arrow would cover the first ping's.
  const ping = probe.flights[0] as InFlightMessage
  const direct = hopsWith('probe', (flight) => {
    const isDirectAck =
      flight.from === probe.target && flight.to === node && flight.isStream === ping.isStream
    return flight === ping || isDirectAck
  })
  const lostKind = direct.find((hop) => hop.isLost)?.kind
  const lost = lostKind === ack ? 'ack' : 'ping'
  const helpers = probe.flights.filter((flight) => flight.kind === request && flight.sentTick < tick)
  const helper = (helpers.find((flight) => !flight.loss) ?? helpers[0])?.to
  const indirect = hopsWith('helper', ({ from, to }) => from === helper || to === helper)
  const wasPaused = wasPausedDuring(run.frame, probe) && (run.frame.frozenTick[node] as number) <= tick
  return [
    { kind: 'pinged', tick: probe.startTick, node, lost: lostKind === undefined ? null : lost, hops: direct },
    { kind: 'probe-failed', tick, node, belief, helpers: helpers.length, wasPaused, hops: indirect },
  ]
}
