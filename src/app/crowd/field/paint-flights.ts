import type { Palette } from '../../../draw/palette.ts'
import type { Ink } from '../../../draw/shape.ts'
import { pixelsOf } from '../pixels.ts'
import type { Plot } from './flights.ts'

/** What is kept from frame to frame. */
interface Sky {
  readonly palette: Palette
  readonly picture: ImageData
  readonly pixels: Uint32Array
  readonly inks: Readonly<Record<Parameters<Plot>[3], number>>
}

export type FlightPainter = (
  context: CanvasRenderingContext2D,
  palette: Palette,
  draw: (plot: Plot) => void,
) => void

/**
 * Paints hundreds of messages pixel by pixel: where no graphics card helps, that takes a twentieth of the time in which the
 * browser strokes as many lines.
 */
export function createFlightPainter(): FlightPainter {
  let last: Sky | null = null
  return (context, palette, draw) => {
    const { width, height } = context.canvas
    const isSame = last?.palette === palette && last.picture.width === width && last.picture.height === height
    const sky: Sky = last && isSame ? last : openSky(context, palette)
    last = sky
    const { picture, pixels, inks } = sky
    pixels.fill(0)
    draw((x, y, side, ink) => {
      const [left, top] = [Math.round(x - side / 2), Math.round(y - side / 2)]
      const [right, bottom] = [
        Math.min(width, left + Math.round(side)),
        Math.min(height, top + Math.round(side)),
      ]
      for (let row = Math.max(0, top); row < bottom; row++)
        pixels.fill(inks[ink], row * width + Math.max(0, left), row * width + right)
    })
    context.putImageData(picture, 0, 0)
  }
}

function openSky(context: CanvasRenderingContext2D, palette: Palette): Sky {
  const picture = context.createImageData(context.canvas.width, context.canvas.height)
  const inks = {
    paper: pixelOf('paper', palette),
    ink: pixelOf('ink', palette),
    alarm: pixelOf('alarm', palette),
  }
  return { palette, picture, pixels: new Uint32Array(picture.data.buffer), inks }
}

/** An ink as the four bytes of a pixel. */
function pixelOf(ink: Ink, palette: Palette): number {
  const [pixel = 0] = pixelsOf(1, (context) => {
    context.fillStyle = palette[ink]
    context.fillRect(0, 0, 1, 1)
  })
  return pixel
}
