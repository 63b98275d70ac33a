import type { Pace } from '../../core/clock.ts'
import type { Span } from '../../core/span.ts'
import type { Messages } from '../../locales/index.ts'
import { actionInWords } from '../../locales/label.ts'
import { isOpen, lasts } from './reschedule.ts'

/** Describes a scheduled action and its time range. */
export function spanInWords(span: Span, pace: Pace, words: Messages): string {
  return words.acting.lanes.at(
    actionInWords(words.faultWords, span.action, pace),
    timesInWords(span, pace, words),
  )
}

/** Describes the time range only. */
export function timesInWords(
  span: Span,
  { ticksPerRound, roundMs }: Pace,
  { acting, time }: Messages,
): string {
  const from = span.from / ticksPerRound
  if (!lasts(span)) return time.moment(from, roundMs)
  return isOpen(span)
    ? acting.lanes.whenOpen(time.moment(from, roundMs))
    : time.range(from, span.until / ticksPerRound, roundMs)
}
