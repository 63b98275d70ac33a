/** The canvas component that draws a large cluster's grid and animates its messages. */
import { type MouseEvent, useEffect, useMemo, useRef, useState } from 'react'
import { crowd, type RoundSample } from '../../../../session/crowd/crowd.ts'
import { clearCanvas } from '../../../../ui/draw/canvas.ts'
import type { Size } from '../../../../ui/draw/geometry.ts'
import { type Palette, readPalette } from '../../../../ui/draw/palette.ts'
import { type CanvasRenderer, useCanvasHost } from '../../../../ui/draw/use-canvas-host.ts'
import { REDUCED_MOTION } from '../../../../ui/use-media.ts'
import { gridLayoutOf, gridNodeAt } from './grid.ts'
import { createFlightPainter, flightsToDraw, type MessageFilter, plotFlights } from './messages.ts'
import { createSquarePainter, paintGrid } from './paint-grid.ts'
import type { PartitionGroups } from './partitions.ts'

interface Props extends MessageFilter {
  readonly sample: RoundSample
  /**
   * The previous round, from which the messages are animated; null if this round was not reached by a step.
   */
  readonly before: RoundSample | null
  /** The duration of a message's animation. */
  readonly flightMs: number
  /** The network's partitions; null if there are none. */
  readonly parts: PartitionGroups | null
  /** The first nodes to detect the member's failure. */
  readonly first: readonly number[]
  /** The text alternative. */
  readonly label: string
  readonly isFrozen: boolean
  /**
   * Called with the round once its messages have arrived and it is painted, and with null when an animation
   * starts.
   */
  land(round: number | null): void
}

/**
 * Draws the grid on one canvas and its messages on another. A click opens a node's close-up; the input next
 * to it does the same by keyboard.
 */
export function CrowdGrid(props: Props) {
  const { sample, before, flightMs, close, stamp, parts, first, label, isFrozen, land } = props
  const stage = useRef<HTMLDivElement>(null)
  const gridCanvas = useRef<HTMLCanvasElement>(null)
  const messageCanvas = useRef<HTMLCanvasElement>(null)
  const [{ size, scale, theme }, setStaged] = useState({ size: NO_SIZE, scale: 1, theme: 0 })
  const staged = useRef<CanvasRenderer>({
    resize: ({ width, height }, density) => {
      const size = { width: Math.round(width * density), height: Math.round(height * density) }
      setStaged((old) => ({ ...old, size, scale: density }))
    },
    repaintTheme: () => setStaged((old) => ({ ...old, theme: old.theme + 1 })),
  })
  useCanvasHost(stage, staged)
  const nodes = sample.up.length
  const layout = useMemo(() => gridLayoutOf(nodes, size), [nodes, size])
  const [paintField] = useState(createSquarePainter)
  const [paintFlights] = useState(createFlightPainter)
  /** Read once per theme, because reading a colour forces a style recalculation of the whole page. */
  const colours = useRef<{ readonly theme: number; readonly palette: Palette } | null>(null)
  /** The last sample painted, and the last one whose messages were animated. */
  const seen = useRef<{ painted: RoundSample | null; flown: RoundSample | null }>({
    painted: null,
    flown: null,
  })
  useEffect(() => {
    const [below, above] = [gridCanvas, messageCanvas].map((canvas) => contextOf(canvas.current, size))
    if (!below || !above) return
    if (colours.current?.theme !== theme) colours.current = { theme, palette: readPalette(below.canvas) }
    const { palette } = colours.current
    const paint = (shown: RoundSample): void => {
      paintGrid(below, {
        sample: shown,
        isFrozen,
        paintField,
        close,
        stamp,
        parts,
        first,
        places: layout,
        palette,
        scale,
      })
      seen.current.painted = shown
      land(before !== null && shown === sample ? shown.round : null)
    }
    const isNew = seen.current.flown !== sample
    seen.current.flown = sample
    if (before === null || !isNew || prefersReducedMotion()) return paint(sample)
    if (seen.current.painted !== before) paint(before)
    const flights = flightsToDraw(sample, before, { close, stamp })
    const cancel = animateFlight({
      durationMs: flightMs,
      paint: (done) =>
        paintFlights(above, palette, (plot) => plotFlights(flights, done, layout, scale, plot)),
      land() {
        clearCanvas(above)
        paint(sample)
      },
    })
    return () => {
      cancel()
      clearCanvas(above)
    }
  }, [
    sample,
    before,
    flightMs,
    isFrozen,
    land,
    close,
    stamp,
    parts,
    first,
    layout,
    paintField,
    paintFlights,
    size,
    scale,
    theme,
  ])
  const onClick = ({ nativeEvent }: MouseEvent): void => {
    const node = gridNodeAt(layout, nodes, nativeEvent.offsetX * scale, nativeEvent.offsetY * scale)
    crowd.selectNode(node === close ? null : node)
  }
  return (
    <div className="crowd-field" ref={stage}>
      <canvas ref={gridCanvas} role="img" aria-label={label} onClick={onClick} />
      <canvas ref={messageCanvas} className="crowd-sky" />
    </div>
  )
}

const NO_SIZE: Size = { width: 1, height: 1 }

/** Setting a canvas's size resets it, even to the same value. */
function contextOf(
  canvas: HTMLCanvasElement | null,
  { width, height }: Size,
): CanvasRenderingContext2D | null {
  if (canvas && canvas.width !== width) canvas.width = width
  if (canvas && canvas.height !== height) canvas.height = height
  return canvas?.getContext('2d') ?? null
}

/** Whether the user prefers reduced motion. */
function prefersReducedMotion(): boolean {
  return matchMedia(REDUCED_MOTION).matches
}

interface FlightAnimation {
  readonly durationMs: number
  /** Paints one frame at a progress from 0 to 1. */
  paint(done: number): void
  land(): void
}

/** Runs an animation and calls `land` at its end. Returns a function that cancels it. */
function animateFlight({ durationMs, paint, land }: FlightAnimation): () => void {
  let beganMs: number | null = null
  const next = (nowMs: number): void => {
    beganMs ??= nowMs
    const done = (nowMs - beganMs) / durationMs
    if (done < 1) {
      paint(done)
      frame = requestAnimationFrame(next)
    } else land()
  }
  let frame = requestAnimationFrame(next)
  return () => cancelAnimationFrame(frame)
}
