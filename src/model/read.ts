/** Reads whichever recording a run has, through its adapter. */
import type { OpeningMessages } from '../locales/index.ts'
import type { Session } from '../session/session.ts'
import { useOpeningMessages } from '../ui/messages.ts'
import { useStore } from '../ui/use-store.ts'
import type { Cluster } from './cluster.ts'
import { readLoggedCluster } from './logged/cluster.ts'
import { readSampledCluster } from './sampled/cluster.ts'
import { readTracedCluster } from './traced/cluster.ts'
import { useChanges } from './use-run.ts'

/** Reading is cheap: what costs more than a lookup is a method. Null while there is nothing to show. */
export function readCluster(run: Session, t: OpeningMessages): Cluster | null {
  const { replay, simulation } = run
  if (replay) return readLoggedCluster(replay, t)
  return simulation.samples ? readSampledCluster(simulation, t) : readTracedCluster(simulation, t)
}

/** Reads the cluster again a few times a second while it changes, and at once when the run's or the view state does. */
export function useCluster(run: Session): Cluster | null {
  useChanges(run)
  useStore(run.store)
  useStore(run.viewState)
  return readCluster(run, useOpeningMessages())
}
