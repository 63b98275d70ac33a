import { useContext, useMemo } from 'react'
import type { Session } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { ComparedRunContext } from '../compared-run.ts'
import { LinkedViewContext } from '../linked-views.ts'
import { useShown } from '../use-run.ts'
import type { History } from './history.ts'
import { loggedHistory } from './logged-history.ts'
import { tracedHistory } from './traced-history.ts'

/** Reads the history of a recording that has all pairs, through its adapter. */
export function useHistory(run: Session, showsAll = false): History {
  const t = useMessages()
  const { replay, simulation } = useShown(run)
  const compared = useContext(ComparedRunContext)
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const primary = isSecond ? compared?.run : undefined
  return useMemo(
    () =>
      replay
        ? loggedHistory(replay, t)
        : tracedHistory(simulation, t, primary ?? simulation, compared, showsAll),
    [simulation, replay, t, primary, compared, showsAll],
  )
}
