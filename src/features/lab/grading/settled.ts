/** The rule that judges every membership test: after the faults, the lists settle on the truth. */
import { LIVE, SUSPECT, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { type Entry, forbid, isKilled, type Setup, type TestRun, TICKS_PER_SECOND } from './test-run.ts'

/** The truth must last, or a member that gossip keeps bringing back would pass. */
export const SETTLED_SECONDS = 5

/**
 * Fails unless, in the run's last seconds, no running node lists a dead one, and each lists every other running node
 * for most of the time. Random gossip may miss a running member briefly. A suspect counts as listed.
 */
export function expectSettled(play: (setup: Setup) => TestRun, setup: Setup): void {
  const run = play(setup)
  const ticks = SETTLED_SECONDS * TICKS_PER_SECOND
  const fromTick = setup.seconds * TICKS_PER_SECOND - ticks
  const isDead = Array.from({ length: setup.nodes }, (_, node) => isKilled(run.scenario, node, fromTick))
  const wrong = run.entries((entry) => isListed(entry) === isDead[entry.member], fromTick)
  forbid(run, 'undetected', wrong.filter(isListed))

  const pairOf = ({ node, member }: Entry): number => node * setup.nodes + member
  const missingTicks = new Map<number, number>()
  for (const pair of wrong.map(pairOf)) missingTicks.set(pair, (missingTicks.get(pair) ?? 0) + 1)
  const missing = wrong.filter((entry) => (missingTicks.get(pairOf(entry)) ?? 0) >= ticks / 2)
  forbid(run, missing[0]?.belief === UNKNOWN ? 'unheard' : 'accused', missing)
}

export function isListed({ belief }: Pick<Entry, 'belief'>): boolean {
  return belief === LIVE || belief === SUSPECT
}
