/**
 * A second cluster beside the one on the page, under the same cursor. It has workers of its own, and is looked at with the
 * same eyes.
 */
import { NEVER } from '../../core/clock.ts'
import type { Action, Scenario } from '../../core/scenario.ts'
import type { Fleet } from '../../fleet/fleet.ts'
import { createWorkerFleet } from '../../fleet/workers.ts'
import { createRun } from '../create-run.ts'
import type { StartFleet } from '../recording.ts'
import type { Run } from '../run.ts'
import { keyOf, leftOver, sameScenario } from '../same.ts'
import { msPerTick } from './difference.ts'

export interface Twin {
  readonly run: Run
  /** Goes on under a scenario that differs in what is done; answers whether it can. */
  become(scenario: Scenario): Promise<boolean>
  /** Stands where the first run is drawn, as soon as it has come so far; the page calls it once a frame. */
  follow(): void
  /** Ends its workers. */
  end(): void
}

/** It is ready to play so fast, so that it catches up soon; see `playing.ts` for what lies ahead of it then. */
const LEAST_ROUNDS_PER_SECOND = 4
const MOST_ROUNDS_PER_SECOND = 64

/** Starts the twin of a run under a scenario of its own, which was checked. */
export function openTwin(first: Run, scenario: Scenario, startFleet: StartFleet = createWorkerFleet): Twin {
  let fleet: Fleet | null = null
  const run = createRun({
    registry: first.registry,
    scenario,
    looks: { ...first.looks.get(), twin: null },
    startFleet(started, listener) {
      fleet = startFleet(started, listener)
      return fleet
    },
  })
  const endings = [first.looks.watch(share(first, run)), run.looks.watch(share(run, first))]
  const scaleNow = (): number => msPerTick(first.store.get().scenario) / msPerTick(run.store.get().scenario)
  const { player } = run
  let known = scenario
  /** Where it is on its way to; null while it stands. */
  let aim: number | null = null

  /** Plays on to where the first is; false when that is not just ahead. */
  const playTo = (tick: number): boolean => {
    const { playing, backward, roundsPerSecond } = first.player.store.get()
    const rounds = ((backward ? -1 : 1) * (tick - run.shownTick)) / run.trace.ticksPerRound
    if (!playing || aim !== null || rounds < 0 || rounds > 1) return false
    const speed = Math.min(Math.max(roundsPerSecond, LEAST_ROUNDS_PER_SECOND), MOST_ROUNDS_PER_SECOND)
    const now = player.store.get()
    if (now.roundsPerSecond !== speed) player.setSpeed(speed)
    if (!now.playing || now.backward !== backward) player.play(backward)
    player.draw((rounds * 1000) / speed, true)
    return true
  }
  const goTo = (tick: number): void => {
    // A long way to where nobody looks any more is broken off.
    if (aim !== null && tick < aim) player.pause()
    const { playing, cursorTick } = player.store.get()
    if (aim === null && (playing || cursorTick !== tick)) {
      aim = tick
      void player.seek(tick).finally(() => {
        aim = null
      })
    }
    player.draw(0, false)
  }

  return {
    run,
    async become(next) {
      const { actions } = run.store.get().scenario
      const gone = leftOver(known.actions, next.actions).map(keyOf)
      const edits = [
        ...actions.filter((old) => gone.includes(keyOf(old))).map((old) => ({ old, next: null })),
        ...leftOver(next.actions, known.actions).map((action: Action) => ({ old: null, next: action })),
      ]
      known = next
      player.pause()
      const done = await run.revise(edits)
      return done.ok && sameScenario(done.value, next)
    },
    follow() {
      if (run.store.get().status === 'failed') return
      const scale = scaleNow()
      const tick = first.shownTick * scale
      if (!playTo(tick)) goTo(tick)
      // The first waits for it, so that both are always seen at the same time.
      const { trace } = run
      const readyTick = trace.heldTo(Math.floor(run.shownTick / trace.ticksPerRound)) * trace.ticksPerRound
      first.player.await(readyTick / scale)
    },
    end() {
      for (const end of endings) end()
      first.player.await(NEVER)
      fleet?.dispose()
    },
  }
}

/** What is chosen in one of them is chosen in the other, if it is there. */
function share(from: Run, to: Run): () => void {
  return () => {
    const { selected, muted, followed } = from.looks.get()
    const isThere = selected === null || selected < to.trace.nodes
    const follows = followed === null || followed.member < to.trace.nodes
    to.looks.set({ muted, ...(isThere ? { selected } : {}), ...(follows ? { followed } : {}) })
  }
}
