/** What keys and later parts do to a run, beside what the buttons of the opening page do. */
import { showView } from '../run/look-commands.ts'
import type { Run } from '../run/run.ts'
import { nextOf } from '../views/follow/followed.ts'
import { viewAfter } from '../views/registry.ts'
import { SPEEDS } from './commands.ts'

/** Follows the next stamp of a member; one of whom something is followed already is followed no longer. */
export function toggleFollow(run: Run, member: number): void {
  const followed = run.looks.get().followed?.member === member
  run.looks.set({ followed: followed ? null : nextOf(run.frame, member) })
}

/** Takes out all that is scheduled; one step brings it back. */
export function clearPlan(run: Run): void {
  void run.revise(run.store.get().scenario.actions.map((old) => ({ old, next: null })))
}

/** What a presenter's clicker does: to the next or the last round, or event, as was chosen. */
export function click(run: Run, way: 1 | -1): void {
  if (run.looks.get().clicker === 'round') void (way > 0 ? run.player.nextRound() : run.player.step(-1))
  else void (way > 0 ? run.player.runToNews() : run.player.backToNews())
}

/** The next faster or slower speed. */
export function changeSpeed(run: Run, by: 1 | -1): void {
  const now = SPEEDS.indexOf(run.player.store.get().roundsPerSecond)
  const next = SPEEDS[Math.min(Math.max(now + by, 0), SPEEDS.length - 1)]
  if (next !== undefined) run.player.setSpeed(next)
}

/** Plays in a direction; where it does so already, faster. */
export function playFaster(run: Run, backward: boolean): void {
  const { playing, backward: now } = run.player.store.get()
  if (playing && now === backward) changeSpeed(run, 1)
  else run.player.play(backward)
}

/** To the end of what was computed. */
export function seekEnd(run: Run): void {
  void run.player.seek(run.trace.rounds * run.trace.ticksPerRound)
}

/** Puts the next view on the page. */
export function showNextView(run: Run): void {
  showView(run.looks, viewAfter(run.looks.get().view))
}

/** Shows the cluster with the eyes of the chosen node, or as it is. */
export function toggleObserver(run: Run): void {
  const { observer, selected } = run.looks.get()
  run.looks.set({ observer: observer === selected ? null : selected })
}
