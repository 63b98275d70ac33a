/** Reads the events of the recording that is shown, using the adapter for its kind. */

import { useMemo } from 'react'
import type { Session } from '../session/session.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import type { Events } from './events.ts'
import { loggedEvents } from './logged/events.ts'
import { useCluster } from './read.ts'
import { type EventFeed, useEventFeed } from './simulated/event-feed.ts'
import { simulatedEvents } from './simulated/events.ts'

/**
 * Returns the events. The object stays the same until the events change, so that the log can memoise on it.
 */
export function useEvents(run: Session): Events {
  const t = useMessages()
  useCluster(run)
  const { replay, simulation } = run
  const feed = useEventFeed(simulation)
  const selected = useStore(run.controls.store, () => replay?.store.get().selected ?? null)
  return useMemo(
    () => (replay ? loggedEvents(replay, selected, t) : simulatedEvents(simulation, feed as EventFeed, t)),
    [simulation, feed, replay, selected, t],
  )
}
