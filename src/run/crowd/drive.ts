import type { Column } from '../../fleet/crowd/column.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import { type CrowdBeat, createCrowdBeat } from './beat.ts'
import { type CrowdPast, createCrowdPast } from './past.ts'
import { type CrowdRunner, createCrowdRunner } from './runner.ts'
import { NEARLY_ALL, withNext } from './state.ts'
import type { CrowdStore } from './store.ts'
import { type CrowdTheory, createCrowdTheory } from './theory.ts'

/** All that is at work for a crowd, and how one part hears of another. */
export interface CrowdDrive {
  readonly runner: CrowdRunner
  readonly beat: CrowdBeat
  readonly past: CrowdPast
  readonly theory: CrowdTheory
  /** Shows the next round, and runs it if nobody has seen it yet. */
  step(): void
}

/** Nothing is at work yet. */
export function createCrowdDrive(store: CrowdStore, start: (shards?: number) => CrowdWorkers): CrowdDrive {
  const theory = createCrowdTheory(store, start)
  const past = createCrowdPast(store, start)
  /** Keeps what was told, if it is of the member that is still looked at, and shows it. */
  const take = (column: Column): void => {
    const state = store.state()
    if (state === null || column.member !== state.member) return
    if (column.live > NEARLY_ALL) void theory.reckon()
    store.change(withNext(state, column))
    if (state.columns.length === 0 && column.round > 0) void past.find(column.round)
  }
  /** Of the round that was seen last, something else was asked; or nothing is kept of it any more. */
  const retake = (column: Column): void => {
    const state = store.state()
    if (state?.columns.length === 0) take(column)
    else if (column.member === state?.member) {
      if (column.live > NEARLY_ALL) void theory.reckon()
      store.change({ columns: [...state.columns.slice(0, -1), column] })
    }
  }
  const runner = createCrowdRunner({ store, start, take, retake, playOn: (tookMs) => beat.playOn(tookMs) })
  const step = (): void => {
    const state = store.state()
    if (state === null) return
    const { columns, shown } = state
    if (shown < columns.length - 1) store.change({ shown: shown + 1, isNext: true })
    else {
      // Whoever asks for one more while a round is under way gets both.
      runner.want(Math.max(runner.wanted(), columns.at(-1)?.round ?? runner.reached()) + 1)
      void runner.run(1)
    }
  }
  const beat = createCrowdBeat({ store, step, isUnderWay: runner.isUnderWay })
  return { runner, beat, past, theory, step }
}
