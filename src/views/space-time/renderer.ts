/**
 * Paints the space-time diagram. Lanes and arrows are cached on an offscreen canvas; each frame copies it and
 * paints the marks, the mask over the future and the cursor on top.
 */

import type { Run } from '../../session/session.ts'
import type { CausalCone } from '../../sim/trace/queries/causality.ts'
import { type LocatedStep, type StepId, stepOf } from '../../sim/trace/queries/lanes.ts'
import { clearCanvas, createBackgroundCache, paintScene } from '../../ui/draw/canvas.ts'
import type { Size } from '../../ui/draw/geometry.ts'
import { readPalette } from '../../ui/draw/palette.ts'
import type { PaintedScene } from '../../ui/draw/picture-source.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import type { CanvasRenderer } from '../../ui/draw/use-canvas-host.ts'
import type { ComparedRun } from '../compared-run.ts'
import { furthestTickShown } from '../events/seen-events.ts'
import type { DiagramContent } from './content.ts'
import {
  convertViewport,
  type DiagramLayout,
  type DiagramViewport,
  diagramLayout,
  followingViewport,
} from './layout.ts'
import { dynamicLayerScene, staticLayerScene } from './scene.ts'
import { createTraceReader, type TraceReader } from './trace-reader.ts'

/** The diagram's view options. */
export interface SpaceTimeOptions {
  /** Null while the viewport follows the cursor. */
  readonly pane: DiagramViewport | null
  readonly selectedStep: StepId | null
  readonly allLanes: boolean
}

export interface SpaceTimeRenderer extends CanvasRenderer {
  /** Paints the diagram at the cursor, unless nothing has changed. */
  paint(choices: SpaceTimeOptions, names: readonly string[], roundName: (round: number) => string): void
  /** Returns the current viewport. */
  pane(choices: SpaceTimeOptions): DiagramViewport
  plane(choices: SpaceTimeOptions): DiagramLayout
  /** Returns the step nearest to a point, or null if none is close. */
  stepAt(x: number, y: number, choices: SpaceTimeOptions): LocatedStep | null
  cone(choices: SpaceTimeOptions): CausalCone | null
  painted(): PaintedScene
}

/** About the precision of a finger. */
const HIT_RADIUS_PX = 18

/** Creates a renderer on a canvas. In a comparison, its time axis follows the primary run. */
export function createSpaceTimeRenderer(
  run: Run,
  canvas: HTMLCanvasElement,
  primary: Run,
  beside: ComparedRun | null,
): SpaceTimeRenderer {
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const background = createBackgroundCache()
  const past = createTraceReader(run, beside)
  const backdrop = createBackdrop(run, past, beside)
  let palette = readPalette(canvas)
  let size: Size = { width: 1, height: 1 }
  let scale = 1
  let painted = ''
  let below: Scene = []
  let above: Scene = []

  const invalidate = (): void => {
    backdrop.forget()
    painted = ''
    background.invalidate()
  }
  const currentPane = ({ pane, allLanes }: SpaceTimeOptions): DiagramViewport => {
    const following = (): DiagramViewport =>
      followingViewport(
        primary.shownTick,
        furthestTickShown(primary),
        primary.trace.ticksPerRound,
        size.width,
      )
    return { ...(pane ?? convertViewport(following(), primary, run)), allLanes }
  }
  const currentPlane = (choices: SpaceTimeOptions): DiagramLayout =>
    diagramLayout(currentPane(choices), run.trace.nodes, size, palette.textScale)
  /** The selected step may no longer exist, if its run or round was replaced. */
  const validStep = ({ selectedStep }: SpaceTimeOptions): StepId | null =>
    selectedStep && stepOf(run.trace, selectedStep) ? selectedStep : null
  const currentCone = (choices: SpaceTimeOptions): CausalCone | null => {
    const selectedStep = validStep(choices)
    return selectedStep && past.coneIn(currentPane(choices), selectedStep)
  }

  return {
    pane: currentPane,
    plane: currentPlane,
    cone: currentCone,
    resize(next, nextScale) {
      size = next
      scale = nextScale
      canvas.width = Math.round(next.width * scale)
      canvas.height = Math.round(next.height * scale)
      background.resize(canvas.width, canvas.height)
      invalidate()
    },
    repaintTheme() {
      palette = readPalette(canvas)
      invalidate()
    },
    painted: () => ({ scene: [...below, ...above], palette, size }),
    paint(choices, names, roundName) {
      const pane = currentPane(choices)
      const { content, marks } = past.contentIn(pane)
      const selectedStep = validStep(choices)
      const next = backdrop.sceneOf(content, pane, selectedStep, {
        names,
        size,
        textScale: palette.textScale,
      })
      if (next !== below) painted = ''
      below = next
      const horizonTick = furthestTickShown(run)
      const now = `${run.shownTick} ${horizonTick} ${names[0]} ${roundName(1)}`
      if (now === painted) return
      painted = now
      above = dynamicLayerScene({
        plane: currentPlane(choices),
        marks,
        names,
        textScale: palette.textScale,
        selected: run.viewState.get().selected,
        selectedStep,
        roundName,
        horizonTick,
        ticksPerRound: run.trace.ticksPerRound,
        cursorTick: run.shownTick,
      })
      clearCanvas(context)
      context.drawImage(background.paint(below, palette, scale), 0, 0)
      paintScene(context, above, palette, scale)
    },
    stepAt: (x, y, choices) =>
      nearestStep(
        past.contentIn(currentPane(choices)).content,
        currentPlane(choices),
        { x, y },
        furthestTickShown(run),
      ),
  }
}

/** Returns the nearest step within the hit radius, among those already shown. */
function nearestStep(
  { steps }: DiagramContent,
  plane: DiagramLayout,
  { x, y }: { readonly x: number; readonly y: number },
  horizonTick: number,
): LocatedStep | null {
  let best: LocatedStep | null = null
  let bestDistance = HIT_RADIUS_PX * HIT_RADIUS_PX
  for (const placed of steps) {
    const [dx, dy] = [plane.xOf(placed.step.tick) - x, plane.yOf(placed.step.node) - y]
    const distance = dx * dx + dy * dy
    if (distance > bestDistance || placed.step.tick >= horizonTick) continue
    bestDistance = distance
    best = placed
  }
  return best
}

interface Surface {
  readonly names: readonly string[]
  readonly size: Size
  readonly textScale: number
}

interface Backdrop {
  sceneOf(content: DiagramContent, pane: DiagramViewport, selectedStep: StepId | null, sheet: Surface): Scene
  /** Forces the next scene to be rebuilt. Call it when the size or theme changes. */
  forget(): void
}

/** Creates the static layer, which highlights the messages that the other run did not send. */
function createBackdrop(run: Run, past: TraceReader, beside: ComparedRun | null): Backdrop {
  let lastInputs: readonly unknown[] = []
  let scene: Scene = []
  return {
    sceneOf(content, pane, selectedStep, { names, size, textScale }) {
      const { selected, followed } = run.viewState.get()
      const cone = selectedStep && past.coneIn(pane, selectedStep)
      const inputs = [
        content,
        cone,
        pane.scroll,
        pane.allLanes,
        names.length,
        selected,
        selectedStep,
        followed,
      ]
      if (inputs.every((part, i) => part === lastInputs[i])) return scene
      lastInputs = inputs
      scene = staticLayerScene({
        plane: diagramLayout(pane, run.trace.nodes, size, textScale),
        content,
        names,
        textScale,
        selected,
        infectionIntervals: past.infectionIntervals(),
        selectedStep,
        cone,
        isHighlighted: (arrow) => beside?.lacks(arrow) === true,
      })
      return scene
    },
    forget() {
      lastInputs = []
    },
  }
}
