/**
 * Manages the comparison run while it is in use: keeps it in step with the comparison's settings and
 * the main run's cursor.
 */

import { withComparisonCommands } from '../../session/comparison/commands.ts'
import { type Comparison, comparisonScenario, readComparison } from '../../session/comparison/comparison.ts'
import { type ComparisonRun, openComparisonRun } from '../../session/comparison/comparison-run.ts'
import type { Run } from '../../session/session.ts'
import { createStore, type Watched } from '../../session/store.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { InputError } from '../../sim/core/result.ts'
import { recordKey, sameScenario } from '../../sim/core/same-scenario.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { addPainter, requestPaint } from '../../ui/painters.ts'

interface ComparisonState {
  /** Null if nothing is being compared. */
  readonly comparison: Comparison | null
  /** Null if there is no comparison or the comparison run cannot be created. */
  readonly otherRun: Run | null
  readonly error: InputError | null
}

export interface ComparisonManager {
  readonly store: Watched<ComparisonState>
  /** Whether the comparison run is being recomputed for other actions. Until then, it has the old trace. */
  readonly isUpdating: boolean
  /**
   * Starts managing the comparison run and returns a release function. The comparison run closes with the
   * last release.
   */
  retain(): () => void
}

const NOTHING: ComparisonState = { comparison: null, otherRun: null, error: null }

/** Returns the manager of a run's comparison, creating it on first use. */
export const comparisonManagerOf = perObject(createManager)

function createManager(run: Run): ComparisonManager {
  const store = createStore(NOTHING)
  let opened: ComparisonRun | null = null
  let target: Scenario | null = null
  let seen: readonly unknown[] = []
  let isUpdating = false
  let refCount = 0
  let removePainter = (): unknown => undefined

  const close = (): void => {
    opened?.end()
    opened = null
    target = null
  }
  const open = (scenario: Scenario): Run => {
    close()
    target = scenario
    opened = openComparisonRun(run, scenario)
    opened.run.changes.watch(requestPaint)
    return withComparisonCommands(run, opened.run)
  }
  const update = async (current: ComparisonRun, scenario: Scenario): Promise<void> => {
    isUpdating = true
    const isUpdated = await current.switchScenario(scenario)
    isUpdating = false
    requestPaint()
    if (!isUpdated && opened === current) store.set({ otherRun: open(scenario) })
  }
  const change = (): void => {
    const { scenario } = run.store.get()
    const comparison = readComparison(run.viewState.get().twin, scenario, run.registry)
    const next = comparison && comparisonScenario(scenario, comparison, run.registry)
    if (!next?.ok) {
      close()
      store.set({ comparison, otherRun: null, error: next?.error ?? null })
      return
    }
    const isReusable = opened !== null && target !== null && baseOf(target) === baseOf(next.value)
    if (!isReusable) store.set({ comparison, otherRun: open(next.value), error: null })
    else {
      store.set({ comparison })
      if (opened && target && !sameScenario(target, next.value)) void update(opened, next.value)
      target = next.value
    }
  }
  const poll = (): void => {
    const { scenario, wantedScenario } = run.store.get()
    const now = [scenario, run.viewState.get().twin]
    // The comparison is stored as differences from the wanted scenario.
    if (!isUpdating && scenario === wantedScenario && now.some((part, i) => part !== seen[i])) {
      seen = now
      change()
    }
    opened?.follow()
    if (opened?.run.player.isMoving) requestPaint()
  }

  return {
    store,
    get isUpdating() {
      return isUpdating
    },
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
