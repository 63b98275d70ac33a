import type { TimeBase } from '../../core/clock.ts'
import type { ActiveFault } from '../../core/span.ts'
import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import { isOpenEnded, isResizable } from './reschedule.ts'

/** Describes a scheduled action and its time range. */
export function describeScheduledAction(span: ActiveFault, pace: TimeBase, words: Messages): string {
  return words.acting.lanes.at(
    actionLabel(words.faultWords, span.action, pace),
    describeTimeRange(span, pace, words),
  )
}

/** Describes the time range only. */
export function describeTimeRange(
  span: ActiveFault,
  { ticksPerRound, roundMs }: TimeBase,
  { acting, time }: Messages,
): string {
  const from = span.from / ticksPerRound
  if (!isResizable(span)) return time.moment(from, roundMs)
  return isOpenEnded(span)
    ? acting.lanes.whenOpen(time.moment(from, roundMs))
    : time.range(from, span.until / ticksPerRound, roundMs)
}
