/**
 * The space–time view: a lane per node, and time running to the right. For a trace, it tells what each node
 * held and believed about the focus member. For real logs, a lane shows what the others believed about its node.
 */

import { useContext, useId, useRef, useState } from 'react'
import type { Cluster } from '../../model/cluster.ts'
import type { History } from '../../model/history.ts'
import { readWholeCluster, useCluster } from '../../model/read.ts'
import { useHistory } from '../../model/use-history.ts'
import type { SessionProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePainter } from '../../ui/painters.ts'
import { usePictureSource } from '../canvas/use-picture-source.ts'
import { useSurface } from '../canvas/use-surface.ts'
import { ViewTools } from '../caption/view-tools.tsx'
import { LinkedViewContext, useSharedExtent } from '../compare/linked-views.ts'
import { readDiagram } from './diagram.ts'
import { EventTable } from './event-table.tsx'
import { remarksOf } from './events.ts'
import { createDiagramRenderer } from './renderer.ts'
import { type Display, Tools } from './tools.tsx'
import { useCommands } from './use-commands.ts'
import { useGestures } from './use-gestures.ts'
import { useViewport } from './use-viewport.ts'
import './space-time.css'

export function SpaceTimeView({ run }: SessionProps) {
  const cluster = useCluster(run, readWholeCluster)
  const [display, setDisplay] = useState<Display>({ scope: 'member', asTable: false })
  const isSecond = useContext(LinkedViewContext)?.side === 'there'
  const history = useHistory(run, isSecond, display.scope)
  return (
    cluster && (
      <SpaceTime cluster={cluster} history={history} run={run} display={display} setDisplay={setDisplay} />
    )
  )
}

interface Props extends SessionProps {
  readonly cluster: Cluster
  readonly history: History
  readonly display: Display
  setDisplay(display: Display): void
}

function SpaceTime({ run, cluster, history, display, setDisplay }: Props) {
  const { spaceTime } = useMessages()
  const { story } = history
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const keysId = useId()
  const asTable = display.asTable && story !== undefined
  const isCompared = useContext(LinkedViewContext) !== null
  const surface = useSurface(stage)
  const viewport = useViewport(history, cluster, surface, run.viewState)
  const commands = useCommands(history, cluster, viewport)
  const gestures = useGestures(stage, viewport, commands.click)

  const [renderer] = useState(createDiagramRenderer)
  const silence = story?.silence(viewport.range())
  const minMs = -useSharedExtent('negative silence', -(silence?.minMs ?? 0))
  const maxMs = useSharedExtent('silence', silence?.maxMs ?? 0)
  const diagram = () => readDiagram(history, cluster, viewport.layout(), { minMs, maxMs })
  usePainter(() => {
    if (canvas.current && surface) renderer.paint(canvas.current, diagram(), surface)
  })
  const picture = () => {
    const painted = renderer.painted()
    return painted && story ? { ...painted, caption: cluster.caption().text } : painted
  }
  usePictureSource(stage, asTable ? null : picture)

  return (
    <section className="space-time" data-step-nodes={story?.spotlight().step?.nodes.join(' ')}>
      <ViewTools run={run} menuLabel={null}>
        <Tools
          viewport={viewport}
          commands={commands}
          run={run}
          cluster={cluster}
          story={story}
          hidesMessages={story?.member() !== null || isCompared}
          display={display}
          setDisplay={setDisplay}
        />
      </ViewTools>
      {asTable && <EventTable story={story} cluster={cluster} diagram={diagram()} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a diagram is not a form. */}
      <div
        className={asTable ? 'space-time-stage hidden' : 'space-time-stage'}
        ref={stage}
        role="group"
        aria-label={silence ? spaceTime.silence.label : history.label}
        aria-describedby={keysId}
        tabIndex={asTable ? -1 : 0}
        onKeyDown={commands.onKeyDown}
        {...gestures}
      >
        <canvas ref={canvas} />
      </div>
      <p className="unseen" id={keysId}>
        {history.key()} {surface && remarksOf(diagram()).join(' · ')} {spaceTime.keys}
      </p>
    </section>
  )
}
