/**
 * Draws the dial, which is the background of the layout by age: concentric circles, the timeout and their
 * labels.
 */
import { type Box, boxAround, overlaps } from '../../../ui/draw/geometry.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { dialRadius } from '../layout/by-age.ts'
import type { SceneInput } from '../scene-input.ts'
import { disc } from './body.ts'

const TIMEOUT_DASH = [7, 5]
/** How far the timeout's label is raised, so that it does not cover the drag handle. */
const ABOVE_KNOB_PX = 22

export function dialShapes({ cluster, projection, viewport }: SceneInput): Shape[] {
  return cluster.metric.circles.map(({ distance, isTimeout }) => {
    const circle = disc(projection.offset, projection.scale.x * dialRadius(distance), null, 'bodyEdge')
    if (!isTimeout) return circle
    return { ...circle, ink: 'stale', width: 2.5 * Math.sqrt(viewport.textScale), dash: TIMEOUT_DASH }
  })
}

/**
 * Draws the circles' labels in the gap at twelve o'clock. A label that would overlap a box in `taken` is left out,
 * unless it is the timeout's.
 */
export function dialLabels(
  { cluster, projection, viewport, dial }: SceneInput,
  taken: readonly Box[],
): Shape[] {
  const { circles, zones } = cluster.metric
  const shapes: Shape[] = []
  const covered = [...taken]
  const scale = Math.min(viewport.textScale, Math.max(0.85, projection.scale.x / 260))
  const write = (distance: number, label: string, ink: Ink, risePx = 0): void => {
    const { x, y } = projection.offset
    const at = { x, y: y - projection.scale.x * dialRadius(distance) - risePx }
    const tag = textTag({ text: label, size: 13, bold: ink !== 'soft', ink }, scale)
    const box = boxAround(at, tag)
    if (ink === 'soft' && covered.some((other) => overlaps(box, other))) return
    covered.push({ ...box, height: box.height + 1.5 * risePx })
    shapes.push(...tag.at(box))
  }
  for (const { distance, label, isTimeout } of circles)
    if (label && isTimeout) write(distance, label, 'staleText', dial ? ABOVE_KNOB_PX * viewport.textScale : 0)
  for (const { distance, label, isTimeout } of circles)
    if (label && !isTimeout) write(distance, label, 'soft')
  for (const { distance, label } of zones) write(distance, label, 'soft')
  return shapes
}
