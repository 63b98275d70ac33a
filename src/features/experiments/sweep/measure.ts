/** The types and durations shared by all measures of a sweep. */

import type { Rng } from '../../../sim/core/math/rng.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

/** One trial. It is a complete scenario, so that it can be opened on the page. */
export interface SweepTrial {
  readonly scenario: Scenario
  /** The tick at which the run opens: where a time starts, or where a count is complete. */
  readonly tick: number
  /** The node being observed, or null for the whole cluster. */
  readonly node: number | null
}

/**
 * The unit of a trial's outcome, always an integer duration or count. `alarms`, `pairs` (ordered pairs not
 * believed live), `messages` and `bytes` are summed over all nodes for `STEADY_ROUNDS`. `pauses` covers one
 * pause. `missed` (nodes), `told` (messages) and `weight` (bytes) cover one update until it stops spreading.
 * `number` and `share` (from 0 to 1) are fractions, which `toMillionths` turns into integers.
 * So are `messageRate` and `byteRate`, which are per node and second.
 * `verdicts` are summed over all nodes for `HEALTHY_ROUNDS`.
 */
export type OutcomeUnit =
  | 'ticks'
  | 'rounds'
  | 'verdicts'
  | 'alarms'
  | 'pairs'
  | 'messages'
  | 'bytes'
  | 'pauses'
  | 'missed'
  | 'told'
  | 'weight'
  | 'number'
  | 'share'
  | 'messageRate'
  | 'byteRate'

/**
 * Whether an outcome is one of the figures that the playground and the advisor lead with. Results that were stored
 * by an earlier version may lack them.
 */
export function isFigure(outcome: string): boolean {
  return FIGURES.includes(outcome)
}

const FIGURES = ['allDetected', 'firstDetected', 'falsePositives', 'pausedFlaps', 'messageRate', 'byteRate']

export const MILLION = 1_000_000

export function toMillionths(value: number | null): number | null {
  return value === null ? null : Math.round(value * MILLION)
}

/**
 * A quantity that a sweep can measure. The page needs only this declaration; `run-trial.ts` runs the trials.
 */
export interface Measure {
  readonly name: string
  readonly outcomes: Readonly<Record<string, OutcomeUnit>>
  /** By outcome: another outcome that holds the value to compare it with, and is drawn beside it. */
  readonly baselines?: Readonly<Record<string, string>>
  /** By outcome: its lowest and highest possible value, if its unit alone allows more. */
  readonly ranges?: Readonly<Record<string, readonly [number, number]>>
  /** Whether its outcomes mean anything for a protocol. */
  appliesTo(protocol: Declaration): boolean
  /** Whether a plan may run it with a protocol. Plans that once ran still do, with a warning if it does not apply. */
  accepts(protocol: Declaration): boolean
  /** Set if the page's form offers it only for a plan that already has it. */
  readonly isUnlisted?: true
  /** Builds a trial from a scenario that already has its own seed. */
  prepare(scenario: Scenario, rng: Rng): SweepTrial
}

/** Runs a trial and returns its outcomes. Null means it never happened. */
export type TrialRunner = (trial: SweepTrial) => Readonly<Record<string, number | null>>

/** The warm-up, after which the cluster has converged and is idle. */
export const SETTLED_ROUNDS = 60

/**
 * How long steady-state traffic is counted. Real systems exchange full lists every 30 to 120 periods, and
 * each of their intervals divides this.
 */
export const STEADY_ROUNDS = 120

/** False positives are counted from the start of a run, as in the playground, up to this round. */
export const HEALTHY_ROUNDS = SETTLED_ROUNDS + STEADY_ROUNDS

/** A trial gives up after this many further rounds. */
export const MAX_TRIAL_ROUNDS = 400
