import { type Address, formatHostPort } from './address.ts'
import type { Profile } from './codec/part.ts'
import { type Member, writePushPull } from './codec/stream.ts'
import { emptyMetaFor } from './serf.ts'
import { tcpRequest } from './sockets/call.ts'
import { type SocketResult, socketErr, socketOk } from './sockets/trouble.ts'

export interface ClusterInfo {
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
export async function fetchClusterInfo(at: Address): Promise<SocketResult<ClusterInfo>> {
  const reply = await tcpRequest(at, writePushPull({ join: false, members: [], user: NOTHING }))
  if (!reply.ok) return reply
  const address = formatHostPort(at)
  const { message, localHost } = reply.value
  if (message.kind === 'error') return socketErr({ what: 'complaint', address, text: message.text })
  if (message.kind !== 'push-pull') return socketErr({ what: 'not-understood', address, why: 'malformed' })
  const { members, user } = message
  const alive = members.filter(({ state }) => state === 'alive')
  // The reply does not name its sender. If no member has the dialled address, any live one will do.
  const contact = alive.find((member) => formatHostPort(member.address) === address) ?? alive[0]
  if (contact === undefined) return socketErr({ what: 'no-members', address })
  return socketOk({
    members,
    contact,
    profile: { ...contact.profile, meta: emptyMetaFor(contact.profile) },
    localHost,
    user,
  })
}

/** Returns the member at another address that already has this name and has not left. */
export function findNameConflict(
  members: readonly Member[],
  name: string,
  self: Address,
): Member | undefined {
  const isOther = ({ address }: Member): boolean => formatHostPort(address) !== formatHostPort(self)
  return members.find((member) => member.name === name && member.state !== 'left' && isOther(member))
}
