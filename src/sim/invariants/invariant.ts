/** The invariant interface, and helpers for checking a finished run. */
import type { ClaimedIdentity, Fault } from '../core/actions/fault.ts'
import { type FaultSchedule, scheduleOf } from '../core/actions/schedule.ts'
import type { Declaration } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Chunk } from '../engine/traced/trace-writer.ts'
import { emptyFrame, type Frame } from '../trace/frame.ts'
import { type EventListener, readEvents } from '../trace/reader.ts'

/** A completed run with its full trace. */
export interface FinishedRun {
  readonly scenario: Scenario
  readonly rounds: number
  readonly chunks: readonly Chunk[]
  readonly faults: readonly Fault[]
  readonly protocol: Declaration
}

/** Returns the initial frame, in which nodes that join later are absent. */
export function firstFrameOf({ scenario, faults }: FinishedRun): Frame {
  return emptyFrame(scenario.nodes, 0, scheduleOf(scenario, faults).absent)
}

/** A property that must hold in every run, under any faults. */
export interface Invariant {
  readonly name: string
  readonly sentence: string
  /** The protocols it applies to. Defaults to all. */
  readonly protocols?: readonly string[]
  /** Throws an InvariantViolation if the property does not hold. */
  check(run: FinishedRun): void
}

/** Thrown when an invariant is violated, with the tick of the violation. */
export class InvariantViolation extends Error {
  readonly tick: number
  constructor(message: string, tick: number) {
    super(message)
    this.tick = tick
  }
}

/** Asserts a condition. The message is built only on failure, because this runs for every event. */
export function assertAt(condition: boolean, tick: number, describe: () => string): void {
  if (!condition) throw new InvariantViolation(`${describe()} at tick ${tick}`, tick)
}

/** Passes every event of the run to the listener, in order. */
export function visitEvents({ chunks }: FinishedRun, listener: EventListener): void {
  for (const { words } of chunks) readEvents(words, listener)
}

/** Returns the first tick after the run. */
export function endTickOf({ scenario, rounds }: FinishedRun): number {
  return rounds * scenario.params.ticksPerRound
}

/** Returns the run's fault schedule. */
export function faultScheduleOf({ scenario, faults }: FinishedRun): FaultSchedule {
  return scheduleOf(scenario, faults)
}

/** Returns the nodes that started under another node's name or address. */
export function impersonationsIn(
  run: FinishedRun,
): readonly { readonly node: number; readonly as: ClaimedIdentity }[] {
  return faultScheduleOf(run).activeFaults.flatMap(({ action, fault }) => {
    const change = fault.category === 'process' ? fault.change(action) : null
    return change?.does === 'impersonate' ? [change] : []
  })
}
