/** Reads the cluster from the recording that is shown, using the adapter for its kind. */

import type { Messages } from '../locales/index.ts'
import type { Run, Session, SessionHandle } from '../session/session.ts'
import { observerOf } from '../session/view-as.ts'
import { perObject } from '../sim/core/per-object.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import type { Cluster } from './cluster.ts'
import { lastValue } from './last-value.ts'
import { readLoggedCluster } from './logged/cluster.ts'
import { readObservedCluster } from './observed/cluster.ts'
import { ownStep, ownTick } from './observed/knowledge.ts'
import { readSampledCluster } from './sampled/cluster.ts'
import { readTracedCluster } from './traced/cluster.ts'
import { useLive } from './use-run.ts'

/**
 * Returns the cluster at the cursor, or null while there is nothing to show. This is cheap to call, because
 * anything expensive is computed only when a method of the result is called.
 */
export function readCluster(run: Session, t: Messages): Cluster | null {
  const observer = observerOf(run)
  return observer === null || run.replay
    ? readWholeCluster(run, t)
    : readObservedCluster(run.simulation, observer, t)
}

/** Like `readCluster`, but ignores View as. It is for a view that needs the capability `showsTruth`. */
export function readWholeCluster(run: Session, t: Messages): Cluster | null {
  const { replay, simulation } = run
  if (replay) return readLoggedCluster(replay, t)
  return simulation.samples ? readSampledCluster(simulation, t) : readTracedCluster(simulation, t)
}

/** A dozen components ask for the same cluster in each update. */
const sharedCluster = perObject((_read: typeof readCluster) => lastValue<Cluster | null>())

/**
 * Returns the cluster and re-renders when it changes: a few times a second while the cursor moves, and
 * immediately when the run state or the view state changes.
 */
export function useCluster(handle: SessionHandle, read = readCluster): Cluster | null {
  const run = useLive(handle)
  const states = [useStore(run.store), useStore(run.viewState)]
  const t = useMessages()
  return sharedCluster(read)([run, t, ...states, run.changes.get(), run.controls.position], () =>
    read(run, t),
  )
}

/** Returns the position whose round and time the page states. */
export function shownTickOf(run: Run): number {
  const observer = observerOf(run)
  return observer === null ? run.frame.tick : ownTick(run, ownStep(run, observer))
}
