/** Break something in secret: crashes, pauses or cuts off one member, which the page picks at random. */

import type { Run } from '../../../session/session.ts'
import { err } from '../../../sim/core/result.ts'
import { createCuts } from '../../../sim/trace/queries/partitions.ts'
import { faultContextOf } from '../faults/fault-choices.ts'

const FAULTS = [
  (node: number) => ({ kind: 'kill', node }),
  (node: number) => ({ kind: 'freeze', node }),
  (node: number) => ({ kind: 'partition', members: String(node) }),
]

/** Returns the members to which a fault would make a difference: those that run, and that the observer can reach. */
function candidatesOf(run: Run, observer: number): number[] {
  const cuts = createCuts(run.schedule)
  const tick = Math.floor(run.frame.tick)
  return faultContextOf(run).truths.flatMap((truth, node) =>
    node !== observer && truth === 'up' && !cuts.isCut(node, observer, tick) ? node : [],
  )
}

/** Resolves to whether something was broken. `random` returns a number from 0 up to 1. */
export async function breakInSecret(run: Run, observer: number, random = Math.random): Promise<boolean> {
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[Math.floor(random() * items.length)]
  const victim = pick(candidatesOf(run, observer))
  if (victim === undefined) return run.reportError(err('nothing-to-break')).ok
  // The new secret must not appear beside the revealed ones, and no member that was selected may stand for it.
  run.viewState.set({ hideTruth: true })
  run.viewState.dispatch({ type: 'select', node: observer })
  return (await run.inject(pick(FAULTS)?.(victim))).ok
}
