/** Joins a real memberlist cluster: fetches its member list, opens the sockets and starts a node. */
import { lookup } from 'node:dns/promises'
import { hostname } from 'node:os'
import { crc32 } from 'node:zlib'
import type { Params } from '../../sim/core/parameters/parameter.ts'
import { readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { swimDeclaration } from '../../sim/protocols/swim.ts'
import { type Address, canonicalIp, formatHostPort } from './address.ts'
import { epochMs } from './clock.ts'
import { type Envelope, NO_ENVELOPE } from './codec/envelope.ts'
import type { Profile } from './codec/part.ts'
import { type Member, writePushPull } from './codec/stream.ts'
import type { AgentEvent } from './events.ts'
import { createMemberDirectory, INDEXES } from './member-directory.ts'
import { type RealNode, startNode } from './node.ts'
import { emptyMetaFor } from './serf.ts'
import { openSockets, type SocketResult, socketErr, socketOk, tcpRequest } from './sockets.ts'

/** The names of memberlist's default configurations. */
export const PROFILES = ['lan', 'wan', 'local'] as const

export interface JoinOptions {
  /** The address of any member of the cluster. */
  readonly at: Address
  /** Where to listen. Null means a free port on the interface that reaches the member. */
  readonly bind: Address | null
  /** Null means the host name and the port. */
  readonly name: string | null
  readonly profile: (typeof PROFILES)[number]
  /** The cluster's label and keys, if it has any. */
  readonly envelope?: Envelope
}

/** A tick is a thousandth of a period: 1 ms for a period of one second. */
const FINE_TIME_BASE: Params = { ticksPerRound: 1000, latencyMinTicks: 1, latencyMaxTicks: 1 }
const WILDCARD_HOSTS = new Set(['0.0.0.0', '::'])

/** Joins through a member and runs until `leave` is called. */
export async function join(
  options: JoinOptions,
  emit: (event: AgentEvent) => void,
): Promise<SocketResult<RealNode>> {
  const { envelope = NO_ENVELOPE } = options
  const at = await resolve(options.at)
  if (!at.ok) return at
  const greeting = await fetchClusterInfo(at.value, envelope)
  if (!greeting.ok) return greeting
  const { contact, members, localHost, user } = greeting.value
  const bind = await resolve(options.bind ?? { host: localHost, port: 0 })
  if (!bind.ok) return bind

  let node: RealNode | null = null
  const sockets = await openSockets(bind.value, envelope, {
    datagram: (bytes, from) => node?.handlers.datagram(bytes, from),
    stream: (message, from, reply) => node?.handlers.stream(message, from, reply) ?? false,
  })
  if (!sockets.ok) return sockets
  const { port } = sockets.value.address
  const address = { host: WILDCARD_HOSTS.has(bind.value.host) ? localHost : bind.value.host, port }
  const name = options.name ?? defaultName(port)
  const other = findNameConflict(members, name, address)
  if (other !== undefined) {
    await sockets.value.close()
    return socketErr({ what: 'name-taken', name, address: formatHostPort(other.address) })
  }

  const directory = createMemberDirectory(name, address, greeting.value.profile)
  const through = directory.add(contact.name)
  directory.record(through, contact.address, contact.profile)
  emit({ event: 'joined', name, address: formatHostPort(address), through: contact.name })
  node = startNode({
    scenario: realNodeScenario(options.profile, name),
    directory,
    sockets: sockets.value,
    through,
    user,
    emit,
  })
  return socketOk(node)
}

/** Returns the host name, reduced to what Serf accepts, followed by the port. */
function defaultName(port: number): string {
  const machine = hostname().replaceAll(/[^A-Za-z0-9.-]/g, '-')
  return `${machine.slice(0, 100)}-${port}`
}

async function resolve({ host, port }: Address): Promise<SocketResult<Address>> {
  try {
    const { address } = await lookup(host)
    return socketOk({ host: canonicalIp(address), port })
  } catch {
    return socketErr({ what: 'no-host', host })
  }
}

/** Returns the scenario that the node runs. The seed differs for every node and every start. */
export function realNodeScenario(profile: JoinOptions['profile'], name: string): Scenario {
  const preset = swimDeclaration.presets?.find((candidate) => candidate.name === profile)?.params
  const scenario = readScenario(
    {
      protocol: swimDeclaration.name,
      nodes: INDEXES,
      seed: crc32(`${name} ${epochMs()}`),
      params: { ...preset, ...FINE_TIME_BASE },
    },
    LOCAL_REGISTRY,
  )
  if (!scenario.ok) throw new Error(`no scenario for a real cluster: ${scenario.error.code}`)
  return scenario.value
}

interface ClusterInfo {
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
async function fetchClusterInfo(at: Address, envelope: Envelope): Promise<SocketResult<ClusterInfo>> {
  const reply = await tcpRequest(at, writePushPull({ join: false, members: [], user: NOTHING }), envelope)
  if (!reply.ok) return reply
  const address = formatHostPort(at)
  const { message, localHost } = reply.value
  if (message.kind === 'error') return socketErr({ what: 'remote-error', address, text: message.text })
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
function findNameConflict(members: readonly Member[], name: string, self: Address): Member | undefined {
  const isOther = ({ address }: Member): boolean => formatHostPort(address) !== formatHostPort(self)
  return members.find((member) => member.name === name && member.state !== 'left' && isOther(member))
}
