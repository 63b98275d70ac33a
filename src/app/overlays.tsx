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

/** What is open over the page: one of its dialogs, or what can be done to something that was pointed at. */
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
  /** Lets the cluster be divided by a line in the graph. */
  cut(): void
  /** Opens a lesson, or closes the one that is open. */
  learn(lesson: string | null): void
  close(): void
}

/** What lies over the page when it is wanted: its dialogs, what a person must be told, and where a file can be dropped. */
export function Overlays({ run, open, cut, learn, close }: Props) {
  const { dialogs } = useWords()
  const wish = useStore(measureWish, (wished) => wished.wish)
  /** Closes a dialog that has an address of its own. */
  const leave = (): void => {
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
          leave()
        }}
        className="tall wide"
      >
        <Measure run={run} wish={wish} />
      </Dialog>
      <Dialog heading={dialogs.crowd} open={open === 'crowd'} close={leave} className="tall vast">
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
