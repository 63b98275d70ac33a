/**
 * Runs a SWIM node in a real cluster. It connects the simulator's host, driven in real time, to the sockets,
 * the message translation and the member directory. No protocol logic lives here.
 */
import { LIVE } from '../../sim/core/members/belief.ts'
import type { Message } from '../../sim/core/protocol.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import { createHost, type Host } from '../../sim/engine/node/host.ts'
import { ANYWHERE, PUSH_PULL, PUSH_PULL_REPLY, type SwimBody } from '../../sim/protocols/swim/messages.ts'
import { swim } from '../../sim/protocols/swim.ts'
import type { Address } from './address.ts'
import { after, createClock, type RealClock } from './clock.ts'
import { readDatagram, writeDatagrams } from './codec/datagram.ts'
import { type Part, writePart } from './codec/part.ts'
import { type PushPull, writePushPull } from './codec/stream.ts'
import { type AgentEvent, watchMemberList } from './events.ts'
import { createGuests, type MemberDirectory, NO_MEMBER, SELF } from './member-directory.ts'
import { createSerfMember, isSerf } from './serf.ts'
import type { SocketHandlers, Sockets } from './sockets.ts'
import {
  destinationOf,
  type IncomingSwimMessage,
  toWireMembers,
  toWireParts,
  translateList,
  translateParts,
  wantsChecksum,
} from './translate.ts'

export interface RealNode {
  readonly handlers: SocketHandlers
  /** Leaves the cluster and closes the sockets. */
  leave(): Promise<void>
}

export interface RealNodeOptions {
  readonly scenario: Scenario
  readonly directory: MemberDirectory
  readonly sockets: Sockets
  /** The member to join through. Without one, the node waits for others to join it. */
  readonly through?: number
  /** The remote application's state from the first push/pull. */
  readonly user: Uint8Array
  emit(event: AgentEvent): void
}

/** The time that Serf gets to receive the leave intent before the node leaves. */
const INTENT_MS = 250

const NOTHING = new Uint8Array(0)

/** Starts a node. It joins immediately if `through` is given. */
export function startNode({ scenario, directory, sockets, through, user, emit }: RealNodeOptions): RealNode {
  const { roundMs, ticksPerRound } = scenario.params
  const host = createHost({ scenario, faults: [], protocol: swim, node: SELF, records: false })
  const guests = createGuests()
  const serf = isSerf(directory.profileOf(SELF)) ? createSerfMember(directory.nameOf(SELF)) : null
  serf?.receive(user)

  const send = (to: Address, parts: readonly Part[], checked: boolean): void => {
    for (const datagram of writeDatagrams(parts.map(writePart), checked, sockets.overheadBytes))
      sockets.send(to, datagram)
  }
  const broadcast = (part: Part): void =>
    host.members().beliefs.forEach((belief, member) => {
      const address = directory.addressOf(member)
      if (belief === LIVE && member !== SELF && address !== undefined) send(address, [part], false)
    })
  const receiveSerf = (bytes: Uint8Array): void => {
    const reply = serf?.receive(bytes)
    if (reply?.to) send(reply.to, [reply.message], false)
    else if (reply) broadcast(reply.message)
  }
  const encodeList = ({ body }: Message, join: boolean): Uint8Array =>
    writePushPull({ join, members: toWireMembers((body as SwimBody).updates, directory), user: NOTHING })
  const receiveList = (from: number, kind: number, { members, user: added }: PushPull): void => {
    serf?.receive(added)
    driver.receive(from, translateList(kind, members, directory))
  }
  /** Member lists go over TCP, as do fallback pings after UDP gets no ack. */
  const deliver = (message: Message): void => {
    const { to, kind, transport } = message
    if (kind === PUSH_PULL_REPLY) {
      guests.at(to)?.reply?.(encodeList(message, false))
      return
    }
    const destination = destinationOf(message, directory, guests)
    if (destination === undefined) return
    if (kind === PUSH_PULL) void exchange(destination, message)
    else if (transport === 'stream') void pingByStream(destination, message)
    else send(destination, toWireParts(message, directory, guests), wantsChecksum(message, directory))
  }
  /** A failed push/pull is not retried here; the protocol schedules the next one. */
  const exchange = async (destination: Address, message: Message): Promise<void> => {
    const isJoin = (message.body as SwimBody).address === ANYWHERE
    const reply = await sockets.request(destination, encodeList(message, isJoin))
    if (reply.ok && reply.value.message.kind === 'push-pull')
      receiveList(message.to, PUSH_PULL_REPLY, reply.value.message)
  }

  const pingByStream = async (destination: Address, message: Message): Promise<void> => {
    const [ping] = toWireParts(message, directory, guests)
    const reply = ping && (await sockets.request(destination, writePart(ping)))
    if (!reply?.ok || reply.value.message.kind !== 'ack') return
    for (const incoming of translateParts([reply.value.message], directory, guests))
      driver.receive(message.to, { ...incoming, transport: 'stream' })
  }

  const clock = createClock({ roundMs, ticksPerRound })
  const afterTick = watchMemberList(() => host.members(), directory, emit)
  const onTicksExhausted = (): void => emit({ event: 'over' })
  const driver = startDriver({ host, clock, through, deliver, afterTick, onTicksExhausted })

  return {
    handlers: {
      datagram(bytes, from) {
        const parts = readDatagram(bytes)
        if (!parts.ok) return
        const member = directory.memberAt(from)
        if (member === SELF) return
        for (const part of parts.value) if (part.kind === 'user') receiveSerf(part.bytes)
        const sender = member === NO_MEMBER ? guests.assign({ name: '', address: from, reply: null }) : member
        for (const incoming of translateParts(parts.value, directory, guests))
          driver.receive(sender, incoming)
      },
      stream(message, from, reply) {
        if (message.kind === 'push-pull') {
          receiveList(guests.assign({ name: '', address: from, reply }), PUSH_PULL, message)
          return true
        }
        // As in memberlist, a TCP ping is acked directly, without going through the protocol.
        const isForUs = message.kind === 'ping' && ['', directory.nameOf(SELF)].includes(message.node)
        if (isForUs) reply(writePart({ kind: 'ack', seq: message.seq }))
        return isForUs
      },
    },
    async leave() {
      if (serf) {
        broadcast(serf.leave())
        await new Promise<void>((done) => after(INTENT_MS, done))
      }
      driver.leave()
      await sockets.close()
    },
  }
}

interface RealTimeDriver {
  /** Queues a message for the node to handle as soon as possible. */
  receive(from: number, incoming: IncomingSwimMessage): void
  /** Makes the node announce that it is leaving, and stops it. */
  leave(): void
}

interface DriverOptions {
  readonly host: Host
  readonly clock: RealClock
  /** The member to join through. Without one, the node waits for others to join it. */
  readonly through?: number | undefined
  deliver(message: Message): void
  /** Called after each tick that ran. */
  afterTick(): void
  /** Called when the tick counter runs out, after 24 days at one tick per millisecond. */
  onTicksExhausted(): void
}

/**
 * Starts a host and drives it in real time. A tick runs only when a timer or a message is due. Missed ticks
 * are not replayed: the host resumes as after a pause, overdue timers first, like a process that was stopped
 * and continued.
 */
function startDriver({
  host,
  clock,
  through,
  deliver,
  afterTick,
  onTicksExhausted,
}: DriverOptions): RealTimeDriver {
  /** The first tick that has not run yet. */
  let opened = 0
  let seq = 0
  let hasLeft = false
  const now = (): number => Math.max(opened, clock.tick())
  const runTick = (): void => {
    const tick = now()
    if (tick >= NEVER - 1) {
      onTicksExhausted()
      return
    }
    const { messages, wakeTick } = host.open({ from: tick, until: tick + 1 }, { thawed: true })
    opened = tick + 1
    for (const message of messages) deliver(message)
    afterTick()
    scheduleTick(wakeTick)
  }
  const scheduleTick = (tick: number): void => clock.wakeAt(Math.max(tick, opened), runTick)

  host.start({ tick: opened, firstSeq: 0, ...(through === undefined ? {} : { through }) }, null)
  scheduleTick(opened)
  return {
    receive(from, incoming) {
      if (hasLeft) return
      host.receive({ from, to: SELF, seq: seq++, ...incoming, bytes: 0, sentTick: opened, dueTick: opened })
      scheduleTick(opened)
    },
    leave() {
      hasLeft = true
      clock.stop()
      const tick = now()
      for (const message of host.open({ from: tick, until: tick }, { leaves: true }).messages)
        deliver(message)
    },
  }
}
