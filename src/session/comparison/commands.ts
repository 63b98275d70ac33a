/** Routes actions made in the comparison run's view to both runs, or to the comparison run alone. */

import { ok, type Result } from '../../sim/core/result.ts'
import { type Action, readAction, type Scenario } from '../../sim/core/scenario.ts'
import { actionTarget } from '../commands/action-target.ts'
import { type ActionEdit, repeatedAction, withEdits } from '../commands/edit-actions.ts'
import { atSameInstant } from '../commands/same-instant.ts'
import { NO_ACTION, type ScheduleCommands } from '../commands/schedule-commands.ts'
import type { Run } from '../session.ts'
import {
  type Comparison,
  comparisonScenario,
  indexOfAction,
  msPerTick,
  readComparison,
  translateAction,
  withOwnActions,
} from './comparison.ts'

/** Wraps the comparison run so that its edits are applied to the main run or stored in the comparison. */
export function withComparisonCommands(first: Run, second: Run): Run {
  /** Main-run ticks per tick of the comparison run. */
  const scaleNow = (): number =>
    msPerTick(second.store.get().scenario) / msPerTick(first.store.get().scenario)
  const comparisonNow = (): Comparison | null => readComparison(first.viewState.get().twin, first.registry)
  const nowTick = (): number => Math.ceil(second.player.store.get().cursorTick)
  const instantTick = (): number | null =>
    first.instantTick === null ? null : Math.round(first.instantTick / scaleNow())

  /** Returns the equivalent edit of the main run, or null if there is none. */
  const toMainEdit = ({ old, next }: ActionEdit): ActionEdit | null => {
    const { registry, store } = first
    const { actions } = store.get().scenario
    const [here, there] = [store.get().scenario, second.store.get().scenario]
    const at =
      old === null
        ? -1
        : indexOfAction(
            actions.map((one) => translateAction(one, here, there, registry) ?? one),
            old,
          )
    if (old !== null && at < 0) return null
    return { old: actions[at] ?? null, next: next && (translateAction(next, there, here, registry) ?? next) }
  }
  const revise = async (
    edits: readonly ActionEdit[],
    isAlone = false,
  ): Promise<Result<readonly Action[]>> => {
    const comparison = comparisonNow()
    const { registry, store } = first
    const edited = first.reportError(withEdits(second.store.get().scenario, edits, nowTick(), registry))
    if (!edited.ok || comparison === null) return edited.ok ? ok(edited.value.added) : edited
    const { scenario, added } = edited.value
    const others = comparison.both && !isAlone ? edits.map(toMainEdit) : []
    const shared = others.filter((edit) => edit !== null)
    if (shared.length > 0 && shared.length === edits.length) {
      const done = await first.revise(shared)
      return done.ok ? ok(added) : done
    }
    await first.compare(withOwnActions(comparison, store.get().scenario, scenario, registry))
    return ok(added)
  }
  const act = async (raw: unknown, isAlone = false): Promise<Result<Action>> => {
    const done = await revise([{ old: null, next: raw }], isAlone)
    return done.ok ? ok(done.value[0] as Action) : done
  }
  const revised = async (edits: readonly ActionEdit[], isAlone = false): Promise<Result<Scenario>> => {
    const done = await revise(edits, isAlone)
    return done.ok ? ok(second.store.get().scenario) : done
  }
  const inject = async (fault: unknown, isAlone = false): Promise<Result<Action>> => {
    // The comparison run follows its settings only on the next frame, so ask what it is about to be.
    const { registry, store } = first
    const comparison = comparisonNow()
    const next = comparison && comparisonScenario(store.get().wantedScenario, comparison, registry)
    const raw = next?.ok ? atSameInstant(fault, instantTick(), next.value, registry) : fault
    if (next?.ok) {
      const read = readAction(raw, { faults: registry.faults, nodes: next.value.nodes, now: nowTick() })
      const repeated = read.ok && repeatedAction(next.value, read.value)
      if (repeated) return ok(repeated)
    }
    const result = await act(raw, isAlone)
    if (result.ok) second.viewState.dispatch({ type: 'act', target: actionTarget(second, result.value) })
    const { playing, cursorTick } = first.player.store.get()
    const atTick = result.ok ? Math.ceil(result.value.at * scaleNow()) : 0
    if (result.ok && !playing && cursorTick <= atTick) await first.showInstant(atTick)
    return result
  }
  const commands: ScheduleCommands = {
    act: (raw) => act(raw),
    inject: (raw) => inject(raw),
    edit: (index, raw) => {
      const old = second.store.get().scenario.actions[index] ?? NO_ACTION
      return revised([{ old, next: raw }])
    },
    revise: (edits) => revised(edits),
    reviseBy: (editsOf) => revised(editsOf(second.store.get().scenario, instantTick() ?? nowTick())),
    alone: { inject: (raw) => inject(raw, true), revise: (edits) => revised(edits, true) },
    showInstant: (tick) => first.showInstant(Math.ceil(tick * scaleNow())),
    compare: first.compare,
  }
  // The main run owns the only history and the only cursor.
  const { undo, redo } = first
  const { runToEvent, backToEvent } = first.player
  const seek = (tick: number): Promise<void> => first.player.seek(Math.ceil(tick * scaleNow()))
  // The shared cursor cannot stop within one of the second run's ticks.
  const showStep = ({ tick }: { readonly tick: number }): Promise<void> => seek(tick + 1)
  const revisit: Run['player']['revisit'] = (target) =>
    first.player.revisit(Math.ceil((typeof target === 'number' ? target : target.tick + 1) * scaleNow()))
  const player = withOverrides(second.player, { showStep, revisit, runToEvent, backToEvent, seek })
  const wrapped: Run = withOverrides(second, {
    ...commands,
    undo,
    redo,
    player,
    get instantTick() {
      return instantTick()
    },
    // The original getter would lead past these commands.
    get simulation() {
      return wrapped
    },
  })
  return wrapped
}

/**
 * Like `{ ...base, ...overrides }`, but getters stay live. Inheriting from `base` would do that too, but callers that
 * spread the result would lose its members.
 */
function withOverrides<T extends object>(base: T, overrides: Partial<T>): T {
  return Object.defineProperties({} as T, {
    ...Object.getOwnPropertyDescriptors(base),
    ...Object.getOwnPropertyDescriptors(overrides),
  })
}
