/** Compares the messages of two runs by sender, receiver and tick. */
import { createRoundIndex, INDEXED_ROUNDS, perTrace } from '../derived.ts'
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

/** Returns the fraction of all deliveries in [from, position) that both runs have; null if there are none. */
export function sharedDeliveries(one: Trace, other: Trace, from: number, position: number): number | null {
  const last = Math.ceil(position / one.ticksPerRound) - 1
  const first = Math.max(Math.floor(from / one.ticksPerRound), last + 1 - INDEXED_ROUNDS)
  const others = deliveries(other).between(first, last)
  let [all, both] = [0, 0]
  deliveries(one)
    .between(first, last)
    .forEach((here, i) => {
      const there = others[i] ?? []
      const counts = new Map<string, number>()
      const isInRange = ({ tick }: Delivery): boolean => tick >= from && tick < position
      for (const { name } of there.filter(isInRange)) counts.set(name, (counts.get(name) ?? 0) + 1)
      all += there.filter(isInRange).length
      for (const { name } of here.filter(isInRange)) {
        const count = counts.get(name) ?? 0
        counts.set(name, count - 1)
        if (count > 0) both++
        else all++
      }
    })
  return all === 0 ? null : both / all
}

interface Delivery {
  readonly tick: number
  readonly name: string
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

const deliveries = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const read: Delivery[] = []
    readEvents(words, {
      deliver: (tick, from, _seq, to) => read.push({ tick, name: keyOf(tick, from, to) }),
    })
    return read
  }),
)
