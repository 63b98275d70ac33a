/** The space-time diagram view and its toolbar. */

import { useCallback, useContext, useEffect, useId, useMemo, useRef, useState } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import type { RunProps } from '../../session/session.ts'
import { registerPictureSource } from '../../ui/draw/picture-source.ts'
import { useCanvasHost } from '../../ui/draw/use-canvas-host.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { usePainter } from '../../ui/painters.ts'
import { runTimeBase } from '../actual-state.ts'
import { useCapabilities } from '../cluster/capabilities.ts'
import { ComparedRunContext } from '../compared-run.ts'
import { LoggedLanes } from '../incident/logged-lanes.tsx'
import { usePrimaryRun } from '../linked-views.ts'
import { useRun } from '../use-run.ts'
import { ZOOM_STEP } from './layout.ts'
import { createSpaceTimeRenderer, type SpaceTimeRenderer } from './renderer.ts'
import { StepCaption, StepTable } from './step-details.tsx'
import { type DiagramControls, useDiagramControls } from './use-controls.ts'
import { useGestures } from './use-gestures.ts'
import './space-time.css'

/** Without messages to draw, the lanes show what the others believed about each member. */
export function SpaceTimeView({ run }: RunProps) {
  return useCapabilities(run).hasTrace ? <Diagram run={run} /> : <LoggedLanes run={run} />
}

/**
 * Shows a lane per node, time to the right and messages as arrows, with the causal past and future of the
 * selected step.
 */
function Diagram({ run }: RunProps) {
  const t = useMessages()
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const branch = useRun(run, (state) => state.branch)
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const picture = useRef<SpaceTimeRenderer | null>(null)
  const [asTable, setAsTable] = useState(false)
  const keys = useId()
  const beside = useContext(ComparedRunContext)
  const lead = usePrimaryRun(run)
  const names = useMemo(() => Array.from({ length: nodes }, (_, node) => nodeName(node)), [nodes])
  const stepChoices = useDiagramControls(run, picture)
  const { options, select } = stepChoices

  // biome-ignore lint/correctness/useExhaustiveDependencies: the step does not exist in another branch or cluster.
  useEffect(() => select(null), [branch, nodes])
  useEffect(() => {
    if (!canvas.current) return
    const current = createSpaceTimeRenderer(run, canvas.current, lead, beside)
    picture.current = current
    const unregister = registerPictureSource({ painted: current.painted, canvas: canvas.current })
    return () => {
      unregister()
      picture.current = null
    }
  }, [run, lead, beside])
  useCanvasHost(stage, picture)

  const roundName = (round: number): string => t.time.axisLabel(round, runTimeBase(run).roundMs)
  const painted = useRef({ choices: options, names, roundName })
  painted.current = { choices: options, names, roundName }
  const paint = useCallback(() => {
    const { choices: now, names: labels, roundName: axisLabel } = painted.current
    picture.current?.paint(now, labels, axisLabel)
  }, [])
  usePainter(paint)

  const gestures = useGestures(stage, {
    plane: () => (picture.current as SpaceTimeRenderer).plane(painted.current.choices),
    pane: () => (picture.current as SpaceTimeRenderer).pane(painted.current.choices),
    bounds: stepChoices.bounds,
    move: stepChoices.move,
    choose(x, y) {
      select(picture.current?.stepAt(x, y, painted.current.choices) ?? null)
    },
  })

  return (
    <section className="space-time">
      <SpaceTimeToolbar stepChoices={stepChoices} asTable={asTable} setAsTable={setAsTable} />
      {asTable && <StepTable run={run} stepChoices={stepChoices} picture={picture} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a diagram is not a form. */}
      <div
        className={asTable ? 'space-time-stage hidden' : 'space-time-stage'}
        ref={stage}
        data-walked
        role="group"
        aria-label={t.spaceTime.label}
        aria-describedby={keys}
        tabIndex={asTable ? -1 : 0}
        onKeyDown={stepChoices.onKeyDown}
        {...gestures}
      >
        <canvas ref={canvas} />
      </div>
      <p className="unseen" id={keys}>
        {t.spaceTime.keys}
      </p>
      <StepCaption run={run} stepChoices={stepChoices} picture={picture} />
    </section>
  )
}

interface ToolbarProps {
  readonly stepChoices: DiagramControls
  readonly asTable: boolean
  setAsTable(asTable: boolean): void
}

/** Buttons for everything that gestures can do. */
function SpaceTimeToolbar({ stepChoices, asTable, setAsTable }: ToolbarProps) {
  const { spaceTime } = useMessages()
  const { options, zoom, scrollPages, move, showAllLanes, bounds } = stepChoices
  const buttons = [
    { name: spaceTime.earlier, icon: 'back', press: () => scrollPages(-0.5) },
    { name: spaceTime.later, icon: 'step', press: () => scrollPages(0.5) },
    { name: spaceTime.closer, icon: 'plus', press: () => zoom(ZOOM_STEP) },
    { name: spaceTime.wider, icon: 'minus', press: () => zoom(1 / ZOOM_STEP) },
  ] as const
  const { allLanes } = options
  const switches = [
    { name: spaceTime.withCursor, icon: 'target', on: options.pane === null, press: () => move(null) },
    { name: spaceTime.allLanes, icon: 'rows', on: allLanes, press: () => showAllLanes(!allLanes) },
    { name: spaceTime.asTable, icon: 'grid', on: asTable, press: () => setAsTable(!asTable) },
  ] as const
  return (
    <div className="space-time-tools">
      {buttons.map(({ name, icon, press }) => (
        <button
          key={name}
          type="button"
          className="quiet round"
          aria-label={name}
          title={name}
          onClick={press}
        >
          <Icon name={icon} />
        </button>
      ))}
      {switches
        .filter(({ icon, on }) => icon !== 'rows' || on || bounds().maxScroll > 0)
        .map(({ name, icon, on, press }) => (
          <button key={name} type="button" className="quiet" aria-pressed={on} title={name} onClick={press}>
            <Icon name={icon} /> <span className="word">{name}</span>
          </button>
        ))}
    </div>
  )
}
