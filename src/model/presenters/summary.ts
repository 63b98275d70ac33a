/** Words an entry for where it stands alone. A protocol's `Columns.summary` overrides these defaults. */
import { isFailed } from '../../sim/core/members/belief.ts'
import { wasLastOutageLeave } from '../../sim/trace/queries/outages.ts'
import { type EntrySummary, type MemberListRow, NOT_LISTED } from '../lists/member-lists.ts'
import type { Columns, Source } from './presenter.ts'
import { presenterFor } from './registry.ts'
import { isTimestamp } from './stamps.ts'

/** These faults can plant a verdict that no timer has led to. */
const FAULTS_THAT_FORGE = ['garble', 'flip', 'conflict', 'remove']

/** Whether a verdict on a member may come from its goodbye. The goodbye can be lost, so it may also come from a timer. */
export function mayHaveSaidGoodbye({ run, frame }: Pick<Source, 'run' | 'frame'>, member: number): boolean {
  return !presenterFor(run.protocol).leavesSilently && wasLastOutageLeave(run.trace, member, frame.tick)
}

export function summaryOf(
  source: Source,
  columns: Columns,
  observer: number,
  row: MemberListRow,
  isInTrouble: boolean,
): EntrySummary {
  const { run, t } = source
  const { belief, value, leftMs } = row
  const mark = isTimestamp(run.protocol) ? t.picture.timestamp : t.picture.counter
  const hasStamp = value !== NOT_LISTED
  const held = hasStamp ? [...t.sentences.holds(columns.headings.value, value), mark(value)] : []
  const time = leftMs === null ? null : t.format.countdown(leftMs)
  const timesOut = hasStamp && columns.drains === true

  let evidence: EntrySummary['evidence'] = held
  if (!timesOut && isFailed(belief)) evidence = t.sentences.listedAs(row.state)
  else if (!timesOut && leftMs !== null && (isInTrouble || !hasStamp)) evidence = t.sentences.timeLeft(leftMs)
  const plain: EntrySummary = {
    number: timesOut ? mark(value) : '',
    evidence,
    timer: time === null ? [] : [t.lists.left(time), time],
  }
  const summary = { ...plain, ...columns.summary?.(observer, row, held, isInTrouble) }
  const { code, actions } = run.schedule.scenario
  // A script may judge by any rule.
  if (code) return { ...summary, ...(isFailed(belief) && { evidence }), reason: undefined }
  const mayBeForged = actions.some(
    ({ at, kind }) => at < source.frame.tick && FAULTS_THAT_FORGE.includes(kind),
  )
  const isUnsure = mayBeForged || (isFailed(belief) && mayHaveSaidGoodbye(source, row.member))
  return isUnsure ? { ...summary, reason: undefined } : summary
}
