import './space-time.css'
import { useCallback, useContext, useEffect, useId, useMemo, useRef, useState } from 'react'
import { registerPictureSource } from '../../draw/picture-source.ts'
import { useCanvasHost } from '../../draw/use-stage.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { usePainter } from '../../ui/visible.ts'
import { useMessages } from '../../ui/words.ts'
import { ComparedRunContext } from '../beside.ts'
import { usePrimaryRun } from '../common.ts'
import { runTimeBase } from '../moment.ts'
import { useRun } from '../use-run.ts'
import { createSpaceTimeRenderer, type SpaceTimeRenderer } from './picture.ts'
import { StepCaption } from './step-caption.tsx'
import { StepTable } from './step-table.tsx'
import { SpaceTimeToolbar } from './tools.tsx'
import { useDiagramControls } from './use-choices.ts'
import { useGestures } from './use-gestures.ts'

interface Props {
  readonly run: Run
}

/**
 * Shows a lane per node, time to the right and messages as arrows, with the causal past and future of the
 * selected step.
 */
export function SpaceTimeView({ run }: Props) {
  const words = useMessages()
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

  const roundName = (round: number): string => words.time.axisLabel(round, runTimeBase(run).roundMs)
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
        aria-label={words.spaceTime.label}
        aria-describedby={keys}
        tabIndex={asTable ? -1 : 0}
        onKeyDown={stepChoices.onKeyDown}
        {...gestures}
      >
        <canvas ref={canvas} />
      </div>
      <p className="unseen" id={keys}>
        {words.spaceTime.keys}
      </p>
      <StepCaption run={run} stepChoices={stepChoices} picture={picture} />
    </section>
  )
}
