/** Break something in secret: crashes, pauses or cuts off one member, which the page picks at random. */

import type { Run } from '../../../session/session.ts'
import { showTruth } from '../../../session/view-as.ts'
import { err } from '../../../sim/core/result.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { createCuts } from '../../../sim/trace/queries/partitions.ts'

const FAULTS = [
  (node: number) => ({ kind: 'kill', node }),
  (node: number) => ({ kind: 'freeze', node }),
  (node: number) => ({ kind: 'partition', members: String(node) }),
]

/** Returns the members to which a fault would make a difference: those that run, and that the observer can reach. */
function candidatesOf(run: Run, observer: number): number[] {
  const cuts = createCuts(run.schedule)
  const frame = run.frameAtCursor()
  return [...frame.up.keys()].filter(
    (node) =>
      node !== observer && isRunning(frame, node) && !cuts.isCut(node, observer, Math.floor(frame.tick)),
  )
}

/** The actions that were injected in secret. */
const secrets = new WeakSet<Action>()

/**
 * The new secret takes the place of the last one, unless something else has been changed since. Each round of guessing
 * then starts from the same cluster. `random` returns a number from 0 up to 1.
 */
export async function breakInSecret(run: Run, observer: number, random = Math.random): Promise<void> {
  const last = run.store.get().history.at(-1)?.change
  const replacesLast = last?.kind === 'act' && secrets.has(last.action)
  showTruth(run, false)
  // A member that was selected for the last secret must not seem to be the new one.
  run.viewState.dispatch({ type: 'select', node: observer })
  if (replacesLast) await run.undo()
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[Math.floor(random() * items.length)]
  const victim = pick(candidatesOf(run, observer))
  if (victim === undefined) return void run.reportError(err('nothing-to-break'))
  const injected = await run.inject(pick(FAULTS)?.(victim))
  if (injected.ok) secrets.add(injected.value)
}
