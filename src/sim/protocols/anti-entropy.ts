/**
 * Anti-entropy of key-value data (Demers et al. 1987, sections 1.3 and 2). Every node holds a replica of a
 * few keys, and a client may write or delete any of them at any node. An entry's version is the writer's
 * clock reading, and the higher version wins. Each round a node contacts one random neighbour:
 * - push sends all its entries, pull asks for all of the other's, and push-pull does both;
 * - digest sends only the versions. The other replies with its newer entries and names the keys that it
 *   wants, which a third message brings. Nothing follows if the two agree. Digests follow van Renesse et
 *   al. 2008, but have a version for each key, not for each writer as in their Scuttlebutt.
 *
 * A delete writes a tombstone (the paper's death certificate), which spreads like a value. A node drops it
 * once its version is older than `tombstoneMs`.
 *
 * Not guaranteed: that a deleted key stays deleted, because a replica that missed the tombstone brings the
 * old value back. Of two concurrent writes one is silently lost. There is no failure detection.
 */
import { ABSENT } from '../core/members/belief.ts'
import { KEYS, TOMBSTONE, WANTED, withCells } from '../core/members/node-table.ts'
import { TOPOLOGY } from '../core/parameters/cluster-parameters.ts'
import { choice, number } from '../core/parameters/parameter.ts'
import { safeTimeoutRounds } from '../core/parameters/timeouts.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import { pickNeighbours } from './parts/partners.ts'
import { beginsRound, firstRound, type RoundState } from './parts/rounds.ts'

/** By key; ABSENT in both if there is no entry. */
interface Entries {
  readonly values: number[]
  readonly versions: number[]
}

export interface AntiEntropyState extends RoundState, Entries {}

const ENTRIES = 0
const REQUEST = 1
const REPLY = 2
const DIGEST = 3
/** For a message's header, and for each number in it. */
const WORD_BYTES = 8

const PARAMETERS = [
  choice('exchange', ['push', 'pull', 'push-pull', 'digest'], { default: 'push' }),
  // A tombstone that expires before it has reached every node lets the key come back.
  number('tombstoneMs', {
    unit: 'ms',
    default: 10_000,
    neededRounds: safeTimeoutRounds,
    minimum: 0,
    maximum: 86_400_000,
  }),
  TOPOLOGY,
]

export const antiEntropyDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'anti-entropy',
  parameters: PARAMETERS,
  mainParameter: ({ roundMs }) => ({ name: 'tombstoneMs', minimum: 0, maximum: 60 * roundMs, step: roundMs }),
  stamp: 'heartbeat',
  beliefs: [],
  holds: { kind: 'table', name: 'keys', variables: ['values', 'versions'], rows: 3 },
  partnerPool: () => 'neighbours',
  messageKinds: [
    { name: 'entries', shape: 'letter', letter: 'E' },
    { name: 'request', shape: 'ask', letter: 'Q' },
    { name: 'reply', shape: 'answer', letter: 'R' },
    { name: 'digest', shape: 'ask', letter: 'D' },
  ],
  check: ok,
  canReply: ({ exchange }) => exchange !== 'push',
  kindsUnder: ({ exchange }) => [
    exchange === 'pull' ? REQUEST : ENTRIES,
    ...(exchange === 'push' ? [] : [REPLY]),
    ...(exchange === 'digest' ? [DIGEST] : []),
  ],
}

export const antiEntropy: Protocol<AntiEntropyState, typeof PARAMETERS> = {
  ...antiEntropyDeclaration,

  start(env) {
    const state = { ...firstRound(env), ...noEntries() }
    // So that a run without any write has something to spread.
    if (env.self === 0 && env.tick === 0) write(state, 0, 1, env)
    return state
  },

  onWrite: (state, key, value, env) => {
    write(state, key, value ?? TOMBSTONE, env)
    return []
  },

  onTick(state, env) {
    if (!beginsRound(state, env)) return []
    const { exchange, tombstoneMs } = env.params
    dropTombstones(state, env.clockMs - tombstoneMs)
    return pickNeighbours(1, env, 'partner').map((to) => {
      if (exchange === 'pull') return message(to, REQUEST, noEntries())
      if (exchange === 'digest') return message(to, DIGEST, { ...noEntries(), versions: state.versions })
      return message(to, ENTRIES, state)
    })
  },

  onMessage(state, { from, kind, body }, { params }) {
    const cells = body as readonly number[]
    const theirs = { values: cells.slice(0, KEYS.length), versions: cells.slice(KEYS.length) }
    if (kind === DIGEST) return unlessEmpty(from, REPLY, differences(state, theirs))
    merge(state, theirs)
    const isAsked = kind === REQUEST || (kind === ENTRIES && params.exchange === 'push-pull')
    return isAsked ? [message(from, REPLY, state)] : unlessEmpty(from, ENTRIES, wantedEntries(state, theirs))
  },

  // A flipped bit hits a member's stamp, and these messages have none.
  garble: (body) => body,

  members: ({ values, versions }, env) => withCells([...values, ...versions], env),
}

function noEntries(): Entries {
  return { values: KEYS.map(() => ABSENT), versions: KEYS.map(() => ABSENT) }
}

function versionOf({ versions }: Entries, key: number): number {
  return versions[key] as number
}

function copyEntry(from: Entries, to: Entries, key: number): void {
  to.values[key] = from.values[key] as number
  to.versions[key] = versionOf(from, key)
}

/**
 * A write replaces the node's own entry even if its clock is behind. The fraction identifies the writer, so
 * that two writes in the same millisecond have a winner.
 */
function write(state: Entries, key: number, value: number, { clockMs, self, nodes }: Env): void {
  state.versions[key] = Math.max(clockMs, Math.floor(versionOf(state, key)) + 1) + self / nodes
  state.values[key] = value
}

function merge(state: Entries, theirs: Entries): void {
  for (const key of KEYS.keys())
    if (versionOf(theirs, key) > versionOf(state, key)) copyEntry(theirs, state, key)
}

function dropTombstones(state: Entries, beforeMs: number): void {
  for (const key of KEYS.keys())
    if (state.values[key] === TOMBSTONE && versionOf(state, key) < beforeMs)
      copyEntry(noEntries(), state, key)
}

/** The reply to a digest: the entries that are newer here, and the keys that are newer there. */
function differences(state: Entries, digest: Entries): Entries {
  const reply = noEntries()
  for (const key of KEYS.keys()) {
    if (versionOf(state, key) > versionOf(digest, key)) copyEntry(state, reply, key)
    if (versionOf(state, key) < versionOf(digest, key)) reply.values[key] = WANTED
  }
  return reply
}

function wantedEntries(state: Entries, reply: Entries): Entries {
  const wanted = noEntries()
  for (const key of KEYS.keys()) if (reply.values[key] === WANTED) copyEntry(state, wanted, key)
  return wanted
}

function message(to: number, kind: number, { values, versions }: Entries): Outgoing {
  const body = [...values, ...versions]
  return { to, kind, body, bytes: WORD_BYTES * (1 + body.filter((cell) => cell !== ABSENT).length) }
}

function unlessEmpty(to: number, kind: number, entries: Entries): Outgoing[] {
  return entries.values.some((value) => value !== ABSENT) ? [message(to, kind, entries)] : []
}
