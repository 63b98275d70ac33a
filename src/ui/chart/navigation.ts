/** Finds the point of a chart that the pointer is on, or that a key moves to. */
import { least } from 'd3'
import type { Point } from './series.tsx'

/** A labelled point and its position in pixels. */
export interface Target {
  readonly series: number
  readonly index: number
  readonly x: number
  readonly y: number
  readonly point: Point
}

/** A fingertip's radius. */
const REACH_PX = 24

/** Returns the nearest target within reach. */
export function targetAt(targets: readonly Target[], x: number, y: number): Target | undefined {
  const distance = (target: Target): number => Math.hypot(target.x - x, target.y - y)
  const nearest = least(targets, distance)
  return nearest && distance(nearest) <= REACH_PX ? nearest : undefined
}

/**
 * Returns the target after a key press, or undefined for other keys. Left and right follow a series, and the
 * Page keys skip a tenth of it. Up and down go to the nearest point of the previous or next series.
 */
export function targetAfterKey(targets: readonly Target[], from: Target, key: string): Target | undefined {
  const own = targets.filter(({ series }) => series === from.series)
  const nearestIn = (other: Target | undefined): Target =>
    least(
      targets.filter(({ series }) => series === other?.series),
      ({ x }) => Math.abs(x - from.x),
    ) ?? from
  const position = own.findIndex(({ index }) => index === from.index)
  const tenth = Math.ceil(own.length / 10)
  switch (key) {
    case 'ArrowLeft':
      return own.findLast(({ index }) => index < from.index) ?? from
    case 'ArrowRight':
      return own.find(({ index }) => index > from.index) ?? from
    case 'PageUp':
      return own[position + tenth] ?? own.at(-1)
    case 'PageDown':
      return own[position - tenth] ?? own[0]
    case 'Home':
      return own[0]
    case 'End':
      return own.at(-1)
    case 'ArrowUp':
      return nearestIn(targets.findLast(({ series }) => series < from.series))
    case 'ArrowDown':
      return nearestIn(targets.find(({ series }) => series > from.series))
    default:
      return undefined
  }
}
