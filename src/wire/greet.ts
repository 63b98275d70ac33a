/**
 * The first words to a cluster: an empty list, which nobody minds and everybody answers with their own. It tells whether
 * anybody is there, who, and what versions they want to hear of: a member that speaks other versions is not let in.
 */
import { type Address, writeAddress } from './address.ts'
import type { Profile } from './codec/part.ts'
import { type Member, writePushPull } from './codec/stream.ts'
import { metaFor } from './serf.ts'
import { call } from './sockets/call.ts'
import { fine, type SocketResult, trouble } from './sockets/trouble.ts'

export interface Greeting {
  readonly members: readonly Member[]
  /** Who answered. */
  readonly contact: Member
  /** What one must say of oneself to be let in. */
  readonly profile: Profile
  /** The address of this machine as the other end saw it. */
  readonly localHost: string
  /** What the program there adds to its list. */
  readonly user: Uint8Array
}

const NOTHING = new Uint8Array(0)

/** Greets whoever is at an address. */
export async function greet(at: Address): Promise<SocketResult<Greeting>> {
  const reply = await call(at, writePushPull({ join: false, members: [], user: NOTHING }))
  if (!reply.ok) return reply
  const address = writeAddress(at)
  const { speech, localHost } = reply.value
  if (speech.kind === 'error') return trouble({ what: 'complaint', address, text: speech.text })
  if (speech.kind !== 'push-pull') return trouble({ what: 'not-understood', address, why: 'malformed' })
  const { members, user } = speech
  const alive = members.filter(({ state }) => state === 'alive')
  // Who answers does not say its name. Where no address is the one that was called, any that is alive will do.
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

/** Who has a name already: another process that is not known to have left. */
export function namesake(members: readonly Member[], name: string, self: Address): Member | undefined {
  const isOther = ({ address }: Member): boolean => writeAddress(address) !== writeAddress(self)
  return members.find((member) => member.name === name && member.state !== 'left' && isOther(member))
}
