/** Paints a scene on a canvas. */
import type { Palette } from './palette.ts'
import { type Ink, POLYGON_LINE, type Scene, type Shape } from './shape.ts'

/** Paints the scene without clearing first. Coordinates are CSS pixels; `scale` is the device pixel ratio. */
export function paintScene(
  context: CanvasRenderingContext2D,
  scene: Scene,
  palette: Palette,
  scale: number,
): void {
  context.setTransform(scale, 0, 0, scale, 0, 0)
  context.lineCap = 'butt'
  for (const shape of scene) (PAINTERS[shape.shape] as Painter<Shape>)(context, shape, palette)
}

export function clearCanvas(context: CanvasRenderingContext2D): void {
  context.setTransform(1, 0, 0, 1, 0, 0)
  context.clearRect(0, 0, context.canvas.width, context.canvas.height)
}

/** Below this radius a square looks like a disc, and is several times faster to paint. */
const MIN_ROUND_DOT = 2

type Painter<Kind extends Shape> = (context: CanvasRenderingContext2D, shape: Kind, palette: Palette) => void

const PAINTERS: { readonly [Kind in Shape as Kind['shape']]: Painter<Kind> } = {
  polygon(context, { points, fill, opacity = 1, ink }, palette) {
    context.beginPath()
    for (let i = 0; i < points.length; i += 2) context.lineTo(points[i] as number, points[i + 1] as number)
    context.closePath()
    context.globalAlpha = opacity
    context.fillStyle = palette[fill]
    context.fill()
    context.globalAlpha = 1
    if (!ink) return
    setStroke(context, palette[ink], POLYGON_LINE, [])
    context.stroke()
  },

  dots(context, { points, r, fill, tint }, palette) {
    const half = (r * Math.sqrt(Math.PI)) / 2
    context.fillStyle = tinted(palette, fill, tint)
    for (let i = 0; i < points.length; i += 2) {
      const x = points[i] as number
      const y = points[i + 1] as number
      if (r < MIN_ROUND_DOT) {
        context.fillRect(x - half, y - half, 2 * half, 2 * half)
        continue
      }
      context.beginPath()
      context.arc(x, y, r, 0, 2 * Math.PI)
      context.fill()
    }
  },

  rect(context, rect, palette) {
    const { x, y, width, height, fill, opacity, ink, radius } = rect
    if (radius) {
      context.beginPath()
      context.roundRect(x, y, width, height, radius)
    }
    if (fill) {
      context.globalAlpha = opacity
      context.fillStyle = palette[fill]
      if (radius) context.fill()
      else context.fillRect(x, y, width, height)
      context.globalAlpha = 1
    }
    if (ink) {
      setStroke(context, palette[ink], rect.line, rect.dash ?? [])
      if (radius) context.stroke()
      else context.strokeRect(x, y, width, height)
    }
  },

  circle(context, circle, palette) {
    context.beginPath()
    context.arc(circle.x, circle.y, circle.r, 0, 2 * Math.PI)
    if (circle.fill) {
      context.fillStyle = tinted(palette, circle.fill, circle.tint ?? 1)
      context.fill()
    }
    if (circle.ink) {
      setStroke(context, palette[circle.ink], circle.width, circle.dash)
      context.stroke()
    }
  },

  arc(context, arc, palette) {
    setStroke(context, palette[arc.ink], arc.width, arc.dash)
    context.beginPath()
    context.arc(arc.x, arc.y, arc.r, (arc.from - 0.25) * 2 * Math.PI, (arc.to - 0.25) * 2 * Math.PI)
    context.stroke()
  },

  label(context, label, palette) {
    context.font = `${label.weight} ${label.size}px ${palette.font}`
    context.fillStyle = palette[label.ink]
    context.textAlign = label.anchor ?? 'center'
    context.fillText(label.text, label.x, label.y)
  },

  cross(context, cross, palette) {
    const { x, y, size } = cross
    const points = [x - size, y - size, x + size, y + size, x + size, y - size, x - size, y + size]
    PAINTERS.strokes(context, { ...cross, shape: 'strokes', points, dash: [] }, palette)
  },

  strokes(context, { points, ink, width, opacity, dash }, palette) {
    setStroke(context, palette[ink], width, dash)
    context.globalAlpha = opacity
    context.beginPath()
    for (let i = 0; i < points.length; i += 4) {
      context.moveTo(points[i] as number, points[i + 1] as number)
      context.lineTo(points[i + 2] as number, points[i + 3] as number)
    }
    context.stroke()
    context.globalAlpha = 1
  },

  curves(context, { points, ink, width, opacity, dash }, palette) {
    setStroke(context, palette[ink], width, dash)
    context.globalAlpha = opacity
    for (let i = 0; i < points.length; i += 6) {
      const at = (offset: number): number => points[i + offset] as number
      context.beginPath()
      context.moveTo(at(0), at(1))
      context.quadraticCurveTo(at(2), at(3), at(4), at(5))
      context.stroke()
    }
    context.globalAlpha = 1
  },

  triangles(context, { points, ink, opacity, hollow }, palette) {
    context.globalAlpha = opacity
    context.beginPath()
    for (let i = 0; i < points.length; i += 6) {
      context.moveTo(points[i] as number, points[i + 1] as number)
      context.lineTo(points[i + 2] as number, points[i + 3] as number)
      context.lineTo(points[i + 4] as number, points[i + 5] as number)
      context.closePath()
    }
    context.fillStyle = hollow ? palette.paper : palette[ink]
    context.fill()
    if (hollow) {
      setStroke(context, palette[ink], 1, [])
      context.stroke()
    }
    context.globalAlpha = 1
  },
}

function setStroke(
  context: CanvasRenderingContext2D,
  colour: string,
  width: number,
  dash: readonly number[],
): void {
  context.strokeStyle = colour
  context.lineWidth = width
  context.setLineDash(dash)
}

/** Returns an opaque colour, so that nothing shows through a pale node. Few steps let the browser cache them. */
function tinted(palette: Palette, ink: Ink, tint: number): string {
  if (tint >= 1) return palette[ink]
  return `color-mix(in srgb, ${palette[ink]} ${5 * Math.round(20 * tint)}%, ${palette.paper})`
}
