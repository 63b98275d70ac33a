/**
 * The space-time picture while it is on the page. Lanes and arrows are painted on a canvas that nobody sees, and only
 * when they change; each frame copies it and paints the veil, the marks and the cursor over it.
 */

import { clearCanvas, paintScene } from '../../draw/canvas.ts'
import { createGround } from '../../draw/ground.ts'
import { readPalette } from '../../draw/palette.ts'
import type { Painted } from '../../draw/picture-source.ts'
import type { Scene } from '../../draw/shape.ts'
import type { Size } from '../../draw/size.ts'
import type { StagedPicture } from '../../draw/use-stage.ts'
import type { Run } from '../../run/run.ts'
import type { Cone } from '../../trace/questions/causality.ts'
import { stepOf } from '../../trace/questions/lane-walk.ts'
import type { PlacedStep, StepName } from '../../trace/questions/lanes.ts'
import type { Beside } from '../beside.ts'
import { horizonOf } from '../news/seen-news.ts'
import { createBackdrop } from './backdrop.ts'
import type { Content } from './content.ts'
import { followingPane, inTicksOf } from './pane.ts'
import { createPast } from './past.ts'
import { type Pane, type Plane, planeOf } from './plane.ts'
import { topScene } from './scene.ts'

/** What a person has chosen in this view. */
export interface Choices {
  /** Null while the picture goes with the cursor. */
  readonly pane: Pane | null
  readonly chosen: StepName | null
  readonly allLanes: boolean
}

export interface SpaceTimePicture extends StagedPicture {
  /** Paints the drawn moment, unless it looks the same as the last one. */
  paint(choices: Choices, names: readonly string[], roundName: (round: number) => string): void
  /** What part of the run is in the picture, and where. */
  pane(choices: Choices): Pane
  plane(choices: Choices): Plane
  /** The step that was painted nearest to a point; null when none is near. */
  stepAt(x: number, y: number, choices: Choices): PlacedStep | null
  cone(choices: Choices): Cone | null
  painted(): Painted
}

/** A finger is not more exact than this. */
const REACH_PX = 18

/** A picture of a run on a canvas, which goes along the time with the first of two that are compared. */
export function createSpaceTimePicture(
  run: Run,
  canvas: HTMLCanvasElement,
  lead: Run,
  beside: Beside | null,
): SpaceTimePicture {
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const ground = createGround()
  const past = createPast(run, beside)
  const backdrop = createBackdrop(run, past, beside)
  let palette = readPalette(canvas)
  let size: Size = { width: 1, height: 1 }
  let scale = 1
  let painted = ''
  let below: Scene = []
  let above: Scene = []

  const forget = (): void => {
    backdrop.forget()
    painted = ''
    ground.forget()
  }
  const paneNow = ({ pane, allLanes }: Choices): Pane => {
    const following = (): Pane =>
      followingPane(lead.shownTick, horizonOf(lead), lead.trace.ticksPerRound, size.width)
    return { ...(pane ?? inTicksOf(following(), lead, run)), allLanes }
  }
  const planeNow = (choices: Choices): Plane =>
    planeOf(paneNow(choices), run.trace.nodes, size, palette.textScale)
  /** A step that was chosen may have gone with its run, or with its round. */
  const chosenNow = ({ chosen }: Choices): StepName | null =>
    chosen && stepOf(run.trace, chosen) ? chosen : null
  const coneNow = (choices: Choices): Cone | null => {
    const chosen = chosenNow(choices)
    return chosen && past.coneIn(paneNow(choices), chosen)
  }

  return {
    pane: paneNow,
    plane: planeNow,
    cone: coneNow,
    resize(next, nextScale) {
      size = next
      scale = nextScale
      canvas.width = Math.round(next.width * scale)
      canvas.height = Math.round(next.height * scale)
      ground.resize(canvas.width, canvas.height)
      forget()
    },
    repaintTheme() {
      palette = readPalette(canvas)
      forget()
    },
    painted: () => ({ scene: [...below, ...above], palette, size }),
    paint(choices, names, roundName) {
      const pane = paneNow(choices)
      const { content, marks } = past.contentIn(pane)
      const chosen = chosenNow(choices)
      const next = backdrop.sceneOf(content, pane, chosen, {
        names,
        size,
        textScale: palette.textScale,
      })
      if (next !== below) painted = ''
      below = next
      const horizonTick = horizonOf(run)
      const now = `${run.shownTick} ${horizonTick} ${names[0]} ${roundName(1)}`
      if (now === painted) return
      painted = now
      above = topScene({
        plane: planeNow(choices),
        marks,
        names,
        textScale: palette.textScale,
        selected: run.looks.get().selected,
        chosen,
        roundName,
        horizonTick,
        ticksPerRound: run.trace.ticksPerRound,
        cursorTick: run.shownTick,
      })
      clearCanvas(context)
      context.drawImage(ground.paint(below, palette, scale), 0, 0)
      paintScene(context, above, palette, scale)
    },
    stepAt: (x, y, choices) =>
      nearestStep(past.contentIn(paneNow(choices)).content, planeNow(choices), { x, y }, horizonOf(run)),
  }
}

/** Of the steps that have been seen, the nearest to a point within a finger's reach. */
function nearestStep(
  { steps }: Content,
  plane: Plane,
  { x, y }: { readonly x: number; readonly y: number },
  horizonTick: number,
): PlacedStep | null {
  let best: PlacedStep | null = null
  let least = REACH_PX * REACH_PX
  for (const placed of steps) {
    const [dx, dy] = [plane.xOf(placed.step.tick) - x, plane.yOf(placed.step.node) - y]
    const far = dx * dx + dy * dy
    if (far > least || placed.step.tick >= horizonTick) continue
    least = far
    best = placed
  }
  return best
}
