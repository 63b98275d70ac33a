/** Everything that lies over the page: dialogs, notices and the toast. */

import { useEffect } from 'react'
import { CUSTOM_LESSON } from '../features/course/page/playlist/custom-lesson.ts'
import { useLabRoute } from '../features/lab/page/open-lab.ts'
import { LogsForm } from '../features/logs/page/logs-dialog.tsx'
import { TimeQuestionDialog } from '../features/logs/page/time-question.tsx'
import { useShown } from '../model/use-run.ts'
import type { SessionProps } from '../session/session.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import { Dialog } from '../ui/overlays/dialog.tsx'
import { HelpText } from './keyboard/help-text.tsx'
import { installPromptKey } from './keyboard/prompt-key.ts'
import { BlockedDownload } from './notices/blocked-download.tsx'
import { DownloadNotice } from './notices/download-notice.tsx'
import { Notices } from './notices/notices.tsx'
import { StorageNotices } from './notices/storage-notices.tsx'
import { Toasts } from './notices/toast.tsx'
import { usePage } from './page.ts'
import { FaultDialog } from './playground/faults/fault-dialog.tsx'
import { SettingsForm } from './playground/settings/settings-form.tsx'
import { SharePanel } from './playground/share/share-panel.tsx'
import { asksForLogs } from './route.ts'
import { useQuietPage } from './speech/use-quiet-page.ts'

/** Renders the dialogs, the notices and the toast. */
export function Overlays({ run }: SessionProps) {
  const page = usePage()
  const { dialogs, recording, logs, header, lessonTitles } = useMessages()
  const { simulation } = useShown(run)
  const open = useStore(page.dialogs)
  const content = open.share?.content ?? null
  const lesson = useStore(page.route, (route) => route.lesson)
  // A lesson's logs come with the page, so its link will do.
  const shared = content === 'run' && !simulation && lesson !== null ? 'page' : content
  // In a challenge, a task or an exercise, the run is the student's work.
  const offersLesson =
    shared === 'run' && (lesson === CUSTOM_LESSON || Object.hasOwn(lessonTitles, lesson ?? ''))
  const runHeading = simulation ? dialogs.share : logs.share.heading
  const shareHeading =
    shared === 'run' ? runHeading : recording.share.headings[shared === 'page' ? 'page' : 'lesson']
  const isAsked = useStore(page.route, asksForLogs)
  useLabRoute()
  // These have no part in the first screen, so they are loaded with the overlays.
  useQuietPage(run)
  useEffect(() => installPromptKey(page), [page])
  useEffect(() => {
    // Logs that are dropped on these dialogs would leave them acting on a run that is out of sight.
    if (simulation) return
    page.close('settings')
    page.close('faults')
  })
  const closeSettings = (): void => page.close('settings')
  return (
    <>
      <StorageNotices />
      <Notices run={run} />
      <Toasts run={run} />
      <Dialog heading={dialogs.settings} open={!!open.settings} className="tall" close={closeSettings}>
        <DownloadNotice />
        {simulation && <SettingsForm run={simulation} />}
      </Dialog>
      <Dialog
        heading={offersLesson ? header.share : shareHeading}
        open={shared !== null}
        // Only a simulated run has enough to fill a tall dialog.
        className={shared === 'run' && simulation ? 'tall' : undefined}
        close={() => page.close('share')}
      >
        <DownloadNotice />
        {shared !== null && <SharePanel run={run} content={shared} offersLesson={offersLesson} />}
      </Dialog>
      <Dialog heading={dialogs.help} open={!!open.help} className="tall" close={() => page.close('help')}>
        <HelpText />
      </Dialog>
      <Dialog heading={logs.heading} open={!!open.logs || isAsked} close={() => page.close('logs')}>
        <DownloadNotice />
        <LogsForm run={run} />
      </Dialog>
      {simulation && <FaultDialog run={simulation} />}
      <TimeQuestionDialog />
      <BlockedDownload />
    </>
  )
}
