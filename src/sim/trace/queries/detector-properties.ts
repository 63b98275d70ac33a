/**
 * Completeness and accuracy (Chandra and Toueg 1996) of a run so far. Accuracy is broken for good by one false
 * positive. Completeness says "eventually", so no finite run breaks it: a crash can only be still undetected.
 */
import { frameAt } from '../derived.ts'
import type { Trace } from '../trace.ts'
import type { Judged } from './cluster-event.ts'
import { type DetectionCounts, detectionCountsOf } from './detection.ts'
import { outagesAt, truthDuring } from './outages.ts'
import { falsePositivesAt } from './verdicts.ts'

export interface DetectorProperties {
  readonly hasCrashes: boolean
  /** The crashes of nodes that some running node still believes alive, or only suspects. The oldest is first. */
  readonly undetected: readonly ({ readonly tick: number } & Pick<
    DetectionCounts,
    'node' | 'believers' | 'suspicious'
  >)[]
  /** The first false positive. */
  readonly firstMistake: (Judged & { readonly wasPaused: boolean }) | null
}

export function detectorPropertiesAt(trace: Trace, position: number): DetectorProperties {
  const first = falsePositivesAt(trace, position)?.first ?? null
  const firstMistake = first && {
    ...first,
    node: first.member,
    wasPaused: truthDuring(trace, first.member, first.tick) === 'frozen',
  }
  const crashes = outagesAt(trace, position).filter(({ kind }) => kind === 'crash')
  const open = crashes
    .filter(({ endTick }) => endTick === null)
    .map(({ node, tick }) => {
      // Gossip can bring back a member that all had given up, so this takes the present beliefs.
      const { believers, suspicious } = detectionCountsOf(frameAt(trace, position), node)
      return { node, tick, believers, suspicious }
    })
  const undetected = open.filter(({ believers, suspicious }) => believers + suspicious > 0)
  return { hasCrashes: crashes.length > 0, firstMistake, undetected }
}
