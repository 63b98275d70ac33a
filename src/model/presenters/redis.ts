/**
 * The presenter for Redis Cluster. The stamp is the epoch, which never changes in this simulation, so its
 * column shows the number of failure reports instead.
 */

import { DEAD, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import { clockAt } from '../../sim/core/clock.ts'
import { NOT_LISTED } from '../lists/member-lists.ts'
import { LastAcked } from './last-acked.tsx'
import { noteOf } from './notes.ts'
import type { Presenter } from './presenter.ts'
import { silenceTimer, timeLeft } from './timers.ts'

/** The share of the timeout after which an unanswered ping gets a bar. */
const LATE_SHARE = 0.2

export const redis: Partial<Presenter> = {
  SummaryRow: LastAcked,
  marksOwnRow: true,
  leavesSilently: true,
  countsReports: true,
  explain({ run, t }, { kind, node, tick, flight }, { from, to }) {
    const { reasons } = t.steps
    const timeout = t.format.exactSeconds(Number(run.schedule.scenario.params.nodeTimeoutMs))
    const isClockWrong = run.schedule.clockOf(node).at(tick) !== clockAt(tick, run.schedule.scenario.params)
    if (kind === 'wake' && to === SUSPECT)
      return {
        text: (observers, members) => reasons.unanswered(observers, members, timeout),
        ...(isClockWrong && { sequel: t.steps.wrongClock(node) }),
      }
    const isAnnounced = run.protocol.messageKinds[flight?.kind ?? -1]?.name === 'fail'
    return from === SUSPECT && to === DEAD && flight && !isAnnounced ? { text: reasons.majority } : null
  },
  columns({ run, frame, t }) {
    const words: Readonly<Record<number, string>> = { [SUSPECT]: t.lists.pfail, [DEAD]: t.lists.fail }
    return {
      headings: { value: t.lists.reports, detail: null, state: t.lists.state },
      stateText: (belief) => words[belief],
      inWords: ({ state }) => state,
      timeout(observer, member) {
        const timer = silenceTimer({ run, frame }, observer, member)
        // Every ping starts the timer. Showing those that are answered promptly would make the bars flicker.
        const isLate =
          timer !== null &&
          frame.tick - timer.startTick >= LATE_SHARE * (timer.deadlineTick - timer.startTick)
        return timeLeft({ run, frame }, isLate ? timer : null)
      },
      cells(observer, member, { state, belief }) {
        const reports = noteOf({ run, frame }, 'confirmations', observer, member) ?? 0
        const isListed = observer !== member && belief !== UNKNOWN && belief !== REMOVED
        return { value: isListed ? String(reports) : NOT_LISTED, brief: state }
      },
    }
  },
}
