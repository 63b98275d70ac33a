/** Schedules a batch of random faults from one seed. The batch's actions are tracked until the page closes. */
import type { Result } from '../../core/problem.ts'
import type { Action, Scenario } from '../../core/scenario.ts'
import { randomFaults } from '../../core/storm.ts'
import { FAULTS } from '../../faults/registry.ts'
import type { Run } from '../../run/run.ts'

export const INTENSITIES = ['breeze', 'gale', 'hurricane'] as const
export type Intensity = (typeof INTENSITIES)[number]

/** The number of faults in a batch. */
const FAULT_COUNTS: Readonly<Record<Intensity, number>> = { breeze: 4, gale: 12, hurricane: 36 }
export const RANDOM_FAULT_ROUNDS = 40

export interface RandomFaultOptions {
  readonly intensity: Intensity
  readonly seed: number
}

/** Operator decisions, which do not happen at random. */
const OPERATOR_ACTIONS = ['join', 'remove']
/** Faults on single messages are only injected by hand. */
const RANDOM_FAULTS = FAULTS.filter(
  ({ kind, strikes }) => strikes !== 'message' && !OPERATOR_ACTIONS.includes(kind),
)

/** Draws a batch of random faults that starts at the given round. */
export function drawFaultBatch(
  { intensity, seed }: RandomFaultOptions,
  nodes: number,
  round: number,
  ticksPerRound: number,
): Action[] {
  const from = round * ticksPerRound
  const until = from + RANDOM_FAULT_ROUNDS * ticksPerRound
  const drawn = randomFaults({
    faults: RANDOM_FAULTS,
    nodes,
    seed,
    from,
    until,
    count: FAULT_COUNTS[intensity],
  })
  return drawn.map((action) => alignToRounds(action, until, ticksPerRound))
}

/**
 * Aligns an action to whole rounds, which a class can count. Every fault ends with the batch, so that recovery is
 * visible.
 */
function alignToRounds(action: Action, until: number, ticksPerRound: number): Action {
  const whole = (ticks: number): number => Math.floor(ticks / ticksPerRound) * ticksPerRound
  const at = whole(action.at)
  const { forTicks } = action
  if (typeof forTicks !== 'number') return { ...action, at }
  const wanted = forTicks === 0 ? until - at : Math.max(ticksPerRound, whole(forTicks))
  return { ...action, at, forTicks: Math.min(wanted, until - at) }
}

const randomActions = new WeakSet<Action>()

/** Returns the randomly drawn actions that are still scheduled. */
export function randomFaultsIn({ actions }: Pick<Scenario, 'actions'>): readonly Action[] {
  return actions.filter((action) => randomActions.has(action))
}

/** Schedules random faults from the cursor on, as one undo step. */
export async function scheduleRandomFaults(run: Run, options: RandomFaultOptions): Promise<Result<Scenario>> {
  const before = new Set(run.store.get().scenario.actions)
  const { scenario } = run.store.get()
  const { cursorTick } = run.player.store.get()
  const { ticksPerRound } = run.trace
  const actions = drawFaultBatch(
    options,
    scenario.nodes,
    Math.ceil(cursorTick / ticksPerRound),
    ticksPerRound,
  )
  const done = await run.revise(actions.map((next) => ({ old: null, next })))
  if (done.ok) for (const action of done.value.actions) if (!before.has(action)) randomActions.add(action)
  return done
}

/** Removes scheduled actions as one undo step. */
export function removeActions(run: Run, actions: readonly Action[]): Promise<Result<Scenario>> {
  return run.revise(actions.map((old) => ({ old, next: null })))
}
