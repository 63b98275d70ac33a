import { NEVER } from '../../core/clock.ts'
import { reasonOf } from '../../core/event.ts'
import { clockTurnsOf, incidentsOf } from '../../core/incident.ts'
import type { Plan } from '../../core/plan.ts'
import type { Opening } from '../tick-window.ts'
import { createComing } from './coming.ts'
import type { Ledger } from './ledger.ts'
import { changeProcess } from './process-change.ts'
import type { Roster } from './roster.ts'
import { createTouching } from './touching.ts'
import type { Traffic } from './traffic.ts'

/** What no window reaches across: an incident of the plan, the turn of a clock, the end of a pause, a node that quits. */
export interface Breaks {
  /** The tick of the next one; NEVER when there is none. */
  nextTick(): number
  /** Sees to all that comes at this tick; stops early at a node that has to be opened to speak by itself. */
  seeTo(now: number): Opening | null
}

/** The breaks from a tick on. */
export function createBreaks(
  plan: Plan,
  roster: Roster,
  traffic: Traffic,
  ledger: Ledger,
  firstTick: number,
): Breaks {
  const { nodes, pauses } = roster
  const touchMessage = createTouching(roster, traffic, ledger)
  const incidents = createComing(incidentsOf(plan), firstTick)
  const turns = createComing(clockTurnsOf(plan), firstTick)
  return {
    nextTick() {
      const nextQuit = nodes.reduce(
        (first, { up, quitTick }) => (up ? Math.min(first, quitTick) : first),
        NEVER,
      )
      return Math.min(incidents.nextTick, turns.nextTick, pauses.nextEnd(), nextQuit)
    },
    seeTo(now) {
      pauses.endDue(now)
      roster.quitDue(now)
      for (let turn = turns.take(now); turn !== null; turn = turns.take(now)) roster.wake(turn.node, now)
      for (let incident = incidents.take(now); incident !== null; incident = incidents.take(now)) {
        const { change, touch, kind } = incident
        if (touch) touchMessage(touch, reasonOf(kind), now)
        const speaker = change ? changeProcess(roster, change, now) : null
        if (speaker !== null) return speaker
      }
      return null
    },
  }
}
