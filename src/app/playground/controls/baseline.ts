/** Remembers the figures from before a change of a setting, so that they can be shown beside the new ones. */
import { overallTradeOffOf, type TradeOff } from '../../../model/trade-off.ts'
import type { GestureKey } from '../../../session/rerun/commands.ts'
import type { Run } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

/** By the scenario that was changed. */
const baselines = new WeakMap<Scenario, TradeOff | null>()

/** Like `run.rerun`, and remembers the figures if this begins a gesture. */
export function rerunWithBaseline(
  run: Run,
  change: (base: Scenario) => unknown,
  gesture?: GestureKey,
): Promise<unknown> {
  return run.rerun((base) => {
    if (base === run.store.get().scenario) baselines.set(base, overallTradeOffOf(run))
    return change(base)
  }, gesture)
}

/** The figures from before the last change; null if that was not a change of a setting. */
export function baselineOf(run: Run): TradeOff | null {
  const step = run.store.get().history.at(-1)
  return step?.isRerun ? (baselines.get(step.scenario) ?? null) : null
}
