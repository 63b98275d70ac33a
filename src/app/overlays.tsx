/** Everything that lies over the page: dialogs, notices, the toast and the file drop target. */

import type { Run } from '../session/session.ts'
import { dialogOf } from '../session/share/link.ts'
import { showView } from '../session/view-state.ts'
import { Dialog, DialogLoading } from '../ui/dialog.tsx'
import { lazy } from '../ui/lazy.tsx'
import { useMessages } from '../ui/messages.ts'
import { useStore } from '../ui/use-store.ts'
import { experimentRequest } from '../views/experiment-request.ts'
import { LiveRegion } from './notices/live-region.tsx'
import { Notices } from './notices/notices.tsx'
import { Toast } from './notices/toast.tsx'
import { FaultDialog, type FaultDialogTarget } from './playground/faults/fault-dialog.tsx'
import { FileDrop } from './playground/share/file-drop.tsx'

const Settings = lazy(
  async () => (await import('./playground/settings/settings-form.tsx')).SettingsForm,
  DialogLoading,
)
const Share = lazy(async () => (await import('./playground/share/share-panel.tsx')).SharePanel, DialogLoading)
const Help = lazy(async () => (await import('./keyboard/help-text.tsx')).HelpText, DialogLoading)
const Lessons = lazy(async () => (await import('./lessons/lesson-list.tsx')).LessonList, DialogLoading)
const Tasks = lazy(async () => (await import('./lessons/task-list.tsx')).TaskList, DialogLoading)
const Measure = lazy(
  async () => (await import('./experiments/experiment-panel.tsx')).ExperimentPanel,
  DialogLoading,
)
const Crowd = lazy(async () => (await import('./playground/crowd/crowd-panel.tsx')).CrowdPanel, DialogLoading)

/** The open dialog: a named one, or the fault dialog with its target. */
export type OpenDialog =
  | 'settings'
  | 'help'
  | 'share'
  | 'learn'
  | 'tasks'
  | 'measure'
  | 'crowd'
  | { readonly breaking: FaultDialogTarget }

interface Props {
  readonly run: Run
  readonly open: OpenDialog | null
  /** Starts drawing a partition line on the graph. */
  cut(): void
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
  close(): void
}

/** Renders the dialogs, the notices and the file drop target. */
export function Overlays({ run, open, cut, learn, close }: Props) {
  const { dialogs } = useMessages()
  const request = useStore(experimentRequest, (state) => state.request)
  /** Closes a dialog that has its own URL fragment. */
  const closeLinked = (): void => {
    if (dialogOf(location.hash)) history.replaceState(null, '', location.pathname + location.search)
    close()
  }
  return (
    <>
      <Notices run={run} />
      <BackgroundEffects run={run} learn={learn} />
      <Dialog heading={dialogs.settings} open={open === 'settings'} className="tall" close={close}>
        <Settings run={run} close={close} />
      </Dialog>
      <Dialog heading={dialogs.share} open={open === 'share'} className="tall" close={close}>
        <Share run={run} learn={learn} close={close} />
      </Dialog>
      <Dialog heading={dialogs.learn} open={open === 'learn'} className="tall" close={close}>
        <Lessons run={run} start={learn} />
      </Dialog>
      <Dialog heading={dialogs.tasks} open={open === 'tasks'} className="tall" close={close}>
        <Tasks start={learn} />
      </Dialog>
      <Dialog
        heading={dialogs.measure}
        open={open === 'measure' || request !== null}
        close={() => {
          experimentRequest.set({ request: null })
          closeLinked()
        }}
        className="tall wide"
      >
        <Measure run={run} request={request} />
      </Dialog>
      <Dialog heading={dialogs.crowd} open={open === 'crowd'} close={closeLinked} className="tall vast">
        <Crowd run={run} />
      </Dialog>
      <Dialog heading={dialogs.help} open={open === 'help'} className="tall" close={close}>
        <Help />
      </Dialog>
      <FaultDialog
        run={run}
        breaking={open !== null && typeof open === 'object' ? open.breaking : null}
        cut={() => {
          showView(run.viewState, 'graph')
          cut()
        }}
        close={close}
      />
    </>
  )
}

interface BackgroundEffectsProps {
  readonly run: Run
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
}

/**
 * Components that stay invisible until something happens: the toast, the live region and the file drop
 * target.
 */
function BackgroundEffects({ run, learn }: BackgroundEffectsProps) {
  return (
    <>
      <Toast run={run} />
      <LiveRegion run={run} />
      <FileDrop run={run} learn={learn} />
    </>
  )
}
