/**
 * Where the nodes stand. Nodes that are up share the middle, what is cut apart drifts apart, the dead drift to the rim,
 * and a node that was dragged stays where it was put.
 */
import type { Size } from '../../draw/size.ts'
import { sizesOf } from '../../trace/questions/sides.ts'
import { type Centre, centresFor, MIDDLE } from './centres.ts'
import { forcesIn } from './forces.ts'
import { type NodePlace, startingPlaces, stretchPlaces } from './places.ts'
import { createSimulation } from './simulation.ts'

export interface Layout {
  readonly places: readonly NodePlace[]
  /** The radius of a node's body. */
  readonly radius: number
  /** Says how large the picture is, and how much larger than usual its text. */
  resize(size: Size, textScale?: number): void
  /** Says which nodes are up, and who is cut off from whom: the sides of those that are up. */
  setTruth(up: Uint8Array, sides: Int32Array): void
  /** Puts a node somewhere and keeps it there. */
  pin(node: number, x: number, y: number): void
  /** Lets it go again. */
  release(node: number): void
  /** Moves everything one step nearer to rest; false when it is at rest already. */
  tick(): boolean
  /** Goes on until all is at rest. */
  settle(): void
}

/** Of the picture's shorter edge, the radius of the largest body. */
const LARGEST = 0.045
/** Under a dead node stands since when it is dead. */
const CAPTION_PX = 24

/** A layout of `count` nodes in a picture of a size. */
export function createLayout(count: number, first: Size): Layout {
  const places = startingPlaces(count, first)
  let size = first
  let radius = radiusFor(count, first)
  let captionPx = CAPTION_PX
  let centres: readonly Centre[] = [MIDDLE]
  const simulation = createSimulation(places)

  const arrange = (): void => simulation.apply(forcesIn(places, { size, radius, captionPx, centres }))
  const keepInside = (): void => {
    const margin = radius * 1.9
    for (const place of places) {
      place.x = clamp(place.x, margin, size.width - margin)
      place.y = clamp(place.y, margin, size.height - margin - captionPx)
    }
  }
  const tick = (): boolean => {
    if (!simulation.tick()) return false
    keepInside()
    return true
  }
  arrange()

  return {
    places,
    get radius() {
      return radius
    },
    resize(next, textScale = 1) {
      const nextRadius = radiusFor(count, next, textScale)
      if (next.width === size.width && next.height === size.height && nextRadius === radius) return
      stretchPlaces(places, size, next)
      size = next
      radius = nextRadius
      captionPx = CAPTION_PX * textScale
      arrange()
      simulation.warm(0.5)
    },
    setTruth(up, sides) {
      let changed = false
      places.forEach((place, node) => {
        const dead = up[node] !== 1
        const side = sides[node] as number
        if (place.dead !== dead || place.side !== side) changed = true
        place.dead = dead
        place.side = side
      })
      if (!changed) return
      centres = centresFor(sizesOf(sides), size)
      arrange()
      simulation.warm(0.35)
    },
    pin(node, x, y) {
      const place = places[node] as NodePlace
      place.fx = clamp(x, radius * 1.9, size.width - radius * 1.9)
      place.fy = clamp(y, radius * 1.9, size.height - radius * 1.9)
      simulation.warm(0.15)
    },
    release(node) {
      const place = places[node] as NodePlace
      place.fx = null
      place.fy = null
      simulation.warm(0.3)
    },
    tick,
    settle() {
      while (tick()) {
        // Each step is made by the test itself.
      }
    },
  }
}

/** The largest body that leaves the nodes room to breathe. Where the text is larger, so that more can read it, they are. */
export function radiusFor(count: number, { width, height }: Size, textScale = 1): number {
  const largest = clamp(Math.min(width, height) * LARGEST, 26, 40)
  return clamp(Math.sqrt((width * height) / Math.max(count, 1)) * 0.16, 5, largest * textScale)
}

function clamp(x: number, least: number, most: number): number {
  return Math.min(Math.max(x, least), Math.max(least, most))
}
