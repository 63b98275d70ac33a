/**
 * The space–time view: a lane per node, and time running to the right. Where steps are recorded, messages are arrows,
 * and the selected step has its causal past and future. Otherwise a lane shows what the others believed.
 */

import { useContext, useId, useRef, useState } from 'react'
import { type Cluster, markedMember } from '../../model/cluster.ts'
import type { History } from '../../model/history.ts'
import { useCluster } from '../../model/read.ts'
import { useHistory } from '../../model/use-history.ts'
import type { SessionProps } from '../../session/session.ts'
import { useSurface } from '../../ui/draw/use-surface.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { usePainter } from '../../ui/painters.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { usePictureSource } from '../canvas/use-picture-source.ts'
import { LinkedViewContext } from '../compare/linked-views.ts'
import { createDiagramRenderer } from './renderer.ts'
import { StepCaption, StepTable } from './step-details.tsx'
import { type Commands, useCommands } from './use-commands.ts'
import { useGestures } from './use-gestures.ts'
import { useViewport, type Viewport } from './use-viewport.ts'
import './space-time.css'

export function SpaceTimeView({ run }: SessionProps) {
  const cluster = useCluster(run)
  const [showsAll, showAll] = useState(false)
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const history = useHistory(run, isSecond, showsAll)
  return cluster && <SpaceTime cluster={cluster} history={history} showsAll={showsAll} showAll={showAll} />
}

interface Props {
  readonly cluster: Cluster
  readonly history: History
  readonly showsAll: boolean
  showAll(isOn: boolean): void
}

function SpaceTime({ cluster, history, showsAll, showAll }: Props) {
  const { spaceTime } = useMessages()
  const { steps } = history
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const keysId = useId()
  const [asTable, setAsTable] = useState(false)
  const surface = useSurface(stage)
  const viewport = useViewport(history, cluster, surface)
  const commands = useCommands(history, cluster, viewport)
  const gestures = useGestures(stage, viewport, commands.click)

  const [renderer] = useState(createDiagramRenderer)
  usePainter(() => {
    if (!canvas.current || !surface) return
    const range = viewport.range()
    const layout = viewport.layout()
    const diagram = {
      layout,
      window: history.window(range),
      axis: history.axis(range, layout.right - layout.left, layout.textScale),
      hasGrid: !steps,
      cursorTick: history.cursor(),
      horizonTick: history.horizon(),
      marked: markedMember(cluster),
      selectedStep: commands.selected,
      cone: steps && commands.selected ? steps.cone(commands.selected, range) : null,
    }
    renderer.paint(canvas.current, diagram, surface)
  })
  usePictureSource(canvas, renderer.painted)

  const details = steps && { steps, range: viewport.range(), commands }
  return (
    <section className="space-time">
      <div className="space-time-tools">
        <ViewportTools viewport={viewport} commands={commands} />
        {history.picksUpdate?.() && (
          <Switch
            name={spaceTime.allMessages}
            icon="message"
            isOn={showsAll}
            press={() => showAll(!showsAll)}
          />
        )}
        {steps && (
          <Switch name={spaceTime.asTable} icon="grid" isOn={asTable} press={() => setAsTable(!asTable)} />
        )}
      </div>
      {details && asTable && <StepTable history={history} cluster={cluster} {...details} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a diagram is not a form. */}
      <div
        className={asTable ? 'space-time-stage hidden' : 'space-time-stage'}
        ref={stage}
        data-walked={steps && true}
        role="group"
        aria-label={history.label}
        aria-describedby={keysId}
        tabIndex={asTable ? -1 : 0}
        onKeyDown={commands.onKeyDown}
        {...gestures}
      >
        <canvas ref={canvas} />
      </div>
      <p className="unseen" id={keysId}>
        {steps && spaceTime.keys}
      </p>
      <div className="space-time-caption" aria-live="polite">
        {details ? (
          <StepCaption {...details} picked={history.window(details.range).picked} />
        ) : (
          <p className="note">{history.lead}</p>
        )}
      </div>
    </section>
  )
}

/** Buttons for everything that gestures can do. */
function ViewportTools({ viewport, commands }: { readonly viewport: Viewport; readonly commands: Commands }) {
  const { spaceTime } = useMessages()
  const { followsCursor, followCursor, allLanes, showAllLanes, pan } = viewport
  const { left, right, maxScroll } = viewport.layout()
  return (
    <>
      <RoundButton icon="back" label={spaceTime.earlier} onClick={() => pan((left - right) / 2, 0)} />
      <RoundButton icon="step" label={spaceTime.later} onClick={() => pan((right - left) / 2, 0)} />
      <RoundButton icon="plus" label={spaceTime.closer} onClick={commands.zoomIn} />
      <RoundButton icon="minus" label={spaceTime.wider} onClick={commands.zoomOut} />
      <Switch name={spaceTime.withCursor} icon="target" isOn={followsCursor} press={followCursor} />
      {(allLanes || maxScroll > 0) && (
        <Switch name={spaceTime.allLanes} icon="rows" isOn={allLanes} press={() => showAllLanes(!allLanes)} />
      )}
    </>
  )
}

interface SwitchProps {
  readonly name: string
  readonly icon: 'target' | 'rows' | 'grid' | 'message'
  readonly isOn: boolean
  press(): void
}

function Switch({ name, icon, isOn, press }: SwitchProps) {
  return (
    <button type="button" className="quiet" aria-pressed={isOn} title={name} onClick={press}>
      <Icon name={icon} /> <span className="word">{name}</span>
    </button>
  )
}
