import { useContext, useMemo } from 'react'
import { peek, type SessionHandle } from '../session/session.ts'
import { useMessages } from '../ui/messages.ts'
import { ComparedRunContext } from './compared-run.ts'
import type { History, Scope } from './history.ts'
import { loggedHistory } from './logged/history.ts'
import { tracedHistory } from './traced/history.ts'
import { useLiveOn } from './use-run.ts'

/**
 * Returns the history for the space–time view, from a full trace or real logs. `isSecond` is true for the
 * second run of a comparison, which then shows the same time range as the first.
 */
export function useHistory(run: SessionHandle, isSecond: boolean, scope: Scope): History {
  const t = useMessages()
  const { replay, simulation } = useLiveOn(run, (live) => [live.replay])
  const compared = useContext(ComparedRunContext)
  const primary = isSecond ? compared?.run : undefined
  return useMemo(
    () =>
      replay
        ? loggedHistory(replay, t)
        : tracedHistory(simulation, t, peek(primary ?? simulation), compared, scope),
    [simulation, replay, t, primary, compared, scope],
  )
}
