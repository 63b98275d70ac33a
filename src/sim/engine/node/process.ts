/** Runs a protocol's handlers through the ticks of a window, for one process of a node. */
import type { NodeState, Outgoing, Protocol } from '../../core/protocol.ts'
import { createLoadMeter, type LoadMeter, type NodeLimits } from '../message-load.ts'
import type { InboxEdit, MessageLoad, NodeOpening, WindowBounds } from '../tick-window.ts'
import { corruptStamp } from './dispatch.ts'
import type { NodeEnvironment } from './environment.ts'
import { noteDelay } from './flight-limit.ts'
import type { Inbox, Outbox } from './mailbox.ts'
import type { NodeRecorder } from './node-recorder.ts'

export interface Process {
  readonly state: NodeState
  /** Records the start of the process. */
  begin(): void
  /** Runs the window's ticks: all messages due in it must be in the inbox. Weighs what it sends, if that is limited. */
  run(window: WindowBounds, how: Omit<NodeOpening, 'node'>): MessageLoad | undefined
  /** Lets idle time pass up to the end of a tick. */
  elapse(tick: number): void
}

export interface ProcessParts {
  // biome-ignore lint/suspicious/noExplicitAny: the state is opaque and only passed back to its protocol.
  readonly protocol: Protocol<any, any>
  readonly node: number
  readonly world: NodeEnvironment
  readonly inbox: Inbox
  readonly outbox: Outbox
  readonly record: NodeRecorder | null
  readonly limits?: NodeLimits
}

/** Creates a process at the environment's current tick. */
export function createProcess(parts: ProcessParts, state: NodeState): Process {
  const { protocol, node, world, inbox, outbox, record, limits } = parts
  const { env, setTick } = world
  /** Ticks before this one are settled and cannot be run again. */
  let openTick = env.tick
  /** The tick of the last operator command. */
  let commandTick = -1
  /** When a clock fault next begins or ends. */
  let clockChangeTick = 0
  let meter: LoadMeter | undefined

  const post = (outgoing: readonly Outgoing[], isReaction = false): void => {
    let sent = 0
    for (let i = 0; i < outgoing.length; i++) {
      const message = outgoing[i] as Outgoing
      const copies = outbox.post(message, env.tick)
      meter?.add(message.body, copies)
      sent += copies
    }
    if (isReaction && sent > 1) meter?.multiplied(outgoing.length)
  }
  /** Reads the due messages. `late` allows overdue ones, which the node could not read in time. */
  const readDue = (tick: number, late: boolean): void => {
    for (let message = inbox.takeDue(tick); message !== undefined; message = inbox.takeDue(tick)) {
      if (message.dueTick < tick && !late)
        throw new Error(`node ${node} missed a message due at tick ${message.dueTick}`)
      // The coordinator will end the run, but the rest of this window could exhaust the memory first.
      if (meter?.overflows()) continue
      if (limits) noteDelay(limits.flights, tick - message.sentTick)
      const outgoing = protocol.onMessage(state, message, env)
      record?.read(tick, message, protocol.members(state, env))
      post(outgoing, true)
    }
  }
  /** Records and sends the result of a step that no message triggered. */
  const report = (tick: number, outgoing: readonly Outgoing[]): void => {
    record?.woke(tick, protocol.members(state, env))
    post(outgoing)
  }
  const wake = (tick: number): void => {
    report(tick, protocol.onTick(state, env))
    if (state.wakeTick <= tick) throw new Error(`node ${node} does not let tick ${tick} end`)
  }
  const leave = (tick: number): void => {
    setTick(tick, tick + 1)
    report(tick, protocol.onLeave?.(state, env) ?? [])
    record?.left()
  }
  /** Runs an operator command. */
  const runCommand = (tick: number, command: () => readonly Outgoing[]): void => {
    setTick(tick, tick + 1)
    report(tick, command())
    // The tick itself has yet to run, and the command may have given the node something to send.
    state.wakeTick = tick
    state.sendTick = tick
    commandTick = tick
  }
  const nextTick = (): number => {
    const { slowdown } = world.schedule
    const tick = Math.min(state.wakeTick, inbox.dueTick, clockChangeTick)
    return slowdown === null ? tick : slowdown(tick)
  }
  const elapse = (tick: number): void => {
    if (!protocol.elapse) return
    const { slowdown } = world.schedule
    let last = tick
    while (slowdown && last > env.tick && slowdown(last) !== last) last--
    if (last <= env.tick) return
    setTick(last, last + 1)
    protocol.elapse(state, env)
  }
  const runTick = (tick: number, resumes: boolean): void => {
    if (tick < openTick) throw new Error(`node ${node} is at tick ${openTick} and cannot go back to ${tick}`)
    const { clock, slowdown } = world.schedule
    const clockChanges = clockChangeTick <= tick
    if (clockChanges) clockChangeTick = clock.nextChange(tick)
    if (!resumes) elapse(tick - 1)
    setTick(tick, tick + 1)
    // A resumed node runs its overdue timers before it reads its backlog.
    const first = resumes && (state.wakeTick <= tick || clockChanges)
    if (first) wake(tick)
    else if (resumes) protocol.elapse?.(state, env)
    readDue(tick, resumes || slowdown !== null)
    // A message may have postponed `wakeTick`, but the node still has to act on the operator's command.
    if (state.wakeTick <= tick || ((clockChanges || commandTick === tick) && !first)) wake(tick)
    else protocol.elapse?.(state, env)
  }

  return {
    state,
    elapse,
    begin: () => record?.began(env.tick, protocol.members(state, env)),
    run({ from, until, load }, { thawed, frozen, leaves, joins, removes, writes, edits }) {
      meter = limits && load && createLoadMeter(limits, load)
      clockChangeTick = world.schedule.clock.nextChange(env.tick)
      if (edits) editInbox(parts, edits)
      inbox.sort()
      if (leaves) leave(from)
      else if (joins !== undefined) runCommand(from, () => join(parts, state, joins))
      else if (removes !== undefined) runCommand(from, () => protocol.onRemove?.(state, removes, env) ?? [])
      else if (writes) runCommand(from, () => protocol.onWrite?.(state, writes.key, writes.value, env) ?? [])
      else if (!frozen) {
        if (thawed) runTick(from, true)
        for (let tick = nextTick(); tick < until; tick = nextTick()) runTick(tick, false)
      }
      openTick = until
      return meter?.load
    },
  }
}

/** Joins through a member. If the protocol has no join handler, the member becomes its seed. */
function join({ protocol, world }: ProcessParts, state: NodeState, through: number): readonly Outgoing[] {
  if (!protocol.onJoin) world.setSeeds([through])
  return protocol.onJoin?.(state, through, world.env) ?? []
}

/** Applies message faults to the inbox. */
function editInbox({ protocol, node, inbox }: ProcessParts, edits: readonly InboxEdit[]): void {
  for (const change of edits) {
    const flip = (body: unknown): unknown =>
      change.does === 'flip' ? corruptStamp(protocol, body, change.subject, change.bit) : body
    if (!inbox.edit(change, flip))
      throw new Error(`node ${node} has no message ${change.seq} of ${change.from}`)
  }
}
