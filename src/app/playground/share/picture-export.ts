/** Renders what the stage shows as a standalone picture, or as a frame of a video. */
import type { Messages } from '../../../locales/index.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import type { Run } from '../../../session/session.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import { paintScene } from '../../../ui/draw/canvas.ts'
import { paintOnPaper } from '../../../ui/draw/picture-source.ts'
import { sceneSvg } from '../../../ui/draw/svg.ts'
import { withTypeface } from '../../../ui/draw/typeface.ts'
import { type StagePictures, shownPictures } from '../../../views/canvas/stage-pictures.tsx'
import { FOOTER_HEIGHT, layOutPicture, type Panel, type PictureLayout } from './picture-layout.ts'

/** Returns null if the stage has no picture, or has not drawn all of it yet. */
export function layOutStage(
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
  return first ? layOutPicture([first, ...others], t, first.run.viewState.get().caption) : null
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
 * Paints a frame of an animation, whose canvas has room for `FOOTER_HEIGHT` below the scene. A higher footer
 * shrinks, so that the scene stays in place from frame to frame.
 */
export function paintFrame(canvas: HTMLCanvasElement, t: Messages, panel: Panel): void {
  const layouts = [1, 0.85, 0.7].map((textScale) =>
    layOutPicture([{ ...panel, palette: { ...panel.palette, textScale } }], t),
  )
  const fitting = layouts.find(({ size }) => size.height <= panel.size.height + FOOTER_HEIGHT)
  paintPicture(canvas, fitting ?? (layouts.at(-1) as PictureLayout))
}
