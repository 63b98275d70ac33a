/** The commands that change what is scheduled: each takes its turn, and is one step that can be taken back. */
import { good, type Result } from '../core/problem.ts'
import type { Action, Scenario } from '../core/scenario.ts'
import type { Acting } from './acting.ts'
import type { ActionEdit } from './edit.ts'
import type { RunParts } from './parts.ts'

export interface ScheduleCommands {
  /** Does something to the run, now unless the action says when. */
  act(raw: unknown): Promise<Result<Action>>
  /** Does something now; a run that stands still goes on by one tick, so that what was done can be seen. */
  strike(raw: unknown): Promise<Result<Action>>
  /** Puts another action in the place of a scheduled one, or nothing; what was seen of the old future stays as a branch. */
  edit(index: number, raw: unknown | null): Promise<Result<Scenario>>
  /** Makes several changes to what is scheduled, as one step. */
  revise(edits: readonly ActionEdit[]): Promise<Result<Scenario>>
  /** The same, for changes that are known only when all that was asked before is done. */
  reviseBy(editsOf: (scenario: Scenario) => readonly ActionEdit[]): Promise<Result<Scenario>>
  /** Compares the run with another, as a comparison says, or with none any more. */
  compare(twin: object | null): Promise<void>
  /** Takes back what was done last: an act, a comparison, or that another branch came to the page. */
  undo(): Promise<void>
}

/** What an index means that names no action. */
export const NO_ACTION: Action = { at: -1, kind: '' }

/** The commands on the schedule of a run. */
export function createScheduleCommands(parts: RunParts): ScheduleCommands {
  const { store, recorder, inTurn } = parts
  const { cursor } = recorder
  const fetchActing = async (): Promise<Acting> => (await import('./later-commands.ts')).createActing(parts)
  const act = async (raw: unknown): Promise<Result<Action>> => {
    const done = await (await fetchActing()).perform([{ old: null, next: raw }])
    return done.ok ? good(done.value[0] as Action) : done
  }
  const revise = async (edits: readonly ActionEdit[]): Promise<Result<Scenario>> => {
    const done = await (await fetchActing()).perform(edits)
    return done.ok ? good(store.get().scenario) : done
  }
  return {
    act: (raw) => inTurn(() => act(raw)),
    strike: (raw) =>
      inTurn(async () => {
        const result = await act(raw)
        const { playing, cursorTick } = cursor.store.get()
        if (result.ok && !playing && cursorTick <= result.value.at) await cursor.moveTo(result.value.at + 1)
        return result
      }),
    edit(index, raw) {
      // What is meant is what is there now, whatever is put before it until its turn comes.
      const old = store.get().scenario.actions[index] ?? NO_ACTION
      return inTurn(() => revise([{ old, next: raw }]))
    },
    revise: (edits) => inTurn(() => revise(edits)),
    reviseBy: (editsOf) => inTurn(() => revise(editsOf(store.get().scenario))),
    compare: (twin) => inTurn(async () => (await fetchActing()).compare(twin)),
    undo() {
      cursor.breakOff()
      return inTurn(async () => (await fetchActing()).undo())
    },
  }
}
