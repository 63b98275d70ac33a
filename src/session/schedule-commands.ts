/** The commands that change the schedule. Each is queued and forms one undo step. */
import { ok, type Result } from '../sim/core/result.ts'
import type { Action, Scenario } from '../sim/core/scenario.ts'
import type { CommandContext } from './command-queue.ts'
import type { ActionEdit } from './edit-actions.ts'
import { createScheduleEditor } from './schedule-editor.ts'

export interface ScheduleCommands {
  /** Schedules an action, at the current tick unless it has its own. */
  act(raw: unknown): Promise<Result<Action>>
  /** Injects a fault now. A paused run advances as little as it can, so that the effect is visible. */
  inject(raw: unknown): Promise<Result<Action>>
  /**
   * Replaces a scheduled action, or removes it with null. The old future, if already shown, is kept as a
   * branch.
   */
  edit(index: number, raw: unknown | null): Promise<Result<Scenario>>
  /** Applies several edits as one step. */
  revise(edits: readonly ActionEdit[]): Promise<Result<Scenario>>
  /** Like `revise`, for edits that depend on the scenario after all queued commands. */
  reviseBy(editsOf: (scenario: Scenario) => readonly ActionEdit[]): Promise<Result<Scenario>>
  /** Sets the comparison run, or removes it with null. */
  compare(comparison: object | null): Promise<void>
}

/** Stands in for an index that matches no action. */
export const NO_ACTION: Action = { at: -1, kind: '' }

export function createScheduleCommands(parts: CommandContext): ScheduleCommands {
  const { store, recorder, enqueue } = parts
  const { cursor } = recorder
  const editor = createScheduleEditor(parts)
  const act = async (raw: unknown): Promise<Result<Action>> => {
    const done = await editor.perform([{ old: null, next: raw }])
    return done.ok ? ok(done.value[0] as Action) : done
  }
  const revise = async (edits: readonly ActionEdit[]): Promise<Result<Scenario>> => {
    const done = await editor.perform(edits)
    return done.ok ? ok(store.get().scenario) : done
  }
  return {
    act: (raw) => enqueue(() => act(raw)),
    inject: (raw) =>
      enqueue(async () => {
        const result = await act(raw)
        const { playing, cursorTick } = cursor.store.get()
        if (result.ok && !playing && cursorTick <= result.value.at) await cursor.moveTo(result.value.at + 1)
        return result
      }),
    edit(index, raw) {
      // Resolve the index now: queued commands may insert actions before it.
      const old = store.get().scenario.actions[index] ?? NO_ACTION
      return enqueue(() => revise([{ old, next: raw }]))
    },
    revise: (edits) => enqueue(() => revise(edits)),
    reviseBy: (editsOf) => enqueue(() => revise(editsOf(store.get().scenario))),
    compare: (comparison) => enqueue(async () => editor.compare(comparison)),
  }
}
