import { useContext, useMemo } from 'react'
import type { Session } from '../session/session.ts'
import { useMessages } from '../ui/messages.ts'
import { ComparedRunContext } from './compared-run.ts'
import type { History } from './history.ts'
import { loggedHistory } from './logged/history.ts'
import { tracedHistory } from './traced/history.ts'
import { useShown } from './use-run.ts'

/** Reads the history of a recording that has all pairs, through its adapter. `isSecond` if it is a comparison's second. */
export function useHistory(run: Session, isSecond: boolean, showsAll = false): History {
  const t = useMessages()
  const { replay, simulation } = useShown(run)
  const compared = useContext(ComparedRunContext)
  const primary = isSecond ? compared?.run : undefined
  return useMemo(
    () =>
      replay
        ? loggedHistory(replay, t)
        : tracedHistory(simulation, t, primary ?? simulation, compared, showsAll),
    [simulation, replay, t, primary, compared, showsAll],
  )
}
