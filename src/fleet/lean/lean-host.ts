import type { Members } from '../../core/belief.ts'
import type { Guise } from '../../core/fault.ts'
import { nodePlanOf, seedsOf } from '../../core/node-plan.ts'
import type { Plan } from '../../core/plan.ts'
import type { Glance, Message, NodeState, Outgoing, Protocol } from '../../core/protocol.ts'
import { createDispatch } from '../node/dispatch.ts'
import type { HostSnapshot } from '../node/host.ts'
import { glanceAt, resumeFrom } from '../node/means.ts'
import type { NodeRecord } from '../node/node-record.ts'
import { createWorld } from '../node/world.ts'
import { createCopies } from './copies.ts'

/** A process of the lean fleet: all that is its own. */
export interface LeanProcess {
  readonly node: number
  readonly state: NodeState
  readonly seeds: readonly number[]
  /** Whom it takes itself for, if that is not who it is. */
  readonly guise: Guise | null
  /** Who wants to know what it does. */
  readonly record: NodeRecord | null
  /** The number of its next message. */
  nextSeq: number
  /** When it last did something. */
  tick: number
  /** Whether it has read something since it last looked at its clock. */
  hasRead: boolean
}

/**
 * What runs the processes of a lean fleet. Only one is at work at a time, so that they share the world and all that moves
 * it: of thousands, the little that is left then fits where a processor finds it soon.
 */
export interface LeanHost {
  /** A node starts, or goes on from a snapshot, which is taken over. */
  start(node: number, from?: HostSnapshot, beginning?: Beginning): LeanProcess
  read(process: LeanProcess, message: Message, tick: number): void
  wake(process: LeanProcess, tick: number): void
  /** It has done nothing else up to the end of a tick. */
  elapse(process: LeanProcess, tick: number): void
  /** Its own member list, to be read and not kept. */
  members(process: LeanProcess): Members
  /** What one member is to it. */
  glance(process: LeanProcess, member: number): Glance
  /** All go on under a plan that agrees with the old one up to now. */
  follow(plan: Plan): void
}

/** A process that begins in the course of a run. */
export interface Beginning {
  readonly tick: number
  readonly nextSeq: number
  /** What the last one left behind, if it goes on from that; it is taken over, and nobody else may have it. */
  readonly memory: NodeState | null
}

export interface LeanHostOptions {
  readonly plan: Plan
  // biome-ignore lint/suspicious/noExplicitAny: the host hands a protocol back the state that the protocol made.
  readonly protocol: Protocol<any>
  recordOf?(node: number): NodeRecord
  post(message: Message): void
  overhear?(message: Message, isLost: boolean): void
}

const FIRST: Beginning = { tick: 0, nextSeq: 0, memory: null }

/** A host of nobody yet. */
export function createLeanHost({
  protocol,
  recordOf,
  post,
  overhear,
  ...options
}: LeanHostOptions): LeanHost {
  let { plan } = options
  const { scenario } = plan
  // Their clocks are right, and one network judges their messages: what is in store for one of them is so for all.
  const world = createWorld(scenario, 0, nodePlanOf(plan, 0))
  const env = Object.assign(world.env, { copyOf: createCopies() })
  /** Who is at work. */
  let record: NodeRecord | null = null
  const dispatch = createDispatch({
    protocol,
    nodes: scenario.nodes,
    world,
    put(message, lost, isGarbled) {
      record?.sent(message, isGarbled)
      overhear?.(message, lost >= 0)
      if (lost < 0) post(message)
    },
  })

  const turnTo = (process: LeanProcess, tick: number): void => {
    world.moveTo(process.node)
    world.setSeeds(process.seeds)
    if (process.guise) world.pose(process.guise)
    world.setTick(tick, tick + 1)
    process.tick = tick
    record = process.record
  }
  const send = (process: LeanProcess, outgoing: readonly Outgoing[], tick: number): void => {
    for (const one of outgoing) dispatch(process.node, process.nextSeq++, one, tick)
  }
  const elapse = (process: LeanProcess, tick: number): void => {
    if (!protocol.elapse || tick < process.tick || (tick === process.tick && !process.hasRead)) return
    turnTo(process, tick)
    process.hasRead = false
    protocol.elapse(process.state, env)
  }
  return {
    elapse,
    start(node, from, { tick, nextSeq, memory } = FIRST) {
      const seeds = from?.seeds ?? seedsOf(plan, node)
      world.moveTo(node)
      world.setSeeds(seeds)
      if (from) world.pose(from.guise)
      world.setTick(from?.tick ?? tick, from ? from.tick + 1 : tick)
      const begin = (): NodeState =>
        memory === null ? protocol.start(env) : resumeFrom(protocol, memory, env)
      const process: LeanProcess = {
        node,
        state: from?.state ?? begin(),
        seeds,
        guise: from?.guise ?? null,
        record: recordOf?.(node) ?? null,
        nextSeq: from?.nextSeq ?? nextSeq,
        tick: env.tick,
        hasRead: false,
      }
      const members = process.record && protocol.members(process.state, env)
      if (members && from) process.record.restart(members)
      else if (members) process.record.began(tick, members)
      return process
    },
    read(process, message, tick) {
      elapse(process, tick - 1)
      turnTo(process, tick)
      process.hasRead = true
      const outgoing = protocol.onMessage(process.state, message, env)
      record?.read(tick, message, protocol.members(process.state, env))
      send(process, outgoing, tick)
    },
    wake(process, tick) {
      turnTo(process, tick)
      process.hasRead = false
      const outgoing = protocol.onTick(process.state, env)
      record?.woke(tick, protocol.members(process.state, env))
      send(process, outgoing, tick)
      if (process.state.wakeTick <= tick)
        throw new Error(`node ${process.node} does not let tick ${tick} end`)
    },
    members(process) {
      turnTo(process, process.tick)
      return protocol.members(process.state, env)
    },
    glance(process, member) {
      turnTo(process, process.tick)
      return glanceAt(protocol, process.state, member, env)
    },
    follow(next) {
      plan = next
      world.plan = nodePlanOf(next, 0)
    },
  }
}
