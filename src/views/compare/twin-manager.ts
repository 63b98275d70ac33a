/**
 * Manages the comparison run ("twin") while it is in use: keeps it in step with the comparison's settings and
 * the main run's cursor.
 */

import { recordKey, sameScenario } from '../../session/equality.ts'
import type { Run } from '../../session/session.ts'
import { createStore, type Watched } from '../../session/store.ts'
import { type Comparison, readComparison, twinOf } from '../../session/twin/comparison.ts'
import { openTwin, type Twin } from '../../session/twin/twin.ts'
import { withTwinCommands } from '../../session/twin/twin-commands.ts'
import type { InputError } from '../../sim/core/result.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { addPainter } from '../../ui/painters.ts'

export interface TwinState {
  /** Null if nothing is being compared. */
  readonly comparison: Comparison | null
  /** Null if there is no comparison or the comparison run cannot be created. */
  readonly twin: Run | null
  readonly error: InputError | null
}

export interface TwinManager {
  readonly store: Watched<TwinState>
  /**
   * Starts managing the comparison run and returns a release function. The comparison run closes with the
   * last release.
   */
  retain(): () => void
}

const NOTHING: TwinState = { comparison: null, twin: null, error: null }
const managers = new WeakMap<Run, TwinManager>()

/** Returns the manager of a run's comparison, creating it on first use. */
export function twinManagerOf(run: Run): TwinManager {
  const cached = managers.get(run)
  if (cached) return cached
  const manager = createManager(run)
  managers.set(run, manager)
  return manager
}

function createManager(run: Run): TwinManager {
  const store = createStore(NOTHING)
  let twin: Twin | null = null
  let target: Scenario | null = null
  let seen: readonly unknown[] = []
  let isUpdating = false
  let refCount = 0
  let removePainter = (): unknown => undefined

  const close = (): void => {
    twin?.end()
    twin = null
    target = null
  }
  const open = (scenario: Scenario): Run => {
    close()
    target = scenario
    twin = openTwin(run, scenario)
    return withTwinCommands(run, twin.run)
  }
  const update = async (current: Twin, scenario: Scenario): Promise<void> => {
    isUpdating = true
    const isUpdated = await current.switchScenario(scenario)
    isUpdating = false
    if (!isUpdated && twin === current) store.set({ twin: open(scenario) })
  }
  const change = (): void => {
    const { scenario } = run.store.get()
    const comparison = readComparison(run.viewState.get().twin, scenario, run.registry)
    const next = comparison && twinOf(scenario, comparison, run.registry)
    if (!next?.ok) {
      close()
      store.set({ comparison, twin: null, error: next?.error ?? null })
      return
    }
    const isReusable = twin !== null && target !== null && baseOf(target) === baseOf(next.value)
    if (!isReusable) store.set({ comparison, twin: open(next.value), error: null })
    else {
      store.set({ comparison })
      if (twin && target && !sameScenario(target, next.value)) void update(twin, next.value)
      target = next.value
    }
  }
  const poll = (): void => {
    const now = [run.store.get().scenario, run.viewState.get().twin]
    if (!isUpdating && now.some((part, i) => part !== seen[i])) {
      seen = now
      change()
    }
    twin?.follow()
  }

  return {
    store,
    retain() {
      if (refCount++ === 0) {
        removePainter = addPainter(poll)
        poll()
      }
      return () => {
        if (--refCount > 0) return
        removePainter()
        seen = []
        close()
        store.set(NOTHING)
      }
    },
  }
}

/** A key for a scenario's protocol, seed and parameters, without its actions. */
function baseOf({ protocol, seed, params }: Scenario): string {
  return `${protocol} ${seed} ${recordKey(params)}`
}
