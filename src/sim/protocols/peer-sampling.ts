/**
 * Peer sampling (Jelasity, Voulgaris, Guerraoui, Kermarrec and van Steen 2007). A node knows only a partial view
 * of at most c members, each with an age. Every round it offers itself and part of its view to a random member of
 * that view, which in push-pull offers the same in return. A node merges an offer and then cuts its view back to
 * c: first by up to H of the oldest entries (healing), then by up to S of those that it offered (swapping), and
 * then at random. Unlike in the paper, an exchange takes time, a node may pick a partner that is dead, and it
 * cannot pick the oldest member instead of a random one.
 *
 * Not guaranteed: that the overlay stays connected. Nothing but an operator's join reconnects two parts that have
 * forgotten each other. There is no failure detection: a member that is missing from a view is merely unknown.
 */

import { pickSome } from '../core/math/rng.ts'
import { ABSENT, LIVE, type Members, UNKNOWN } from '../core/members/belief.ts'
import { isMember } from '../core/members/member-set.ts'
import {
  LATENCY_MAX_TICKS,
  LATENCY_MIN_TICKS,
  type SettingsOf,
  STAGGER,
  TICKS_PER_ROUND,
} from '../core/parameters/cluster-parameters.ts'
import { choice, number, type Params, valueIn } from '../core/parameters/parameter.ts'
import type { Declaration, Env, Outgoing, Protocol } from '../core/protocol.ts'
import { flipBit } from '../core/records/event.ts'
import { ok } from '../core/result.ts'
import { beginsRound, firstRound, type RoundState } from './parts/rounds.ts'

interface ViewEntry {
  readonly member: number
  /** Starts at 0 when the member offers itself, and grows by one in each exchange of a node that holds it. */
  readonly age: number
}

export interface PeerSamplingState extends RoundState {
  view: readonly ViewEntry[]
}

const OFFER = 0
const REPLY = 1
/** An address, a port and an age. */
const ENTRY_BYTES = 8
const AGE_BITS = 16

const PARAMETERS = [
  number('viewSize', { unit: 'count', default: 8, minimum: 2, maximum: 64 }),
  choice('exchange', ['push', 'push-pull'], { default: 'push-pull' }),
  choice('overlay', ['ring', 'star', 'random'], { default: 'ring' }),
  // With small views, the healer's overlay can fall apart without any fault.
  choice('policy', ['blind', 'healer', 'swapper'], { default: 'swapper' }),
  // The paper's exchanges are atomic. With this timing few of them overlap, which would unbalance the swapper.
  { ...TICKS_PER_ROUND, default: 50 },
  { ...STAGGER, default: true },
  { ...LATENCY_MIN_TICKS, default: 1 },
  { ...LATENCY_MAX_TICKS, default: (earlier: Params) => valueIn(earlier, LATENCY_MIN_TICKS) },
]

type Settings = SettingsOf<typeof PARAMETERS>

export const peerSamplingDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'peer-sampling',
  parameters: PARAMETERS,
  mainParameter: (_, nodes) => ({
    name: 'viewSize',
    minimum: 2,
    maximum: Math.max(8, Math.min(nodes - 1, 32)),
    step: 1,
  }),
  // At their default size, the views would hold the whole of a small cluster.
  paramsForSize(nodes) {
    // In a ring of views of two, all links are mutual, and no exchange would change them.
    if (nodes <= 5) return { viewSize: 2, overlay: 'random' }
    return { viewSize: nodes <= 16 ? 4 : 8, overlay: 'ring' }
  },
  holds: {
    kind: 'partial-view',
    sizeParameter: 'viewSize',
    // Half of a smaller view is one entry: the sender's own.
    minMixingSize: 4,
    startsAs: ({ overlay }) => (overlay === 'ring' || overlay === 'star' ? overlay : 'random'),
  },
  stamp: 'age',
  beliefs: [LIVE],
  notes: ['ages'],
  entryFields: ['member', 'age'],
  messageKinds: [
    { name: 'offer', shape: 'ask', letter: 'O' },
    { name: 'reply', shape: 'answer', letter: 'R' },
  ],
  kindsUnder: ({ exchange }) => (exchange === 'push' ? [OFFER] : [OFFER, REPLY]),
  check: ok,
  canReply: ({ exchange }) => exchange === 'push-pull',
}

export const peerSampling: Protocol<PeerSamplingState, typeof PARAMETERS> = {
  ...peerSamplingDeclaration,

  start(env) {
    const members = firstMembers(env).slice(0, env.params.viewSize)
    return { ...firstRound(env), view: members.map((member) => ({ member, age: 0 })) }
  },

  onTick(state, env) {
    if (!beginsRound(state, env)) return []
    const [partner] = pickSome(state.view, 1, env.rng('partner'))
    if (partner === undefined) return []
    const offer = makeOffer(state, partner.member, OFFER, env)
    // In push-pull, the merge of the reply does this.
    if (env.params.exchange === 'push') increaseAges(state)
    return [offer]
  },

  onMessage(state, { from, kind, body }, env) {
    const replies = kind === OFFER && env.params.exchange === 'push-pull'
    const outgoing = replies ? [makeOffer(state, from, REPLY, env)] : []
    merge(state, entriesIn(body, env.nodes), env)
    increaseAges(state)
    return outgoing
  },

  onJoin: (state, through, env) => [makeOffer(state, through, OFFER, env)],

  garble(body, subject, bit) {
    // A script may send any body.
    if (!Array.isArray(body)) return body
    const index = body.findIndex((entry) => entry?.member === subject && Number.isInteger(entry.age))
    if (index < 0) return body
    return body.with(index, { member: subject, age: flipBit(body[index].age, bit % AGE_BITS) })
  },

  entries: (body) =>
    (body as ViewEntry[]).map(({ member, age }) => ({ member, stamp: age, belief: UNKNOWN })),

  members({ view }, { nodes }): Members {
    const beliefs = new Uint8Array(nodes)
    const ages = new Int32Array(nodes)
    for (const { member, age } of view) {
      beliefs[member] = LIVE
      ages[member] = age
    }
    return { stamps: new Float64Array(nodes).fill(ABSENT), beliefs, notes: [ages] }
  },
}

/** The nodes of the first tick form the starting overlay. One that joins or restarts knows only the seeds. */
function firstMembers({ self, nodes, seeds, absent, tick, params, rng }: Env<Settings>): readonly number[] {
  if (tick > 0) return seeds
  if (params.overlay === 'star') return seeds.slice(0, 1)
  const others: number[] = []
  for (let step = 1; step < nodes; step++) {
    const member = (self + step) % nodes
    if (!absent.has(member)) others.push(member)
  }
  if (params.overlay === 'random') return pickSome(others, params.viewSize, rng('overlay'))
  // The nearest members on both sides.
  if (others.length > params.viewSize)
    others.splice(Math.ceil(params.viewSize / 2), others.length - params.viewSize)
  return others
}

/** Moves what the node offers to the front of its view, where the swapper finds it again. */
function makeOffer(state: PeerSamplingState, to: number, kind: number, env: Env<Settings>): Outgoing {
  const { half, healing } = sharesOf(env.params)
  const shuffled = pickSome(state.view, state.view.length, env.rng('shuffle'))
  const [others, oldest] = splitOldest(shuffled, healing)
  state.view = [...others, ...oldest]
  const body = [{ member: env.self, age: 0 }, ...state.view.slice(0, half - 1)]
  return { to, kind, body, bytes: ENTRY_BYTES * body.length }
}

/** Returns the valid entries of a body of any shape. */
function entriesIn(body: unknown, nodes: number): readonly ViewEntry[] {
  if (!Array.isArray(body)) return []
  return body.filter((entry) => isMember(entry?.member, nodes) && typeof entry.age === 'number')
}

function merge(state: PeerSamplingState, offer: readonly ViewEntry[], env: Env<Settings>): void {
  const { healing, swapping } = sharesOf(env.params)
  let view = [...state.view]
  for (const entry of offer) {
    const held = view.find(({ member }) => member === entry.member)
    if (entry.member === env.self || (held && held.age <= entry.age)) continue
    view = [...view.filter((other) => other !== held), entry]
  }
  const excess = (): number => Math.max(0, view.length - env.params.viewSize)
  view = splitOldest(view, Math.min(healing, excess()))[0]
  view = view.slice(Math.min(swapping, excess()))
  const rng = env.rng('drop')
  while (excess() > 0) view.splice(rng.below(view.length), 1)
  state.view = view
}

function increaseAges(state: PeerSamplingState): void {
  state.view = state.view.map(({ member, age }) => ({ member, age: age + 1 }))
}

/** The paper's c/2, H and S. */
function sharesOf({ viewSize, policy }: Settings): { half: number; healing: number; swapping: number } {
  const half = Math.floor(viewSize / 2)
  return { half, healing: policy === 'healer' ? half : 0, swapping: policy === 'swapper' ? half : 0 }
}

/** Takes up to `count` of the oldest entries out. The others keep their order. */
function splitOldest(view: readonly ViewEntry[], count: number): [others: ViewEntry[], oldest: ViewEntry[]] {
  const oldest = view.toSorted((a, b) => a.age - b.age).slice(Math.max(0, view.length - count))
  return [view.filter((entry) => !oldest.includes(entry)), oldest]
}
