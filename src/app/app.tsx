/** The page's root component: its layout, the open dialog and the open lesson. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { Run } from '../session/session.ts'
import { dialogOf } from '../session/share/link.ts'
import { lazy } from '../ui/lazy.tsx'
import { useMessages } from '../ui/messages.ts'
import { type MenuRequest, OpenMenuContext } from '../views/context-menu.ts'
import { Legend } from '../views/legend/legend.tsx'
import { type PartitionDraft, PartitionDraftContext } from '../views/partition-draft.ts'
import { TasksContext } from '../views/tasks-context.ts'
import { Header } from './header/header.tsx'
import type { OpenDialog } from './overlays.tsx'
import { SidePanel } from './playground/side-panel.tsx'
import { Stage } from './playground/stage/stage.tsx'
import { StageHead } from './playground/stage/stage-head.tsx'
import { ProgressBar, Transport } from './playground/transport/transport.tsx'
import './page.css'

interface Props {
  readonly run: Run
}

/**
 * Loaded lazily, since the first paint shows neither. A dialog opened before they arrive appears when they
 * do.
 */
const Overlays = lazy(async () => (await import('./overlays.tsx')).Overlays)
const PartitionBar = lazy(async () => (await import('./playground/faults/partition-bar.tsx')).PartitionBar)

/** Lays out the page and tracks which dialog and lesson are open. */
export function App({ run }: Props) {
  const words = useMessages()
  const [open, setOpen] = useState<OpenDialog | null>(() => dialogOf(location.hash))
  const [lesson, setLesson] = useState(() => new URLSearchParams(location.search).get('lesson'))
  const main = useRef<HTMLElement>(null)
  const close = (): void => setOpen(null)
  const openLesson = (name: string | null): void => {
    setLesson(name)
    close()
  }
  const [cut, setCut] = useState<Pick<PartitionDraft, 'sideA'> | null>(null)
  const cutting = useMemo(
    () => cut && { ...cut, setSideA: (sideA: PartitionDraft['sideA']) => setCut({ sideA }) },
    [cut],
  )
  const endCut = useCallback(() => setCut(null), [])
  const point = useCallback((pointed: MenuRequest) => setOpen({ breaking: pointed }), [])
  const openTasks = useCallback(() => setOpen('tasks'), [])
  const openBreaking = useCallback(() => setOpen({ breaking: 'anything' }), [])
  useEffect(() => {
    const openers = { openHelp: () => setOpen('help'), openBreaking }
    const replayKeys = bufferEarlyKeys()
    const listening = import('./keyboard/shortcuts.ts').then(({ installShortcuts }) => {
      const end = installShortcuts(run, openers)
      replayKeys()
      return end
    })
    return () => void listening.then((end) => end())
  }, [run, openBreaking])
  return (
    <OpenMenuContext value={point}>
      <div className="page">
        <button type="button" className="skip" onClick={() => main.current?.focus()}>
          {words.skip}
        </button>
        <Header
          run={run}
          openBreaking={openBreaking}
          openSettings={() => setOpen('settings')}
          openShare={() => setOpen('share')}
          openHelp={() => setOpen('help')}
          openLessons={() => setOpen('learn')}
          openMeasure={() => setOpen('measure')}
          openCrowd={() => setOpen('crowd')}
        />
        <ProgressBar run={run} />
        <main ref={main} tabIndex={-1}>
          <StageHead run={run} openBreaking={openBreaking} />
          <PartitionDraftContext value={cutting}>
            <TasksContext value={openTasks}>
              <Stage run={run} />
            </TasksContext>
          </PartitionDraftContext>
          {cut && (
            <PartitionBar run={run} sideA={cut.sideA} again={() => setCut({ sideA: null })} close={endCut} />
          )}
          <div className="stage-foot">
            <Legend run={run} />
          </div>
        </main>
        <SidePanel run={run} lesson={lesson} learn={openLesson} />
        <Transport run={run} open={setOpen} />
        <Overlays
          run={run}
          open={open}
          cut={() => setCut({ sideA: null })}
          learn={openLesson}
          close={close}
        />
      </div>
    </OpenMenuContext>
  )
}

/** Buffers key presses until the keyboard handler has loaded. Returns a function that replays them. */
function bufferEarlyKeys(): () => void {
  const buffered: KeyboardEvent[] = []
  const buffer = (event: KeyboardEvent): void => void buffered.push(event)
  window.addEventListener('keydown', buffer)
  return () => {
    window.removeEventListener('keydown', buffer)
    for (const event of buffered)
      if (!event.defaultPrevented) event.target?.dispatchEvent(new KeyboardEvent(event.type, event))
  }
}
