import { type MouseEvent, useEffect, useMemo, useRef, useState } from 'react'
import { clearCanvas } from '../../../draw/canvas.ts'
import { type Palette, readPalette } from '../../../draw/palette.ts'
import type { Size } from '../../../draw/size.ts'
import { type StagedPicture, useStage } from '../../../draw/use-stage.ts'
import { type Column, crowd } from '../../../run/crowd/crowd.ts'
import { STILL } from '../../../ui/use-media.ts'
import { nodeAt, placesOf } from './field.ts'
import { flightsOf, plotFlights, type Watching } from './flights.ts'
import { fly } from './fly.ts'
import type { Parts } from './groups.ts'
import { createFieldPainter } from './paint-field.ts'
import { createFlightPainter } from './paint-flights.ts'
import { paintStill } from './paint-still.ts'

interface Props extends Watching {
  readonly column: Column
  /** The round before, from which its messages fly; null when it was not come to by a step. */
  readonly before: Column | null
  /** How long a message flies. */
  readonly flightMs: number
  /** The parts of the network; null while that is whole. */
  readonly parts: Parts | null
  /** Who noticed first that the member ended. */
  readonly first: readonly number[]
  /** What the picture says, for those who do not see it. */
  readonly label: string
  readonly isFrozen: boolean
  /** Is told the round whose messages have come in, when it is painted; null as those of another take off. */
  land(round: number | null): void
}

/**
 * The field on a canvas, and its messages on another above it; whoever is clicked is seen up close. The form beside it does
 * the same for a keyboard.
 */
export function CrowdField(props: Props) {
  const { column, before, flightMs, close, stamp, parts, first, label, isFrozen, land } = props
  const stage = useRef<HTMLDivElement>(null)
  const ground = useRef<HTMLCanvasElement>(null)
  const sky = useRef<HTMLCanvasElement>(null)
  const [{ size, scale, theme }, setStaged] = useState({ size: NO_SIZE, scale: 1, theme: 0 })
  const staged = useRef<StagedPicture>({
    resize: ({ width, height }, density) => {
      const size = { width: Math.round(width * density), height: Math.round(height * density) }
      setStaged((old) => ({ ...old, size, scale: density }))
    },
    repaintTheme: () => setStaged((old) => ({ ...old, theme: old.theme + 1 })),
  })
  useStage(stage, staged)
  const nodes = column.up.length
  const places = useMemo(() => placesOf(nodes, size), [nodes, size])
  const [paintField] = useState(createFieldPainter)
  const [paintFlights] = useState(createFlightPainter)
  /** Read once a theme: whoever asks for a colour has the browser work out the style of the whole page. */
  const colours = useRef<{ readonly theme: number; readonly palette: Palette } | null>(null)
  /** What was painted last, and whose messages have flown. */
  const seen = useRef<{ painted: Column | null; flown: Column | null }>({ painted: null, flown: null })
  useEffect(() => {
    const [below, above] = [ground, sky].map((canvas) => contextOf(canvas.current, size))
    if (!below || !above) return
    if (colours.current?.theme !== theme) colours.current = { theme, palette: readPalette(below.canvas) }
    const { palette } = colours.current
    const paint = (shown: Column): void => {
      paintStill(below, {
        column: shown,
        isFrozen,
        paintField,
        close,
        stamp,
        parts,
        first,
        places,
        palette,
        scale,
      })
      seen.current.painted = shown
      land(before !== null && shown === column ? shown.round : null)
    }
    const isNew = seen.current.flown !== column
    seen.current.flown = column
    if (before === null || !isNew || isStill()) return paint(column)
    if (seen.current.painted !== before) paint(before)
    const flights = flightsOf(column, before, { close, stamp })
    const end = fly({
      durationMs: flightMs,
      paint: (done) =>
        paintFlights(above, palette, (plot) => plotFlights(flights, done, places, scale, plot)),
      land() {
        clearCanvas(above)
        paint(column)
      },
    })
    return () => {
      end()
      clearCanvas(above)
    }
  }, [
    column,
    before,
    flightMs,
    isFrozen,
    land,
    close,
    stamp,
    parts,
    first,
    places,
    paintField,
    paintFlights,
    size,
    scale,
    theme,
  ])
  const look = ({ nativeEvent }: MouseEvent): void => {
    const node = nodeAt(places, nodes, nativeEvent.offsetX * scale, nativeEvent.offsetY * scale)
    crowd.approach(node === close ? null : node)
  }
  return (
    <div className="crowd-field" ref={stage}>
      <canvas ref={ground} role="img" aria-label={label} onClick={look} />
      <canvas ref={sky} className="crowd-sky" />
    </div>
  )
}

const NO_SIZE: Size = { width: 1, height: 1 }

/** Whoever sets a canvas' size makes it anew, even if that is the same. */
function contextOf(
  canvas: HTMLCanvasElement | null,
  { width, height }: Size,
): CanvasRenderingContext2D | null {
  if (canvas && canvas.width !== width) canvas.width = width
  if (canvas && canvas.height !== height) canvas.height = height
  return canvas?.getContext('2d') ?? null
}

/** Whether a person wants nothing to move. */
function isStill(): boolean {
  return matchMedia(STILL).matches
}
