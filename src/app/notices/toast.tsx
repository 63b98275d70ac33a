/** The toasts that offer to restore the previous run or to load a new version. */
import { useEffect, useState } from 'react'
import { useRun, useViewState } from '../../model/use-run.ts'
import type { Session, SessionProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useStore } from '../../ui/use-store.ts'
import { newVersion } from '../browser/offline.ts'
import { navigate, route } from '../route.ts'
import { returnToLogs, simulatedFinding } from './simulated-finding.ts'
import '../../ui/notice.css'
import './notices.css'

/** Long enough to read the toast and find its button. The shortcut keeps working afterwards. */
const SHOWN_FOR_MS = 20_000

/** After a reset or a load, offers to restore the previous run. */
export function Toast({ run }: SessionProps) {
  const t = useMessages()
  // A run that never advanced is not worth restoring.
  const previous = useRun(run, ({ previous, branches, replay }) =>
    !replay && branches.some(({ id, seenTick }) => id === previous && seenTick > 0) ? previous : null,
  )
  const [dismissed, setDismissed] = useState<typeof previous>(null)
  const [held, setHeld] = useState(false)
  useEffect(() => {
    if (previous === null || held) return
    const timer = setTimeout(() => setDismissed(previous), SHOWN_FOR_MS)
    return () => clearTimeout(timer)
  }, [previous, held])
  // A hypothesis has its own toast, and two would leave a phone no room for the view.
  const isSimulated = useSimulatedTitle(run) !== null
  // The offer is about the run, so it ends when the user leaves the playground.
  const isAway = useStore(route, ({ page }) => page !== 'playground')
  if (isAway && dismissed !== previous) setDismissed(previous)
  const shown = previous !== null && previous !== dismissed && !isSimulated
  return (
    <div
      className="toast-place"
      role="status"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      {shown && (
        <div className="toast started">
          <p>{t.toast.started}</p>
          <button type="button" onClick={() => void run.restore()}>
            {t.toast.restore}
          </button>
          <RoundButton icon="close" label={t.dismiss} onClick={() => setDismissed(previous)} />
        </div>
      )}
      <ClosedIncident run={run} />
      <NewVersion />
    </div>
  )
}

/** The title of the finding whose hypothesis is showing, if any. */
function useSimulatedTitle(run: Session): string | null {
  const caption = useViewState(run, (viewState) => viewState.caption)
  const finding = useStore(simulatedFinding)
  return caption !== null && caption === finding.caption ? finding.title : null
}

/** Offers to reopen the logs. It stays until dismissed; the dialog for logs has the same button. */
function ClosedIncident({ run }: SessionProps) {
  const t = useMessages()
  const closed = useRun(run, ({ replay, closedReplay }) => (replay ? null : closedReplay))
  const [dismissed, setDismissed] = useState<typeof closed>(null)
  // Leaving a lesson restores the user's run, which would close the logs again.
  const isLesson = useStore(route, ({ lesson }) => lesson !== null)
  const title = useSimulatedTitle(run)
  // A dismissal holds only until the logs are reopened.
  if (closed === null && dismissed !== null) setDismissed(null)
  if (closed === null || closed === dismissed || isLesson) return null
  const reopen = (): void => {
    navigate({})
    void returnToLogs(run)
  }
  return (
    <div className="toast">
      <p>{title === null ? t.replay.closed : t.replay.simulating(title)}</p>
      <button type="button" onClick={reopen}>
        {t.replay.reopen}
      </button>
      <RoundButton icon="close" label={t.dismiss} onClick={() => setDismissed(closed)} />
    </div>
  )
}

/** Offers to load a newer version of the page. It stays until dismissed. */
function NewVersion() {
  const t = useMessages()
  const isThere = useStore(newVersion, (version) => version.isThere)
  const [isRead, setRead] = useState(false)
  if (!isThere || isRead) return null
  return (
    <div className="toast">
      <p>{t.newVersion.isThere}</p>
      <button type="button" onClick={() => location.reload()}>
        {t.newVersion.load}
      </button>
      <RoundButton icon="close" label={t.dismiss} onClick={() => setRead(true)} />
    </div>
  )
}
