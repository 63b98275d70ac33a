/**
 * The presenter for Redis Cluster. The stamp is the epoch, which never changes in this simulation, so its
 * column shows the failure reports instead, against the majority that they must reach.
 */

import { ABSENT, DEAD, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { NOT_LISTED } from '../lists/member-lists.ts'
import { lastAcked } from './last-acked.ts'
import { noteOf } from './notes.ts'
import type { Presenter } from './presenter.ts'
import { silenceOf, silenceTimer, timeLeft } from './timers.ts'

/** The share of the timeout after which an unanswered ping gets a bar. */
const LATE_SHARE = 0.2

export const redis: Partial<Presenter> = {
  figure: lastAcked,
  marksOwnRow: true,
  leavesSilently: true,
  hidesStamps: true,
  countsReports: true,
  explain({ run, t }, { kind, node, tick, flight }, { member, from, to }) {
    const { reasons } = t.steps
    const timeout = t.format.exactSeconds(Number(run.schedule.scenario.params.nodeTimeoutMs))
    if (kind === 'wake' && to === SUSPECT)
      return {
        text: (observers, members) => reasons.unanswered(observers, members, timeout),
        measured: silenceOf(run, node, member, tick),
      }
    const isAnnounced = run.protocol.messageKinds[flight?.kind ?? -1]?.name === 'fail'
    return from === SUSPECT && to === DEAD && flight && !isAnnounced ? { text: reasons.majority } : null
  },
  columns({ run, frame, t }) {
    const words: Readonly<Record<number, string>> = { [SUSPECT]: t.lists.pfail, [DEAD]: t.lists.fail }
    const isListed = (belief: number | undefined): boolean => belief !== UNKNOWN && belief !== REMOVED
    /** A node counts its own flag as a report. */
    const reportsOf = (observer: number, member: number, belief: number): number =>
      (noteOf({ run, frame }, 'confirmations', observer, member) ?? 0) +
      Number(belief === SUSPECT || belief === DEAD)
    /** The majority of the masters that the observer knows, as in `markFailingIfNeeded`. */
    const majorityAt = (observer: number): number => {
      let masters = 1
      for (let member = 0; member < frame.nodes; member++) {
        const pair = observer * frame.nodes + member
        if (member !== observer && isListed(frame.beliefs[pair]) && frame.stamps[pair] !== ABSENT) masters++
      }
      return Math.floor(masters / 2) + 1
    }
    return {
      headings: { value: t.lists.reports, detail: null, state: t.lists.state },
      explanation: t.sentences.rules.redis(
        t.format.exactSeconds(Number(run.schedule.scenario.params.nodeTimeoutMs)),
      ),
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
        if (observer === member || !isListed(belief)) return { value: NOT_LISTED, brief: state }
        const reports = reportsOf(observer, member, belief)
        const isVoting = reports > 0 && belief !== DEAD
        return {
          value: isVoting ? t.lists.outOf(reports, majorityAt(observer)) : String(reports),
          brief: state,
        }
      },
      summary(observer, { member, belief, value, leftMs }) {
        const { majority, reports, suspectsIn, reasons } = t.sentences
        if (value === NOT_LISTED) return { evidence: [] }
        if (belief === DEAD) return { evidence: majority, reason: majority[0] }
        const count = reportsOf(observer, member, belief)
        const number = count > 0 ? value : ''
        if (belief === SUSPECT)
          return { number, evidence: reports(count, majorityAt(observer)), reason: reasons.pfail }
        // No number of reports convicts a member that the node does not suspect itself.
        if (leftMs !== null) return { number, evidence: suspectsIn(leftMs) }
        return { number, evidence: [] }
      },
    }
  },
}
