/**
 * Times the two animations that run in wall-clock time: a single step, and a link breaking. Both end at the
 * picture for the current cursor, so no command has to wait for them.
 */
import type { Cluster } from '../../model/cluster.ts'
import { isGivenUp, type Link } from './layout/links.ts'

/** Each animation's progress, from 0 to 1. */
export interface Progress {
  readonly step: number
  /** The progress of each link end that is still breaking, keyed by `endKey`. */
  readonly snaps: ReadonlyMap<number, number>
}

export const FINISHED: Progress = { step: 1, snaps: new Map() }

/** How much a step fades whatever has no part in it. */
export const VEIL_OPACITY = 0.8

const MERGE_MS = 2600
const STEP_MS = 1300
const SNAP_MS = 800

/** Identifies one end of a link: the observer's entry for the member. */
export function endKey(observer: number, member: number): number {
  return (observer << 16) | member
}

/**
 * The fraction of a step's animation at which its result appears: the message is merged or the timer expires.
 */
export const TAKES_EFFECT = 0.8

/**
 * Returns the cluster to draw during a step's animation. That is the state before the step until
 * TAKES_EFFECT, so that shades, links and positions do not change before their cause has been shown.
 */
export function clusterDuring(cluster: Cluster, stepProgress: number): Cluster {
  return cluster.step && stepProgress < TAKES_EFFECT ? cluster.step.before() : cluster
}

/** Returns a function that advances a step's animation by the elapsed time. Only a step forward is animated. */
export function createStepTimer(): (cluster: Cluster, elapsedMs: number) => number {
  let progress = 1
  let lastPosition = Number.POSITIVE_INFINITY
  return ({ step, merge, position: shown }, elapsedMs) => {
    const position = step?.position ?? shown
    if (position !== lastPosition) progress = step && position > lastPosition ? 0 : 1
    lastPosition = position
    // The animation waits until the message's content has been fetched.
    const isFetching = merge?.rows === null && Number.isFinite(elapsedMs)
    if (!isFetching) progress = Math.min(1, progress + elapsedMs / (merge ? MERGE_MS : STEP_MS))
    return progress
  }
}

/** Returns a function that advances the animation of each snapping link by the elapsed time. */
export function createSnapTimer(): (links: readonly Link[], elapsedMs: number) => Progress['snaps'] {
  let snaps: Progress['snaps'] = new Map()
  let lastLinks: readonly Link[] = []
  let holding = new Set<number>()

  return (links, elapsedMs) => {
    const next = new Map(snaps)
    if (links !== lastLinks) {
      const held = holding
      holding = new Set()
      for (const { a, b, states } of links)
        for (const [end, state] of states?.entries() ?? []) {
          const key = end === 0 ? endKey(a, b) : endKey(b, a)
          if (!isGivenUp(state)) holding.add(key)
          else if (held.has(key)) next.set(key, 0)
        }
    }
    for (const [key, share] of next) {
      const further = share + elapsedMs / SNAP_MS
      if (further < 1 && !holding.has(key)) next.set(key, further)
      else next.delete(key)
    }
    lastLinks = links
    snaps = next
    return snaps
  }
}
