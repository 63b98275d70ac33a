/**
 * The page's one measurement. It goes on while its dialog is closed, for a key that closes a dialog must not throw away what
 * took minutes; only another one, or whoever clears it, throws it away.
 */

import type { Registry } from '../../core/scenario.ts'
import { type Measuring, startMeasuring } from '../../lab/page/measuring.ts'
import type { Found } from '../../lab/sweep/block.ts'
import { type Gathered, gather } from '../../lab/sweep/gathered.ts'
import { readPlan, type SweepPlan } from '../../lab/sweep/plan.ts'
import { type Tried, turnsOf } from '../../lab/sweep/turn.ts'
import { createStore, type Watched } from '../../run/store.ts'
import { keepMeasured, readMeasured } from './kept.ts'
import { createTimeLeft, type TimeLeft } from './time-left.ts'

export interface MeasurementProgress {
  readonly plan: SweepPlan
  /** The plan as it was given, for whoever wants to do the same elsewhere. */
  readonly text: string
  readonly found: readonly Found[]
  /** How many runs are done, of `runsOf` the plan. */
  readonly done: number
  readonly state: 'running' | 'paused' | 'cancelled' | 'done' | 'failed'
  /** How long it will take; null while nobody can tell. */
  readonly leftMs: number | null
}

export interface Measurement extends Watched<{ readonly progress: MeasurementProgress | null }> {
  start(text: string, plan: SweepPlan): void
  /** Goes on to so many runs of each cluster; those that are done count. */
  extend(trials: number, registry: Registry): void
  /** Brings back what was measured before the page was loaded again; what was not finished waits to go on. */
  bringBack(registry: Registry): void
  pause(): void
  goOn(): void
  /** Ends it, and keeps what was found. */
  cancel(): void
  /** Throws away what was found. */
  clear(): void
}

/** What comes in is shown a few times a second: nobody reads faster, and each time all of it is summed up. */
const BEAT_MS = 250

/** How many runs a plan asks for. */
export function runsOf({ trials, cells }: Pick<SweepPlan, 'trials' | 'cells'>): number {
  return trials * cells.length
}

/** Nothing is measured yet. */
function createMeasurement(): Measurement {
  const store = createStore<{ readonly progress: MeasurementProgress | null }>({ progress: null })
  let measuring: Measuring | null = null
  let gathered: Gathered | null = null
  let timeLeft: TimeLeft = createTimeLeft()
  let isScheduled = false

  const change = (part: Partial<MeasurementProgress>): void => {
    const { progress } = store.get()
    if (progress) store.set({ progress: { ...progress, ...part } })
  }
  const end = (): void => {
    measuring?.end()
    measuring = null
  }
  const show = (): void => {
    isScheduled = false
    const { progress } = store.get()
    if (progress === null || gathered === null) return
    const { plan, state } = progress
    const { count: done } = gathered
    const isDone = done === runsOf(plan)
    const isRunning = state === 'running' && !isDone
    const leftMs = isRunning ? timeLeft.leftMs(gathered.missing(), measuring?.threads ?? 1) : null
    change({ found: gathered.found(), done, leftMs, ...(isDone ? { state: 'done' } : {}) })
    if (isDone) end()
  }
  const hear = ({ cell, trial, outcomes, tookMs }: Tried): void => {
    gathered?.add(cell, trial, outcomes)
    timeLeft.heard(cell, tookMs)
    if (!isScheduled) setTimeout(show, BEAT_MS)
    isScheduled = true
  }
  /** Makes the trials of the plan that are missing. */
  const measure = ({ text, plan }: MeasurementProgress, { has }: Gathered): void => {
    measuring = startMeasuring(text, turnsOf(plan, has), {
      tried: hear,
      failed: () => change({ state: 'failed', leftMs: null }),
    })
  }
  const open = (text: string, plan: SweepPlan, found: readonly Found[]): void => {
    end()
    gathered = gather(plan, found)
    timeLeft = createTimeLeft()
    const { count: done } = gathered
    const state = done === runsOf(plan) ? 'done' : 'paused'
    store.set({ progress: { plan, text, found: gathered.found(), done, state, leftMs: null } })
  }
  const goOn = (): void => {
    const { progress } = store.get()
    if (progress === null || gathered === null || progress.state === 'done') return
    change({ state: 'running' })
    measure(progress, gathered)
  }

  addEventListener('pagehide', () => {
    const { progress } = store.get()
    if (progress && gathered) keepMeasured({ text: progress.text, found: gathered.found() })
  })
  return {
    get: store.get,
    watch: store.watch,
    start(text, plan) {
      open(text, plan, [])
      goOn()
    },
    extend(trials, registry) {
      const { progress } = store.get()
      if (progress === null || gathered === null) return
      const raw = { ...(JSON.parse(progress.text) as object), trials }
      const plan = readPlan(raw, registry)
      if (!plan.ok) return
      open(JSON.stringify(raw), plan.value, gathered.found())
      goOn()
    },
    bringBack(registry) {
      const kept = store.get().progress === null ? readMeasured(registry) : null
      if (kept) open(kept.text, kept.plan, kept.found)
    },
    pause() {
      end()
      change({ state: 'paused', leftMs: null })
    },
    goOn,
    cancel() {
      end()
      show()
      // The last run may have come just before.
      if (store.get().progress?.state !== 'done') change({ state: 'cancelled', leftMs: null })
    },
    clear() {
      end()
      gathered = null
      keepMeasured(null)
      store.set({ progress: null })
    },
  }
}

export const measurement = createMeasurement()
