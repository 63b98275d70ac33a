/** Compares the messages of two runs by sender, receiver and tick. */
import { createRoundIndex, perTrace } from '../derived.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

export interface Sent {
  readonly from: number
  readonly to: number
  readonly sentTick: number
}

/** Whether a run has a message with the same sender, receiver and sending tick. */
export function hasSent(trace: Trace, { from, to, sentTick }: Sent): boolean {
  return sends(trace)
    .of(Math.floor(sentTick / trace.ticksPerRound))
    .has(keyOf(sentTick, from, to))
}

function keyOf(tick: number, from: number, to: number): string {
  return `${tick} ${from} ${to}`
}

const sends = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const sent = new Set<string>()
    readEvents(words, { send: (tick, from, _seq, to) => sent.add(keyOf(tick, from, to)) })
    return sent
  }),
)
