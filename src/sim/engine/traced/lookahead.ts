/** Computes how far the next window may extend and which nodes have work in it. */

import type { FaultSchedule } from '../../core/actions/schedule.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { NodeOpening } from '../tick-window.ts'
import type { Roster } from './roster.ts'
import type { Traffic } from './traffic.ts'

/** In all methods, `now` is the first unsettled tick. */
export interface Lookahead {
  /** The first tick from `tick` on at which a node can act; NEVER while it is paused. */
  firstActive(node: number, tick: number, now: number): number
  /** The first tick at which anything can happen, and the first at which a message can be sent. */
  horizon(now: number): { readonly active: number; readonly sends: number }
  /** Returns an opening for each node that has work before `until` or has pending orders. */
  busyNodes(until: number, now: number): readonly NodeOpening[]
}

/** `canReply` is true if handling a message can send one. */
export function createLookahead(
  schedule: FaultSchedule,
  canReply: boolean,
  roster: Roster,
  traffic: Traffic,
): Lookahead {
  const { nodes, orders, pauses } = roster
  const strides = nodes.map((_, node) => schedule.slowdownOf(node))

  const firstActive = (node: number, tick: number, now: number): number => {
    if (pauses.isFrozen(node)) return NEVER
    const stride = strides[node]
    return stride ? stride(Math.max(tick, now)) : tick
  }

  return {
    firstActive,

    horizon(now) {
      let active = NEVER
      let sends = NEVER
      nodes.forEach(({ up, wakeTick, sendTick }, node) => {
        if (!up) return
        const thawed = orders.isThawed(node)
        active = Math.min(active, thawed ? now : firstActive(node, wakeTick, now))
        sends = Math.min(sends, thawed ? now : firstActive(node, sendTick, now))
      })
      for (const dueTick of traffic.dueTicks()) {
        active = Math.min(active, dueTick)
        if (canReply) sends = Math.min(sends, dueTick)
      }
      for (const node of traffic.waiters()) {
        const tick = firstActive(node, now, now)
        active = Math.min(active, tick)
        if (canReply) sends = Math.min(sends, tick)
      }
      return { active, sends: Math.max(sends, active) }
    },

    busyNodes(until, now) {
      const busy = nodes.map(
        ({ up, wakeTick }, node) => up && (orders.mustOpen(node) || firstActive(node, wakeTick, now) < until),
      )
      traffic.eachBefore(until, ({ to, life }, dueTick) => {
        if (roster.isAlive(to, life) && firstActive(to, dueTick, now) < until) busy[to] = true
      })
      for (const node of traffic.waiters()) if (firstActive(node, now, now) < until) busy[node] = true
      const opens: NodeOpening[] = []
      busy.forEach((isBusy, node) => {
        if (isBusy) opens.push(roster.opening(node))
      })
      return opens
    },
  }
}
