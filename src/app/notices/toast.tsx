/** The toasts that offer to repeat faults, to reopen the logs or to load a new version. */
import { useRun, useShown, useViewState } from '../../model/use-run.ts'
import type { SessionProps } from '../../session/session.ts'
import { visitOf } from '../../session/visits.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'
import { newVersion } from '../browser/offline.ts'
import { usePage } from '../page.ts'
import { RepeatOffer } from '../playground/controls/repeat-offer.tsx'
import './notices.css'

/** During a presentation or a lesson, only what concerns the run on the stage is shown. */
export function Toasts({ run }: SessionProps) {
  const isPresenting = useViewState(run, (viewState) => viewState.present)
  const { page, lesson } = useStore(usePage().route)
  const { simulation } = useShown(run)
  return (
    <div className="toast-place" role="status">
      <div hidden={page !== 'playground'}>{simulation && <RepeatOffer run={simulation} place="toast" />}</div>
      <div hidden={isPresenting || lesson !== null}>
        <ClosedIncident run={run} />
        <NewVersion />
      </div>
    </div>
  )
}

/** Offers to reopen the logs. It stays until dismissed; the dialog for logs has the same button. */
function ClosedIncident({ run }: SessionProps) {
  const page = usePage()
  const t = useMessages()
  const closed = useRun(run, ({ replay, closedReplay }) => (replay ? null : closedReplay))
  // Leaving a lesson restores the user's run, which would close the logs again.
  const isLesson = useStore(page.route, ({ lesson }) => lesson !== null)
  const finding = useRun(run, (state) => visitOf(state, 'finding')?.name)
  if (closed === null || isLesson) return null
  const reopen = (): void => {
    page.route.navigate({})
    void run.leave('finding')
    void run.reopenIncident()
  }
  const text = finding ? t.replay.simulating(finding) : t.replay.closed
  return <Notice isToast cause={closed} text={text} label={t.replay.reopen} act={reopen} />
}

function NewVersion() {
  const { isThere: text, load } = useMessages().newVersion
  const isThere = useStore(newVersion, (version) => version.isThere)
  return isThere && <Notice isToast cause="version" text={text} label={load} act={() => location.reload()} />
}
