import { ok, type Result } from '../../core/problem.ts'
import { readAction, type Scenario, withAction } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import type { RoundSample } from '../../fleet/crowd/column.ts'
import { supportsFastEngine } from '../../fleet/lean/lean.ts'
import { shardsFor } from './shards.ts'
import { type CrowdState, hasStopped } from './state.ts'

/** An action to apply, and when. */
export interface CrowdActionRequest {
  /** The unvalidated action. */
  readonly raw: object
  /** Null means the end of the shown round, or the next round boundary that is still possible. */
  readonly tick: number | null
  /** The sample being shown. */
  readonly now: RoundSample
  /** The rounds that the workers have run or are running. An action at the present comes after them. */
  readonly ordered: number
}

/** The effect of an action. */
export interface CrowdActionResult {
  readonly scenario: Scenario
  /** The first round that changes. */
  readonly round: number
  /** Whether the cluster must be replayed from the start. */
  readonly isAnew: boolean
  readonly change: Partial<CrowdState> & Pick<CrowdState, 'samples'>
}

const FAULT_REGISTRY = { faults: FAULTS }

/** Schedules an action. Later actions that were already shown are dropped; those still to come stay. */
export function applyCrowdAction(
  state: CrowdState,
  { raw, tick, now, ordered }: CrowdActionRequest,
): Result<CrowdActionResult> {
  const { nodes, actions, params } = state.scenario
  const isLast = state.shown === state.samples.length - 1
  const seen = Math.max(state.samples.at(-1)?.round ?? now.round, ordered)
  const at = tick ?? (isLast ? seen : now.round) * params.ticksPerRound
  const action = readAction({ ...raw, at }, { faults: FAULTS, nodes })
  if (!action.ok) return action
  const kept = actions.filter((earlier) => earlier.at <= at || earlier.at >= seen * params.ticksPerRound)
  const scenario = withAction({ ...state.scenario, actions: kept }, action.value)
  const round = Math.min(seen, Math.floor(at / params.ticksPerRound))
  // A fault that the fast engine does not support needs the traced engine, which has to start from tick 0.
  const isAnew =
    round < seen ||
    hasStopped(state) ||
    shardsFor(state.scenario, state.shards) !== shardsFor(scenario, state.shards) ||
    supportsFastEngine(state.scenario, FAULT_REGISTRY) !== supportsFastEngine(scenario, FAULT_REGISTRY)
  const samples = state.samples.filter((sample) => sample.round <= round)
  const marks = state.marks.filter((mark) => mark <= round)
  const shown = Math.min(state.shown, samples.length - 1)
  const awaited = isAnew ? { round: 0, until: round } : null
  const change = {
    scenario,
    samples,
    shown,
    left: now,
    marks,
    awaited,
    isNext: false,
    lost: null,
    fits: null,
  }
  return ok({ scenario, round, isAnew, change })
}
