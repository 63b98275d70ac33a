/** Collects the steps and messages within a tick range, for the space-time diagram. */
import type { Truth } from '../../sim/core/truth.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { type LocatedStep, lanesOf, type Posted } from '../../sim/trace/queries/lanes.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import type { Trace } from '../../sim/trace/trace.ts'

export interface Arrow {
  readonly from: number
  readonly to: number
  readonly seq: number
  readonly sentTick: number
  readonly endTick: number
  readonly isStream: boolean
  /** The message's fate. One that is not delivered within the settled rounds is still in flight. */
  readonly end: 'update' | 'old' | 'lost' | 'under-way'
}

/** The ticks during which a process existed. */
export interface Lifetime {
  readonly fromTick: number
  readonly toTick: number
}

export interface FrozenSpan extends Lifetime {
  readonly node: number
}

export interface DiagramContent {
  readonly arrows: readonly Arrow[]
  /** In the trace's total order. */
  readonly steps: readonly LocatedStep[]
  /** Per node, in time order. */
  readonly lives: readonly (readonly Lifetime[])[]
  /** The intervals during which a node was frozen. */
  readonly pauses: readonly FrozenSpan[]
}

export interface ContentOptions {
  readonly trace: Trace
  readonly events: readonly ClusterEvent[]
  readonly fromTick: number
  readonly toTick: number
  /** The longest time that a message can be in flight, in rounds. */
  readonly flightRounds: number
}

/** Collects everything visible between two ticks. */
export function diagramContent({
  trace,
  events,
  fromTick,
  toTick,
  flightRounds,
}: ContentOptions): DiagramContent {
  const { ticksPerRound, rounds, nodes } = trace
  const first = Math.max(0, Math.floor(fromTick / ticksPerRound))
  const last = Math.min(rounds - 1, Math.floor(toTick / ticksPerRound))
  const steps: LocatedStep[] = []
  const sends = new Map<string, { readonly from: number; readonly tick: number; readonly posted: Posted }>()
  const ends = new Map<string, { readonly tick: number; readonly to: number; readonly end: Arrow['end'] }>()
  /** The arrival times of messages that a fault delayed, redirected or duplicated. */
  const dues = new Map<string, { readonly tick: number; readonly to: number }>()
  for (
    let round = Math.max(0, first - flightRounds);
    round <= Math.min(rounds - 1, last + flightRounds);
    round++
  ) {
    const lanes = lanesOf(trace, round)
    for (const step of lanes.steps) {
      if (round >= first && round <= last) steps.push({ round, order: step.order, step })
      for (const posted of step.sent)
        sends.set(`${step.node} ${posted.seq}`, { from: step.node, tick: step.tick, posted })
      if (step.kind === 'deliver')
        ends.set(`${step.from} ${step.seq}`, {
          ...step,
          to: step.node,
          end: step.learned > 0 ? 'update' : 'old',
        })
    }
    for (const { from, seq, to, dueTick } of lanes.diversions)
      dues.set(`${from} ${seq}`, { tick: dueTick, to })
    for (const { from, seq, to, tick } of lanes.losses) ends.set(`${from} ${seq}`, { tick, to, end: 'lost' })
  }
  const arrows: Arrow[] = []
  const add = (
    key: string,
    from: number,
    seq: number,
    sentTick: number,
    { to, dueTick, isStream }: Pick<Posted, 'to' | 'dueTick' | 'isStream'>,
  ): void => {
    const due = dues.get(key)?.tick ?? dueTick
    const { tick, end } = ends.get(key) ?? { tick: due, end: 'under-way' as const }
    if (tick >= fromTick && sentTick <= toTick)
      arrows.push({ from, to, seq, sentTick, endTick: tick, isStream, end })
  }
  for (const [key, { from, tick, posted }] of sends) add(key, from, posted.seq, tick, posted)
  // A duplicate made in flight has no send event of its own.
  for (const [key, { tick, to }] of new Map([...dues, ...ends])) {
    const [from, seq] = key.split(' ').map(Number) as [number, number]
    const sent = sends.has(key) ? undefined : sends.get(`${from} ${originalSeq(seq)}`)
    if (sent) add(key, from, seq, sent.tick, { to, dueTick: tick, isStream: false })
  }
  const { up } = trace.firstFrame()
  const endTick = rounds * ticksPerRound
  return { arrows, steps, lives: livesOf(events, up, endTick), pauses: pausesOf(events, nodes, endTick) }
}

/** Derives each node's lifetimes from the events. */
function livesOf(events: readonly ClusterEvent[], up: Uint8Array, endTick: number): Lifetime[][] {
  const lives: Lifetime[][] = Array.from(up, () => [])
  const since: (number | null)[] = Array.from(up, (one) => (one === 1 ? 0 : null))
  for (const item of events) {
    if (item.kind === 'up') since[item.node] = item.tick
    if (item.kind !== 'down') continue
    const fromTick = since[item.node]
    if (fromTick != null) lives[item.node]?.push({ fromTick, toTick: item.tick })
    since[item.node] = null
  }
  since.forEach((fromTick, node) => {
    if (fromTick !== null) lives[node]?.push({ fromTick, toTick: endTick })
  })
  return lives
}

/** Derives the frozen intervals from the events. Going down ends a freeze. */
function pausesOf(events: readonly ClusterEvent[], nodes: number, endTick: number): FrozenSpan[] {
  const pauses: FrozenSpan[] = []
  const since: (number | null)[] = new Array<number | null>(nodes).fill(null)
  const end = (node: number, toTick: number): void => {
    const fromTick = since[node]
    if (fromTick != null) pauses.push({ node, fromTick, toTick })
    since[node] = null
  }
  for (const item of events) {
    if (item.kind === 'goes-on' || item.kind === 'down') end(item.node, item.tick)
    if (item.kind === 'froze') since[item.node] ??= item.tick
  }
  for (let node = 0; node < nodes; node++) end(node, endTick)
  return pauses
}

/** Returns whether a node is up, frozen or down at a tick. */
export function actualStateAt({ lives, pauses }: DiagramContent, node: number, tick: number): Truth {
  const holds = ({ fromTick, toTick }: Lifetime): boolean => tick >= fromTick && tick < toTick
  if (lives[node]?.some(holds) !== true) return 'down'
  return pauses.some((pause) => pause.node === node && holds(pause)) ? 'frozen' : 'up'
}
