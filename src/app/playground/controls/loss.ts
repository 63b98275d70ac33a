/** The Loss slider's view of the schedule: the loss faults that affect every link. */
import type { ActionEdit } from '../../../session/commands/edit-actions.ts'
import type { Run } from '../../../session/session.ts'
import { type FaultSchedule, scheduleOf } from '../../../sim/core/actions/schedule.ts'
import { LOSS, withLoss } from '../../../sim/core/actions/steady-loss.ts'
import { roundTo } from '../../../sim/core/math/decimals.ts'
import type { Action, Scenario } from '../../../sim/core/scenario.ts'

export function isClusterLoss({ kind, from, to, transport }: Action): boolean {
  return kind === 'loss' && from === '' && to === '' && transport !== 'streams'
}

function lossesAt({ activeFaults }: FaultSchedule, tick: number): Action[] {
  return activeFaults
    .filter(({ action, from, until }) => isClusterLoss(action) && from <= tick && tick < until)
    .map(({ action }) => action)
}

/** The percentage of messages that are lost at a tick. Each fault takes its share of what the others let through. */
export function lossAt(schedule: FaultSchedule, tick: number): number {
  return lossesAt(schedule, tick).reduce(
    (lost, { percent }) => lost + ((100 - lost) * Number(percent)) / 100,
    0,
  )
}

/** The loss that the slider shows. Overlapping faults combine to more decimals than an experiment's loss may have. */
export function lossAtCursor({ store, player, registry }: Run): number {
  const { cursorTick, destinationTick } = player.store.get()
  const schedule = scheduleOf(store.get().wantedScenario, registry.faults)
  return roundTo(lossAt(schedule, Math.ceil(destinationTick ?? cursorTick)), LOSS.decimals)
}

/** Replaces the slider's losses with one that lasts for the whole run, as an experiment needs. */
export function withSteadyLoss(scenario: Scenario, percent: number): Scenario {
  const others = scenario.actions.filter((action) => !isClusterLoss(action))
  return { ...scenario, actions: withLoss(others, percent) as readonly Action[] }
}

/** Returns the edits that set the loss from a tick until its next scheduled change. They leave the past as it is. */
export function lossEdits(schedule: FaultSchedule, tick: number, percent: number): ActionEdit[] {
  if (percent === lossAt(schedule, tick)) return []
  const { actions } = schedule.scenario
  const edits: ActionEdit[] = []
  const ending = lossesAt(schedule, tick)
  if (percent > 0) {
    const starts = actions.filter(isClusterLoss).map(({ at }) => at)
    const ends = ending.map(({ at, forTicks }) => at + Number(forTicks))
    const changes = [...starts, ...ends].filter((at) => at > tick)
    const forTicks = changes.length > 0 ? Math.min(...changes) - tick : 0
    edits.push({ old: null, next: { at: tick, kind: 'loss', percent, forTicks } })
  }
  for (const old of actions) {
    const elapsed = tick - old.at
    if (ending.includes(old)) edits.push({ old, next: elapsed > 0 ? { ...old, forTicks: elapsed } : null })
    // An edited action goes to the end of its tick, so those after it are rewritten to keep their order.
    else if (elapsed > 0 && edits.at(-1)?.old?.at === old.at) edits.push({ old, next: old })
  }
  return edits
}
