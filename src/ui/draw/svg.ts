/** A scene as SVG: a document for export and golden tests, or elements for the page. */

import { REQUEST_RADIUS_RATIO, SMALL_SIZE } from './envelope.ts'
import type { Size } from './geometry.ts'
import type { Palette } from './palette.ts'
import type { Arc, Envelope, Ink, Scene, Shape, Strokes, Triangles } from './shape.ts'

/** An attribute that is undefined is left out. */
type Attributes = Readonly<Record<string, string | number | undefined>>
type Inks = Readonly<Record<Ink, string>>

export interface SvgElement {
  readonly tag: string
  readonly attributes: Attributes
  readonly text?: string
}

/** Renders a scene as a standalone SVG document. */
export function sceneSvg(scene: Scene, palette: Palette, { width, height }: Size): string {
  const shapes = scene.flatMap((shape) => svgElements(shape, palette).map(markup)).join('\n')
  const frame = `xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${round(width)} ${round(height)}"`
  const background = `<rect width="100%" height="100%" fill="${palette.paper}"/>`
  return `<svg ${frame} font-family="${escapeXml(palette.font)}" text-anchor="middle">\n${background}\n${shapes}\n</svg>\n`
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
    case 'line': {
      const { x1, y1, x2, y2, ink, width, dash, opacity } = shape
      return [{ tag: 'line', attributes: { x1, y1, x2, y2, ...stroke(inks[ink], width, dash), opacity } }]
    }
    case 'rect': {
      const { x, y, width, height, radius, fill, opacity, ink, line, dash } = shape
      const inside = fill ? { fill: inks[fill], 'fill-opacity': opacity } : { fill: 'none' }
      const edge = ink && stroke(inks[ink], line, dash)
      return [{ tag: 'rect', attributes: { x, y, width, height, rx: radius, ...inside, ...edge } }]
    }
    case 'circle': {
      const { x, y, r, fill, ink, width, dash } = shape
      const edge = ink && stroke(inks[ink], width, dash)
      return [{ tag: 'circle', attributes: { cx: x, cy: y, r, fill: fill ? inks[fill] : 'none', ...edge } }]
    }
    case 'arc':
      return [path(arcPath(shape), stroke(inks[shape.ink], shape.width, shape.dash))]
    case 'label': {
      const { x, y, size, weight, ink, anchor, strikethrough, text } = shape
      const font = { 'font-size': size, 'font-weight': weight }
      const style = { 'text-anchor': anchor, 'text-decoration': strikethrough ? 'line-through' : undefined }
      return [{ tag: 'text', attributes: { x, y, ...font, fill: inks[ink], ...style }, text }]
    }
    case 'envelope':
      return envelopeElements(shape, inks)
    case 'strokes': {
      const { ink, width, dash, opacity } = shape
      return [path(strokesPath(shape), { ...stroke(inks[ink], width, dash), opacity })]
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

function envelopeElements(envelope: Envelope, inks: Inks): SvgElement[] {
  const { x, y, dx, dy, size, tail, look, letter, ink } = envelope
  const [w, h] = [size, size * 0.7]
  const edge = Math.max(1, size * 0.16)
  const transform = `matrix(${[dx, dy, -dy, dx, x, y].map(round).join(',')})`
  const elements: SvgElement[] = []
  if (tail > 0) {
    const d = `M${round(-size - tail)},0H${round(-size)}`
    elements.push(path(d, { ...stroke(inks[ink], size * 0.3), opacity: 0.3, transform }))
  }
  elements.push(path(outlineOf(look, w, h), { fill: inks[ink], ...stroke(inks[ink], edge), transform }))
  if (size < SMALL_SIZE) return elements
  if (letter !== null) {
    // The letter stays upright whatever the heading.
    const height = size * 1.3
    const font = { 'font-size': height, 'font-weight': 700, fill: inks.paper }
    elements.push({ tag: 'text', attributes: { x, y: y + height * 0.36, ...font }, text: letter })
  } else if (look === 'letter') {
    const flap = `M${round(-w)},${round(-h)}L0,${round(h * 0.25)}L${round(w)},${round(-h)}`
    elements.push(path(flap, { ...stroke(inks.paper, edge), transform }))
  }
  return elements
}

function outlineOf(look: Envelope['look'], w: number, h: number): string {
  if (look === 'answer')
    return `M${round(w)},0L${round(-w)},${round(h)}L${round(-w * 0.5)},0L${round(-w)},${round(-h)}Z`
  const r = round(w * REQUEST_RADIUS_RATIO)
  if (look === 'ask') return `M-${r},0A${r},${r},0,0,1,${r},0A${r},${r},0,0,1,-${r},0Z`
  return `M${round(-w)},${round(-h)}h${round(2 * w)}v${round(2 * h)}h${round(-2 * w)}Z`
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
