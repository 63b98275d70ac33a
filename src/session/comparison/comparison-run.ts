/**
 * The comparison run: a second cluster with its own workers, which shares the main run's cursor and
 * selection.
 */

import { recordKey, sameScenario } from '../../sim/core/same-scenario.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import { subtractActions } from '../equality.ts'
import type { StartEngine } from '../recording/recording.ts'
import { openSecondRun } from '../second-run.ts'
import type { Run } from '../session.ts'
import { readViewState } from '../view-state.ts'
import { msPerTick } from './comparison.ts'

export interface ComparisonRun {
  readonly run: Run
  /** Switches to a scenario with different actions. Resolves to whether that succeeded. */
  switchScenario(scenario: Scenario): Promise<boolean>
  /** Moves towards the main run's drawn position. The page calls this on every animation frame. */
  follow(): void
  /** Terminates its workers. */
  end(): void
}

/** The comparison run's speed range. The speed also sets how far it prefetches; see `createPlaybackLoop`. */
const MIN_ROUNDS_PER_SECOND = 4
const MAX_ROUNDS_PER_SECOND = 64

/** Starts a comparison run with a validated scenario. */
export function openComparisonRun(first: Run, scenario: Scenario, startEngine?: StartEngine): ComparisonRun {
  const { run, dispose } = openSecondRun(first, scenario, startEngine)
  const sharing = shareViewState(first, run)
  const scaleNow = (): number => msPerTick(first.store.get().scenario) / msPerTick(run.store.get().scenario)
  const { player } = run
  let known = scenario
  /** The target of the seek in progress, or null. */
  let target: number | null = null

  /** Plays on to the main run's position. Returns false unless that is just ahead. */
  const playTo = (tick: number): boolean => {
    const { playing, backward, roundsPerSecond } = first.player.store.get()
    const rounds = ((backward ? -1 : 1) * (tick - run.shownTick)) / run.trace.ticksPerRound
    if (!playing || target !== null || rounds < 0 || rounds > 1) return false
    const speed = Math.min(Math.max(roundsPerSecond, MIN_ROUNDS_PER_SECOND), MAX_ROUNDS_PER_SECOND)
    const now = player.store.get()
    if (now.roundsPerSecond !== speed) player.setSpeed(speed)
    if (!now.playing || now.backward !== backward) player.playThrough(backward)
    player.draw((rounds * 1000) / speed, true)
    return true
  }
  const goTo = (tick: number): void => {
    // Cancel a seek that has been overtaken by a move back.
    if (target !== null && tick < target) player.pause()
    const { playing, cursorTick } = player.store.get()
    if (target === null && (playing || cursorTick !== tick)) {
      target = tick
      void player.seek(tick).finally(() => {
        target = null
      })
    }
    player.draw(0, false)
  }

  return {
    run,
    async switchScenario(next) {
      const { actions } = run.store.get().scenario
      const gone = subtractActions(known.actions, next.actions).map(recordKey)
      const edits = [
        ...actions.filter((old) => gone.includes(recordKey(old))).map((old) => ({ old, next: null })),
        ...subtractActions(next.actions, known.actions).map((action: Action) => ({
          old: null,
          next: action,
        })),
      ]
      known = next
      player.pause()
      // As a gesture, the edits leave the topic alone. The main run has already decided it.
      const done = await run.reviseBy(() => edits, {})
      // The topic may be a node that has only now joined this run.
      sharing.refresh()
      return done.ok && sameScenario(done.value, next)
    },
    follow() {
      if (run.store.get().status === 'failed') return
      const scale = scaleNow()
      const { storm, end } = run.player
      const tick = Math.min(first.shownTick * scale, storm ? end : NEVER)
      const { playing, backward } = first.player.store.get()
      if (storm && first.shownTick >= end / scale && playing && !backward) {
        first.player.pause()
        first.reportError({ ok: false, error: storm })
      }
      if (!playTo(tick)) goTo(scale === 1 ? tick : besideMessages(tick))
      // The main run waits for the comparison run, so that both always show the same time.
      const { trace } = run
      const readyTick = trace.heldTo(Math.floor(run.shownTick / trace.ticksPerRound)) * trace.ticksPerRound
      first.player.await(readyTick / scale)
    },
    end() {
      sharing.end()
      first.player.await(NEVER)
      dispose()
    },
  }
}

/** Less than the distance between any two messages of a tick. */
const NUDGE = 1e-9

/** A position that is exactly a message's shows its merge, which a scaled one must not do by coincidence. */
function besideMessages(position: number): number {
  return Number.isInteger(position) ? position : position + NUDGE
}

/** Gives both runs one selection, topic and observer, as far as each has those nodes. */
function shareViewState(first: Run, second: Run): { refresh(): void; end(): void } {
  // What a smaller run had to leave out must not be cleared in the larger one.
  let isCopying = false
  const copy = (from: Run, to: Run): void => {
    if (isCopying) return
    const state = from.viewState.get()
    const { muted, arrange, present, topic } = state
    const valid = readViewState(state, to.trace.nodes)
    const { selected = null, focus = null, followed = null, accused = null, observer = null } = valid
    isCopying = true
    to.viewState.load({
      muted,
      arrange,
      present,
      topic,
      selected,
      focus,
      accused,
      observer,
      followed: followed && state.followed,
    })
    isCopying = false
  }
  const refresh = (): void => copy(first, second)
  const unwatchFirst = first.viewState.watch(refresh)
  const unwatchSecond = second.viewState.watch(() => {
    copy(second, first)
    // A lesson may have put its own focus back.
    refresh()
  })
  return {
    refresh,
    end() {
      unwatchFirst()
      unwatchSecond()
    },
  }
}
