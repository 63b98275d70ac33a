import type { Rng } from '../../core/dice.ts'
import { affectsTransport, type SentMessage } from '../../core/fault.ts'
import type { FaultSchedule } from '../../core/plan.ts'
import type { ActiveFault } from '../../core/span.ts'

export interface Cuts {
  /** Whether every message sent from one node to another at a tick is dropped. */
  isCut(from: number, to: number, tick: number): boolean
  /** The individually cut links, which are drawn even without traffic. */
  linksAt(tick: number): readonly { readonly low: number; readonly high: number }[]
  /** Whether any fault that can drop messages is active at a tick. */
  any(tick: number): boolean
}

export function createCuts({ activeFaults, scenario: { seed } }: FaultSchedule): Cuts {
  // A link counts as cut if it drops datagrams, which are nearly all of the traffic.
  const passages = activeFaults.filter(
    ({ action, fault, from, until }) =>
      fault.question === 'passage' && until > from && affectsTransport(action, 'datagram'),
  )
  const inForce = (tick: number): readonly ActiveFault[] =>
    passages.filter(({ from, until }) => from <= tick && tick < until)
  const isCut = (from: number, to: number, tick: number): boolean => {
    const flight: SentMessage = {
      from,
      to,
      seq: 0,
      kind: 0,
      sentTick: tick,
      ticks: 1,
      seed,
      transport: 'datagram',
    }
    return inForce(tick).some(
      (span) =>
        span.fault.question === 'passage' &&
        !span.fault.passes(span, flight, LOWEST) &&
        !span.fault.passes(span, flight, HIGHEST),
    )
  }
  return {
    isCut,
    any: (tick) => inForce(tick).length > 0,
    linksAt: (tick) =>
      inForce(tick).flatMap(({ action: { from, to } }) =>
        typeof from === 'number' && typeof to === 'number'
          ? [{ low: Math.min(from, to), high: Math.max(from, to) }]
          : [],
      ),
  }
}

/** RNGs stuck at either extreme. A fault that drops a message under both drops every message. */
const LOWEST: Rng = { next: () => 0, below: () => 0 }
const HIGHEST: Rng = { next: () => 0xffffffff, below: (sides) => sides - 1 }
