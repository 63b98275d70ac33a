import type { Action } from '../../../core/action.ts'
import type { Rng } from '../../../core/dice.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { withAction } from '../../../core/scenario.ts'
import { type Measure, SETTLED_ROUNDS, STEADY_ROUNDS } from '../measure.ts'

/** The round in which the scenario's pause, if any, begins. */
export const PAUSE_ROUND = SETTLED_ROUNDS + STEADY_ROUNDS
/** This many rounds after a pause the cluster has recovered, if it ever will. */
const RECOVERY_ROUNDS = 30

/**
 * The trade-off of a timeout, in one run: false positives while healthy, whether a paused member is declared
 * dead, and the time until all detect a real failure.
 */
export const weighing: Measure = {
  name: 'weighing',
  outcomes: { noticed: 'ticks', falseDeaths: 'alarms', pausedDeaths: 'pauses', bytes: 'bytes' },
  prepare(scenario, rng) {
    const { nodes, actions, params } = scenario
    const paused = { ...scenario, actions: actions.map((action) => randomizePause(action, scenario, rng)) }
    const pauseTicks = Math.max(0, ...actions.filter(isPause).map(({ forTicks }) => Number(forTicks)))
    const calmTick = PAUSE_ROUND * params.ticksPerRound + pauseTicks
    const tick = calmTick + RECOVERY_ROUNDS * params.ticksPerRound + rng.below(params.ticksPerRound)
    const node = rng.below(nodes)
    return { scenario: withAction(paused, { at: tick, kind: 'kill', node }), tick, node }
  },
}

function isPause({ kind }: Action): boolean {
  return kind === 'freeze'
}

/** Moves a pause to a random node and a random tick of its round. */
function randomizePause(action: Action, { nodes, params }: Scenario, rng: Rng): Action {
  return isPause(action)
    ? { ...action, at: action.at + rng.below(params.ticksPerRound), node: rng.below(nodes) }
    : action
}
