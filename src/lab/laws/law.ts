import type { Fault, Guise } from '../../core/fault.ts'
import { type Plan, planOf } from '../../core/plan.ts'
import type { Declaration } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Chunk } from '../../fleet/conductor/ledger.ts'
import { emptyFrame, type Frame } from '../../trace/frame.ts'
import { type EventListener, readEvents } from '../../trace/reader.ts'

/** A run that is over. */
export interface FinishedRun {
  readonly scenario: Scenario
  readonly rounds: number
  readonly chunks: readonly Chunk[]
  readonly faults: readonly Fault[]
  readonly protocol: Declaration
}

/** The frame before anything happened: whoever joins later is not there yet. */
export function firstFrameOf({ scenario, faults }: FinishedRun): Frame {
  return emptyFrame(scenario.nodes, 0, planOf(scenario, faults).absent)
}

/** What holds in every run, whatever is done to it. */
export interface Law {
  readonly name: string
  readonly sentence: string
  /** The protocols that promise it; left out, all do. */
  readonly protocols?: readonly string[]
  /** Throws a BrokenLaw where it does not hold. */
  check(played: FinishedRun): void
}

/** A law does not hold, and since when. */
export class BrokenLaw extends Error {
  readonly tick: number
  constructor(message: string, tick: number) {
    super(message)
    this.tick = tick
  }
}

/** A claim about one event of very many: cheap as long as it holds. */
export function insist(holds: boolean, tick: number, otherwise: () => string): void {
  if (!holds) throw new BrokenLaw(`${otherwise()} at tick ${tick}`, tick)
}

/** Reads the events of all rounds in their order. */
export function hearAll({ chunks }: FinishedRun, listener: EventListener): void {
  for (const { words } of chunks) readEvents(words, listener)
}

/** The first tick after the run. */
export function endOf({ scenario, rounds }: FinishedRun): number {
  return rounds * scenario.params.ticksPerRound
}

/** What was done, for how long and to whom. */
export function planIn({ scenario, faults }: FinishedRun): Plan {
  return planOf(scenario, faults)
}

/** Who came up with another's name or address. */
export function guisesIn(played: FinishedRun): readonly { readonly node: number; readonly as: Guise }[] {
  return planIn(played).spans.flatMap(({ action, fault }) => {
    const change = fault.question === 'life' ? fault.change(action) : null
    return change?.does === 'pose' ? [change] : []
  })
}
