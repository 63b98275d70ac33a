/** What becomes of a crowd when somebody does something to it. */
import { good, type Result } from '../../core/problem.ts'
import { readAction, type Scenario, withAction } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import type { Column } from '../../fleet/crowd/column.ts'
import { isLean } from '../../fleet/lean/lean.ts'
import { shardsFor } from './shards.ts'
import { type CrowdState, hasStopped } from './state.ts'

/** What a person wants to do, and when. */
export interface CrowdAct {
  /** The action as a stranger wrote it. */
  readonly raw: object
  /** Null for the end of the round that is shown, or the next at which something can be done. */
  readonly tick: number | null
  /** What is shown. */
  readonly now: Column
  /** How many rounds its worker has run or is running: they are over before anything can be done. */
  readonly ordered: number
}

/** What follows from it. */
export interface Done {
  readonly scenario: Scenario
  /** From which round on all is another. */
  readonly round: number
  /** Whether the crowd has to run again from the start. */
  readonly isAnew: boolean
  readonly change: Partial<CrowdState> & Pick<CrowdState, 'columns'>
}

const FLEET = { faults: FAULTS }

/** Does it: what was seen after it is undone, and what is still to come stays. */
export function doneTo(state: CrowdState, { raw, tick, now, ordered }: CrowdAct): Result<Done> {
  const { nodes, actions, params } = state.scenario
  const isLast = state.shown === state.columns.length - 1
  const seen = Math.max(state.columns.at(-1)?.round ?? now.round, ordered)
  const at = tick ?? (isLast ? seen : now.round) * params.ticksPerRound
  const action = readAction({ ...raw, at }, { faults: FAULTS, nodes })
  if (!action.ok) return action
  const kept = actions.filter((earlier) => earlier.at <= at || earlier.at >= seen * params.ticksPerRound)
  const scenario = withAction({ ...state.scenario, actions: kept }, action.value)
  const round = Math.min(seen, Math.floor(at / params.ticksPerRound))
  // What no lean fleet knows is run by another one, and that from the start.
  const isAnew =
    round < seen ||
    hasStopped(state) ||
    shardsFor(state.scenario, state.shards) !== shardsFor(scenario, state.shards) ||
    isLean(state.scenario, FLEET) !== isLean(scenario, FLEET)
  const columns = state.columns.filter((column) => column.round <= round)
  const marks = state.marks.filter((mark) => mark <= round)
  const shown = Math.min(state.shown, columns.length - 1)
  const awaited = isAnew ? { round: 0, until: round } : null
  const change = {
    scenario,
    columns,
    shown,
    left: now,
    marks,
    awaited,
    isNext: false,
    lost: null,
    fits: null,
  }
  return good({ scenario, round, isAnew, change })
}
