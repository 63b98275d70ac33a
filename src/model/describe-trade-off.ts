/** Formats the detection time and the false positives, so that they read the same wherever they are shown. */
import type { Messages } from '../locales/index.ts'
import { countAware, countGivenUp } from '../sim/trace/queries/detection.ts'
import type { Detection } from './trade-off.ts'

const NO_VALUE = '–'
/** A longer number would not fit in large type. */
const MAX_EXACT_COUNT = 99_999
/** A shorter time would read as 0.0 s. */
const MIN_ROUNDED_MS = 50

/** Picks the note without which the figure would mislead. */
export function noteOn({
  ms,
  counts,
  wasPaused,
  headStart,
  hasRestarted,
}: Detection): keyof Messages['controls']['figures']['notes'] | null {
  if (ms === 0) return 'already'
  if (ms !== null) return wasPaused ? 'fromCrash' : headStart
  if (counts === null) return null
  if (hasRestarted) return countGivenUp(counts) === 0 ? 'restarted' : 'restartedMidway'
  if (counts.observers === 0) return 'nobody'
  return countAware(counts) === 0 ? 'unknown' : null
}

/** Words that note. Samples cannot tell whether all detected a crash in the moments before a restart. */
export function describeNote(detection: Detection, { controls, largeCluster }: Messages): string | null {
  const { ms, counts, isSampled, hasRestarted } = detection
  if (isSampled && hasRestarted && ms === null)
    return largeCluster.figures[counts ? 'lastSample' : 'noSample']
  const note = noteOn(detection)
  return note && controls.figures.notes[note]
}

export function describeCount(count: number | null, { format }: Messages, isLowerBound = false): string {
  if (count === null) return NO_VALUE
  // The short form may round up.
  return count > MAX_EXACT_COUNT && !isLowerBound ? format.brief(count) : format.number(count)
}

export function describeDetection(detection: Detection | null, { clusterStatus, format }: Messages): string {
  if (detection === null) return NO_VALUE
  const { ms, counts, isSampled } = detection
  // An upper bound must not be rounded down.
  if (ms && isSampled) return format.roughly(Math.ceil(ms / 100) * 100)
  if (ms) return ms < MIN_ROUNDED_MS ? format.duration(ms) : format.roughly(ms)
  return counts === null || countAware(counts) === 0
    ? NO_VALUE
    : clusterStatus.upOf(countGivenUp(counts), countAware(counts))
}
