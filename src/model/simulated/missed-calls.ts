/** Counts the calls that fail to spread a rumour. They explain why push ends slowly, and why pull does not. */
import type { MessageKind } from '../../sim/core/protocol.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { SpreadCurve } from './spread-curve.ts'

export interface MissedCalls {
  /** A push misses if its target has the rumour already. A pull misses if neither node has it. */
  readonly kind: 'push' | 'pull'
  /** By round since the rumour began, until the last node that has it got it. */
  readonly counts: readonly number[]
}

export function missedCalls(trace: Trace, kinds: readonly MessageKind[], curve: SpreadCurve): MissedCalls {
  const { first, counts, infections } = curve
  const firstRound = Math.floor(first.tick / trace.ticksPerRound)
  const rounds = Array.from({ length: counts.indexOf(Math.max(...counts)) }, (_, round) =>
    messagesSentBetween(trace, firstRound + round, firstRound + round),
  )
  const hasIt = (node: number, tick: number): boolean => (infections[node]?.tick ?? Infinity) <= tick
  const isPull = rounds.some((sent) => sent.some(({ kind }) => kinds[kind]?.shape === 'ask'))
  const missed = rounds.map((sent) =>
    sent.filter(({ from, to, seq, kind, sentTick, dueTick }) => {
      const shape = kinds[kind]?.shape
      if (isPull) return shape === 'ask' && !hasIt(from, sentTick) && !hasIt(to, sentTick)
      const isNews = infections[to]?.from === from && infections[to].seq === seq
      return shape === 'letter' && hasIt(to, dueTick) && !isNews
    }),
  )
  return { kind: isPull ? 'pull' : 'push', counts: missed.map(({ length }) => length) }
}
