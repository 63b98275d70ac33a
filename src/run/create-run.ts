import { declarationIn } from '../core/own-protocol.ts'
import { planOf } from '../core/plan.ts'
import type { Problem, Result } from '../core/problem.ts'
import type { Registry, Scenario } from '../core/scenario.ts'
import { createBranchCommands } from './branch-commands.ts'
import { createLooks, type Looks } from './looks.ts'
import { createPlayer } from './player/player.ts'
import { createRecorder } from './recorder.ts'
import type { StartFleet } from './recording.ts'
import type { Run } from './run.ts'
import { createScheduleCommands } from './schedule-commands.ts'
import { createScreen } from './screen.ts'
import type { Shared } from './share/link.ts'
import { createShareCommands } from './share/share-commands.ts'
import { openingState, type RunState } from './state.ts'
import { createStore } from './store.ts'
import { createTurns } from './turns.ts'

export interface RunOptions {
  /** What a scenario may speak of. */
  readonly registry: Registry
  readonly startFleet: StartFleet
  /** A scenario that was checked. */
  readonly scenario: Scenario
  /** What the page looks at first. */
  readonly looks?: Partial<Looks>
  /** Where a link leads to in this scenario, and how it is looked at; left out, to the start. */
  readonly shared?: Shared
  /** What is wrong from the start, say with a link. */
  readonly problem?: Problem | null
  /** What the trace may weigh, in bytes; left out, the trace's own default. */
  readonly budgetBytes?: number | undefined
  /** What the nodes wait for before they start; left out, nothing. */
  readonly after?: Promise<unknown>
}

/** Opens a run and starts its fleet. */
export function createRun({ registry, startFleet, scenario, ...options }: RunOptions): Run {
  const { shared, problem = null, budgetBytes, after } = options
  const store = createStore<RunState>({ ...openingState(scenario), problem })
  const looks = createLooks(options.looks)
  const inTurn = createTurns()
  const report = (problem: Problem): void => store.set({ problem })
  const refuse = <T>(result: Result<T>): Result<T> => {
    if (!result.ok) report(result.problem)
    return result
  }
  const recorder = createRecorder({ store, looks, registry, startFleet, budgetBytes })
  const { cursor } = recorder
  const screen = createScreen({ store, looks, recorder, faults: registry.faults })
  const parts = { registry, store, looks, recorder, screen, inTurn, refuse }
  const { openShared, ...sharing } = createShareCommands(parts)
  void inTurn(async () => {
    await after
    return cursor.recording.settle(1)
  })
  const opened = shared ? openShared(shared) : Promise.resolve()

  return {
    ...createBranchCommands(parts),
    ...createScheduleCommands(parts),
    ...sharing,
    registry,
    store,
    looks,
    opened,
    player: createPlayer(cursor, inTurn, report),
    get protocol() {
      return declarationIn(store.get().scenario, registry)
    },
    get trace() {
      return cursor.recording.trace
    },
    get details() {
      return cursor.recording.details
    },
    get news() {
      return cursor.recording.news
    },
    get frame() {
      return cursor.frame
    },
    get shownTick() {
      return cursor.shownTick
    },
    get plan() {
      return planOf(store.get().scenario, registry.faults)
    },
    refuse,
    dismiss: () => store.set({ problem: null }),
    digest: cursor.digest,
    frameAtCursor: cursor.frameAtCursor,
  }
}
