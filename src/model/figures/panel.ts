/** The side panel's two large figures, each with its value before the last change of a setting. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import type { TradeOff } from '../trade-off.ts'
import { describeDetection, detectionFigure } from './detection.ts'
import { describeTotal, standingFigure, totalFigure } from './false-positives.ts'
import { compact, type Figure } from './figure.ts'

interface Results {
  readonly now: TradeOff
  readonly before: TradeOff | null
  /** The false positives about healthy nodes, if they are to be shown in place of the total. */
  readonly healthy: FalsePositives | null
  /** Whether the total must say that it is about all nodes, because its heading names one. */
  readonly namesScope?: boolean
}

export function panelFigures(run: Run, { now, before, healthy, namesScope }: Results, t: Messages): Figure[] {
  const { detection, falsePositives, showsStanding } = now
  const earlier = before && describeBefore(before, now, t)
  const first = showsStanding
    ? standingFigure(run, t)
    : detection && { ...detectionFigure(run, detection, t), notes: compact([earlier?.detection]) }
  const totalNotes = compact([namesScope && t.controls.figures.inCluster, earlier?.total])
  if (!healthy || !falsePositives) return compact([first, totalFigure(run, now, t, totalNotes)])
  const { notes = [], ...total } = totalFigure(run, { ...now, falsePositives: healthy }, t)
  const { falsePositives: label, ofAll } = t.lessons.healthy
  return compact([first, { ...total, label, notes: [...notes, ofAll(falsePositives.givenUp)] }])
}

function describeBefore({ atMs, detection, falsePositives }: TradeOff, now: TradeOff, t: Messages) {
  const { before, notYet, allAfter } = t.controls.figures
  /** A count up to the cursor compares only with one up to the same instant. */
  const ifSameInstant = (value: string) => (atMs === now.atMs ? before(value) : undefined)
  const total = falsePositives ? ifSameInstant(describeTotal(falsePositives.givenUp, now, t)) : undefined
  if (!detection || detection.node !== now.detection?.node) return { total }
  const value = describeDetection(detection, t)
  // An unfinished detection is a count of nodes, which would not compare with a time.
  if (detection.ms === null) return { total, detection: ifSameInstant(now.detection.ms ? notYet : value) }
  return { total, detection: before(detection.ms && !now.detection.ms ? allAfter(value) : value) }
}
