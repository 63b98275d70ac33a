import type { Palette } from '../../../draw/palette.ts'
import type { Ink } from '../../../draw/shape.ts'
import { pixelsOf } from '../pixels.ts'
import type { PlotSquare } from './flights.ts'

/** The buffer reused between frames. */
interface PixelBuffer {
  readonly palette: Palette
  readonly picture: ImageData
  readonly pixels: Uint32Array
  readonly inks: Readonly<Record<Parameters<PlotSquare>[3], number>>
}

export type FlightPainter = (
  context: CanvasRenderingContext2D,
  palette: Palette,
  draw: (plot: PlotSquare) => void,
) => void

/**
 * Creates a painter that writes messages pixel by pixel. Without a GPU, that takes a twentieth of the time of
 * stroking as many lines.
 */
export function createFlightPainter(): FlightPainter {
  let last: PixelBuffer | null = null
  return (context, palette, draw) => {
    const { width, height } = context.canvas
    const isSame = last?.palette === palette && last.picture.width === width && last.picture.height === height
    const buffer: PixelBuffer = last && isSame ? last : createPixelBuffer(context, palette)
    last = buffer
    const { picture, pixels, inks } = buffer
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

function createPixelBuffer(context: CanvasRenderingContext2D, palette: Palette): PixelBuffer {
  const picture = context.createImageData(context.canvas.width, context.canvas.height)
  const inks = {
    paper: pixelOf('paper', palette),
    ink: pixelOf('ink', palette),
    alarm: pixelOf('alarm', palette),
  }
  return { palette, picture, pixels: new Uint32Array(picture.data.buffer), inks }
}

/** Returns a colour as a 32-bit pixel. */
function pixelOf(ink: Ink, palette: Palette): number {
  const [pixel = 0] = pixelsOf(1, (context) => {
    context.fillStyle = palette[ink]
    context.fillRect(0, 0, 1, 1)
  })
  return pixel
}
