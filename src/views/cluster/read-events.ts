/** Reads the events of whichever recording a run has, through its adapter. */
import { useMemo } from 'react'
import type { Run } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { useStore } from '../../ui/use-store.ts'
import { useEventFeed } from '../events/event-feed.ts'
import type { Events } from './events.ts'
import { loggedEvents } from './logged-events.ts'
import { simulatedEvents } from './simulated-events.ts'

/** The result keeps its identity while only the cursor moves. */
export function useEvents(run: Run): Events {
  const t = useMessages()
  const feed = useEventFeed(run)
  const { replay } = run
  const selected = useStore(run.controls.store, () => replay?.store.get().selected ?? null)
  return useMemo(
    () => (replay ? loggedEvents(replay, selected, t) : simulatedEvents(run, feed, t)),
    [run, feed, replay, selected, t],
  )
}
