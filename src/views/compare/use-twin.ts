import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { useStore } from '../../ui/use-store.ts'
import { type TwinState, twinManagerOf } from './twin-keeper.ts'

/** Returns the run's twin, and keeps it alive while the component is mounted. */
export function useTwin(run: Run): TwinState {
  const keeper = twinManagerOf(run)
  useEffect(() => keeper.retain(), [keeper])
  return useStore(keeper.store, (compared) => compared)
}
