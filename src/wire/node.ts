/**
 * One node of ours among real ones: the host that runs it everywhere else, here driven by real time, and between the two
 * the sockets, the translation and the book of names. Nothing that the protocol does is done here.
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
import { drive } from './drive.ts'
import { type Book, NOBODY, SELF } from './members/book.ts'
import { createGuests } from './members/guests.ts'
import { type AgentNews, watch } from './news.ts'
import { isSerf, leaveIntent, timeIn } from './serf.ts'
import { call } from './sockets/call.ts'
import type { Ears, Sockets } from './sockets/sockets.ts'
import { heardIn, heardList } from './translate-in.ts'
import { destinationOf, membersOf, partsOf, wantsChecksum } from './translate-out.ts'

export interface RealNode {
  readonly ears: Ears
  /** Says good-bye, and closes the sockets. */
  leave(): Promise<void>
}

export interface RealNodeOptions {
  readonly scenario: Scenario
  readonly book: Book
  readonly sockets: Sockets
  /** The member through which it joins; left out, it waits for others to join. */
  readonly through?: number
  /** What the program at the other end has added to its list so far. */
  readonly user: Uint8Array
  tell(news: AgentNews): void
}

/** How long Serf has to hear that a member means to leave, before it leaves. */
const INTENT_MS = 250

const NOTHING = new Uint8Array(0)

/** Starts a node, which joins at once if it knows anybody. */
export function startNode({ scenario, book, sockets, through, user, tell }: RealNodeOptions): RealNode {
  const { roundMs, ticksPerRound } = scenario.params
  const host = createHost({ scenario, faults: [], protocol: swim, node: SELF, records: false })
  const guests = createGuests()
  let serfTime = timeIn(user)

  const send = (to: Address, parts: readonly Part[], checked: boolean): void => {
    for (const datagram of writeDatagrams(parts.map(writePart), checked)) sockets.send(to, datagram)
  }
  const listIn = ({ body }: Message, join: boolean): Uint8Array =>
    writePushPull({ join, members: membersOf((body as SwimBody).updates, book), user: NOTHING })
  const hearList = (from: number, kind: number, { members, user: added }: PushPull): void => {
    serfTime = Math.max(serfTime, timeIn(added))
    driven.hear(from, heardList(kind, members, book))
  }
  /** Lists travel by streams, and pings too when datagrams bring no answer. */
  const deliver = (message: Message): void => {
    const { to, kind, transport } = message
    if (kind === PUSH_PULL_REPLY) {
      guests.at(to)?.reply?.(listIn(message, false))
      return
    }
    const destination = destinationOf(message, book, guests)
    if (destination === undefined) return
    if (kind === PUSH_PULL) void exchange(destination, message)
    else if (transport === 'stream') void pingByStream(destination, message)
    else send(destination, partsOf(message, book, guests), wantsChecksum(message, book))
  }
  /** Who does not answer a list is called again when the protocol calls again. */
  const exchange = async (destination: Address, message: Message): Promise<void> => {
    const isJoin = (message.body as SwimBody).address === ANYWHERE
    const reply = await call(destination, listIn(message, isJoin))
    if (reply.ok && reply.value.speech.kind === 'push-pull')
      hearList(message.to, PUSH_PULL_REPLY, reply.value.speech)
  }

  const pingByStream = async (destination: Address, message: Message): Promise<void> => {
    const [ping] = partsOf(message, book, guests)
    const reply = ping && (await call(destination, writePart(ping)))
    if (!reply?.ok || reply.value.speech.kind !== 'ack') return
    for (const heard of heardIn([reply.value.speech], book, guests))
      driven.hear(message.to, { ...heard, transport: 'stream' })
  }

  const clock = createClock({ roundMs, ticksPerRound })
  const look = watch(() => host.members(), book, tell)
  const over = (): void => tell({ event: 'over' })
  const driven = drive({ host, clock, through, deliver, look, over })

  const tellSerf = async (): Promise<void> => {
    const intent = leaveIntent(book.nameOf(SELF), serfTime + 1)
    host.members().beliefs.forEach((belief, member) => {
      const address = book.whereIs(member)
      if (belief === LIVE && member !== SELF && address !== undefined) send(address, [intent], false)
    })
    await new Promise<void>((done) => after(INTENT_MS, done))
  }

  return {
    ears: {
      datagram(bytes, from) {
        const parts = readDatagram(bytes)
        if (!parts.ok) return
        const member = book.memberAt(from)
        if (member === SELF) return
        const sender = member === NOBODY ? guests.seat({ name: '', address: from, reply: null }) : member
        for (const heard of heardIn(parts.value, book, guests)) driven.hear(sender, heard)
      },
      speech(speech, from, reply) {
        if (speech.kind === 'push-pull') {
          hearList(guests.seat({ name: '', address: from, reply }), PUSH_PULL, speech)
          return true
        }
        // Who asks by a stream whether one is there gets its answer from the process, as in memberlist.
        const isForUs = speech.kind === 'ping' && ['', book.nameOf(SELF)].includes(speech.node)
        if (isForUs) reply(writePart({ kind: 'ack', seq: speech.seq }))
        return isForUs
      },
    },
    async leave() {
      if (isSerf(book.saidBy(SELF))) await tellSerf()
      driven.leave()
      await sockets.close()
    },
  }
}
