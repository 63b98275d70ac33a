/** The figure of a crash's detection: its time or, until all have detected it, how many have. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { countAware, countGivenUp } from '../../sim/trace/queries/detection.ts'
import type { Detection, DetectionProgress } from '../trade-off.ts'
import { compact, type Figure, NO_VALUE } from './figure.ts'

/** A shorter time would read as 0.0 s. */
const MIN_ROUNDED_MS = 50

export function detectionFigure({ player }: Run, detection: Detection, t: Messages): Figure {
  const { figures } = t.controls
  const { node, ms, last, isSampled } = detection
  const { detected } = isSampled ? t.largeCluster.figures : figures
  return {
    label: ms ? detected(node) : figures.detecting(node),
    value: describeDetection(detection, t),
    link: ms && last ? { label: figures.showLast, onClick: () => player.revisit({ ...last, node }) } : null,
    notes: compact([noteOnDetection(detection, t)]),
  }
}

/** Picks the note without which the figure would mislead. */
export function noteOnDetection(detection: Detection, { controls, largeCluster }: Messages): string | null {
  const { ms, counts, wasPaused, headStart, hasRestarted, isSampled } = detection
  const { notes } = controls.figures
  if (ms === 0) return notes.already
  if (ms !== null) return wasPaused ? notes.fromCrash : headStart && notes[headStart]
  // Samples cannot tell whether all detected a crash in the moments before a restart.
  if (isSampled && hasRestarted) return largeCluster.figures[counts ? 'lastSample' : 'noSample']
  if (counts === null) return null
  if (hasRestarted) return countGivenUp(counts) === 0 ? notes.restarted : notes.restartedMidway
  if (counts.observers === 0) return notes.nobody
  return countAware(counts) === 0 ? notes.unknown : null
}

export function describeDetectionTime(ms: number, { format }: Messages, formatTime = format.roughly): string {
  return ms < MIN_ROUNDED_MS ? format.duration(ms) : formatTime(ms)
}

/**
 * A fixed timeout, less its head start, must add up to the detection time, which is then not rounded. A lesson's story
 * rounds it, as the lesson's text does.
 */
export function detectionFormat({ protocol, viewState }: Run, { format }: Messages): (ms: number) => string {
  return protocol.bySilence && viewState.get().story === null ? format.precisely : format.roughly
}

export function describeDetection(
  detection: DetectionProgress,
  t: Messages,
  formatTime = t.format.roughly,
): string {
  const { clusterStatus, format } = t
  const { ms, counts, isSampled } = detection
  // An upper bound must not be rounded down.
  if (ms && isSampled) return format.roughly(Math.ceil(ms / 100) * 100)
  if (ms) return describeDetectionTime(ms, t, formatTime)
  return counts === null || countAware(counts) === 0
    ? NO_VALUE
    : clusterStatus.upOf(countGivenUp(counts), countAware(counts))
}
