import { type Box, overlaps } from '../../ui/draw/geometry.ts'
import { boxOfLabel } from '../../ui/draw/pen.ts'
import { isLabel, type Shape } from '../../ui/draw/shape.ts'
import type { Group } from '../../ui/draw/svg-layer.ts'

/** Removes the text that is hidden behind `covers`, so that it can be neither selected nor read aloud. */
export function uncovered(groups: readonly Group[], covers: readonly Box[]): readonly Group[] {
  if (covers.length === 0) return groups
  const isVisible = (shape: Shape): boolean =>
    !isLabel(shape) || !covers.some((cover) => overlaps(boxOfLabel(shape), cover))
  return groups.map((group) => ({ ...group, shapes: group.shapes.filter(isVisible) }))
}
