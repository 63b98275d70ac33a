/** Words an entry for where it stands alone. A protocol's `Columns.summary` overrides these defaults. */
import { isFailed, REMOVED, STALE } from '../../sim/core/members/belief.ts'
import { type EntrySummary, type MemberListRow, NOT_LISTED } from '../lists/member-lists.ts'
import type { Columns, Source } from './presenter.ts'
import { isTimestamp } from './stamps.ts'

/** Under these faults, a false positive comes from a message that was late or lost. Any other may have its own effect. */
const FAULTS_WITH_KNOWN_REASON = new Set([
  ...['loss', 'latency', 'spikes', 'reorder', 'duplicates', 'region', 'slow', 'heal'],
  ...['drop', 'delay', 'deliver', 'duplicate', 'call', 'kill', 'crash', 'leave'],
])

export function summaryOf(
  source: Source,
  columns: Columns,
  observer: number,
  row: MemberListRow,
  isInTrouble: boolean,
): EntrySummary {
  const { run, t } = source
  const { belief, member, value, leftMs } = row
  const mark = isTimestamp(run.protocol) ? t.picture.timestamp : t.picture.counter
  const hasStamp = value !== NOT_LISTED
  const held = hasStamp ? [...t.sentences.holds(columns.headings.value, value), mark(value)] : []
  const time = leftMs === null ? null : t.format.countdown(leftMs)
  const { oneRow, present } = run.viewState.get()
  const timesOut = hasStamp && columns.drains === true
  // A lesson about one entry follows its stamp, and leaves the time to the bar.
  const isAsked = timesOut && oneRow
  // A presentation has no table beside the cards in which to see that the stamp has stopped.
  const citesStamp = timesOut && present && !oneRow && belief !== REMOVED

  let evidence: EntrySummary['evidence'] = held
  if (isAsked && observer !== member) evidence = held
  else if (isFailed(belief) && citesStamp) evidence = held
  else if (belief === STALE && timesOut) evidence = t.sentences.stale
  else if (isFailed(belief)) evidence = t.sentences.listedAs(row.state)
  else if (isInTrouble && observer === member) evidence = []
  else if ((isInTrouble || !hasStamp) && leftMs !== null)
    evidence = citesStamp ? t.sentences.holdsUntil(mark(value), leftMs) : t.sentences.givesUp(leftMs)
  const plain: EntrySummary = {
    number: timesOut ? mark(value) : '',
    evidence,
    timer: time === null ? [] : [t.lists.left(time), time],
    misledBy: 'lateUpdate',
  }
  const summary = { ...plain, ...columns.summary?.(observer, row, held, isInTrouble) }
  if (!isFailed(belief)) return summary

  const { scenario, clockOf } = run.schedule
  const { tick } = source.frame
  // A script may judge by any rule.
  if (scenario.code) return { ...summary, evidence, misledBy: undefined }
  if (scenario.actions.every(({ at, kind }) => at >= tick || FAULTS_WITH_KNOWN_REASON.has(kind)))
    return summary
  const aheadMs = clockOf(observer).at(tick) - clockOf(member).at(tick)
  const isSkewed = isTimestamp(run.protocol) && aheadMs >= Number(scenario.params.tFailMs)
  return { ...summary, misledBy: isSkewed ? 'clocks' : undefined }
}
