import { useContext, useMemo } from 'react'
import type { Run } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { ComparedRunContext } from '../compared-run.ts'
import { LinkedViewContext } from '../linked-views.ts'
import { useRun } from '../use-run.ts'
import type { History } from './history.ts'
import { loggedHistory } from './logged-history.ts'
import { tracedHistory } from './traced-history.ts'

/** Reads the history of a recording that has all pairs, through its adapter. */
export function useHistory(run: Run, showsAll = false): History {
  const t = useMessages()
  const replay = useRun(run, (state) => state.replay)
  const compared = useContext(ComparedRunContext)
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const primary = isSecond && compared ? compared.run : run
  return useMemo(
    () => (replay ? loggedHistory(replay, t) : tracedHistory(run, t, primary, compared, showsAll)),
    [run, replay, t, primary, compared, showsAll],
  )
}
