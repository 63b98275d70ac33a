/**
 * Manages the comparison run while it is in use: keeps it in step with the comparison's settings and
 * the main run's cursor, and pauses playback when a run finishes its race.
 */

import { withComparisonCommands } from '../../session/comparison/commands.ts'
import { type Comparison, comparisonScenario, readComparison } from '../../session/comparison/comparison.ts'
import { type ComparisonRun, openComparisonRun } from '../../session/comparison/comparison-run.ts'
import type { Breakpoint } from '../../session/player/playback-loop.ts'
import type { Run } from '../../session/session.ts'
import { createStore, type Watched } from '../../session/store.ts'
import { visitOf } from '../../session/visits.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { InputError } from '../../sim/core/result.ts'
import { recordKey, sameScenario } from '../../sim/core/same-scenario.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { addPainter, requestPaint } from '../../ui/painters.ts'
import { lastValue } from '../last-value.ts'
import { raceStopOf, roundsAhead } from './stop.ts'

interface ComparisonState {
  /** Null if nothing is being compared. */
  readonly comparison: Comparison | null
  /** Null if there is no comparison or the comparison run cannot be created. */
  readonly otherRun: Run | null
  readonly error: InputError | null
  /** Whether the questions are shown in place of a comparison that exists. */
  readonly isChoosing: boolean
}

export interface ComparisonManager {
  readonly store: Watched<ComparisonState>
  /** Whether the comparison run is being recomputed for other actions. Until then, it has the old trace. */
  readonly isUpdating: boolean
  /** How often `showChooser` has been called. */
  readonly chooserRequests: number
  /**
   * Starts managing the comparison run and returns a release function. The comparison run closes with the
   * last release.
   */
  retain(): () => void
  showChooser(): void
  /** Closes the chooser. A comparison that has just been set takes effect now, before playback can move past it. */
  showComparison(): void
  /** Plays on without pausing when the first run finishes. */
  playUntilBothFinish(): void
}

const NO_COMPARISON: ComparisonState = { comparison: null, otherRun: null, error: null, isChoosing: false }

/** Returns the manager of a run's comparison, creating it on first use. */
export const comparisonManagerOf = perObject(createManager)

function createManager(run: Run): ComparisonManager {
  const store = createStore(NO_COMPARISON)
  let opened: ComparisonRun | null = null
  let target: Scenario | null = null
  let lastInputs: readonly unknown[] = []
  let isUpdating = false
  let untilBoth = false
  let chooserRequests = 0
  let refCount = 0
  let removePainter = (): unknown => undefined

  const close = (): void => {
    opened?.end()
    opened = null
    target = null
    // The pending `update` of a closed run may never resolve.
    isUpdating = false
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
    if (opened !== current) return
    isUpdating = false
    requestPaint()
    if (!isUpdated) store.set({ otherRun: open(scenario) })
  }
  const change = (): void => {
    const { scenario } = run.store.get()
    const comparison = readComparison(run.viewState.get().twin, run.registry)
    // Close the chooser when the comparison changes, as through Undo. Toggling `both` does not count.
    const keyOf = (one: Comparison | null): string => JSON.stringify({ ...one, both: null })
    if (keyOf(comparison) !== keyOf(store.get().comparison)) store.set({ isChoosing: false })
    const next = comparison && comparisonScenario(scenario, comparison, run.registry)
    if (!next?.ok) {
      close()
      store.set({ comparison, otherRun: null, error: next?.error ?? null })
      return
    }
    const isReusable = opened !== null && target !== null && reuseKeyOf(target) === reuseKeyOf(next.value)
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
    // The comparison is stored relative to the wanted scenario, so wait until the run has switched to that.
    if (!isUpdating && scenario === wantedScenario && now.some((part, i) => part !== lastInputs[i])) {
      lastInputs = now
      change()
    }
    opened?.follow()
    // Hold playback during an update, because the race's end cannot be found in the outdated trace.
    if (isUpdating) run.player.await(run.shownTick)
    if (opened?.run.player.isMoving) requestPaint()
    untilBoth &&= run.player.store.get().playing
  }
  const lastStop = lastValue<Breakpoint>()
  const raceStop = (): Breakpoint | null => {
    const other = opened?.run
    // A lesson decides for itself where its run pauses.
    const isLesson = store.get().comparison?.brief || visitOf(run.store.get(), 'lesson')
    if (!other || isUpdating || isLesson || other.store.get().status === 'failed' || other.player.storm)
      return null
    const key = [run.schedule, other.schedule, run.viewState.get(), untilBoth, ...roundsAhead(run, other)]
    return lastStop(key, () => raceStopOf(run, other, untilBoth))
  }

  return {
    store,
    get isUpdating() {
      return isUpdating
    },
    get chooserRequests() {
      return chooserRequests
    },
    retain() {
      if (refCount++ === 0) {
        removePainter = addPainter(poll)
        run.player.setRaceStop(raceStop)
        poll()
      }
      return () => {
        if (--refCount > 0) return
        removePainter()
        run.player.setRaceStop(null)
        lastInputs = []
        close()
        store.set(NO_COMPARISON)
      }
    },
    showChooser() {
      chooserRequests++
      run.player.pause()
      store.set({ isChoosing: true })
    },
    showComparison() {
      if (refCount > 0) poll()
      store.set({ isChoosing: false })
    },
    playUntilBothFinish() {
      run.player.play()
      untilBoth = true
    },
  }
}

/**
 * Returns a key for a scenario's protocol, seed and parameters. A comparison run is reused while its key is the same.
 */
function reuseKeyOf({ protocol, seed, params }: Scenario): string {
  return `${protocol} ${seed} ${recordKey(params)}`
}
