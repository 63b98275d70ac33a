/** Selects, plots and paints the in-flight messages over a large cluster's grid. */

import type { RoundSample } from '../../../../session/crowd/crowd.ts'
import type { Palette } from '../../../../ui/draw/palette.ts'
import type { Ink } from '../../../../ui/draw/shape.ts'
import { stampIndexIn } from '../counts.ts'
import { pixelsOf } from '../pixels.ts'
import { type GridLayout, squareCentre } from './grid.ts'

export interface DrawnFlights {
  /** Triples of sender, receiver, and 1 if the message is lost. */
  readonly news: readonly number[]
  readonly own: readonly number[]
}

/** The view state that decides which messages are shown. */
export interface MessageFilter {
  readonly close: number | null
  /** The followed stamp; null if the protocol has none to follow. */
  readonly stamp: number | null
}

/**
 * Selects a round's messages to animate. A message carries the update if its sender had it in `before` and
 * its receiver did not, even if another message arrived first.
 */
export function flightsToDraw(
  now: RoundSample,
  before: RoundSample,
  { close, stamp }: MessageFilter,
): DrawnFlights {
  const { calls, lost, member } = now
  const [news, own]: [number[], number[]] = [[], []]
  const firstNewStamp = stamp === null ? Number.POSITIVE_INFINITY : stampIndexIn(before, stamp)
  for (let i = 0; i < lost.length; i++) {
    const [from, to] = [calls[2 * i] as number, calls[2 * i + 1] as number]
    const one = [from, to, lost[i] as number]
    if ([from, to].includes(close ?? member)) own.push(...one)
    else if ((before.has[from] as number) >= firstNewStamp && (before.has[to] as number) < firstNewStamp)
      news.push(...one)
  }
  return { news: thinOut(news), own }
}

/** More messages than this cannot be told apart and make a frame too slow. */
const MAX_FLIGHTS = 400

/** Thins the messages evenly to at most `MAX_FLIGHTS`. */
function thinOut(flights: readonly number[]): readonly number[] {
  const every = Math.ceil(flights.length / 3 / MAX_FLIGHTS)
  return every <= 1 ? flights : flights.filter((_, i) => Math.floor(i / 3) % every === 0)
}

/** The tail's length in message widths. Hundreds of longer tails would hide the grid. */
const TAIL = 4
/** The fraction of the way at which a lost message stops. */
const LOST_AT = 0.5
const WIDTH = 2
/** Size factor for the inspected node's messages. */
const OWN = 1.6

/** Fills a square of `side` pixels around a point. */
type PlotSquare = (x: number, y: number, side: number, ink: 'paper' | 'ink' | 'alarm') => void

/** Plots the messages at a progress from 0 to 1. */
export function plotFlights(
  { news, own }: DrawnFlights,
  progress: number,
  layout: GridLayout,
  scale: number,
  plot: PlotSquare,
): void {
  // Draw the light outlines first, so that none covers another message.
  for (const edge of [scale, 0]) {
    plotSwarm(news, progress, layout, { width: WIDTH * scale, edge }, plot)
    plotSwarm(own, progress, layout, { width: WIDTH * OWN * scale, edge }, plot)
  }
}

interface Pen {
  readonly width: number
  /** The outline's width; 0 draws the message itself. */
  readonly edge: number
}

function plotSwarm(
  flights: readonly number[],
  progress: number,
  layout: GridLayout,
  { width, edge }: Pen,
  plot: PlotSquare,
): void {
  const side = width + 2 * edge
  const ink = edge > 0 ? 'paper' : 'ink'
  for (let i = 0; i < flights.length; i += 3) {
    const from = squareCentre(flights[i] as number, layout)
    const to = squareCentre(flights[i + 1] as number, layout)
    const isStopped = flights[i + 2] === 1 && progress > LOST_AT
    const [dx, dy] = [to.x - from.x, to.y - from.y]
    const head = isStopped ? LOST_AT : progress
    const [x, y] = [from.x + dx * head, from.y + dy * head]
    if (isStopped) {
      for (let arm = -2 * width; arm <= 2 * width; arm++) {
        plot(x + arm, y + arm, side, edge > 0 ? 'paper' : 'alarm')
        plot(x + arm, y - arm, side, edge > 0 ? 'paper' : 'alarm')
      }
      continue
    }
    const distance = Math.max(Math.abs(dx), Math.abs(dy))
    for (let step = 1; step <= TAIL && step * width <= head * distance; step++) {
      const behind = (step * width) / distance
      plot(x - dx * behind, y - dy * behind, side, ink)
    }
    // A larger head shows the direction.
    plot(x, y, 2 * width + 2 * edge, ink)
  }
}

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
