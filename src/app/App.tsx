import './page.css'
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { Run } from '../run/run.ts'
import { dialogOf } from '../run/share/link.ts'
import { later } from '../ui/later.tsx'
import { useWords } from '../ui/words.ts'
import { type Cutting, CuttingContext } from '../views/cutting.ts'
import { Legend } from '../views/legend/legend.tsx'
import { type Pointed, PointingContext } from '../views/pointing.ts'
import { TasksContext } from '../views/tasks-context.ts'
import { Header } from './header/header.tsx'
import { keepEarlyKeys } from './keys/early-keys.ts'
import type { Open } from './overlays.tsx'
import { SidePanel } from './side-panel.tsx'
import { Stage } from './stage/stage.tsx'
import { StageHead } from './stage/stage-head.tsx'
import { ProgressBar } from './transport/progress-bar.tsx'
import { Transport } from './transport/transport.tsx'

interface Props {
  readonly run: Run
}

/** Loaded lazily, since the first paint shows neither. A dialog opened before they arrive appears when they do. */
const Overlays = later(async () => (await import('./overlays.tsx')).Overlays)
const PartitionBar = later(async () => (await import('./break/cut-bar.tsx')).CutBar)

/** Lays out the page and tracks which dialog and lesson are open. */
export function App({ run }: Props) {
  const words = useWords()
  const [open, setOpen] = useState<Open | null>(() => dialogOf(location.hash))
  const [lesson, setLesson] = useState(() => new URLSearchParams(location.search).get('lesson'))
  const main = useRef<HTMLElement>(null)
  const close = (): void => setOpen(null)
  const openLesson = (name: string | null): void => {
    setLesson(name)
    close()
  }
  const [cut, setCut] = useState<Pick<Cutting, 'sideA'> | null>(null)
  const cutting = useMemo(
    () => cut && { ...cut, setSideA: (sideA: Cutting['sideA']) => setCut({ sideA }) },
    [cut],
  )
  const endCut = useCallback(() => setCut(null), [])
  const point = useCallback((pointed: Pointed) => setOpen({ breaking: pointed }), [])
  const openTasks = useCallback(() => setOpen('tasks'), [])
  const openBreaking = useCallback(() => setOpen({ breaking: 'anything' }), [])
  useEffect(() => {
    const openers = { openHelp: () => setOpen('help'), openBreaking }
    const replayKeys = keepEarlyKeys()
    const listening = import('./keys/keyboard.ts').then(({ listenToKeys }) => {
      const end = listenToKeys(run, openers)
      replayKeys()
      return end
    })
    return () => void listening.then((end) => end())
  }, [run, openBreaking])
  return (
    <PointingContext value={point}>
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
          <CuttingContext value={cutting}>
            <TasksContext value={openTasks}>
              <Stage run={run} />
            </TasksContext>
          </CuttingContext>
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
    </PointingContext>
  )
}
