/** Renders what the stage shows as a standalone picture, or as a frame of a video. */
import type { Messages } from '../../../locales/index.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { comparisonManagerOf } from '../../../model/race/comparison-manager.ts'
import { areInSync } from '../../../model/race/divergence.ts'
import type { Run } from '../../../session/session.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import { perObject } from '../../../sim/core/per-object.ts'
import { paintScene } from '../../../ui/draw/canvas.ts'
import { paintOnPaper } from '../../../ui/draw/picture-source.ts'
import { sceneSvg } from '../../../ui/draw/svg.ts'
import { withTypeface } from '../../../ui/draw/typeface.ts'
import { type StagePictures, shownPictures } from '../../../views/canvas/stage-pictures.tsx'
import { layOutPicture, type Panel, type PictureLayout } from './picture-layout.ts'
import { type PictureText, type RaceText, readPictureText, readRaceText } from './picture-text.ts'

/** The last result that was read while both runs showed the same time. It is keyed by the comparison run. */
const lastRaceOf = perObject((_: Run): { text?: RaceText | null } => ({}))

/** Returns null if the stage has no picture, or has not drawn all of it yet. */
export function layOutStage(
  run: Run,
  pictures: StagePictures,
  state: 'painted' | 'settled',
  t: Messages,
): PictureLayout | null {
  const panels: Panel[] = []
  for (const picture of shownPictures(pictures)) {
    const painted = picture[state]()
    // The footer names the round.
    if (!painted || !capabilitiesOf(picture.run).hasRounds) return null
    panels.push({ ...picture, ...painted, run: picture.run as Run })
  }
  const [first, ...others] = panels
  const race = shownRace(run, state, t)
  if (!first || race === undefined) return null
  return layOutPicture([first, ...others], readPictureText(run, race, t), t)
}

/**
 * Returns null without a race, and undefined while the comparison run is catching up. A video goes on meanwhile, and
 * keeps the last result as the page does.
 */
function shownRace(run: Run, state: 'painted' | 'settled', t: Messages): RaceText | null | undefined {
  const manager = comparisonManagerOf(run)
  const { comparison, otherRun } = manager.store.get()
  if (!comparison || !otherRun) return null
  const last = lastRaceOf(otherRun)
  if (areInSync(run, otherRun) && !manager.isUpdating)
    last.text = readRaceText([run, otherRun], comparison, t)
  else if (state === 'settled') return undefined
  return last.text
}

export function pictureSvg({ panels, text, palette, size }: PictureLayout): string {
  const insets = panels.map(
    ({ x, y, size, scene }) =>
      `<svg x="${x}" y="${y}" width="${size.width}" height="${size.height}">${sceneSvg(scene, palette, size)}</svg>`,
  )
  return withTypeface(showControls(sceneSvg(text, palette, size, insets), '\n'))
}

/** Paints the picture on a new canvas, with `scale` pixels for each CSS pixel. */
export function pictureCanvas(layout: PictureLayout, scale: number): HTMLCanvasElement {
  const canvas = document.createElement('canvas')
  canvas.width = Math.ceil(layout.size.width * scale)
  canvas.height = Math.ceil(layout.size.height * scale)
  paintPicture(canvas, layout)
  return canvas
}

/** A canvas of its own clips a zoomed panel. A video reuses it for every frame. */
let panelCanvas: HTMLCanvasElement | undefined

/** Paints the picture as large as it fits on the canvas. */
export function paintPicture(
  canvas: HTMLCanvasElement,
  { panels, text, palette, size }: PictureLayout,
): void {
  const scale = Math.min(canvas.width / size.width, canvas.height / size.height)
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  context.resetTransform()
  context.fillStyle = palette.paper
  context.fillRect(0, 0, canvas.width, canvas.height)
  panelCanvas ??= document.createElement('canvas')
  for (const panel of panels) {
    paintOnPaper(panelCanvas, panel, scale, panel.element)
    context.drawImage(panelCanvas, Math.round(panel.x * scale), Math.round(panel.y * scale))
  }
  paintScene(context, text, palette, scale)
}

/**
 * Paints a frame of an animation, whose canvas has room for a picture of this `height`. A higher footer shrinks, so
 * that the scenes stay in place from frame to frame.
 */
export function paintFrame(
  canvas: HTMLCanvasElement,
  panels: readonly [Panel, ...Panel[]],
  text: PictureText,
  height: number,
  t: Messages,
): void {
  const layouts = [1, 0.85, 0.7].map((footerScale) => layOutPicture(panels, text, t, footerScale))
  const fitting = layouts.find(({ size }) => size.height <= height)
  paintPicture(canvas, fitting ?? (layouts.at(-1) as PictureLayout))
}
