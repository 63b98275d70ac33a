/** Break something in secret: crashes, pauses or cuts off one member, which the page picks at random. */

import type { Run } from '../../../session/session.ts'
import { readTabValue, writeTabValue } from '../../../session/storage/storage.ts'
import { showTruth } from '../../../session/view-as.ts'
import { err } from '../../../sim/core/result.ts'
import { recordKey } from '../../../sim/core/same-scenario.ts'
import type { Action, Scenario } from '../../../sim/core/scenario.ts'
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

/** A reload loses those and the undo history, so the tab also stores the last one. */
const LAST_SECRET_KEY = 'gossip-playground-secret'

/** The number of actions tells whether another has been added since. */
const keyOf = (action: Action, { actions }: Scenario): string => `${actions.length} ${recordKey(action)}`

/** Takes back the last secret and returns to its moment, unless something else has been changed since. */
async function removeLastSecret(run: Run): Promise<void> {
  const { history, wantedScenario: scenario } = run.store.get()
  const last = history.at(-1)
  if (last) {
    if (last.change?.kind === 'act' && secrets.has(last.change.action)) await run.undo()
    return
  }
  const stored = readTabValue(LAST_SECRET_KEY)
  const secret = scenario.actions.find((action) => keyOf(action, scenario) === stored)
  if (!secret) return
  await run.player.seek(secret.at)
  await run.revise([{ old: secret, next: null }])
}

/**
 * The new secret takes the place of the last one, unless something else has been changed since. Each round of guessing
 * then starts from the same cluster. `random` returns a number from 0 up to 1.
 */
export async function breakInSecret(run: Run, observer: number, random = Math.random): Promise<void> {
  showTruth(run, false)
  // A member that was selected for the last secret must not seem to be the new one.
  run.viewState.dispatch({ type: 'select', node: observer })
  await removeLastSecret(run)
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[Math.floor(random() * items.length)]
  const victim = pick(candidatesOf(run, observer))
  if (victim === undefined) return void run.reportError(err('nothing-to-break'))
  const injected = await run.inject(pick(FAULTS)?.(victim))
  if (!injected.ok) return
  secrets.add(injected.value)
  writeTabValue(LAST_SECRET_KEY, keyOf(injected.value, run.store.get().wantedScenario))
}
