/**
 * Runs a SWIM node in a real cluster. It connects the simulator's host, driven in real time, to the sockets,
 * the message translation and the member directory. No protocol logic lives here.
 */
import { LIVE } from '../core/belief.ts'
import type { Message } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import { createHost } from '../fleet/node/host.ts'
import { ANYWHERE, PUSH_PULL, PUSH_PULL_REPLY, type SwimBody } from '../protocols/swim/wire.ts'
import { swim } from '../protocols/swim.ts'
import type { Address } from './address.ts'
import { after, createClock } from './clock.ts'
import { readDatagram, writeDatagrams } from './codec/datagram.ts'
import type { Part } from './codec/part.ts'
import { type PushPull, writePushPull } from './codec/stream.ts'
import { writePart } from './codec/write-part.ts'
import { startDriver } from './drive.ts'
import { type MemberDirectory, NO_MEMBER, SELF } from './members/book.ts'
import { createGuests } from './members/guests.ts'
import { type AgentEvent, watchMemberList } from './news.ts'
import { isSerf, lamportTimeIn, leaveIntent } from './serf.ts'
import { tcpRequest } from './sockets/call.ts'
import type { SocketHandlers, Sockets } from './sockets/sockets.ts'
import { translateList, translateParts } from './translate-in.ts'
import { destinationOf, toWireMembers, toWireParts, wantsChecksum } from './translate-out.ts'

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
  emit(news: AgentEvent): void
}

/** The time that Serf gets to receive the leave intent before the node leaves. */
const INTENT_MS = 250

const NOTHING = new Uint8Array(0)

/** Starts a node. It joins immediately if `through` is given. */
export function startNode({ scenario, directory, sockets, through, user, emit }: RealNodeOptions): RealNode {
  const { roundMs, ticksPerRound } = scenario.params
  const host = createHost({ scenario, faults: [], protocol: swim, node: SELF, records: false })
  const guests = createGuests()
  let serfTime = lamportTimeIn(user)

  const send = (to: Address, parts: readonly Part[], checked: boolean): void => {
    for (const datagram of writeDatagrams(parts.map(writePart), checked)) sockets.send(to, datagram)
  }
  const encodeList = ({ body }: Message, join: boolean): Uint8Array =>
    writePushPull({ join, members: toWireMembers((body as SwimBody).updates, directory), user: NOTHING })
  const receiveList = (from: number, kind: number, { members, user: added }: PushPull): void => {
    serfTime = Math.max(serfTime, lamportTimeIn(added))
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
    const reply = await tcpRequest(destination, encodeList(message, isJoin))
    if (reply.ok && reply.value.message.kind === 'push-pull')
      receiveList(message.to, PUSH_PULL_REPLY, reply.value.message)
  }

  const pingByStream = async (destination: Address, message: Message): Promise<void> => {
    const [ping] = toWireParts(message, directory, guests)
    const reply = ping && (await tcpRequest(destination, writePart(ping)))
    if (!reply?.ok || reply.value.message.kind !== 'ack') return
    for (const incoming of translateParts([reply.value.message], directory, guests))
      driver.receive(message.to, { ...incoming, transport: 'stream' })
  }

  const clock = createClock({ roundMs, ticksPerRound })
  const afterTick = watchMemberList(() => host.members(), directory, emit)
  const onTicksExhausted = (): void => emit({ event: 'over' })
  const driver = startDriver({ host, clock, through, deliver, afterTick, onTicksExhausted })

  const sendLeaveIntent = async (): Promise<void> => {
    const intent = leaveIntent(directory.nameOf(SELF), serfTime + 1)
    host.members().beliefs.forEach((belief, member) => {
      const address = directory.addressOf(member)
      if (belief === LIVE && member !== SELF && address !== undefined) send(address, [intent], false)
    })
    await new Promise<void>((done) => after(INTENT_MS, done))
  }

  return {
    handlers: {
      datagram(bytes, from) {
        const parts = readDatagram(bytes)
        if (!parts.ok) return
        const member = directory.memberAt(from)
        if (member === SELF) return
        const sender = member === NO_MEMBER ? guests.assign({ name: '', address: from, reply: null }) : member
        for (const incoming of translateParts(parts.value, directory, guests))
          driver.receive(sender, incoming)
      },
      stream(speech, from, reply) {
        if (speech.kind === 'push-pull') {
          receiveList(guests.assign({ name: '', address: from, reply }), PUSH_PULL, speech)
          return true
        }
        // As in memberlist, a TCP ping is acked directly, without going through the protocol.
        const isForUs = speech.kind === 'ping' && ['', directory.nameOf(SELF)].includes(speech.node)
        if (isForUs) reply(writePart({ kind: 'ack', seq: speech.seq }))
        return isForUs
      },
    },
    async leave() {
      if (isSerf(directory.profileOf(SELF))) await sendLeaveIntent()
      driver.leave()
      await sockets.close()
    },
  }
}
