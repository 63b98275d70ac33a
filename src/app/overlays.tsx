/** Everything that lies over the page: dialogs, notices and the toast. */

import { useEffect } from 'react'
import { useShown } from '../model/use-run.ts'
import { loadWithRetry } from '../session/downloads.ts'
import type { Session } from '../session/session.ts'
import { showView } from '../session/view-state.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import { Dialog } from '../ui/overlays/dialog.tsx'
import { experimentRequest } from '../views/requests/experiment-request.ts'
import { HelpText } from './keyboard/help-text.tsx'
import { DownloadNotice } from './notices/download-notice.tsx'
import { Notices } from './notices/notices.tsx'
import { StorageNotices } from './notices/storage-notices.tsx'
import { Toasts } from './notices/toast.tsx'
import { FaultDialog, type FaultDialogTarget } from './playground/faults/fault-dialog.tsx'
import { asksForLogs, closeLogsDialog, logRequest } from './playground/logs/log-request.ts'
import { LogsForm } from './playground/logs/logs-dialog.tsx'
import { useLabRoute } from './playground/script/open-lab.ts'
import { SettingsForm } from './playground/settings/settings-form.tsx'
import { SharePanel } from './playground/share/share-panel.tsx'
import { shareRequest } from './playground/share/share-request.ts'
import { route } from './route.ts'

/** The open dialog: a named one, or the fault dialog with its target. */
export type OpenDialog = 'settings' | 'help' | { readonly breaking: FaultDialogTarget }

interface Props {
  readonly run: Session
  readonly open: OpenDialog | null
  /** Starts drawing a partition line on the graph. */
  cut(): void
  close(): void
}

/** Renders the dialogs, the notices and the toast. */
export function Overlays({ run, open, cut, close }: Props) {
  const { dialogs, recording, logs } = useMessages()
  const { simulation } = useShown(run)
  const subject = useStore(shareRequest, (state) => state.subject)
  const isLesson = useStore(route, ({ lesson }) => lesson !== null)
  // A lesson's logs come with the page, so its link will do.
  const shared = subject === 'run' && !simulation && isLesson ? 'page' : subject
  const runHeading = simulation ? dialogs.share : logs.share.heading
  const shareHeading =
    shared === 'run' ? runHeading : recording.share.headings[shared === 'page' ? 'page' : 'lesson']
  const hasLogs = useStore(logRequest, ({ files }) => files !== null)
  const isAsked = useStore(route, asksForLogs)
  const navigations = useStore(route, (state) => state.navigations)
  useEffect(() => {
    if (navigations > 0) closeShare()
  }, [navigations])
  useEffect(() => experimentRequest.watch(() => void openRequestedExperiment(run)), [run])
  useLabRoute(run)
  useEffect(() => {
    // Logs that are dropped on these dialogs would leave them acting on a run that is out of sight.
    if (!simulation && open !== null && open !== 'help') close()
  })
  return (
    <>
      <StorageNotices run={run} />
      <Notices run={run} />
      <Toasts run={run} />
      <Dialog heading={dialogs.settings} open={open === 'settings'} className="tall" close={close}>
        <DownloadNotice />
        {simulation && <SettingsForm run={simulation} close={close} />}
      </Dialog>
      <Dialog
        heading={shareHeading}
        open={shared !== null}
        // Only a simulated run has enough to fill a tall dialog.
        className={shared === 'run' && simulation ? 'tall' : undefined}
        close={closeShare}
      >
        <DownloadNotice />
        {shared !== null && <SharePanel run={run} subject={shared} close={closeShare} />}
      </Dialog>
      <Dialog heading={dialogs.help} open={open === 'help'} className="tall" close={close}>
        <HelpText />
      </Dialog>
      <Dialog heading={logs.heading} open={hasLogs || isAsked} close={closeLogsDialog}>
        <DownloadNotice />
        <LogsForm run={run} />
      </Dialog>
      {simulation && (
        <FaultDialog
          run={simulation}
          breaking={open !== null && typeof open === 'object' ? open.breaking : null}
          cut={() => {
            showView(run.viewState, 'graph')
            cut()
          }}
          close={close}
        />
      )}
    </>
  )
}

function closeShare(): void {
  shareRequest.set({ subject: null })
}

async function openRequestedExperiment({ simulation }: Session): Promise<void> {
  const { request } = experimentRequest.get()
  const { openComparisonExperiment } = await loadWithRetry(() => import('./experiments/comparison-plan.ts'))
  if (request && simulation) openComparisonExperiment(simulation, request)
}
