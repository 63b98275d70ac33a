/** The stories of a dead member that is still listed. */
import {
  findOrigin,
  findRefresh,
  findRestamp,
  findTie,
  findTimeout,
  findTimeStamp,
  timeoutMargin,
} from '../../../sim/script/explain/deciding-line.ts'
import type { LoggedCall } from './entry-log.ts'
import {
  type Case,
  type Course,
  changesEntry,
  lastFault,
  lastRound,
  type Moment,
  momentOf,
  repeatsValue,
  returnsIn,
  sendingOf,
} from './moments.ts'
import { SETTLED_SECONDS } from './settled.ts'
import { TICKS_PER_SECOND } from './test-run.ts'

export type DeadPlot =
  /** Counts the entry's changes since the member died, and the messages that repeated its last value. */
  | {
      readonly kind: 'kept'
      readonly changes: number
      readonly repeats: number
      /** Set if the comparison that could drop the member stands still. */
      readonly timeout?: 'stuck'
    }
  | { readonly kind: 'taken-back'; readonly times: number }

interface Told {
  readonly plot: DeadPlot
  readonly course: Course
}

/** How many of the node's last messages are searched for one that resets the member's timer. */
const CHECKED_READS = 4
const SETTLED_TICKS = SETTLED_SECONDS * TICKS_PER_SECOND

export function tellDead(wrong: Case): Told {
  const death = lastFault(wrong, 'killed')
  const later = wrong.calls.filter(({ position }) => position > (death?.position ?? 0))
  const { plot, course } = takenBack(wrong, later) ?? kept(wrong, later)
  const { deciding, line, others } = madeUpValue(wrong, later) ?? course
  return { plot, course: { deciding, line, others: [death, ...others] } }
}

function takenBack(wrong: Case, later: readonly LoggedCall[]): Told | null {
  const returns = returnsIn(later)
  // A last update that was still on its way is a good reason to take a member back.
  const shown = returns.find(({ drop, back }) => back.after.value <= drop.before.value) ?? returns[0]
  if (!shown) return null
  return {
    plot: { kind: 'taken-back', times: returns.length },
    course: {
      deciding: momentOf('put-back', shown.back),
      // The line that adds a member is needed for new ones. Only a check against the dropped value can be at fault.
      line: wrong.replay(shown.back, (target, member) => findTie(target, member, shown.drop.before.value)),
      others: [momentOf('dropped', shown.drop)],
    },
  }
}

function kept(wrong: Case, later: readonly LoggedCall[]): Told {
  const change = wrong.calls.findLast(changesEntry) as LoggedCall
  const repeats = wrong.calls.filter((call) => call.position > change.position && repeatsValue(call))
  const plot = { kind: 'kept', changes: later.filter(changesEntry).length, repeats: repeats.length } as const
  const lastRepeat = repeats.at(-1)
  const changed = momentOf('changed', change)
  const repeated = lastRepeat && momentOf('repeated', lastRepeat)
  const decidedBy = (deciding: Moment, line: Course['line'], timeout?: 'stuck'): Told => ({
    plot: timeout ? { ...plot, timeout } : plot,
    course: { deciding, line, others: [changed, repeated].filter((other) => other !== deciding) },
  })

  // No timeout can drop a member that keeps looking fresh.
  if (wrong.entry.tick - change.tick < SETTLED_TICKS)
    return decidedBy(changed, wrong.replay(change, findRefresh))
  for (const read of wrong.calls.filter(({ from }) => from !== null).slice(-CHECKED_READS)) {
    const line = read.position > change.position && wrong.replay(read, findRefresh)
    if (!line) continue
    const deciding = momentOf(repeatsValue(read) ? 'repeated' : 'arrived', read)
    return { plot, course: { deciding, line, others: [changed] } }
  }
  const round = lastRound(wrong)
  const last = momentOf('last-round', round)
  const stamp = wrong.replay(round, findTimeStamp)
  if (stamp) return decidedBy(last, stamp)
  const margin = wrong.replay(round, timeoutMargin)
  if (margin === null) return decidedBy(last, null)
  // A timeout is not to blame for an age that stands still.
  const earlier = wrong.calls.findLast(
    ({ from, tick }) => from === null && tick <= round.tick - SETTLED_TICKS,
  )
  const earlierMargin = earlier ? wrong.replay(earlier, timeoutMargin) : null
  if (Object.is(margin, earlierMargin)) return decidedBy(last, null, 'stuck')
  const timeout = earlierMargin === null ? null : wrong.replay(round, findTimeout)
  // Nor is one that has run out since the last change.
  const first = wrong.calls.find(({ from, position }) => from === null && position > change.position)
  const atFirst = first && wrong.replay(first, findTimeout)
  const hasRunOut = atFirst?.line === timeout?.line && atFirst?.reason?.result !== timeout?.reason?.result
  return decidedBy(last, hasRunOut ? null : timeout)
}

/** Finds the first message that raised the entry to a value which the member never had, and the line that made it. */
function madeUpValue(wrong: Case, later: readonly LoggedCall[]): Course | null {
  const { member } = wrong.entry
  const ownValues = new Set(wrong.callsOf(member, member).map(({ after }) => after.value))
  for (const change of later) {
    const { value } = change.after
    if (value <= change.before.value || ownValues.has(value)) continue
    const read = messageBehind(change, later)
    // With two numbers for a member, one may well be the sender's time of arrival.
    if (!read?.sending || read.from === member || read.carried.length !== 1) continue
    const { sending, offered, carried } = read
    if (offered === null && value === carried[0] && value !== sending.after.value) {
      const line = wrong.replay(sending, (target) => findOrigin(target, member, value, 'sent'))
      return { deciding: sendingOf(read, value), line, others: [momentOf('changed', change)] }
    }
    if (offered === null || value <= offered) continue
    const line = wrong.replay(read, (target) => findRestamp(target, member, offered, value))
    if (read === change) return { deciding: momentOf('restamped', read), line, others: [] }
    if (line) return { deciding: momentOf('arrived', read), line, others: [momentOf('changed', change)] }
  }
  return null
}

/** A script may keep a table of its own, and fill `memberList` from it in its next round. */
function messageBehind(change: LoggedCall, calls: readonly LoggedCall[]): LoggedCall | undefined {
  if (change.from !== null) return change
  const earlier = calls.slice(0, calls.indexOf(change))
  const reads = earlier.slice(earlier.findLastIndex(({ from }) => from === null) + 1)
  return reads.length === 1 ? reads[0] : undefined
}
