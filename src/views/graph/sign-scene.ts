/** Draws the badges for a node's faults: in a line above its table, or else next to its body. */
import type { Box, Point } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import { LABEL_RADIUS } from './node-parts.ts'
import { addClockSymbol, addSlowSymbol } from './node-symbols.ts'
import type { GraphSceneInput } from './scene-input.ts'

export type SignInput = Pick<
  GraphSceneInput,
  'places' | 'radius' | 'level' | 'scale' | 'area' | 'frame' | 'badgesOf' | 'actualStateOf'
>

interface PlacedSign {
  readonly box: Box
  readonly text: string
  readonly icon: typeof addClockSymbol | null
}

const TEXT_SIZE = 11

export function placeSigns(input: SignInput, node: number): PlacedSign[] {
  const { places, radius, level, scale, area, frame } = input
  const { clock, slow, different } = input.badgesOf(node)
  const place = places[node] as Point
  const isLine = level === 'table'
  const size = TEXT_SIZE * Math.max(0.9, scale)
  const height = size * 1.2
  const frozen = isLine && frame.frozen[node] === 1 ? input.actualStateOf(node) : null
  const signs = [
    [frozen, null],
    [clock, addClockSymbol],
    [slow, addSlowSymbol],
    [different, null],
  ] as const
  const placed: PlacedSign[] = []
  let along = 0
  for (const [text, icon] of signs) {
    if (!text) continue
    const width = (icon ? height + 2 : 0) + (radius >= LABEL_RADIUS ? textWidth(text, size, true) : 0)
    const right = place.x + radius * (isLine ? 1.9 : 1.5)
    const at = isLine
      ? { x: right + along, y: place.y - height - 2 }
      : {
          x: right + width > area.width ? 2 * place.x - right - width : right,
          y: place.y - radius * 1.5 + along,
        }
    placed.push({ text, icon, box: { ...at, width, height } })
    along += isLine ? width + 6 : height
  }
  return placed
}

export function addSigns(shapes: Shape[], input: SignInput, node: number): void {
  for (const { box, text, icon } of placeSigns(input, node)) {
    const { x, y, height } = box
    icon?.(shapes, x + height / 2, y + height / 2, height * 0.42)
    const label = { x: x + (icon ? height + 2 : 0), y: y + height * 0.8, size: height / 1.2 }
    if (input.radius >= LABEL_RADIUS)
      shapes.push({ shape: 'label', ...label, text, weight: 600, ink: 'ink', anchor: 'start' })
  }
}
