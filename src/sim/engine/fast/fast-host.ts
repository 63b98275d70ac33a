/** Runs the protocol's handlers for all processes of the fast engine. */

import type { ClaimedIdentity } from '../../core/actions/fault.ts'
import { nodeScheduleOf, seedsOf } from '../../core/actions/node-schedule.ts'
import type { FaultSchedule } from '../../core/actions/schedule.ts'
import type { Members } from '../../core/members/belief.ts'
import type { MemberSummary, Message, NodeState, Outgoing, Protocol } from '../../core/protocol.ts'
import { createDispatch } from '../node/dispatch.ts'
import { createNodeEnvironment } from '../node/environment.ts'
import type { HostSnapshot } from '../node/host.ts'
import type { NodeRecorder } from '../node/node-recorder.ts'
import { resumeFrom, summarizeState } from '../node/protocol-defaults.ts'

/** The state that belongs to one process. */
export interface FastProcess {
  readonly node: number
  readonly state: NodeState
  readonly seeds: readonly number[]
  /** The wrong name or address that it uses, if any. */
  readonly identity: ClaimedIdentity | null
  /** Receives its events, if anyone listens. */
  readonly record: NodeRecorder | null
  /** The sequence number of its next message. */
  nextSeq: number
  /** The last tick in which it ran. */
  tick: number
  /** Whether it has read a message since it last checked its clock. */
  hasRead: boolean
}

/**
 * Only one process runs at a time, so all share one environment. That keeps the per-process state of
 * thousands small enough for the CPU cache.
 */
export interface FastHost {
  /** Starts a node, or resumes it from a snapshot, of which it takes ownership. */
  start(node: number, from?: HostSnapshot, beginning?: ProcessStart): FastProcess
  read(process: FastProcess, message: Message, tick: number): void
  wake(process: FastProcess, tick: number): void
  /** Lets idle time pass up to the end of a tick. */
  elapse(process: FastProcess, tick: number): void
  /** Returns its member list. The caller must not retain it. */
  members(process: FastProcess): Members
  /** Returns its entry for one member. */
  summarize(process: FastProcess, member: number): MemberSummary
  /** Switches to a schedule that agrees with the old one up to now. */
  follow(schedule: FaultSchedule): void
}

/** How a process starts during a run. */
interface ProcessStart {
  readonly tick: number
  readonly nextSeq: number
  /** The previous process's state to resume from, or null. The host takes ownership of it. */
  readonly memory: NodeState | null
}

export interface FastHostOptions {
  readonly schedule: FaultSchedule
  // biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
  readonly protocol: Protocol<any>
  recordOf?(node: number): NodeRecorder
  post(message: Message): void
  onTransmit?(message: Message, isLost: boolean): void
}

const INITIAL_START: ProcessStart = { tick: 0, nextSeq: 0, memory: null }

export function createFastHost({
  protocol,
  recordOf,
  post,
  onTransmit,
  ...options
}: FastHostOptions): FastHost {
  let { schedule } = options
  const { scenario } = schedule
  // All clocks are correct and the network is shared, so node 0's schedule serves for every node.
  const environment = createNodeEnvironment(scenario, 0, nodeScheduleOf(schedule, 0))
  const env = Object.assign(environment.env, { copyOf: createPooledCopier() })
  /** The recorder of the running process. */
  let record: NodeRecorder | null = null
  const dispatch = createDispatch({
    protocol,
    nodes: scenario.nodes,
    world: environment,
    put(message, lost, isGarbled) {
      record?.sent(message, isGarbled)
      onTransmit?.(message, lost >= 0)
      if (lost < 0) post(message)
    },
  })

  const switchTo = (process: FastProcess, tick: number): void => {
    environment.moveTo(process.node)
    environment.setSeeds(process.seeds)
    if (process.identity) environment.setIdentity(process.identity)
    environment.setTick(tick, tick + 1)
    process.tick = tick
    record = process.record
  }
  const send = (process: FastProcess, outgoing: readonly Outgoing[], tick: number): void => {
    for (const one of outgoing) dispatch(process.node, process.nextSeq++, one, tick)
  }
  const elapse = (process: FastProcess, tick: number): void => {
    if (!protocol.elapse || tick < process.tick || (tick === process.tick && !process.hasRead)) return
    switchTo(process, tick)
    process.hasRead = false
    protocol.elapse(process.state, env)
  }
  return {
    elapse,
    start(node, from, { tick, nextSeq, memory } = INITIAL_START) {
      const seeds = from?.seeds ?? seedsOf(schedule, node)
      environment.moveTo(node)
      environment.setSeeds(seeds)
      if (from) environment.setIdentity(from.identity)
      environment.setTick(from?.tick ?? tick, from ? from.tick + 1 : tick)
      const begin = (): NodeState =>
        memory === null ? protocol.start(env) : resumeFrom(protocol, memory, env)
      const process: FastProcess = {
        node,
        state: from?.state ?? begin(),
        seeds,
        identity: from?.identity ?? null,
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
      switchTo(process, tick)
      process.hasRead = true
      const outgoing = protocol.onMessage(process.state, message, env)
      record?.read(tick, message, protocol.members(process.state, env))
      send(process, outgoing, tick)
    },
    wake(process, tick) {
      switchTo(process, tick)
      process.hasRead = false
      const outgoing = protocol.onTick(process.state, env)
      record?.woke(tick, protocol.members(process.state, env))
      send(process, outgoing, tick)
      if (process.state.wakeTick <= tick)
        throw new Error(`node ${process.node} does not let tick ${tick} end`)
    },
    members(process) {
      switchTo(process, process.tick)
      return protocol.members(process.state, env)
    },
    summarize(process, member) {
      switchTo(process, process.tick)
      return summarizeState(protocol, process.state, member, env)
    },
    follow(next) {
      schedule = next
      environment.schedule = nodeScheduleOf(next, 0)
    },
  }
}

/**
 * Numbers allocated at a time. Allocating a single list costs several times as much as filling it, and a
 * larger pool would not stay in the CPU cache.
 */
const POOL_LENGTH = 2048

/**
 * Returns a function that copies lists into a shared pool. For one thread only: posting or cloning a copy
 * takes the whole pool along.
 */
export function createPooledCopier(): (list: Float64Array) => Float64Array {
  let pool = new Float64Array(0)
  let used = 0
  return (list) => {
    if (used + list.length > pool.length) {
      pool = new Float64Array(Math.max(POOL_LENGTH, list.length))
      used = 0
    }
    const copy = pool.subarray(used, used + list.length)
    used += list.length
    copy.set(list)
    return copy
  }
}
