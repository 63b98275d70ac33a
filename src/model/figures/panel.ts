/** The side panel's figures, each with its value before the last change of a setting. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import type { TradeOff } from '../trade-off.ts'
import { describeDetection, detectionFigure, detectionFormat } from './detection.ts'
import { describeTotal, standingFigure, totalFigure } from './false-positives.ts'
import { compact, type Figure } from './figure.ts'
import { describeOtherCrashes } from './other-crashes.ts'

interface Results {
  readonly now: TradeOff
  readonly before: TradeOff | null
  /** The false positives about healthy nodes, if they are to be shown in place of the total. */
  readonly healthy: FalsePositives | null
}

/**
 * The playground's figures. The first is the large one: the detection time after a crash, and otherwise the run's
 * false positives. Each has words that say what it counts.
 */
export function panelFigures(run: Run, { now, before }: Omit<Results, 'healthy'>, t: Messages): Figure[] {
  const { figures } = t.controls
  const { detection, showsStanding } = now
  const formatTime = detectionFormat(run, t)
  const earlier = before && describeBefore(before, now, t, formatTime)
  const total = {
    ...totalFigure(run, now, t),
    title: undefined,
    meaning: figures.falsePositivesMeaning(now.falsePositives?.givenUp ?? 0),
    notes: compact([earlier?.total]),
  }
  if (detection === null || showsStanding) return [total]
  const { node, ms, isSampled, hasRestarted } = detection
  const progress = hasRestarted
    ? { label: figures.beforeRestart, meaning: figures.presumed(node) }
    : { label: figures.detectionSoFar, meaning: figures.presume(node) }
  const time = {
    ...detectionFigure(run, detection, t),
    label: ms ? t.compare.detectionTime : progress.label,
    prefix: ms && isSampled ? t.largeCluster.figures.atMost : null,
    value: describeDetection(detection, t, formatTime),
    meaning: ms ? figures.untilAll(node) : progress.meaning,
    notes: compact([describeOtherCrashes(run, detection, t, formatTime), earlier?.detection]),
  }
  // A zero in small type needs no explanation.
  return [time, total.isWrong ? total : { ...total, meaning: undefined }]
}

/** A lesson's task has no chart, and shows both sides of the trade-off in large type. */
export function lessonFigures(run: Run, { now, before, healthy }: Results, t: Messages): Figure[] {
  const { detection, falsePositives, showsStanding } = now
  const earlier = before && describeBefore(before, now, t)
  const first = showsStanding
    ? standingFigure(run, t)
    : detection && { ...detectionFigure(run, detection, t), notes: compact([earlier?.detection]) }
  if (!healthy || !falsePositives)
    return compact([first, totalFigure(run, now, t, compact([earlier?.total]))])
  const { notes = [], ...total } = totalFigure(run, { ...now, falsePositives: healthy }, t)
  const { falsePositives: label, ofAll } = t.lessons.healthy
  return compact([first, { ...total, label, notes: [...notes, ofAll(falsePositives.givenUp)] }])
}

function describeBefore(
  { atMs, detection, falsePositives }: TradeOff,
  now: TradeOff,
  t: Messages,
  formatTime = t.format.roughly,
) {
  const { before, notYet, allAfter } = t.controls.figures
  /** A count up to the cursor compares only with one up to the same instant. */
  const ifSameInstant = (value: string) => (atMs === now.atMs ? before(value) : undefined)
  const total = falsePositives ? ifSameInstant(describeTotal(falsePositives.givenUp, now, t)) : undefined
  if (!detection || detection.node !== now.detection?.node) return { total }
  const value = describeDetection(detection, t, formatTime)
  // An unfinished detection is a count of nodes, which would not compare with a time.
  if (detection.ms === null) return { total, detection: ifSameInstant(now.detection.ms ? notYet : value) }
  return { total, detection: before(detection.ms && !now.detection.ms ? allAfter(value) : value) }
}
