/** A scene as SVG: a document for export and golden tests, or elements for the page. */

import type { Size } from './geometry.ts'
import type { Palette } from './palette.ts'
import {
  type Arc,
  type Curves,
  type Dots,
  type Ink,
  POLYGON_LINE,
  type Scene,
  type Shape,
  type Strokes,
  type Triangles,
} from './shape.ts'

/** An attribute that is undefined is left out. */
type Attributes = Readonly<Record<string, string | number | undefined>>
type Inks = Readonly<Record<Ink, string>>

export interface SvgElement {
  readonly tag: string
  readonly attributes: Attributes
  readonly text?: string
}

/** Renders a scene as a standalone SVG document. `insets` is markup to draw below it. */
export function sceneSvg(
  scene: Scene,
  palette: Palette,
  { width, height }: Size,
  insets: readonly string[] = [],
): string {
  const shapes = scene.flatMap((shape) => svgElements(shape, palette).map(markup))
  const content = [...insets, ...shapes].join('\n')
  const frame = `xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${round(width)} ${round(height)}"`
  const background = `<rect width="100%" height="100%" fill="${palette.paper}"/>`
  return `<svg ${frame} font-family="${escapeXml(palette.font)}" text-anchor="middle">\n${background}\n${content}\n</svg>\n`
}

/** Formats an attribute value, rounding numbers to two decimals. */
export function attributeText(value: string | number): string {
  return typeof value === 'number' ? round(value) : value
}

function markup({ tag, attributes, text }: SvgElement): string {
  const attributeList = Object.entries(attributes)
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${attributeText(value)}"`))
    .join('')
  return text === undefined
    ? `<${tag}${attributeList}/>`
    : `<${tag}${attributeList}>${escapeXml(text)}</${tag}>`
}

/** The elements that draw a shape, inside an <svg> whose text-anchor is "middle". */
export function svgElements(shape: Shape, inks: Inks): readonly SvgElement[] {
  switch (shape.shape) {
    case 'rect': {
      const { x, y, width, height, radius, fill, opacity, ink, line, dash } = shape
      const inside = fill ? { fill: inks[fill], 'fill-opacity': opacity } : { fill: 'none' }
      const edge = ink && stroke(inks[ink], line, dash)
      return [{ tag: 'rect', attributes: { x, y, width, height, rx: radius, ...inside, ...edge } }]
    }
    case 'circle': {
      const { x, y, r, fill, tint = 1, ink, width, dash } = shape
      const disc = (look: Attributes): SvgElement => ({
        tag: 'circle',
        attributes: { cx: x, cy: y, r, ...look },
      })
      const look = { fill: fill ? inks[fill] : 'none', ...(ink && stroke(inks[ink], width, dash)) }
      if (tint >= 1) return [disc(look)]
      return [disc({ fill: inks.paper }), disc({ ...look, 'fill-opacity': tint })]
    }
    case 'arc':
      return [path(arcPath(shape), stroke(inks[shape.ink], shape.width, shape.dash))]
    case 'label': {
      const { x, y, size, weight, ink, anchor, text } = shape
      const font = { 'font-size': size, 'font-weight': weight }
      return [{ tag: 'text', attributes: { x, y, ...font, fill: inks[ink], 'text-anchor': anchor }, text }]
    }
    case 'polygon': {
      const { points, fill, opacity, ink } = shape
      const look = { fill: inks[fill], 'fill-opacity': opacity, ...(ink && stroke(inks[ink], POLYGON_LINE)) }
      return [{ tag: 'polygon', attributes: { points: points.map(round).join(' '), ...look } }]
    }
    case 'dots': {
      const look = { ...stroke(inks[shape.fill], 2 * shape.r), 'stroke-linecap': 'round' }
      return [path(dotsPath(shape), { ...look, opacity: shape.tint })]
    }
    case 'strokes':
    case 'curves': {
      const { ink, width, dash, opacity } = shape
      const d = shape.shape === 'curves' ? curvesPath(shape) : strokesPath(shape)
      return [path(d, { ...stroke(inks[ink], width, dash), opacity })]
    }
    case 'triangles': {
      const { ink, hollow, opacity } = shape
      const look = hollow ? { fill: inks.paper, ...stroke(inks[ink], 1) } : { fill: inks[ink] }
      return [path(trianglesPath(shape), { ...look, opacity })]
    }
    case 'cross': {
      const { x, y, size, ink, width, opacity } = shape
      const d = `M${round(x - size)},${round(y - size)}l${round(2 * size)},${round(2 * size)}m0,${round(-2 * size)}l${round(-2 * size)},${round(2 * size)}`
      return [path(d, { ...stroke(inks[ink], width), opacity })]
    }
  }
}

/** A path, unfilled unless `look` sets a fill. */
function path(d: string, look: Attributes): SvgElement {
  return { tag: 'path', attributes: { d, fill: 'none', ...look } }
}

function strokesPath({ points }: Strokes): string {
  let d = ''
  for (let i = 0; i < points.length; i += 4) d += `M${pair(points, i)}L${pair(points, i + 2)}`
  return d
}

function curvesPath({ points }: Curves): string {
  let d = ''
  for (let i = 0; i < points.length; i += 6)
    d += `M${pair(points, i)}Q${pair(points, i + 2)} ${pair(points, i + 4)}`
  return d
}

function trianglesPath({ points }: Triangles): string {
  let d = ''
  for (let i = 0; i < points.length; i += 6)
    d += `M${pair(points, i)}L${pair(points, i + 2)}L${pair(points, i + 4)}Z`
  return d
}

function pair(points: readonly number[], at: number): string {
  return `${round(points[at] as number)},${round(points[at + 1] as number)}`
}

/** Draws two half arcs, because an SVG arc cannot end at its starting point. */
function arcPath({ x, y, r, from, to }: Arc): string {
  const at = (turn: number): string => {
    const angle = (turn - 0.25) * 2 * Math.PI
    return `${round(x + r * Math.cos(angle))},${round(y + r * Math.sin(angle))}`
  }
  const half = (from + to) / 2
  const sweep = `A${round(r)},${round(r)},0,0,1,`
  return `M${at(from)}${sweep}${at(half)}${sweep}${at(to)}`
}

/** A stroke of no length with round caps is a disc. */
function dotsPath({ points }: Dots): string {
  let d = ''
  for (let i = 0; i < points.length; i += 2) d += `M${pair(points, i)}h0`
  return d
}

function stroke(colour: string, width: number, dash: readonly number[] = []): Attributes {
  const dashes = dash.length > 0 ? dash.map(round).join(' ') : undefined
  return { stroke: colour, 'stroke-width': width, 'stroke-dasharray': dashes }
}

function round(value: number): string {
  return String(Math.round(value * 100) / 100)
}

function escapeXml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(']]>', ']]&gt;')
    .replaceAll('"', '&quot;')
}
