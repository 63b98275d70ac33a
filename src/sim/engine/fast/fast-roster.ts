/** The fast engine's nodes: which are up or paused, and when each next has work. */

import type { ProcessChange } from '../../core/actions/fault.ts'
import type { Message, NodeState } from '../../core/protocol.ts'
import { NEVER } from '../../core/time/clock.ts'
import type { Host } from '../node/host.ts'
import type { FastHost, FastProcess } from './fast-host.ts'

export type FastNodeReader = Pick<Host, 'members' | 'memory' | 'summarize'>

export interface FastRoster {
  /** By node; null where it is down. */
  readonly hosts: readonly (FastNodeReader | null)[]
  /** The next tick at which a node wakes, resumes or quits. */
  nextTick(): number
  /** The nodes that quit by `tick`. */
  exitedNodes(tick: number): readonly number[]
  /** Ends the nodes that quit by `tick`. */
  endDue(tick: number): void
  /** Kills, pauses or restarts a node. */
  inject(change: ProcessChange, tick: number): void
  /** Resumes the nodes whose pause is over. */
  resumeDue(tick: number): void
  read(message: Message, tick: number): void
  /** Runs a node's timers if they are due. */
  wakeDue(node: number, tick: number): void
  /** Lets idle time pass for all nodes up to the end of a tick. */
  elapse(tick: number): void
  /** The messages waiting at paused nodes. */
  held(): Iterable<Message>
}

/** Creates a roster of `processes`. `onEnd` is called whenever a process ends. */
export function createFastRoster(
  host: FastHost,
  processes: (FastProcess | null)[],
  onEnd: (node: number) => void,
): FastRoster {
  const hosts = processes.map((process) => process && readerOf(process, host))
  /** By node: the final state of its previous process. */
  const previous: ({ readonly memory: NodeState; readonly nextSeq: number } | undefined)[] = []
  /** By node: when it next wakes or resumes; NEVER if it is down. */
  const nextTicks = Float64Array.from(processes, (process) => process?.state.wakeTick ?? NEVER)
  /** By node: the messages received during its pause; null if it is not paused. */
  const held: (Message[] | null)[] = processes.map(() => null)
  const quits = createQuits(processes)

  const read = (message: Message, tick: number): void => {
    const process = processes[message.to]
    if (!process) return
    const waiting = held[message.to]
    if (waiting) waiting.push(message)
    else {
      host.read(process, message, tick)
      nextTicks[message.to] = process.state.wakeTick
    }
  }
  const wake = (node: number, tick: number): void => {
    const process = processes[node] as FastProcess
    if (process.state.wakeTick <= tick) host.wake(process, tick)
    nextTicks[node] = process.state.wakeTick
    quits.track(process)
  }
  /** A resumed node runs its timers first and then reads its backlog. */
  const resume = (node: number, tick: number): void => {
    const messages = held[node] ?? []
    held[node] = null
    wake(node, tick)
    for (const message of messages) read(message, tick)
  }
  const end = (node: number, tick: number): void => {
    const process = processes[node]
    // A process that ends at tick 0 never ran and leaves no state.
    if (process && tick > 0) previous[node] = { memory: process.state, nextSeq: process.nextSeq }
    processes[node] = null
    hosts[node] = null
    held[node] = null
    nextTicks[node] = NEVER
    quits.forget(node)
    onEnd(node)
  }
  const pause = (process: FastProcess, forTicks: number, tick: number): void => {
    const { node } = process
    if (!held[node]) host.elapse(process, tick - 1)
    held[node] ??= []
    nextTicks[node] = forTicks === 0 ? NEVER : tick + forTicks
  }
  const start = (node: number, keepsState: boolean, tick: number): void => {
    const { memory = null, nextSeq = 0 } = previous[node] ?? {}
    const fresh = host.start(node, undefined, { tick, nextSeq, memory: keepsState ? memory : null })
    processes[node] = fresh
    hosts[node] = readerOf(fresh, host)
    nextTicks[node] = fresh.state.wakeTick
  }

  return {
    hosts,
    nextTick() {
      let next = quits.nextTick()
      for (let node = 0; node < nextTicks.length; node++) next = Math.min(next, nextTicks[node] as number)
      return next
    },
    exitedNodes: quits.dueAt,
    endDue(tick) {
      for (const node of quits.dueAt(tick)) end(node, tick)
    },
    inject(change, tick) {
      const process = processes[change.node]
      if (process && change.does === 'freeze') pause(process, change.forTicks, tick)
      else if (process) end(change.node, tick)
      if (change.does === 'restart') start(change.node, change.memory, tick)
    },
    resumeDue(tick) {
      for (let node = 0; node < held.length; node++)
        if (held[node] && (nextTicks[node] as number) <= tick) resume(node, tick)
    },
    read,
    wakeDue(node, tick) {
      if ((nextTicks[node] as number) <= tick) wake(node, tick)
    },
    elapse(tick) {
      for (const process of processes) if (process && !held[process.node]) host.elapse(process, tick)
    },
    *held() {
      for (const messages of held) if (messages) yield* messages
    },
  }
}

/** Returns a read-only view of a process. */
function readerOf(process: FastProcess, host: FastHost): FastNodeReader {
  return {
    members: () => host.members(process),
    summarize: (member) => host.summarize(process, member),
    memory: () => process.state,
  }
}

/** Tracks the processes that have decided to quit. */
export interface Quits {
  /** Records the process's quit tick, if it has set one. */
  track(process: FastProcess): void
  forget(node: number): void
  /** The earliest quit tick, or NEVER. */
  nextTick(): number
  dueAt(tick: number): readonly number[]
}

export function createQuits(processes: readonly (FastProcess | null)[]): Quits {
  const ticks = new Map<number, number>()
  let next = NEVER
  const track = ({ node, state }: FastProcess): void => {
    if (state.quitTick === undefined) return
    ticks.set(node, state.quitTick)
    next = Math.min(next, state.quitTick)
  }
  for (const process of processes) if (process) track(process)
  return {
    track,
    forget(node) {
      if (ticks.delete(node)) next = Math.min(NEVER, ...ticks.values())
    },
    nextTick: () => next,
    dueAt: (tick) => (next > tick ? [] : [...ticks].flatMap(([node, at]) => (at <= tick ? [node] : []))),
  }
}
