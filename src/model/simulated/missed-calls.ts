/** Counts the calls that fail to spread a rumour. They explain why push ends slowly, and why pull does not. */
import type { MessageKind } from '../../sim/core/protocol.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import type { InfectionInterval } from '../../sim/trace/queries/infection.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { SpreadCurve } from './spread-curve.ts'

export interface MissedCalls {
  /**
   * For push, the calls whose target had the rumour already. For pull, the nodes that asked and still lacked it at the
   * end of the round.
   */
  readonly kind: 'push' | 'pull'
  /** By round since the rumour began, until it reached the most nodes. */
  readonly counts: readonly number[]
}

export function missedCalls(trace: Trace, kinds: readonly MessageKind[], curve: SpreadCurve): MissedCalls {
  const roundOf = (tick: number): number => Math.floor(tick / trace.ticksPerRound)
  const firstRound = roundOf(curve.first.tick)
  const rounds = curve.counts.indexOf(curve.counts.reduce((a, b) => Math.max(a, b)))
  // Asking for all rounds at once keeps them decoded for the next render.
  const sent = messagesSentBetween(trace, firstRound, firstRound + rounds - 1)
  const isPull = sent.some(({ kind }) => kinds[kind]?.shape === 'ask')
  const calls = sent.filter(({ kind }) => kinds[kind]?.shape === (isPull ? 'ask' : 'letter'))
  const callsByRound = Array.from({ length: rounds }, (): InFlightMessage[] => [])
  for (const call of calls) callsByRound[roundOf(call.sentTick) - firstRound]?.push(call)

  // A node that has gone down since then still had the rumour at the time.
  const intervalsByNode = curve.infections.map((_, node) =>
    curve.intervals.filter(({ infection }) => infection.node === node),
  )
  const heldAt = (node: number, tick: number): InfectionInterval | undefined =>
    intervalsByNode[node]?.find(({ infection, untilTick }) => infection.tick <= tick && tick < untilTick)
  const isRedundant = ({ from, to, seq, dueTick }: InFlightMessage): boolean => {
    const infection = heldAt(to, dueTick)?.infection
    return infection !== undefined && (infection.from !== from || infection.seq !== seq)
  }
  const counts = callsByRound.map((made, round) => {
    if (!isPull) return made.filter(isRedundant).length
    const lastTick = (firstRound + round + 1) * trace.ticksPerRound - 1
    return new Set(made.map(({ from }) => from).filter((node) => !heldAt(node, lastTick))).size
  })
  return { kind: isPull ? 'pull' : 'push', counts }
}
