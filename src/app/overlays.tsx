import { showView } from '../run/look-commands.ts'
import type { Run } from '../run/run.ts'
import { dialogOf } from '../run/share/link.ts'
import { Dialog } from '../ui/dialog.tsx'
import { later } from '../ui/later.tsx'
import { Meanwhile } from '../ui/meanwhile.tsx'
import { useStore } from '../ui/use-store.ts'
import { useWords } from '../ui/words.ts'
import { measureWish } from '../views/measure-wish.ts'
import { Attendants } from './attendants.tsx'
import { BreakDialog, type Breaking } from './break/break-dialog.tsx'
import { Notices } from './notices/notices.tsx'

const Settings = later(async () => (await import('./settings/settings-form.tsx')).SettingsForm, Meanwhile)
const Share = later(async () => (await import('./share/share-panel.tsx')).SharePanel, Meanwhile)
const Help = later(async () => (await import('./keys/help-text.tsx')).HelpText, Meanwhile)
const Lessons = later(async () => (await import('./lessons/lesson-list.tsx')).LessonList, Meanwhile)
const Tasks = later(async () => (await import('./lessons/task-list.tsx')).TaskList, Meanwhile)
const Measure = later(async () => (await import('./measure/measure-panel.tsx')).MeasurePanel, Meanwhile)
const Crowd = later(async () => (await import('./crowd/crowd-panel.tsx')).CrowdPanel, Meanwhile)

/** The open dialog: a named one, or the fault dialog with its target. */
export type Open =
  | 'settings'
  | 'help'
  | 'share'
  | 'learn'
  | 'tasks'
  | 'measure'
  | 'crowd'
  | { readonly breaking: Breaking }

interface Props {
  readonly run: Run
  readonly open: Open | null
  /** Starts drawing a partition line on the graph. */
  cut(): void
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
  close(): void
}

/** Renders the dialogs, the notices and the file drop target. */
export function Overlays({ run, open, cut, learn, close }: Props) {
  const { dialogs } = useWords()
  const wish = useStore(measureWish, (wished) => wished.wish)
  /** Closes a dialog that has its own URL fragment. */
  const closeLinked = (): void => {
    if (dialogOf(location.hash)) history.replaceState(null, '', location.pathname + location.search)
    close()
  }
  return (
    <>
      <Notices run={run} />
      <Attendants run={run} learn={learn} />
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
        open={open === 'measure' || wish !== null}
        close={() => {
          measureWish.set({ wish: null })
          closeLinked()
        }}
        className="tall wide"
      >
        <Measure run={run} wish={wish} />
      </Dialog>
      <Dialog heading={dialogs.crowd} open={open === 'crowd'} close={closeLinked} className="tall vast">
        <Crowd run={run} />
      </Dialog>
      <Dialog heading={dialogs.help} open={open === 'help'} className="tall" close={close}>
        <Help />
      </Dialog>
      <BreakDialog
        run={run}
        breaking={open !== null && typeof open === 'object' ? open.breaking : null}
        cut={() => {
          showView(run.looks, 'graph')
          cut()
        }}
        close={close}
      />
    </>
  )
}
