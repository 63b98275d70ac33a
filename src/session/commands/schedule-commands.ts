/** The commands that change the schedule. Each forms one undo step. */

import { err, ok, type Result } from '../../sim/core/result.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { checkBranchLimit, rootBranch, type ScheduleChange } from '../branches.ts'
import { afterRevision, readComparison } from '../comparison/comparison.ts'
import { firstDifference } from '../recording/divergence.ts'
import type { GestureKey } from '../rerun/commands.ts'
import { actionTarget } from './action-target.ts'
import { type ActionEdit, type Edited, repeatedAction, withEdits } from './edit-actions.ts'
import type { Change, CommandContext } from './reconciler.ts'
import { atSameInstant } from './same-instant.ts'

type EditsOf = (scenario: Scenario, nowTick: number) => readonly ActionEdit[]

export interface ScheduleCommands {
  /** Schedules an action, at the current tick unless it has its own. */
  act(raw: unknown): Promise<Result<Action>>
  /**
   * Injects a fault now, unless it merely repeats the last one. A paused run advances as little as it can, so that
   * the effect is visible. Further faults happen at the same instant, until the run moves on.
   */
  inject(raw: unknown): Promise<Result<Action>>
  /**
   * Replaces a scheduled action, or removes it with null. The old future, if already shown, is kept as a
   * branch.
   */
  edit(index: number, raw: unknown | null): Promise<Result<Scenario>>
  /** Applies several edits as one step. */
  revise(edits: readonly ActionEdit[]): Promise<Result<Scenario>>
  /**
   * Like `revise`, for edits that depend on the scenario and the tick after all earlier commands. Consecutive calls
   * with the same `gesture` are one undo step, as long as the cursor has not moved.
   */
  reviseBy(editsOf: EditsOf, gesture?: GestureKey): Promise<Result<Scenario>>
  /** Like `inject` and `revise`, but the other run of a comparison stays as it is. */
  readonly alone: FaultCommands
  /** Advances a paused run just past a tick's faults, as `inject` does. */
  showInstant(tick: number): Promise<void>
  /** Sets the comparison run, or removes it with null. */
  compare(comparison: object | null): Promise<void>
}

export type FaultCommands = Pick<ScheduleCommands, 'inject' | 'revise'>

interface EditOptions {
  readonly isInjected?: boolean
  readonly isAlone?: boolean
  readonly gesture?: GestureKey | undefined
}

/** Stands in for an index that matches no action. */
export const NO_ACTION: Action = { at: -1, kind: '' }

/** `positionAfter` returns the first position of the recording that shows the effect of a tick's actions. */
export function createScheduleCommands(
  parts: CommandContext,
  positionAfter: (tick: number) => number,
): ScheduleCommands {
  const { registry, store, viewState, cursor, commands, wanted, reportError } = parts

  /** A new action becomes the topic. One that is scheduled for later does not interrupt a followed update. */
  const focusOn = (action: Action, isDue: boolean): void => {
    const target = actionTarget(parts, action)
    if (isDue) viewState.dispatch({ type: 'act', target })
    if (target.kind !== 'member' && target.kind !== 'network') return
    if (!isDue && target.kind === 'member') viewState.dispatch({ type: 'highlight', member: target.member })
    if (!viewState.get().followed) cursor.store.set({ followsFocus: true })
  }

  /** Applies a change as a new undo step, or as part of the last one if it continues that gesture. */
  const commit = (next: Change, change: ScheduleChange, key?: GestureKey): Promise<void> => {
    if (!key) return wanted.push(next, { change })
    const { history, undone } = store.get()
    const last = history.at(-1)
    if (last?.gesture?.key === key && last.cursorTick === wanted.tick && undone.length === 0)
      return wanted.set({ ...next, history: history.with(-1, { ...last, change }) })
    return wanted.push(next, { change, gesture: { key, undone } })
  }

  const apply = (
    edits: readonly ActionEdit[],
    { isInjected, isAlone = false, gesture }: EditOptions,
  ): Result<Edited> => {
    const { wantedScenario: before, branches, replay } = store.get()
    if (replay) return reportError(err('incident-open'))
    const edited = reportError(withEdits(before, edits, wanted.nowTick, registry))
    if (!edited.ok) return edited
    const capacity = reportError(checkBranchLimit(branches))
    if (!capacity.ok) return capacity
    const { added, scenario: after } = edited.value
    const change = changeOf(edits, added)
    if (change === null) return ok({ scenario: before, added })
    const { action } = change
    const repeated = isInjected && repeatedAction(before, action)
    if (repeated) return ok({ scenario: before, added: [repeated] })

    const comparison = readComparison(viewState.get().twin, registry)
    const advances = isInjected && !cursor.store.get().playing && wanted.tick <= action.at
    const { instantTick } = wanted
    // Of the present instant nothing has been shown but its faults, so there is no old future to keep.
    const joinsInstant =
      instantTick !== null && firstDifference(before, after, registry.faults) === instantTick
    const shownTick = advances ? action.at : joinsInstant ? instantTick : null
    const isDue = isInjected || action.at <= wanted.nowTick
    void commit(
      {
        ...(joinsInstant ? { scenario: after } : toSchedule(parts, after, change)),
        ...(comparison && {
          twin: afterRevision(comparison, { before, after, edits, added, isAlone }, registry),
        }),
        ...(shownTick !== null && { ...toInstant(shownTick), refine: () => positionAfter(shownTick) }),
      },
      { ...change, added },
      gesture,
    )
    // A slider's gesture changes a setting, whose effect on the present topic is the point.
    if (change.kind === 'act' && !gesture) focusOn(action, isDue)
    return edited
  }
  /** An edit may name an action of the drawn scenario, of which a pending rerun has made a copy. */
  const toWanted = ({ old, next }: ActionEdit): ActionEdit => {
    const { actions } = wanted.scenario
    if (old === null || actions.includes(old) || !wanted.isPending) return { old, next }
    return { old: actions.find((action) => recordKey(action) === recordKey(old)) ?? old, next }
  }
  const perform = (edits: readonly ActionEdit[], options: EditOptions): Promise<Result<Edited>> =>
    wanted.confirm(apply(edits.map(toWanted), options))
  const add = async (raw: unknown, options: EditOptions): Promise<Result<Action>> => {
    const done = await commands.run(() => {
      const instantTick = options.isInjected ? wanted.instantTick : null
      return perform(
        [{ old: null, next: atSameInstant(raw, instantTick, wanted.scenario, registry) }],
        options,
      )
    })
    return done.ok ? ok(done.value.added[0] as Action) : done
  }
  const revise = async (editsOf: EditsOf, options: EditOptions): Promise<Result<Scenario>> => {
    const done = await commands.run(() =>
      perform(editsOf(wanted.scenario, wanted.instantTick ?? wanted.nowTick), options),
    )
    return done.ok ? ok(done.value.scenario) : done
  }

  return {
    act: (raw) => add(raw, {}),
    inject: (raw) => add(raw, { isInjected: true }),
    edit(index, raw) {
      // The index counts the actions that the caller can see.
      const old = store.get().scenario.actions[index] ?? NO_ACTION
      return revise(() => [{ old, next: raw }], {})
    },
    revise: (edits) => revise(() => edits, {}),
    reviseBy: (editsOf, gesture) => revise(editsOf, { gesture }),
    alone: {
      inject: (raw) => add(raw, { isInjected: true, isAlone: true }),
      revise: (edits) => revise(() => edits, { isAlone: true }),
    },
    showInstant: (tick) => commands.run(() => wanted.set(toInstant(tick))),
    compare: (twin) =>
      commands.run(async () => {
        if (store.get().replay) reportError(err('incident-open'))
        else if (twin !== null && store.get().kind !== 'trace') reportError(err('needs-trace'))
        else await wanted.push({ twin })
      }),
  }
}

/** Returns the change to a scenario with other actions. If the old future was already shown, it stays as a branch. */
export function toSchedule(
  { registry, store, wanted }: CommandContext,
  scenario: Scenario,
  { action, kind }: ScheduleChange,
  cursorTick = wanted.tick,
): Change {
  const { branches } = wanted
  const tick = firstDifference(wanted.scenario, scenario, registry.faults)
  if (tick === null || tick >= wanted.seenTick) return { scenario, branches }
  const parent = store.get().branch
  const branch = { ...rootBranch(branches.length, scenario), parent, cause: action, change: kind }
  return {
    scenario,
    branches: [...branches, branch],
    branch: branch.id,
    seenTick: Math.max(tick, cursorTick),
  }
}

/** Returns the move to just past a tick's faults. */
function toInstant(tick: number): Change {
  return { tick: tick + 1, instantTick: tick }
}

/** Describes a list of edits by its first; null if it is empty. */
function changeOf(edits: readonly ActionEdit[], added: readonly Action[]): ScheduleChange | null {
  const first = edits[0]
  if (first === undefined) return null
  if (first.next === null) return first.old && { action: first.old, kind: 'removal' }
  return { action: added[0] as Action, kind: first.old === null ? 'act' : 'edit' }
}
