/** What the buttons of the opening page do to a run. The door for scripts calls the same run. */
import { showBeside } from '../run/look-commands.ts'
import { TOP_SPEED } from '../run/player/player-state.ts'
import type { Run } from '../run/run.ts'
import { besideOf, FIRST_VIEW, viewAfter, viewOf } from '../views/registry.ts'

/** Rounds a second that can be chosen; the last shows each round as soon as it is settled. */
export const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8, 16, TOP_SPEED]

/** Plays, or pauses; what is on a long way plays when it is there, and a pause breaks the way off. */
export function togglePlay(run: Run): void {
  if (run.player.store.get().playing) run.player.pause()
  else run.player.play()
}

/** Kills a node that is up, and restarts one that is down. */
export function killOrRestart(run: Run, node: number): void {
  void run.strike({ kind: run.frame.up[node] === 1 ? 'kill' : 'restart', node })
}

/** Starts the scenario again with another number of nodes, and without its faults. */
export function resize(run: Run, nodes: number): void {
  void run.load({ ...run.store.get().scenario, nodes, actions: [] })
}

/** Shows the picture alone, in large letters, or the whole page again. */
export function togglePresenting(run: Run): void {
  run.looks.set({ present: !run.looks.get().present })
}

/** Puts a second view beside the first, or takes it away again. */
export function toggleBeside(run: Run): void {
  const looks = run.looks.get()
  const partner = viewOf(looks.view) === FIRST_VIEW ? viewAfter(looks.view) : FIRST_VIEW.name
  showBeside(run.looks, besideOf(looks) === null ? partner : null)
}
