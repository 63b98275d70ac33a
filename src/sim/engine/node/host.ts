/**
 * The host runs one node: it buffers incoming messages, runs the windows that the coordinator opens, and
 * reports what the node learned, decided and sent. It is the same in a worker and on a single thread.
 */

import type { ClaimedIdentity, Fault } from '../../core/actions/fault.ts'
import { nodeScheduleOf } from '../../core/actions/node-schedule.ts'
import { scheduleOf } from '../../core/actions/schedule.ts'
import type { Members } from '../../core/members/belief.ts'
import type { MemberSummary, Message, NodeState, Protocol } from '../../core/protocol.ts'
import { LINK_COPY } from '../../core/records/event.ts'
import type { Scenario } from '../../core/scenario.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { MemoryBudget } from '../memory-budget.ts'
import type { NodeOpening, StartOrder, WindowBounds, WindowReport } from '../tick-window.ts'
import { createNodeEnvironment } from './environment.ts'
import { countSent, emptyFlightCount, type FlightCount } from './flight-limit.ts'
import { createInbox, createOutbox, type OutboxOptions } from './mailbox.ts'
import { createNodeRecorder, type NodeRecorder } from './node-recorder.ts'
import { createProcess, type Process } from './process.ts'
import { resumeFrom, summarizeState } from './protocol-defaults.ts'

export interface Host {
  readonly node: number
  receive(message: Message): void
  /** Starts the node at a tick. `memory` is the previous process's state to resume from, or null. */
  start(start: Omit<StartOrder, 'node' | 'memory'>, memory: NodeState | null): void
  /** Runs the window's ticks. All messages due in it must have been received. */
  open(window: WindowBounds, opening?: Omit<NodeOpening, 'node'>): HostReport
  /** Lets idle time pass up to the end of a tick. */
  elapse(tick: number): void
  /** Switches to a scenario that agrees with the old one up to now. */
  follow(scenario: Scenario): void
  /** Returns the node's member list. The caller must not retain it. */
  members(): Members
  /** Returns the node's entry for one member. */
  summarize(member: number): MemberSummary
  /** The bodies of the messages in its inbox and outbox. */
  bodies(): readonly unknown[]
  /** The process's current state, not copied. */
  memory(): NodeState | null
  /** Returns the node's state for a checkpoint. Copy or post it before the node runs again. */
  snapshot(): HostSnapshot
  restore(snapshot: HostSnapshot): void
}

/** The result of one window: the coordinator's report, plus the messages to deliver. */
export interface HostReport extends WindowReport {
  readonly messages: readonly Message[]
  readonly posted: readonly number[]
  /** The events in tick order, each tick starting with a tick event. Valid until the node is opened again. */
  readonly words: Uint32Array<ArrayBuffer>
}

export interface HostSnapshot {
  /** The last tick that the node ran. */
  readonly tick: number
  readonly state: NodeState
  readonly inbox: readonly Message[]
  readonly nextSeq: number
  readonly seeds: readonly number[]
  readonly identity: ClaimedIdentity
  readonly flights: FlightCount | null
}

export interface HostOptions extends Pick<OutboxOptions, 'onTransmit'> {
  readonly scenario: Scenario
  readonly faults: readonly Fault[]
  // biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
  readonly protocol: Protocol<any>
  readonly node: number
  /** Whether to record events. Experiments on large clusters do not. */
  readonly records: boolean
  /** A custom recorder to use instead. */
  readonly record?: NodeRecorder
  /** Set if the node's messages are limited. */
  readonly budget?: MemoryBudget
}

/** Creates a host without a process. Call `start` or `restore` next. */
export function createHost(options: HostOptions): Host {
  const { scenario, faults, protocol, node, records, budget, onTransmit } = options
  const { nodes } = scenario
  const world = createNodeEnvironment(scenario, node, nodeScheduleOf(scheduleOf(scenario, faults), node))
  const { env, setTick, setSeeds, setIdentity } = world
  const record = options.record ?? (records ? createNodeRecorder(node, nodes) : null)
  let flights = budget ? emptyFlightCount() : null
  const outbox = createOutbox({
    protocol,
    node,
    nodes,
    world,
    record,
    onTransmit(message, isLost) {
      if (flights && message.seq < LINK_COPY) countSent(flights, message)
      onTransmit?.(message, isLost)
    },
  })
  let inbox = createInbox()
  let process: Process | null = null

  /** Creates the process at the environment's current tick. */
  const host = (state: NodeState): Process => {
    const limits = budget && flights ? { scenario, budget, flights } : undefined
    process = createProcess({ protocol, node, world, inbox, outbox, record, limits }, state)
    return process
  }
  const running = (): Process => {
    if (process === null) throw new Error(`node ${node} has no process`)
    return process
  }

  return {
    node,
    receive: (message) => inbox.put(message),
    start({ tick, firstSeq, through, identity }, memory) {
      outbox.restart(firstSeq)
      flights &&= emptyFlightCount()
      if (identity && protocol.names?.(scenario.params)) setIdentity(identity)
      setSeeds(through === undefined ? world.schedule.seeds : [through])
      // A node that starts on its phase begins its first round at once.
      setTick(tick, tick)
      const state = memory === null ? protocol.start(env) : resumeFrom(protocol, structuredClone(memory), env)
      host(state).begin()
    },
    open(window, opening = {}) {
      const { state, run } = running()
      const load = run(window, opening)
      const { wakeTick, sendTick, quitTick = NEVER } = state
      const { messages, posted } = outbox.take()
      return { node, messages, posted, wakeTick, sendTick, quitTick, load, words: record?.take() ?? NO_WORDS }
    },
    elapse: (tick) => running().elapse(tick),
    follow(next) {
      world.schedule = nodeScheduleOf(scheduleOf(next, faults), node)
    },
    members: () => protocol.members(running().state, env),
    summarize: (member) => summarizeState(protocol, running().state, member, env),
    bodies: () => [...inbox.all(), ...outbox.messages].map(({ body }) => body),
    memory: () => process?.state ?? null,
    snapshot() {
      const { state } = running()
      const { nextSeq } = outbox
      return {
        tick: env.tick,
        state,
        inbox: inbox.all(),
        nextSeq,
        flights,
        seeds: env.seeds,
        identity: { name: env.self, address: env.advertisedNode },
      }
    },
    restore(snapshot) {
      const { tick, state, inbox: held, nextSeq, seeds, identity } = structuredClone(snapshot)
      setSeeds(seeds)
      setIdentity(identity)
      setTick(tick, tick + 1)
      inbox = createInbox(held)
      flights &&= structuredClone(snapshot.flights)
      outbox.restart(nextSeq)
      host(state)
      record?.restart(protocol.members(state, env))
    },
  }
}

const NO_WORDS = new Uint32Array(0)
