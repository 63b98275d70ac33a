/** The nodes of a lean fleet: which have a process, which are paused, and when each has something to do. */
import { NEVER } from '../../core/clock.ts'
import type { ProcessChange } from '../../core/fault.ts'
import type { Message, NodeState } from '../../core/protocol.ts'
import type { Host } from '../node/host.ts'
import type { LeanHost, LeanProcess } from './lean-host.ts'
import { createQuits } from './quits.ts'

export type LeanReader = Pick<Host, 'members' | 'memory' | 'glance'>

export interface LeanRoster {
  /** By node; null where it is down. */
  readonly hosts: readonly (LeanReader | null)[]
  /** When the first has something to do of its own accord, goes on after a pause, or ends by itself. */
  nextTick(): number
  /** Who ends by itself by a tick. */
  quitters(tick: number): readonly number[]
  /** Ends those that end by themselves by a tick. */
  endDue(tick: number): void
  /** Ends, pauses or starts a node. */
  strike(change: ProcessChange, tick: number): void
  /** Lets those go on whose pause is over. */
  goOnDue(tick: number): void
  read(message: Message, tick: number): void
  /** Lets a node do what it planned for a tick. */
  wakeDue(node: number, tick: number): void
  /** Nobody has done anything else up to the end of a tick. */
  elapse(tick: number): void
  /** What has come in during pauses. */
  held(): Iterable<Message>
}

/** Those that have these processes; `hangUp` hears of each whose process ends. */
export function createLeanRoster(
  host: LeanHost,
  processes: (LeanProcess | null)[],
  hangUp: (node: number) => void,
): LeanRoster {
  const hosts = processes.map((process) => process && readerOf(process, host))
  /** By node: what its last process left behind. */
  const left: ({ readonly memory: NodeState; readonly nextSeq: number } | undefined)[] = []
  /** By node: when it has something to do of its own accord, or goes on after a pause; NEVER when it is down. */
  const nextTicks = Float64Array.from(processes, (process) => process?.state.wakeTick ?? NEVER)
  /** By node: what has come in during its pause; null when it has none. */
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
    const process = processes[node] as LeanProcess
    if (process.state.wakeTick <= tick) host.wake(process, tick)
    nextTicks[node] = process.state.wakeTick
    quits.hear(process)
  }
  /** Who goes on after a pause first looks at its timers, and then reads what has come in. */
  const goOn = (node: number, tick: number): void => {
    const messages = held[node] ?? []
    held[node] = null
    wake(node, tick)
    for (const message of messages) read(message, tick)
  }
  const end = (node: number, tick: number): void => {
    const process = processes[node]
    // Whoever ends at tick 0 has not lived, and leaves nothing behind.
    if (process && tick > 0) left[node] = { memory: process.state, nextSeq: process.nextSeq }
    processes[node] = null
    hosts[node] = null
    held[node] = null
    nextTicks[node] = NEVER
    quits.forget(node)
    hangUp(node)
  }
  const pause = (process: LeanProcess, forTicks: number, tick: number): void => {
    const { node } = process
    if (!held[node]) host.elapse(process, tick - 1)
    held[node] ??= []
    nextTicks[node] = forTicks === 0 ? NEVER : tick + forTicks
  }
  const start = (node: number, remembers: boolean, tick: number): void => {
    const { memory = null, nextSeq = 0 } = left[node] ?? {}
    const fresh = host.start(node, undefined, { tick, nextSeq, memory: remembers ? memory : null })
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
    quitters: quits.dueAt,
    endDue(tick) {
      for (const node of quits.dueAt(tick)) end(node, tick)
    },
    strike(change, tick) {
      const process = processes[change.node]
      if (process && change.does === 'freeze') pause(process, change.forTicks, tick)
      else if (process) end(change.node, tick)
      if (change.does === 'restart') start(change.node, change.memory, tick)
    },
    goOnDue(tick) {
      for (let node = 0; node < held.length; node++)
        if (held[node] && (nextTicks[node] as number) <= tick) goOn(node, tick)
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

/** What others may ask of a process. */
function readerOf(process: LeanProcess, host: LeanHost): LeanReader {
  return {
    members: () => host.members(process),
    glance: (member) => host.glance(process, member),
    memory: () => process.state,
  }
}
