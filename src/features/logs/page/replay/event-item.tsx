import { loggedLine } from '../../../../model/logged/events.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { EventRow } from '../../../../views/events/event-row.tsx'
import { type ReplayProps, useReplay } from './use-replay.ts'

/** The event log's line for the event at an index, for lists of evidence. */
export function LoggedEventItem({ replay, index }: ReplayProps & { readonly index: number }) {
  const t = useMessages()
  const afterCursor = useReplay(replay, ({ count }) => Math.sign(index - (count - 1)))
  return index in replay.incident.events && <EventRow line={loggedLine(replay, index, t, afterCursor)} />
}
