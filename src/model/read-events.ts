/** Reads the events of whichever recording a run has, through its adapter. */

import { useMemo } from 'react'
import type { Session } from '../session/session.ts'
import { useMessages } from '../ui/messages.ts'
import { useStore } from '../ui/use-store.ts'
import type { Events } from './events.ts'
import { loggedEvents } from './logged/events.ts'
import { useCluster } from './read.ts'
import { type EventFeed, useEventFeed } from './simulated/event-feed.ts'
import { simulatedEvents } from './simulated/events.ts'

/** The result keeps its identity while only the cursor moves. */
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
