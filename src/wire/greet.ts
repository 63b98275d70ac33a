import { type Address, writeAddress } from './address.ts'
import type { Profile } from './codec/part.ts'
import { type Member, writePushPull } from './codec/stream.ts'
import { metaFor } from './serf.ts'
import { call } from './sockets/call.ts'
import { fine, type SocketResult, trouble } from './sockets/trouble.ts'

export interface Greeting {
  readonly members: readonly Member[]
  /** The member that replied. */
  readonly contact: Member
  /** The metadata and versions to advertise in order to be accepted. */
  readonly profile: Profile
  /** This machine's address on the connection. */
  readonly localHost: string
  /** The remote application's state. */
  readonly user: Uint8Array
}

const NOTHING = new Uint8Array(0)

/**
 * Sends an empty push/pull, which changes nothing and is answered with the full member list. The reply shows
 * who is there and which protocol versions they use; a member with other versions would be rejected.
 */
export async function greet(at: Address): Promise<SocketResult<Greeting>> {
  const reply = await call(at, writePushPull({ join: false, members: [], user: NOTHING }))
  if (!reply.ok) return reply
  const address = writeAddress(at)
  const { message, localHost } = reply.value
  if (message.kind === 'error') return trouble({ what: 'complaint', address, text: message.text })
  if (message.kind !== 'push-pull') return trouble({ what: 'not-understood', address, why: 'malformed' })
  const { members, user } = message
  const alive = members.filter(({ state }) => state === 'alive')
  // The reply does not name its sender. If no member has the dialled address, any live one will do.
  const contact = alive.find((member) => writeAddress(member.address) === address) ?? alive[0]
  if (contact === undefined) return trouble({ what: 'no-members', address })
  return fine({
    members,
    contact,
    profile: { ...contact.profile, meta: metaFor(contact.profile) },
    localHost,
    user,
  })
}

/** Returns the member at another address that already has this name and has not left. */
export function namesake(members: readonly Member[], name: string, self: Address): Member | undefined {
  const isOther = ({ address }: Member): boolean => writeAddress(address) !== writeAddress(self)
  return members.find((member) => member.name === name && member.state !== 'left' && isOther(member))
}
