import type { NodeState, Outgoing, Protocol } from '../../core/protocol.ts'
import type { InboxEdit, Opening, TickWindow } from '../tick-window.ts'
import { garbleStamp } from './garble.ts'
import type { Inbox } from './inbox.ts'
import type { NodeRecord } from './node-record.ts'
import type { Outbox } from './outbox.ts'
import type { World } from './world.ts'

/** A process of a node: a protocol's state, and how it goes through its ticks. */
export interface Process {
  readonly state: NodeState
  /** Tells of its beginning. */
  begin(): void
  /** Runs the window's ticks: all messages due in it must be in the inbox. */
  run(window: Pick<TickWindow, 'from' | 'until'>, how: Omit<Opening, 'node'>): void
  /** It has done nothing up to the end of a tick. */
  elapse(tick: number): void
}

export interface ProcessParts {
  // biome-ignore lint/suspicious/noExplicitAny: a process hands a protocol back the state that the protocol made.
  readonly protocol: Protocol<any, any>
  readonly node: number
  readonly world: World
  readonly inbox: Inbox
  readonly outbox: Outbox
  readonly record: NodeRecord | null
}

/** A process that stands at the world's tick. */
export function createProcess(parts: ProcessParts, state: NodeState): Process {
  const { protocol, node, world, inbox, outbox, record } = parts
  const { env, setTick } = world
  /** Ticks before this one are over: whoever reports of them now reports too late. */
  let openTick = env.tick
  /** The last tick in which an operator said something. */
  let toldTick = -1
  /** When something next begins or ceases to be wrong with its clock. */
  let turnTick = 0

  const post = (outgoing: readonly Outgoing[]): void => {
    for (let i = 0; i < outgoing.length; i++) outbox.post(outgoing[i] as Outgoing, env.tick)
  }
  /** Reads what is due; `late` says that it may have been due before, because the node could not read it then. */
  const readDue = (tick: number, late: boolean): void => {
    for (let message = inbox.takeDue(tick); message !== undefined; message = inbox.takeDue(tick)) {
      if (message.dueTick < tick && !late)
        throw new Error(`node ${node} missed a message due at tick ${message.dueTick}`)
      const outgoing = protocol.onMessage(state, message, env)
      record?.read(tick, message, protocol.members(state, env))
      post(outgoing)
    }
  }
  /** Writes down and posts what the node has done without a message. */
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
  /** Does what an operator says. */
  const obey = (tick: number, command: () => readonly Outgoing[]): void => {
    setTick(tick, tick + 1)
    report(tick, command())
    // The tick itself is still to come, with all that is due in it; and the command may have given the node something to say.
    state.wakeTick = tick
    state.sendTick = tick
    toldTick = tick
  }
  const nextTick = (): number => {
    const { stride } = world.plan
    const tick = Math.min(state.wakeTick, inbox.dueTick, turnTick)
    return stride === null ? tick : stride(tick)
  }
  const elapse = (tick: number): void => {
    if (!protocol.elapse) return
    const { stride } = world.plan
    let last = tick
    while (stride && last > env.tick && stride(last) !== last) last--
    if (last <= env.tick) return
    setTick(last, last + 1)
    protocol.elapse(state, env)
  }
  const runTick = (tick: number, goesOn: boolean): void => {
    if (tick < openTick) throw new Error(`node ${node} is at tick ${openTick} and cannot go back to ${tick}`)
    const { clock, stride } = world.plan
    const turns = turnTick <= tick
    if (turns) turnTick = clock.nextTurn(tick)
    if (!goesOn) elapse(tick - 1)
    setTick(tick, tick + 1)
    // Who goes on after a pause has overdue timers, and they come before what has waited in the port.
    const first = goesOn && (state.wakeTick <= tick || turns)
    if (first) wake(tick)
    else if (goesOn) protocol.elapse?.(state, env)
    readDue(tick, goesOn || stride !== null)
    // A message may have set the node's time to wake anew, which is no answer to what the operator said.
    if (state.wakeTick <= tick || ((turns || toldTick === tick) && !first)) wake(tick)
    else protocol.elapse?.(state, env)
  }

  return {
    state,
    elapse,
    begin: () => record?.began(env.tick, protocol.members(state, env)),
    run({ from, until }, { thawed, frozen, leaves, joins, removes, edits }) {
      turnTick = world.plan.clock.nextTurn(env.tick)
      if (edits) editInbox(parts, edits)
      inbox.sort()
      if (leaves) leave(from)
      else if (joins !== undefined) obey(from, () => join(parts, state, joins))
      else if (removes !== undefined) obey(from, () => protocol.onRemove?.(state, removes, env) ?? [])
      else if (!frozen) {
        if (thawed) runTick(from, true)
        for (let tick = nextTick(); tick < until; tick = nextTick()) runTick(tick, false)
      }
      openTick = until
    },
  }
}

/** Asks a member for its list; to a protocol that does not know how, the member becomes a seed. */
function join({ protocol, world }: ProcessParts, state: NodeState, through: number): readonly Outgoing[] {
  if (!protocol.onJoin) world.setSeeds([through])
  return protocol.onJoin?.(state, through, world.env) ?? []
}

/** Does to the messages that have come in what was done to them on their way. */
function editInbox({ protocol, node, inbox }: ProcessParts, edits: readonly InboxEdit[]): void {
  for (const change of edits) {
    const flip = (body: unknown): unknown =>
      change.does === 'flip' ? garbleStamp(protocol, body, change.subject, change.bit) : body
    if (!inbox.edit(change, flip))
      throw new Error(`node ${node} has no message ${change.seq} of ${change.from}`)
  }
}
