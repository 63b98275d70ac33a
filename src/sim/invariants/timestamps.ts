/**
 * Invariants of the timestamps protocol: a belief follows from the timestamp's age on the observer's clock.
 */

import { chosenCallsOf, hasOnlyChosenCalls } from '../core/actions/chosen-calls.ts'
import type { Slowdown } from '../core/actions/schedule.ts'
import { ABSENT, LIVE, REMOVED, STALE } from '../core/members/belief.ts'
import { neighboursOf, topologyOf } from '../core/network/topology.ts'
import { type ParameterValues, satisfiesParameters } from '../core/parameters/parameter.ts'
import { LINK_COPY } from '../core/records/event.ts'
import type { NodeClock } from '../core/time/node-clock.ts'
import { PUSH, timestamps } from '../protocols/timestamps.ts'
import { type Frame, foldFrame, isRunning } from '../trace/frame.ts'
import type { EventListener } from '../trace/reader.ts'
import {
  assertAt,
  endTickOf,
  type FinishedRun,
  faultScheduleOf,
  firstFrameOf,
  type Invariant,
  visitEvents,
} from './invariant.ts'

const PROTOCOLS = ['timestamps']

const beliefMatchesAge: Invariant = {
  name: 'aged',
  sentence: 'at every tick, a belief follows from the age of its timestamp',
  protocols: PROTOCOLS,
  check(run) {
    const { nodes } = run.scenario
    const { tFailMs, tCleanupMs } = paramsOf(run)
    const { clockOf } = faultScheduleOf(run)
    const strides = stridesIn(run)
    eachTick(run, (frame, tick) => {
      for (let observer = 0; observer < nodes; observer++) {
        // A slow node does nothing in the ticks that it skips.
        if (!isRunning(frame, observer) || (strides[observer]?.(tick) ?? tick) !== tick) continue
        const clockMs = clockOf(observer).at(tick)
        for (let subject = 0; subject < nodes; subject++) {
          const pair = observer * nodes + subject
          const stampMs = frame.stamps[pair] as number
          if (stampMs === ABSENT || observer === subject) continue
          const ageMs = clockMs - stampMs
          assertAt(ageMs <= tCleanupMs, tick, () => `${observer} still lists ${subject}`)
          const expected = ageMs > tFailMs ? STALE : LIVE
          const belief = frame.beliefs[pair]
          assertAt(
            belief === expected,
            tick,
            () => `${observer} believes ${subject} ${belief}, ${ageMs} ms old`,
          )
        }
      }
    })
  },
}

const changeMatchesAge: Invariant = {
  name: 'judged',
  sentence: 'a belief change follows from the age at that moment, unless it was restored at a restart',
  protocols: PROTOCOLS,
  check(run) {
    const { tFailMs, tCleanupMs } = paramsOf(run)
    const { clockOf } = faultScheduleOf(run)
    const known = new Map<string, number>()
    /** The node that has just started and has not handled an event yet. */
    let starting = -1
    visitEvents(run, {
      up(_tick, node) {
        starting = node
      },
      wake() {
        starting = -1
      },
      deliver() {
        starting = -1
      },
      learn: (_tick, observer, subject, stamp) => known.set(`${observer}/${subject}`, stamp),
      judge(tick, observer, subject, _from, to) {
        if (observer === starting && observer !== subject) return
        const clockMs = clockOf(observer).at(tick)
        const ageMs = clockMs - (known.get(`${observer}/${subject}`) ?? Number.NaN)
        const expected = ageMs > tCleanupMs ? REMOVED : ageMs > tFailMs ? STALE : LIVE
        assertAt(
          to === expected || observer === subject,
          tick,
          () => `${observer} believes ${subject} ${to}, ${ageMs} ms old`,
        )
      },
    })
  },
}

/**
 * A node that dies at tick k has sent no timestamp later than the highest reading of its clock by then, and a
 * timestamp older than T_fail is not live. So no observer believes it live once the observer's clock passes
 * that reading plus T_fail, whatever the latency. A flipped bit can produce a later timestamp, so runs with
 * corruption are skipped.
 */
const deadDetectedInTime: Invariant = {
  name: 'mortal',
  sentence: 'no node believes a dead node alive for longer than T_fail',
  protocols: PROTOCOLS,
  check(run) {
    const { nodes } = run.scenario
    const { tFailMs } = paramsOf(run)
    const { clockOf } = faultScheduleOf(run)
    const strides = stridesIn(run)
    const deaths = new Map<number, number>()
    let garbled = false
    visitEvents(run, {
      down: (tick, node) => deaths.set(node, tick),
      up: (_tick, node) => deaths.delete(node),
      garbled() {
        garbled = true
      },
    })
    if (garbled || deaths.size === 0) return
    const promises = [...deaths].map(([node, deathTick]) => ({
      node,
      deathTick,
      promisedMs: latestReading(clockOf(node), deathTick),
    }))
    eachTick(run, (frame, tick) => {
      for (const { node, deathTick, promisedMs } of promises)
        for (let observer = 0; observer < nodes; observer++) {
          if (!isRunning(frame, observer) || (strides[observer]?.(tick) ?? tick) !== tick) continue
          if (tick < deathTick || frame.beliefs[observer * nodes + node] !== LIVE) continue
          const clockMs = clockOf(observer).at(tick)
          assertAt(clockMs <= promisedMs + tFailMs, tick, () => `${observer} still believes ${node} alive`)
        }
    })
  },
}

const sweepsFirstOnResume: Invariant = {
  name: 'roused',
  sentence: 'a node that resumes checks its list before it reads queued messages',
  protocols: PROTOCOLS,
  check(run) {
    const { nodes } = run.scenario
    const { tFailMs } = paramsOf(run)
    const { clockOf } = faultScheduleOf(run)
    const live = Array.from({ length: nodes }, () => new Map<number, number>())
    /** Nodes that have resumed and have not yet checked their expired entries. */
    const overdue = new Set<number>()
    visitEvents(run, {
      down(_tick, node) {
        live[node]?.clear()
        overdue.delete(node)
      },
      froze: (_tick, node) => overdue.delete(node),
      resumed(tick, node) {
        const oldestMs = clockOf(node).at(tick) - tFailMs
        if ([...(live[node]?.values() ?? [])].some((stampMs) => stampMs < oldestMs)) overdue.add(node)
      },
      wake: (_tick, node) => overdue.delete(node),
      deliver: (tick, from, seq, to) =>
        assertAt(!overdue.has(to), tick, () => `${to} reads ${from}/${seq} before it checks its list`),
      learn: (_tick, observer, subject, stamp) => {
        if (observer !== subject) live[observer]?.set(subject, stamp)
      },
      judge(_tick, observer, subject, _from, to) {
        if (to !== LIVE) live[observer]?.delete(subject)
      },
    })
  },
}

const contactsMatchFanout: Invariant = {
  name: 'called',
  sentence:
    'each round, a node contacts as many members as the fanout, or all that it believes alive or is linked to; a seed retry may add one',
  protocols: PROTOCOLS,
  check(run) {
    const { nodes } = run.scenario
    const { fanout, spread, topology } = paramsOf(run)
    const { degree } = topologyOf(run.scenario)
    const { messageKinds } = run.protocol
    const live = Array.from({ length: nodes }, () => new Set<number>())
    const chosen = chosenCallsOf(run.scenario, run.scenario.actions)
    let caller = -1
    let calls: number[] = []
    let tick = 0
    const end = (): void => {
      const known = topology === 'full' ? (live[caller]?.size ?? 0) : degree(caller)
      if (hasOnlyChosenCalls(chosen, tick)) {
        const own = chosen.find(({ node, from, until }) => node === caller && from <= tick && tick < until)
        assertAt(
          calls.length <= 1 && calls.every((to) => to === own?.to),
          tick,
          () => `${caller} calls ${calls.join()}, which was not chosen`,
        )
      } else if (calls.length > 0) {
        const minCalls = spread === 'broadcast' ? known : Math.min(fanout, known)
        assertAt(calls.length >= minCalls, tick, () => `${caller} calls ${calls.join()} of ${known}`)
        // The draw comes first. Only live members may follow it, one for each retried seed.
        const isLive = (to: number): boolean => topology !== 'full' || live[caller]?.has(to) === true
        const retries = calls.slice(0, fanout).filter((to) => !isLive(to)).length
        const extra = calls.slice(fanout)
        if (spread !== 'broadcast')
          assertAt(
            extra.length <= retries && extra.every(isLive),
            tick,
            () => `${caller} contacts ${calls.join()} in one round`,
          )
        assertAt(new Set(calls).size === calls.length, tick, () => `${caller} calls ${calls.join()}`)
      }
      caller = -1
      calls = []
    }
    visitEvents(run, {
      wake(at, node) {
        end()
        caller = node
        tick = at
      },
      up: end,
      deliver: end,
      down(_tick, node) {
        end()
        live[node]?.clear()
      },
      send(_tick, from, seq, to, _due, kind) {
        if (from === caller && seq < LINK_COPY && messageKinds[kind]?.shape !== 'answer') calls.push(to)
      },
      judge: trackLive(live),
    })
    end()
  },
}

const relaysOnlyUpdates: Invariant = {
  name: 'relayed',
  sentence: 'with relay, a node pushes its list to all exactly when a message has taught it something',
  protocols: PROTOCOLS,
  check(run) {
    const { spread, topology } = paramsOf(run)
    if (spread !== 'relay') return
    const links = topologyOf(run.scenario)
    const live = Array.from({ length: run.scenario.nodes }, () => new Set<number>())
    let delivery: { tick: number; node: number; hasLearned: boolean; pushes: number[] } | null = null
    const end = (): void => {
      if (delivery === null) return
      const { tick, node, hasLearned, pushes } = delivery
      delivery = null
      assertAt(hasLearned || pushes.length === 0, tick, () => `${node} relays although it learned nothing`)
      if (!hasLearned) return
      for (const member of topology === 'full' ? (live[node] ?? []) : neighboursOf(links, node)) {
        const count = pushes.filter((to) => to === member).length
        assertAt(count === 1, tick, () => `${node} relays to ${member} ${count} times`)
      }
    }
    visitEvents(run, {
      wake: end,
      up: end,
      down(_tick, node) {
        end()
        live[node]?.clear()
      },
      deliver(tick, _from, _seq, node) {
        end()
        delivery = { tick, node, hasLearned: false, pushes: [] }
      },
      learn(_tick, observer) {
        if (observer === delivery?.node) delivery.hasLearned = true
      },
      send(_tick, from, seq, to, _due, kind) {
        if (from === delivery?.node && seq < LINK_COPY && kind === PUSH) delivery.pushes.push(to)
      },
      judge: trackLive(live),
    })
    end()
  },
}

/** Returns a listener that updates, for each observer, the other members that it believes live. */
function trackLive(live: readonly Set<number>[]): EventListener['judge'] {
  return (_tick, observer, subject, _from, to) => {
    if (observer === subject) return
    if (to === LIVE) live[observer]?.add(subject)
    else live[observer]?.delete(subject)
  }
}

/** Returns the run's parameters, typed for the timestamps protocol. */
function paramsOf({ scenario: { params } }: FinishedRun): ParameterValues<typeof timestamps.parameters> {
  if (!satisfiesParameters(params, timestamps.parameters))
    throw new Error('these invariants apply only to the timestamps protocol')
  return params
}

/** Returns a clock's highest reading up to `tick`. The clock may have been set back since. */
function latestReading(clock: NodeClock, tick: number): number {
  let latest = Number.NEGATIVE_INFINITY
  for (let at = 0; at <= tick; at++) latest = Math.max(latest, clock.at(at))
  return latest
}

function stridesIn(run: FinishedRun): readonly (Slowdown | null)[] {
  const { slowdownOf } = faultScheduleOf(run)
  return Array.from({ length: run.scenario.nodes }, (_, node) => slowdownOf(node))
}

/** Calls back with the frame at the end of each tick. */
function eachTick(run: FinishedRun, visit: (frame: Frame, tick: number) => void): void {
  const { scenario, chunks } = run
  const ticksPerRound = scenario.params.ticksPerRound
  const frame = firstFrameOf(run)
  for (let tick = 0; tick < endTickOf(run); tick++) {
    const chunk = chunks[Math.floor(tick / ticksPerRound)]
    if (chunk) foldFrame(frame, chunk.words, tick + 1)
    visit(frame, tick)
  }
}

export const TIMESTAMP_INVARIANTS = [
  beliefMatchesAge,
  changeMatchesAge,
  deadDetectedInTime,
  sweepsFirstOnResume,
  contactsMatchFanout,
  relaysOnlyUpdates,
]
