/** The button that stops following an update. */
import { useShown, useViewState } from '../../model/use-run.ts'
import type { SessionProps } from '../../session/session.ts'
import { spreadsRumour } from '../../session/subject/followed.ts'
import { useMessages } from '../../ui/messages.ts'

export function StopFollowing({ run }: SessionProps) {
  const { stop } = useMessages().picture.following
  const { simulation } = useShown(run)
  const followed = useViewState(run, (viewState) => viewState.followed)
  if (!simulation || !followed || spreadsRumour(simulation.protocol)) return null
  return (
    <button
      type="button"
      className="stop-following"
      onClick={() => run.viewState.dispatch({ type: 'follow', update: null })}
    >
      {stop}
    </button>
  )
}
