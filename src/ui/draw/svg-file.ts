/** Writes a scene as the text of an SVG file. */

import type { Size } from './geometry.ts'
import type { Palette } from './palette.ts'
import type { Scene } from './shape.ts'
import { attributeText, type SvgElement, svgElements } from './svg.ts'

/** Renders a scene as a standalone SVG document. `insets` is markup to draw below it. */
export function sceneSvg(
  scene: Scene,
  palette: Palette,
  { width, height }: Size,
  insets: readonly string[] = [],
): string {
  const shapes = scene.flatMap((shape) => svgElements(shape, palette).map(markup))
  const content = [...insets, ...shapes].join('\n')
  const frame = `xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${attributeText(width)} ${attributeText(height)}"`
  const background = `<rect width="100%" height="100%" fill="${palette.paper}"/>`
  return `<svg ${frame} font-family="${escapeXml(palette.font)}" text-anchor="middle">\n${background}\n${content}\n</svg>\n`
}

function markup({ tag, attributes, text }: SvgElement): string {
  const attributeList = Object.entries(attributes)
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${attributeText(value)}"`))
    .join('')
  return text === undefined
    ? `<${tag}${attributeList}/>`
    : `<${tag}${attributeList}>${escapeXml(text)}</${tag}>`
}

function escapeXml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(']]>', ']]&gt;')
    .replaceAll('"', '&quot;')
}
