/**
 * The page's current experiment. It keeps running while another page shows, and the last few are cached,
 * so that navigating cannot discard minutes of work.
 */

import type { Page } from '../../../app/page.ts'
import { readTabValue, writeTabValue } from '../../../session/storage/storage.ts'
import { createStore, type Watched } from '../../../session/store.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import type { MessageStorm } from '../../../sim/core/user-code/message-storm.ts'
import {
  createTrialCollector,
  pendingBatches,
  type TrialCollector,
  type TrialResult,
} from '../sweep/batches.ts'
import { areCurrent, areRepeatable, type BlockResult, blocksInCell, haveOwnSeeds } from '../sweep/block.ts'
import { readPlan, type SweepPlan } from '../sweep/plan.ts'
import { formatBlockLine, formatPlanLine, type Results, readResults } from '../sweep/results.ts'
import { editionOf } from '../sweep/table.ts'
import { type SweepPool, startSweepPool } from '../worker/sweep-pool.ts'
import { planRoute } from './links.ts'
import { createTimeLeft, type TimeLeft } from './time-left.ts'

export interface MeasurementProgress {
  readonly plan: SweepPlan
  /** The plan's original JSON, for reproducing the experiment. */
  readonly text: string
  readonly found: readonly BlockResult[]
  /** The number of finished runs. */
  readonly done: number
  readonly state: 'running' | 'paused' | 'cancelled' | 'done' | 'failed'
  /** Why it has failed, if a script's messages multiplied. */
  readonly storm?: MessageStorm | null
  /** The estimated time left; null if unknown. */
  readonly leftMs: number | null
}

export interface Measurement extends Watched<{ readonly progress: MeasurementProgress | null }> {
  /** Runs a plan, continuing from its cached results if it has any. */
  start(text: string, plan: SweepPlan): void
  /** Shows results that were measured elsewhere. An unfinished experiment is paused. */
  open(text: string, plan: SweepPlan, found: readonly BlockResult[]): void
  /** Raises the number of trials per cell, keeping the finished ones. */
  extend(trials: number, registry: Registry): void
  /** Restores the results from before a reload. An unfinished experiment comes back paused. */
  restore(registry: Registry): void
  pause(): void
  /** Runs the missing trials, and adds the newer outcomes to older ones. */
  resume(): void
  /** Like `resume`, but lets the plan's script use all of the tab's memory. */
  resumeUnguarded(): void
  /** Discards the results, and measures the plan under the current rules. */
  restart(): void
  /** Stops and keeps the results. */
  cancel(): void
  /** Discards the results. */
  clear(): void
}

/** Results are published a few times a second, since each update aggregates all of them. */
const THROTTLE_MS = 250
const MAX_CACHED = 16
/** Results are also saved while they come in, because a tab that crashes gets no `pagehide` event. */
const SAVE_INTERVAL_MS = 10_000

/** An untrusted plan may be too large for the page. The command can still run it. */
export const MAX_PAGE_BLOCKS = 20_000

export function fitsPage(plan: SweepPlan): boolean {
  return plan.cells.length * blocksInCell(plan) <= MAX_PAGE_BLOCKS
}

/** Returns the total number of runs in a plan. */
export function runsOf({ trials, cells }: Pick<SweepPlan, 'trials' | 'cells'>): number {
  return trials * cells.length
}

/** Results must not be mixed with trials that were run differently. */
export function canResume({ plan, found }: MeasurementProgress): boolean {
  return areRepeatable(plan, found)
}

export function measurementOf(page: Page): Measurement {
  return page.feature(createMeasurement)
}

function createMeasurement({ route }: Page): Measurement {
  const store = createStore<{ readonly progress: MeasurementProgress | null }>({ progress: null })
  let measuring: SweepPool | null = null
  let gathered: TrialCollector | null = null
  let timeLeft: TimeLeft = createTimeLeft()
  let isScheduled = false
  let isGuarded = true
  let saving: ReturnType<typeof setInterval> | undefined
  /** How the results were measured. The collector would label those of an earlier version as this one's. */
  let origin: Partial<Pick<BlockResult, 'rules' | 'seed'>> = {}
  let cached: readonly Pick<MeasurementProgress, 'text' | 'found'>[] = []

  const foundIn = (collector: TrialCollector): BlockResult[] =>
    collector.found().map((block) => ({ ...block, ...origin }))
  const change = (part: Partial<MeasurementProgress>): void => {
    const { progress } = store.get()
    if (progress) store.set({ progress: { ...progress, ...part } })
  }
  const end = (): void => {
    if (measuring === null) return
    measuring.end()
    measuring = null
    clearInterval(saving)
    persist()
  }
  const publish = (): void => {
    isScheduled = false
    const { progress } = store.get()
    if (progress === null || gathered === null) return
    const { state } = progress
    const { count: done } = gathered
    const isDone = gathered.missing().every((count) => count === 0)
    const isRunning = state === 'running' && !isDone
    const leftMs = isRunning ? timeLeft.leftMs(gathered.missing(), measuring?.threads ?? 1) : null
    change({ found: foundIn(gathered), done, leftMs, ...(isDone ? { state: 'done' } : {}) })
    if (isDone) end()
  }
  const onTrial = ({ cell, trial, outcomes, tookMs }: TrialResult): void => {
    gathered?.add(cell, trial, outcomes)
    timeLeft.record(cell, tookMs)
    if (!isScheduled) setTimeout(publish, THROTTLE_MS)
    isScheduled = true
  }
  /** Runs the plan's missing trials. */
  const measure = ({ text, plan }: MeasurementProgress, { has }: TrialCollector): void => {
    saving = setInterval(persist, SAVE_INTERVAL_MS)
    measuring = startSweepPool(text, pendingBatches(plan, has), isGuarded, {
      tried: onTrial,
      failed(storm) {
        end()
        change({ state: 'failed', storm, leftMs: null })
      },
    })
  }
  const persist = (): void => {
    const { progress } = store.get()
    if (progress && gathered) storeResults({ text: progress.text, found: foundIn(gathered) })
  }
  const open = (text: string, plan: SweepPlan, found: readonly BlockResult[]): void => {
    end()
    const { progress } = store.get()
    if (progress && gathered)
      cached = [{ text: progress.text, found: foundIn(gathered) }, ...cached].slice(0, MAX_CACHED)
    origin = { rules: editionOf(found), ...(!haveOwnSeeds(plan, found) && { seed: undefined }) }
    isGuarded = true
    gathered = createTrialCollector(plan, found)
    timeLeft = createTimeLeft()
    addEventListener('pagehide', persist)
    const { count: done } = gathered
    const state = done === runsOf(plan) ? 'done' : 'paused'
    store.set({ progress: { plan, text, found: foundIn(gathered), done, state, leftMs: null } })
  }
  const resume = (): void => {
    const { progress } = store.get()
    if (progress === null || gathered === null || measuring !== null || !canResume(progress)) return
    if (gathered.missing().every((count) => count === 0)) return
    change({ state: 'running' })
    measure(progress, gathered)
  }

  return {
    get: store.get,
    watch: store.watch,
    open,
    start(text, plan) {
      const { progress } = store.get()
      const found = [progress, ...cached].find((one) => one?.text === text)?.found ?? []
      open(text, plan, found)
      if (areCurrent(plan, found)) resume()
    },
    extend(trials, registry) {
      const { progress } = store.get()
      if (progress === null || gathered === null) return
      const raw = { ...(JSON.parse(progress.text) as object), trials }
      const plan = readPlan(raw, registry)
      if (!plan.ok) return
      open(JSON.stringify(raw), plan.value, foundIn(gathered))
      resume()
      route.update(planRoute(JSON.stringify(raw)))
    },
    restore(registry) {
      const stored = store.get().progress === null ? readStoredResults(registry) : null
      if (stored) open(stored.text, stored.plan, stored.found)
    },
    pause() {
      end()
      change({ state: 'paused', leftMs: null })
    },
    resume,
    resumeUnguarded() {
      isGuarded = false
      resume()
    },
    restart() {
      const { progress } = store.get()
      if (progress) open(progress.text, progress.plan, [])
      resume()
    },
    cancel() {
      end()
      publish()
      // The last run may have just finished.
      if (store.get().progress?.state !== 'done') change({ state: 'cancelled', leftMs: null })
    },
    clear() {
      end()
      gathered = null
      cached = []
      storeResults(null)
      store.set({ progress: null })
    },
  }
}

/** Results outlast a reload under this key, in the command's format of one line per block. */
const KEY = 'gossip-playground-measured'

/** Stores a plan's results in sessionStorage if possible; null removes them. */
function storeResults(
  measured: { readonly text: string; readonly found: readonly BlockResult[] } | null,
): void {
  // Results too large to store can be measured again: the plan gives the same numbers.
  writeTabValue(KEY, measured && formatPlanLine(measured.text) + measured.found.map(formatBlockLine).join(''))
}

/** Returns the stored results; null if there are none or they are unreadable. */
export function readStoredResults(registry: Registry): Results | null {
  const stored = readTabValue(KEY)
  const results = stored === null ? null : readResults(stored, registry)
  return results?.ok ? results.value : null
}
