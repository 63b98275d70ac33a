/** Reads the events of the recording that is shown, using the adapter for its kind. */

import { useMemo } from 'react'
import type { SessionHandle } from '../session/session.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import type { Events } from './events.ts'
import { loggedEvents } from './logged/events.ts'
import { type EventFeed, useEventFeed } from './simulated/event-feed.ts'
import { simulatedEvents } from './simulated/events.ts'
import { useLive, useLiveOn } from './use-run.ts'

/**
 * Returns the events. The object stays the same until the events change, so that the log can memoise on it.
 */
export function useEvents(run: SessionHandle): Events {
  const t = useMessages()
  const { replay, simulation } = useLiveOn(useLive(run), ({ store, viewState }) => [
    store.get(),
    viewState.get(),
  ])
  const feed = useEventFeed(simulation)
  const selected = useStore(run.controls.store, () => replay?.store.get().selected ?? null)
  return useMemo(
    () => (replay ? loggedEvents(replay, selected, t) : simulatedEvents(simulation, feed as EventFeed, t)),
    [simulation, feed, replay, selected, t],
  )
}
