/** Invariants on sending, delivering and dropping messages that hold under any faults. */

import type { ActiveFault } from '../core/actions/active-fault.ts'
import { affectsTransport } from '../core/actions/fault.ts'
import { HANDSHAKE, latencyBounds } from '../core/network/latency.ts'
import { faultRng, streamRetransmissions } from '../core/network/network.ts'
import { isSolicited } from '../core/protocol.ts'
import { faultReasonCode, GONE, LINK_COPY, MANUAL_COPY, reasonName } from '../core/records/event.ts'
import { assertAt, endTickOf, faultScheduleOf, type Invariant, visitEvents } from './invariant.ts'

interface InFlightMessage {
  readonly to: number
  readonly sentTick: number
  readonly life: number
  readonly isStream: boolean
  dueTick: number
}

/** The actual state of the nodes, according to the events read so far. */
interface NodeStates {
  readonly up: boolean[]
  readonly lives: number[]
  readonly frozeTicks: number[]
  readonly thawTicks: number[]
}

const messagesAccountedFor: Invariant = {
  name: 'accounted',
  sentence:
    'every message is delivered or dropped exactly once, at the right node and tick, or is still in flight',
  check(run) {
    const { scenario, faults } = run
    const { activeFaults, slowdownOf } = faultScheduleOf(run)
    const strides = Array.from({ length: scenario.nodes }, (_, node) => slowdownOf(node))
    const inFlight = new Map<string, InFlightMessage>()
    const states = initialStates(scenario.nodes)
    const ends = new Set<string>()
    /** Messages that were still queued when their receiver stopped. */
    const orphaned: { readonly tick: number; readonly to: number; readonly name: string }[] = []
    const end = (tick: number, from: number, seq: number, to: number): InFlightMessage => {
      const name = `${from}/${seq}`
      const flight = inFlight.get(name)
      assertAt(flight?.to === to, tick, () => `${name} arrives at ${to}, but was not in flight to it`)
      inFlight.delete(name)
      return flight as InFlightMessage
    }
    visitEvents(run, {
      ...trackStates(states),
      down(tick, node) {
        states.up[node] = false
        ends.add(`${tick}/${node}`)
      },
      send(tick, from, seq, to, dueTick, _kind, _bytes, isStream) {
        const life = states.up[to] ? (states.lives[to] as number) : -1
        assertAt(!inFlight.has(`${from}/${seq}`), tick, () => `${from}/${seq} is sent twice`)
        inFlight.set(`${from}/${seq}`, { to, sentTick: tick, life, isStream, dueTick })
      },
      moved(tick, from, seq, to, dueTick) {
        const flight = inFlight.get(`${from}/${seq}`)
        assertAt(
          flight?.to === to && flight.dueTick >= tick,
          tick,
          () => `${from}/${seq} is rescheduled after it arrived`,
        )
        assertAt(dueTick >= tick, tick, () => `${from}/${seq} is rescheduled into the past`)
        ;(flight as InFlightMessage).dueTick = dueTick
      },
      copied(tick, from, seq, to, dueTick) {
        const flight = inFlight.get(`${from}/${seq - MANUAL_COPY}`)
        assertAt(
          flight?.to === to && flight.dueTick >= tick,
          tick,
          () => `${from}/${seq} is a duplicate of no in-flight message`,
        )
        inFlight.set(`${from}/${seq}`, { ...(flight as InFlightMessage), dueTick })
      },
      deliver(tick, from, seq, to) {
        const { dueTick } = end(tick, from, seq, to)
        const usedTick = strides[to]?.(dueTick) ?? dueTick
        const thawed = states.thawTicks[to] === tick && (states.frozeTicks[to] as number) <= usedTick
        assertAt(
          tick === usedTick || (thawed && dueTick <= tick),
          tick,
          () => `${from}/${seq} was due at ${to} at tick ${dueTick}, but arrives`,
        )
      },
      drop(tick, from, seq, to, reason) {
        const { dueTick, sentTick, life, isStream } = end(tick, from, seq, to)
        const name = `${from}/${seq}`
        if (reason !== GONE) {
          const ok = isJustified(activeFaults, reason, { tick, dueTick, sentTick, from, seq })
          assertAt(ok, tick, () => `${name} is dropped by ${reasonName(reason, faults)}`)
        } else if (isStream && ends.has(`${tick}/${from}`)) return
        else if (dueTick < tick) orphaned.push({ tick, to, name })
        else {
          const isThere = states.up[to] === true && states.lives[to] === life
          assertAt(dueTick === tick && !isThere, tick, () => `${name} is dropped although ${to} is running`)
        }
      },
    })
    for (const { tick, to, name } of orphaned)
      assertAt(ends.has(`${tick}/${to}`), tick, () => `${name} is dropped from the inbox of ${to}`)
    for (const [name, { dueTick, to }] of inFlight) {
      const usedTick = strides[to]?.(dueTick) ?? dueTick
      const waits = states.frozeTicks[to] as number
      const frozen = states.up[to] && waits <= usedTick && (states.thawTicks[to] as number) < waits
      assertAt(usedTick >= endTickOf(run) || frozen === true, dueTick, () => `${name} has not arrived`)
    }
  },
}

/** Whether the fault named as the reason for a drop was active for that message. */
function isJustified(
  activeFaults: readonly ActiveFault[],
  reason: number,
  flight: { tick: number; dueTick: number; sentTick: number; from: number; seq: number },
): boolean {
  const { tick, dueTick, sentTick, from, seq } = flight
  return activeFaults.some(({ action, fault, from: began, until }) => {
    if (faultReasonCode(fault.kind) !== reason) return false
    if (fault.category === 'omission') return dueTick === tick && sentTick >= began && sentTick < until
    return fault.category === 'message' && action.at === tick && action.from === from && action.seq === seq
  })
}

const dropsMatchFaults: Invariant = {
  name: 'obeyed',
  sentence: 'a link drops exactly the messages that a fault blocks, and records the first such fault',
  check(run) {
    const { seed } = run.scenario
    const omissions = faultScheduleOf(run).activeFaults.filter(({ fault }) => fault.category === 'omission')
    const expected = new Map<string, number>()
    const land = (tick: number, from: number, seq: number, reason: number): void => {
      const should = expected.get(`${from}/${seq}`) ?? -1
      assertAt(
        reason === should,
        tick,
        () => `${from}/${seq} ends with reason ${reason} instead of ${should}`,
      )
      expected.delete(`${from}/${seq}`)
    }
    const linkReasons = new Set(omissions.map(({ fault }) => faultReasonCode(fault.kind)))
    visitEvents(run, {
      send(tick, from, seq, to, dueTick, kind, _bytes, isStream) {
        // Only messages that pass are duplicated.
        if (seq >= LINK_COPY) return
        const transport = isStream ? 'stream' : 'datagram'
        const flight = {
          from,
          to,
          seq,
          kind,
          sentTick: tick,
          ticks: dueTick - tick,
          seed,
          transport,
          isSolicited: isSolicited(run.protocol, run.scenario.params, kind),
        } as const
        const first = omissions.find(
          (activeFault) =>
            tick >= activeFault.from &&
            tick < activeFault.until &&
            affectsTransport(activeFault.action, transport) &&
            (isStream
              ? streamRetransmissions(activeFault, flight) === Number.POSITIVE_INFINITY
              : activeFault.fault.category === 'omission' &&
                !activeFault.fault.passes(activeFault, flight, faultRng(activeFault, flight))),
        )
        if (first) expected.set(`${from}/${seq}`, faultReasonCode(first.fault.kind))
      },
      copied(_tick, from, seq) {
        // A copy of a message that will be dropped is dropped too.
        const reason = expected.get(`${from}/${seq - MANUAL_COPY}`)
        if (reason !== undefined) expected.set(`${from}/${seq}`, reason)
      },
      deliver: (tick, from, seq) => land(tick, from, seq, -1),
      drop(tick, from, seq, _to, reason) {
        if (linkReasons.has(reason)) land(tick, from, seq, reason)
        else if (reason === GONE)
          assertAt(
            !expected.has(`${from}/${seq}`),
            tick,
            () => `${from}/${seq} passed a fault that blocks it`,
          )
      },
    })
  },
}

const latencyInBounds: Invariant = {
  name: 'timely',
  sentence: 'a message goes to another node, within the latency bounds of the scenario and its active faults',
  check(run) {
    const { scenario } = run
    const { activeFaults } = faultScheduleOf(run)
    const delays = activeFaults.filter(({ fault }) => fault.category === 'delay')
    visitEvents(run, {
      send(tick, from, _seq, to, dueTick, _kind, bytes, isStream) {
        const ticks = dueTick - tick
        const inForce = delays.filter(({ from: began, until }) => tick >= began && tick < until)
        const { min, max } = latencyBounds(scenario, inForce)
        assertAt(to !== from && bytes > 0, tick, () => `${from} sends ${bytes} bytes to ${to}`)
        // A stream retransmits, so loss can delay it without bound. It never takes less than its handshake
        // plus the latency.
        const opened = isStream ? 1 + HANDSHAKE : 1
        const isLate = ticks > opened * max && !(isStream && activeFaults.some(dropsStreamPackets))
        assertAt(
          ticks >= opened * min && !isLate,
          tick,
          () => `a message from ${from} to ${to} takes ${ticks} ticks`,
        )
      },
    })
  },
}

function dropsStreamPackets({ action, fault }: ActiveFault): boolean {
  return fault.category === 'omission' && affectsTransport(action, 'stream')
}

const sequenceHasNoGaps: Invariant = {
  name: 'numbered',
  sentence: 'sequence numbers are consecutive across restarts, and a duplicate consumes none',
  check(run) {
    const next = new Map<number, number>()
    visitEvents(run, {
      send(tick, from, seq) {
        const count = next.get(from) ?? 0
        const isCopy = seq >= LINK_COPY
        const expected = isCopy ? count - 1 + LINK_COPY : count
        assertAt(seq === expected, tick, () => `${from} uses sequence number ${seq} after ${count - 1}`)
        if (!isCopy) next.set(from, count + 1)
      },
    })
  },
}

const IMMEDIATE_COMMANDS: readonly string[] = ['leave', 'join', 'remove', 'write']

const stoppedNodesIdle: Invariant = {
  name: 'silent',
  sentence: 'a node that is down or paused does nothing, and a slow node acts only on its own ticks',
  check(run) {
    const { scenario } = run
    const { activeFaults, slowdownOf } = faultScheduleOf(run)
    const strides = Array.from({ length: scenario.nodes }, (_, node) => slowdownOf(node))
    const states = initialStates(scenario.nodes)
    const startedTicks = strides.map(() => -1)
    const frozen = strides.map(() => false)
    // A node that leaves or runs an operator's command sends immediately.
    const commanded = new Set(
      activeFaults.flatMap(({ action, fault }) => {
        const change = fault.category === 'process' ? fault.change(action) : null
        return change && IMMEDIATE_COMMANDS.includes(change.does) ? [`${action.at}/${change.node}`] : []
      }),
    )
    const acts = (tick: number, node: number): void => {
      assertAt(states.up[node] === true, tick, () => `${node} acts while down`)
      // A process always runs its start handler, even if it is paused or slow from that tick.
      if (startedTicks[node] === tick) return
      assertAt(frozen[node] === false, tick, () => `${node} acts while paused`)
      const uses = (strides[node]?.(tick) ?? tick) === tick
      const mayAct = uses || states.thawTicks[node] === tick || commanded.has(`${tick}/${node}`)
      assertAt(mayAct, tick, () => `the slow node ${node} acts out of turn`)
    }
    const listener = trackStates(states)
    visitEvents(run, {
      ...listener,
      up(tick, node) {
        listener.up(tick, node)
        startedTicks[node] = tick
      },
      down(_tick, node) {
        states.up[node] = false
        frozen[node] = false
      },
      froze(tick, node) {
        listener.froze(tick, node)
        frozen[node] = true
      },
      resumed(tick, node) {
        listener.resumed(tick, node)
        frozen[node] = false
      },
      deliver: (tick, _from, _seq, to) => acts(tick, to),
      send: acts,
      learn: acts,
      judge: acts,
    })
  },
}

function initialStates(nodes: number): NodeStates {
  const all = <T>(value: T): T[] => Array.from({ length: nodes }, () => value)
  return { up: all(false), lives: all(0), frozeTicks: all(Number.POSITIVE_INFINITY), thawTicks: all(-1) }
}

function trackStates({ up, lives, frozeTicks, thawTicks }: NodeStates) {
  return {
    up(_tick: number, node: number) {
      up[node] = true
      lives[node] = (lives[node] as number) + 1
    },
    froze(tick: number, node: number) {
      // A node paused again in the tick in which it was to resume has been paused throughout.
      if (thawTicks[node] === tick) thawTicks[node] = -1
      else frozeTicks[node] = tick
    },
    resumed(tick: number, node: number) {
      thawTicks[node] = tick
    },
  }
}

export const MESSAGE_INVARIANTS = [
  messagesAccountedFor,
  dropsMatchFaults,
  latencyInBounds,
  sequenceHasNoGaps,
  stoppedNodesIdle,
]
