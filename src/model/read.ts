/** Reads the cluster from the recording that is shown, using the adapter for its kind. */

import { useEffect } from 'react'
import type { Messages } from '../locales/index.ts'
import { loadWithRetry } from '../session/downloads.ts'
import type { Run, Session, SessionHandle } from '../session/session.ts'
import { createStore } from '../session/store.ts'
import { observerOf } from '../session/view-as.ts'
import { perObject } from '../sim/core/per-object.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import type { Cluster } from './cluster.ts'
import { lastValue } from './last-value.ts'
import { ownStep, ownTick } from './observed/knowledge.ts'
import type * as OtherAdapters from './other-adapters.ts'
import { readTracedCluster } from './traced/cluster.ts'
import { useIsViewedAs, useLive, useRun } from './use-run.ts'

const loaded = createStore<{ readonly adapters: typeof OtherAdapters | null }>({ adapters: null })

/** Loads the adapters for View as, large clusters and incidents. Until then, these have no cluster. */
export async function loadAdapters(): Promise<void> {
  loaded.set({ adapters: await import('./other-adapters.ts') })
}

/** Returns whether the adapter for what is shown has loaded, and loads it if not. */
export function useHasAdapter(run: SessionHandle): boolean {
  const isTraced = useRun(run, () => run.kind === 'trace')
  const isViewedAs = useIsViewedAs(run)
  const hasAdapter = useStore(loaded).adapters !== null || (isTraced && !isViewedAs)
  useEffect(() => {
    if (hasAdapter) return
    const request = new AbortController()
    void loadWithRetry(loadAdapters, { signal: request.signal })
    return () => request.abort()
  }, [hasAdapter])
  return hasAdapter
}

/**
 * Returns the cluster at the cursor, or null while there is nothing to show. This is cheap to call, because
 * anything expensive is computed only when a method of the result is called.
 */
export function readCluster(run: Session, t: Messages): Cluster | null {
  const observer = observerOf(run)
  return observer === null || run.replay
    ? readWholeCluster(run, t)
    : (loaded.get().adapters?.readObservedCluster(run.simulation, observer, t) ?? null)
}

/** Like `readCluster`, but ignores View as. It is for a view that needs the capability `showsTruth`. */
export function readWholeCluster(run: Session, t: Messages): Cluster | null {
  const { replay, simulation } = run
  const { adapters } = loaded.get()
  if (replay) return adapters?.readLoggedCluster(replay, t) ?? null
  if (simulation.samples) return adapters?.readSampledCluster(simulation, t) ?? null
  return readTracedCluster(simulation, t)
}

/** A dozen components ask for the same cluster in each update. */
const sharedCluster = perObject((_read: typeof readCluster) => lastValue<Cluster | null>())

/**
 * Returns the cluster and re-renders when it changes: a few times a second while the cursor moves, and
 * immediately when the run state or the view state changes.
 */
export function useCluster(handle: SessionHandle, read = readCluster): Cluster | null {
  const run = useLive(handle)
  const states = [useStore(run.store), useStore(run.viewState), useStore(loaded)]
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
