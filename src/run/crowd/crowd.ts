/**
 * The page's one crowd: a cluster of thousands beside the one on the page. What all believe of the member that is looked at
 * is kept of each round, and so any of them can be shown again. Who does something in the past starts the crowd anew, and it
 * runs up to there first. It stays while its dialog is closed, and then stands still.
 */
import { good, type Result } from '../../core/problem.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Manner } from '../../core/theory.ts'
import type { BlockPlace } from '../../fleet/crowd/blocks.ts'
import { startCrowdWorkers } from '../../fleet/crowd/crowd.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import { sameScenario } from '../same.ts'
import type { Watched } from '../store.ts'
import { doneTo } from './act.ts'
import { createCrowdDrive } from './drive.ts'
import { historyWith } from './history.ts'
import { shardsFor } from './shards.ts'
import { type CrowdState, type CrowdView, hasStopped, type LeftCrowd, shownOf, withMark } from './state.ts'
import { createCrowdStore } from './store.ts'

export { type BlockPlace, type Blocks, KINDS, SILENT, sideOf } from '../../fleet/crowd/blocks.ts'
export type { Column } from '../../fleet/crowd/column.ts'
export { type CrowdState, hasStopped, NEARLY_ALL, shownOf } from './state.ts'

export interface Crowd extends Watched<{ readonly state: CrowdState | null }> {
  /** Starts another crowd, under a scenario that was checked, and ends the last; `manner` is left out where no theory knows it. */
  begin(scenario: Scenario, manner: Manner | null, shards?: number): void
  /** Starts one that is looked at as somebody else did, runs up to the end of a round and stands there. */
  open(view: CrowdView, round: number, manner: Manner | null, shards?: number): void
  play(): void
  pause(): void
  /** Plays so many rounds a second. */
  setSpeed(perSecond: number): void
  /** Shows the next round, and runs it if nobody has seen it yet. */
  step(): void
  /** Shows one of the rounds that were seen, by its place among the columns. */
  show(place: number): void
  /** Looks at another member; what was before is found out beside the crowd. */
  look(member: number): void
  /** Sees one node up close, or none. */
  approach(node: number | null): void
  /** Looks at who believes what of whom, and at one block of pairs up close; or no more. */
  survey(block: BlockPlace | null): void
  /** Follows the next stamp of the member that is looked at. */
  follow(): void
  /**
   * Does something at a tick, or else at the end of the round that is shown or after the one that is under way, and shows what
   * comes of it in the next. Null while there is nothing to do it to.
   */
  strike(raw: object, tick?: number | null): Result<Scenario> | null
  /** Goes back to the crowd as it was before the last act or new start, and stands at the last round that was seen of it. */
  undo(): void
  /** Goes on to the crowd that the last undoing has left. */
  redo(): void
}

/** As fast as time goes in the cluster itself, with the usual rounds. */
const USUAL_PER_SECOND = 4

/** Nobody runs yet. */
export function createCrowd(start: (shards?: number) => CrowdWorkers = startCrowdWorkers): Crowd {
  const store = createCrowdStore()
  const { state: current, change } = store
  const { runner, beat, past, theory, step } = createCrowdDrive(store, start)
  let manner: Manner | null = null
  /** What is told with each round is told at once of a crowd that stands still. */
  const askNow = (): void => {
    if (!current()?.playing) void runner.run(0)
  }
  /** On the way to which round the crowd is, or else which was seen last. */
  const lastRound = (): number => Math.max(runner.wanted(), current()?.columns.at(-1)?.round ?? 0)

  const begin = (crowd: LeftCrowd, playing: boolean, ways: Pick<CrowdState, 'history' | 'undone'>): void => {
    const { view, round, columns, shards } = crowd
    runner.restart(shardsFor(view.scenario, shards))
    past.end()
    manner = crowd.manner
    theory.begin(manner)
    runner.want(round)
    const { perSecond = USUAL_PER_SECOND, block = null } = current() ?? {}
    const seen = { columns, shown: columns.length - 1, left: null, isNext: false, awaited: null, past: null }
    const fine = { theory: null, slowRound: null, lost: null, fits: null }
    store.renew({ ...view, ...seen, ...fine, ...ways, block, playing, perSecond, shards })
    // All are there before anybody has called another, and that is seen while the first round is run.
    void runner.run(0)
  }
  /** A crowd that has stopped before anything was seen of it is not worth going back to. */
  const keep = (history: readonly LeftCrowd[], state: CrowdState): readonly LeftCrowd[] =>
    shownOf(state) === null && hasStopped(state) ? history : historyWith(history, state, lastRound(), manner)
  /** Begins another crowd; the one that was there can be had again. */
  const replace = (next: Omit<LeftCrowd, 'columns'>, playing: boolean): void => {
    const old = current()
    const { history = [], undone = [] } = old ?? {}
    const isOther = old !== null && !sameScenario(old.scenario, next.view.scenario)
    begin(
      { ...next, columns: [] },
      playing,
      isOther ? { history: keep(history, old), undone: [] } : { history, undone },
    )
  }

  return {
    get: store.get,
    watch: store.watch,
    play: beat.play,
    step,
    begin(scenario, known, shards = 1) {
      // The only rumour is that of the first. Any other member stands clear of the rim, and of what is drawn of two halves.
      const member = scenario.protocol === 'rumour' ? 0 : Math.floor((7 * scenario.nodes) / 12)
      replace({ view: { scenario, member, close: null, marks: [0] }, round: 0, manner: known, shards }, true)
    },
    open: (view, round, known, shards = 1) => replace({ view, round, manner: known, shards }, false),
    undo() {
      const state = current()
      const last = state?.history.at(-1)
      if (state && last)
        begin(last, false, { history: state.history.slice(0, -1), undone: keep(state.undone, state) })
    },
    redo() {
      const state = current()
      const next = state?.undone.at(-1)
      if (state && next)
        begin(next, false, { history: keep(state.history, state), undone: state.undone.slice(0, -1) })
    },
    pause: () => change({ playing: false }),
    setSpeed: (perSecond) => change({ perSecond }),
    show(place) {
      const last = (current()?.columns.length ?? 0) - 1
      change({ shown: Math.max(0, Math.min(last, place)), isNext: false, playing: false })
    },
    look(member) {
      const state = current()
      if (state === null) return
      past.end()
      // Who looks at another while the past is run again still wants to see what was there.
      runner.want(hasStopped(state) ? (state.columns.at(-1)?.round ?? 0) : lastRound())
      if (hasStopped(state)) runner.restart(shardsFor(state.scenario, state.shards))
      const marks = withMark(state.marks, Math.max(runner.wanted(), runner.reached()))
      change({ member, columns: [], shown: -1, left: shownOf(state), marks, lost: null, fits: null })
      void runner.run(0)
    },
    approach(close) {
      change({ close })
      if (close !== null) askNow()
    },
    survey(block) {
      change({ block })
      if (block !== null) askNow()
    },
    follow() {
      const { marks = [], columns = [] } = current() ?? {}
      change({ marks: withMark(marks, lastRound()), shown: columns.length - 1, isNext: false })
      beat.play()
    },
    strike(raw, tick = null) {
      const state = current()
      const now = state && shownOf(state)
      if (state === null || now === null) return null
      const done = doneTo(state, { raw, tick, now, ordered: runner.ordered() })
      if (!done.ok) return done
      const { scenario, round, isAnew, change: cut } = done.value
      const history = keep(state.history, state)
      if (isAnew) runner.restart(shardsFor(scenario, state.shards))
      // An order that is under way takes the place of this one, and the next round is wanted all the same.
      runner.want(round + 1)
      // Then what is being found out of the time before did not happen like that either.
      if (cut.columns.length === 0) past.end()
      change({ ...cut, history, undone: [] })
      void runner.run(1)
      return good(scenario)
    },
  }
}

/** The one that the page shows. */
export const crowd = createCrowd()
