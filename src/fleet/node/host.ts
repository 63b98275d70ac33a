/**
 * The host runs one node: it holds the messages that have come in, opens ticks when the conductor says so, and answers
 * with what the node learned, judged and sent. It knows no thread: in a worker and on a single thread it is the same.
 */
import type { Members } from '../../core/belief.ts'
import { NEVER } from '../../core/clock.ts'
import type { Fault, Guise } from '../../core/fault.ts'
import { nodePlanOf } from '../../core/node-plan.ts'
import { planOf } from '../../core/plan.ts'
import type { Glance, Message, NodeState, Protocol } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Account, Opening, Start, TickWindow } from '../tick-window.ts'
import { createInbox } from './inbox.ts'
import { glanceAt, resumeFrom } from './means.ts'
import { createNodeRecord, type NodeRecord } from './node-record.ts'
import { createOutbox, type OutboxOptions } from './outbox.ts'
import { createProcess, type Process } from './process.ts'
import { createWorld } from './world.ts'

export interface Host {
  readonly node: number
  receive(message: Message): void
  /** Brings the node up at a tick; `memory` is what its last process left behind, if it goes on from that. */
  start(start: Omit<Start, 'node' | 'memory'>, memory: NodeState | null): void
  /** Runs the window's ticks. All messages due in it must have been received. */
  open(window: Pick<TickWindow, 'from' | 'until'>, opening?: Omit<Opening, 'node'>): Report
  /** The node has done nothing up to the end of a tick. */
  elapse(tick: number): void
  /** Goes on under a scenario that agrees with the old one up to now. */
  follow(scenario: Scenario): void
  /** The node's own member list, to be read and not kept. */
  members(): Members
  /** What one member is to it. */
  glance(member: number): Glance
  /** What messages carry that it has not read yet, or that nobody has fetched from it. */
  bodies(): readonly unknown[]
  /** What the process would leave behind if it ended now; not a copy. */
  memory(): NodeState | null
  /** All that the node is, for a checkpoint; to be copied or posted before the node goes on. */
  snapshot(): HostSnapshot
  restore(snapshot: HostSnapshot): void
}

/** What a host did between two openings: what the conductor needs of it, and the messages that travel. */
export interface Report extends Account {
  readonly messages: readonly Message[]
  readonly posted: readonly number[]
  /** The events, in the order of their ticks, each opened by a tick event; they hold until the node is opened again. */
  readonly words: Uint32Array<ArrayBuffer>
}

export interface HostSnapshot {
  /** The last tick that the node ran. */
  readonly tick: number
  readonly state: NodeState
  readonly inbox: readonly Message[]
  readonly nextSeq: number
  readonly seeds: readonly number[]
  readonly guise: Guise
}

export interface HostOptions extends Pick<OutboxOptions, 'overhear'> {
  readonly scenario: Scenario
  readonly faults: readonly Fault[]
  // biome-ignore lint/suspicious/noExplicitAny: the host hands a protocol back the state that the protocol made.
  readonly protocol: Protocol<any>
  readonly node: number
  /** Whether events are recorded; the lab measures large clusters without. */
  readonly records: boolean
  /** Who wants to know of them instead. */
  readonly record?: NodeRecord
}

/** A host with no node in it yet. */
export function createHost(options: HostOptions): Host {
  const { scenario, faults, protocol, node, records, overhear } = options
  const { nodes } = scenario
  const world = createWorld(scenario, node, nodePlanOf(planOf(scenario, faults), node))
  const { env, setTick, setSeeds, pose } = world
  const record = options.record ?? (records ? createNodeRecord(node, nodes) : null)
  const outbox = createOutbox({ protocol, node, nodes, world, record, overhear })
  let inbox = createInbox()
  let process: Process | null = null

  /** Puts a process into the world as it stands. */
  const host = (state: NodeState): Process => {
    process = createProcess({ protocol, node, world, inbox, outbox, record }, state)
    return process
  }
  const running = (): Process => {
    if (process === null) throw new Error(`node ${node} has no process`)
    return process
  }

  return {
    node,
    receive: (message) => inbox.put(message),
    start({ tick, firstSeq, through, guise }, memory) {
      outbox.restart(firstSeq)
      if (guise && protocol.names?.(scenario.params)) pose(guise)
      setSeeds(through === undefined ? world.plan.seeds : [through])
      // A node that starts on its phase begins its first round at once.
      setTick(tick, tick)
      const state = memory === null ? protocol.start(env) : resumeFrom(protocol, structuredClone(memory), env)
      host(state).begin()
    },
    open(window, opening = {}) {
      const { state, run } = running()
      run(window, opening)
      const { wakeTick, sendTick, quitTick = NEVER } = state
      const { messages, posted } = outbox.take()
      return { node, messages, posted, wakeTick, sendTick, quitTick, words: record?.take() ?? NO_WORDS }
    },
    elapse: (tick) => running().elapse(tick),
    follow(next) {
      world.plan = nodePlanOf(planOf(next, faults), node)
    },
    members: () => protocol.members(running().state, env),
    glance: (member) => glanceAt(protocol, running().state, member, env),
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
        seeds: env.seeds,
        guise: { name: env.self, address: env.postedAt },
      }
    },
    restore(snapshot) {
      const { tick, state, inbox: held, nextSeq, seeds, guise } = structuredClone(snapshot)
      setSeeds(seeds)
      pose(guise)
      setTick(tick, tick + 1)
      inbox = createInbox(held)
      outbox.restart(nextSeq)
      host(state)
      record?.restart(protocol.members(state, env))
    },
  }
}

const NO_WORDS = new Uint32Array(0)
