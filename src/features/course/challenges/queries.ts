/** What the challenges' goals read from an attempt. */
import { clockAt } from '../../../sim/core/time/clock.ts'
import { frameAt } from '../../../sim/trace/derived.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { readEvents } from '../../../sim/trace/reader.ts'
import { type Attempt, nodeFigure } from '../challenge.ts'
import type { Figures, ScenarioTrace } from '../lesson.ts'

/** What one node believes about another. */
export interface Entry {
  readonly observer: number
  readonly member: number
  readonly belief: number
}

export interface Change extends Entry {
  readonly tick: number
  readonly from: number
}

/** Returns the entries of all running nodes about the others. */
export function entriesAt({ trace }: ScenarioTrace, tick: number): Entry[] {
  const frame = frameAt(trace, tick)
  const entries: Entry[] = []
  frame.beliefs.forEach((belief, pair) => {
    const [observer, member] = [Math.floor(pair / frame.nodes), pair % frame.nodes]
    if (observer !== member && isRunning(frame, observer)) entries.push({ observer, member, belief })
  })
  return entries
}

/** Yields the changes of belief in the tick range [fromTick, toTick), as far as those rounds are in memory. */
export function* changesBetween(
  { trace }: ScenarioTrace,
  fromTick: number,
  toTick: number,
): Generator<Change> {
  const endRound = Math.min(trace.rounds, Math.ceil(toTick / trace.ticksPerRound))
  for (let round = Math.floor(fromTick / trace.ticksPerRound); round < endRound; round++) {
    if (!trace.holds(round)) continue
    const changes: Change[] = []
    readEvents(trace.wordsOf(round), {
      judge: (tick, observer, member, from, belief) => changes.push({ tick, observer, member, from, belief }),
    })
    yield* changes.filter(({ tick }) => tick >= fromTick && tick < toTick)
  }
}

/** Yields the tick at the end of each round after `fromTick`, up to the present. */
export function* roundEnds({ trace: { ticksPerRound }, now }: Attempt, fromTick: number): Generator<number> {
  const first = (Math.floor(fromTick / ticksPerRound) + 1) * ticksPerRound
  for (let tick = first; tick <= now; tick += ticksPerRound) yield tick
}

export function ticksIn({ scenario: { params } }: ScenarioTrace, ms: number): number {
  return Math.ceil((ms * params.ticksPerRound) / params.roundMs)
}

/** Returns the time between two ticks for Space–time, with a margin for what led up to it and for the last labels. */
export function rangeAround({ scenario }: ScenarioTrace, fromTick: number, toTick: number): [number, number] {
  const [from, to] = [clockAt(fromTick, scenario.params), clockAt(toTick, scenario.params)]
  const margin = Math.round((to - from) / 6)
  return [Math.max(0, from - margin), to + margin]
}

export function pairFigures({ observer, member }: Omit<Entry, 'belief'>): Figures {
  return { observer: nodeFigure(observer), node: nodeFigure(member) }
}
