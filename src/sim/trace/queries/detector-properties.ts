/**
 * Completeness and accuracy (Chandra and Toueg 1996) of a run so far. Accuracy is broken for good by one wrong
 * report. Completeness says "eventually", so no finite run breaks it: a crash can only be still undetected.
 */
import { LEFT } from '../../core/event.ts'
import type { Frame } from '../frame.ts'
import type { ClusterEvent, Judged } from './cluster-event.ts'
import { type DetectionCounts, detectionCountsOf } from './detection.ts'

export interface DetectorProperties {
  /** Whether any node has crashed so far. A graceful leave is no crash. */
  readonly hasCrashes: boolean
  /** The oldest crash of a node that some running node still believes alive, or only suspects. */
  readonly undetected:
    | ({ readonly tick: number } & Pick<DetectionCounts, 'node' | 'believers' | 'suspicious'>)
    | null
  /** The first time that a node was reported although it had not crashed, but was running or paused. */
  readonly firstMistake: (Judged & { readonly wasPaused: boolean }) | null
}

/** Judges the events before the frame's tick. */
export function detectorPropertiesOf(events: readonly ClusterEvent[], frame: Frame): DetectorProperties {
  /** By node that is down: when it crashed, oldest first. */
  const crashes = new Map<number, number>()
  const paused = new Set<number>()
  let hasCrashes = false
  let firstMistake: DetectorProperties['firstMistake'] = null
  for (const item of events) {
    if (item.tick >= frame.tick) break
    if (item.kind === 'agreed') continue
    const { kind, node, tick } = item
    if (kind === 'froze') paused.add(node)
    if (kind === 'resumed' || kind === 'down') paused.delete(node)
    if (kind === 'up' || kind === 'down') crashes.delete(node)
    if (kind === 'down' && item.reason !== LEFT) {
      crashes.set(node, tick)
      hasCrashes = true
    }
    if (kind === 'false-alarm' || (kind === 'first-noticed' && paused.has(node)))
      firstMistake ??= { tick, node, observer: item.observer, to: item.to, wasPaused: paused.has(node) }
  }
  for (const [node, tick] of crashes) {
    const { believers, suspicious, truth } = detectionCountsOf(frame, node)
    if (truth === 'down' && believers + suspicious > 0)
      return { hasCrashes, firstMistake, undetected: { node, tick, believers, suspicious } }
  }
  return { hasCrashes, firstMistake, undetected: null }
}
