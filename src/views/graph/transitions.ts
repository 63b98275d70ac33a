/**
 * Times the animations that follow an event in real time: a link snaps, and a message that was stepped to is merged.
 * They only ever lead up to the picture at the cursor, so nothing waits for them.
 */
import type { Cluster } from '../../model/cluster.ts'
import { isGivenUp, type Link } from './layout/links.ts'

/** Each animation's progress, from 0 to 1. */
export interface Progress {
  readonly exchange: number
  /** By `endKey`, for the ends of links that are still snapping. */
  readonly snaps: ReadonlyMap<number, number>
}

export const FINISHED: Progress = { exchange: 1, snaps: new Map() }

const EXCHANGE_MS = 2600
const SNAP_MS = 800

/** Identifies the end of a link at which an observer holds on to a member. */
export function endKey(observer: number, member: number): number {
  return (observer << 16) | member
}

/** Returns a function that advances the animations by so long. It returns FINISHED while none is running. */
export function createTransitions(): (
  cluster: Cluster,
  links: readonly Link[],
  elapsedMs: number,
) => Progress {
  let progress = FINISHED
  let lastLinks: readonly Link[] = []
  let holding = new Set<number>()
  let lastPosition = Number.POSITIVE_INFINITY

  return ({ merge, position: shown }, links, elapsedMs) => {
    const position = merge?.position ?? shown
    let { exchange } = progress
    if (position !== lastPosition) exchange = merge && position > lastPosition ? 0 : 1
    // The copy lifts once its content has arrived.
    if (merge?.rows || !Number.isFinite(elapsedMs)) exchange = Math.min(1, exchange + elapsedMs / EXCHANGE_MS)

    const snaps = new Map(progress.snaps)
    if (links !== lastLinks) {
      const held = holding
      holding = new Set()
      for (const { a, b, grips } of links)
        for (const [end, grip] of grips?.entries() ?? []) {
          const key = end === 0 ? endKey(a, b) : endKey(b, a)
          if (!isGivenUp(grip)) holding.add(key)
          else if (held.has(key)) snaps.set(key, 0)
        }
    }
    for (const [key, share] of snaps) {
      const next = share + elapsedMs / SNAP_MS
      if (next < 1 && !holding.has(key)) snaps.set(key, next)
      else snaps.delete(key)
    }
    lastLinks = links
    lastPosition = position
    progress = exchange === 1 && snaps.size === 0 ? FINISHED : { exchange, snaps }
    return progress
  }
}
