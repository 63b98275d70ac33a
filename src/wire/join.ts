/** Joins a real cluster. */
import { lookup } from 'node:dns/promises'
import { hostname } from 'node:os'
import type { Params } from '../core/parameter.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { swimDeclaration } from '../protocols/swim.ts'
import { type Address, canonical, writeAddress } from './address.ts'
import { epochMs } from './clock.ts'
import { checksum } from './codec/checksum.ts'
import { greet, namesake } from './greet.ts'
import { createBook } from './members/book.ts'
import { INDEXES } from './members/guests.ts'
import type { AgentNews } from './news.ts'
import { type RealNode, startNode } from './node.ts'
import { openSockets } from './sockets/sockets.ts'
import { fine, type SocketResult, trouble } from './sockets/trouble.ts'

/** The settings that memberlist ships with, by their names. */
export const PROFILES = ['lan', 'wan', 'local'] as const

export interface JoinOptions {
  /** Where any member of the cluster is. */
  readonly at: Address
  /** Where to listen; null is any free port of the address from which the member is reached. */
  readonly bind: Address | null
  /** Null is the name of this machine and the port. */
  readonly name: string | null
  readonly profile: (typeof PROFILES)[number]
}

/** Ticks of a thousandth of a period: 1 ms, where a period is a second. */
const FINEST: Params = { ticksPerRound: 1000, latencyMinTicks: 1, latencyMaxTicks: 1 }
const EVERYWHERE = new Set(['0.0.0.0', '::'])

/** Joins through a member, and runs until it is told to leave. */
export async function join(
  options: JoinOptions,
  tell: (news: AgentNews) => void,
): Promise<SocketResult<RealNode>> {
  const at = await resolve(options.at)
  if (!at.ok) return at
  const greeting = await greet(at.value)
  if (!greeting.ok) return greeting
  const { contact, members, localHost, user } = greeting.value
  const bind = await resolve(options.bind ?? { host: localHost, port: 0 })
  if (!bind.ok) return bind

  let node: RealNode | null = null
  const sockets = await openSockets(bind.value, {
    datagram: (bytes, from) => node?.ears.datagram(bytes, from),
    speech: (speech, from, reply) => node?.ears.speech(speech, from, reply) ?? false,
  })
  if (!sockets.ok) return sockets
  const { port } = sockets.value.address
  const address = { host: EVERYWHERE.has(bind.value.host) ? localHost : bind.value.host, port }
  const name = options.name ?? usualName(port)
  const other = namesake(members, name, address)
  if (other !== undefined) {
    await sockets.value.close()
    return trouble({ what: 'name-taken', name, address: writeAddress(other.address) })
  }

  const book = createBook(name, address, greeting.value.profile)
  const through = book.enter(contact.name)
  book.note(through, contact.address, contact.profile)
  tell({ event: 'joined', name, address: writeAddress(address), through: contact.name })
  node = startNode({
    scenario: scenarioOf(options.profile, name),
    book,
    sockets: sockets.value,
    through,
    user,
    tell,
  })
  return fine(node)
}

/** The name of this machine, as far as Serf takes it, and the port. */
function usualName(port: number): string {
  const machine = hostname().replaceAll(/[^A-Za-z0-9.-]/g, '-')
  return `${machine.slice(0, 100)}-${port}`
}

async function resolve({ host, port }: Address): Promise<SocketResult<Address>> {
  try {
    const { address } = await lookup(host)
    return fine({ host: canonical(address), port })
  } catch {
    return trouble({ what: 'no-host', host })
  }
}

/** What the node runs. Its dice are its own: no two nodes and no two starts have the same. */
export function scenarioOf(profile: JoinOptions['profile'], name: string): Scenario {
  const preset = swimDeclaration.presets?.find((candidate) => candidate.name === profile)?.params
  const scenario = readScenario(
    {
      protocol: swimDeclaration.name,
      nodes: INDEXES,
      seed: checksum(new TextEncoder().encode(`${name} ${epochMs()}`)),
      params: { ...preset, ...FINEST },
    },
    LOCAL_REGISTRY,
  )
  if (!scenario.ok) throw new Error(`no scenario for a real cluster: ${scenario.problem.code}`)
  return scenario.value
}
