/**
 * Rumour mongering (Demers, Greene, Hauser, Irish, Larson, Shenker, Sturgis, Swinehart and Terry 1987,
 * section 1.4). Membership is fixed and node 0 starts with a hot rumour. A node is susceptible until it hears
 * the rumour, infective while it spreads it, and removed once it has lost interest. Details that the paper
 * leaves open are chosen to reproduce its tables 1, 2 and 3:
 * - Cycles (rounds) are synchronous. In push each infective node tells one random node; in pull each node
 *   asks one, which replies if it is infective. A node that hears the rumour spreads it from the next round
 *   on.
 * - With feedback the sender learns whether the recipient knew the rumour at the start of the round, so two
 *   simultaneous contacts are both useful. A blind sender loses interest regardless.
 * - With a counter, interest is lost after k useless contacts in a row. With a coin it is lost with
 *   probability 1/k after each.
 * - A round's contacts are evaluated together at its end, and one useful contact is enough.
 *
 * Not guaranteed: that everyone hears the rumour. Those that never do are the residue. There is no failure
 * detection: all members are always believed live.
 */

import { ABSENT, LIVE, type Members } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { type SettingsOf, TOPOLOGY } from '../core/parameters/cluster-parameters.ts'
import { choice, number, onOrOff } from '../core/parameters/parameter.ts'
import type { Declaration, Env, Message, NodeState, Outgoing, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import { NEVER } from '../core/time/clock.ts'
import { pickNeighbours } from './parts/partners.ts'

export interface RumourState extends NodeState {
  /** The tick of the node's next round; NEVER while it is idle. */
  roundTick: number
  /** The id of the rumour that the node knows, or ABSENT. */
  rumour: number
  heardTick: number
  phase: number
  /** Consecutive useless contacts. */
  misses: number
  /** How many times it has sent the rumour. */
  told: number
  /** The outcome of its contacts in the current round. */
  useful: boolean
  useless: boolean
}

/** The values of the `phase` note. */
export const SUSCEPTIBLE = 0
export const INFECTIVE = 1
export const LOST_INTEREST = 2

const ORIGIN = 0
const RUMOUR = 0
const REQUEST = 1
const NEWS = 2
const KNOWN = 3
const RUMOUR_BYTES = 32
const SHORT_BYTES = 8
const NOTHING = new Float64Array(0)

export const EXCHANGE = choice('exchange', ['push', 'pull'], { default: 'push' })
export const K = number('k', { unit: 'count', default: 2, minimum: 1, maximum: 100 })

const PARAMETERS = [
  EXCHANGE,
  onOrOff('feedback', { default: true }),
  choice('interest', ['counter', 'coin'], { default: 'counter' }),
  K,
  TOPOLOGY,
]

type Settings = SettingsOf<typeof PARAMETERS>

export const rumourDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'rumour',
  parameters: PARAMETERS,
  mainParameter: () => ({ name: 'k', minimum: 1, maximum: 8, step: 1 }),
  holds: MEMBER_LIST,
  stamp: 'rumour',
  atScale: { maxNodes: 10_000, lists: 'single', onlyMember: ORIGIN },
  beliefs: [LIVE],
  partnerPool: () => 'neighbours',
  messageKinds: [
    { name: 'rumour', shape: 'letter', letter: 'R' },
    { name: 'request', shape: 'ask', letter: 'Q' },
    { name: 'news', shape: 'answer', letter: 'N' },
    { name: 'known', shape: 'answer', letter: 'K' },
  ],
  notes: ['phase', 'misses', 'told'],
  presets: [
    { name: 'table1', params: { exchange: 'push', feedback: true, interest: 'counter' } },
    { name: 'table2', params: { exchange: 'push', feedback: false, interest: 'coin' } },
    { name: 'table3', params: { exchange: 'pull', feedback: true, interest: 'counter' } },
  ],

  check: ok,
  // A newly infected node starts sending in its next round, earlier than its `sendTick` had said.
  canReply: () => true,
  kindsUnder: ({ exchange, feedback }) => [
    RUMOUR,
    ...(exchange === 'pull' ? [REQUEST] : []),
    ...(feedback ? [NEWS, KNOWN] : []),
  ],
}

export const rumour: Protocol<RumourState, typeof PARAMETERS> = {
  ...rumourDeclaration,

  start(env) {
    const state: RumourState = {
      wakeTick: NEVER,
      sendTick: NEVER,
      roundTick: NEVER,
      rumour: ABSENT,
      heardTick: NEVER,
      phase: SUSCEPTIBLE,
      misses: 0,
      told: 0,
      useful: false,
      useless: false,
    }
    // The origin knows the rumour before the first round.
    if (env.self === ORIGIN) infect(state, 1, env.tick - 1)
    scheduleWake(state, env)
    return state
  },

  onTick(state, env) {
    const settings = env.params
    const begins = env.tick >= state.roundTick
    if (begins) updateInterest(state, settings, env)
    const outgoing = begins ? contact(state, settings, env) : []
    if (begins) state.roundTick = NEVER
    scheduleWake(state, env)
    return outgoing
  },

  onMessage(state, message, env) {
    const settings = env.params
    switch (message.kind) {
      case RUMOUR:
        return handleRumour(state, message, settings, env)
      case REQUEST:
        return isSpreading(state, settings, env) ? [sendRumour(state, message.from, settings)] : []
      default:
        if (message.kind === NEWS) state.useful = true
        else state.useless = true
        return []
    }
  },

  summarize: ({ rumour, phase }, member, { nodes }) => ({
    belief: LIVE,
    live: nodes,
    stamp: member === ORIGIN ? rumour : ABSENT,
    spreads: phase === INFECTIVE,
  }),

  members(state, { self, nodes }) {
    const lists = listCache.get(state) ?? createLists(nodes)
    listCache.set(state, lists)
    lists.stamps[ORIGIN] = state.rumour
    const [phase, misses, told] = lists.notes
    phase[self] = state.phase
    misses[self] = state.misses
    told[self] = state.told
    return lists
  },
}

interface Lists extends Members {
  readonly notes: readonly [phase: Int32Array, misses: Int32Array, told: Int32Array]
}

/** Member lists are built on demand, because bulk trials never read them. */
const listCache = new WeakMap<RumourState, Lists>()

function createLists(nodes: number): Lists {
  return {
    stamps: new Float64Array(nodes).fill(ABSENT),
    beliefs: new Uint8Array(nodes).fill(LIVE),
    notes: [new Int32Array(nodes), new Int32Array(nodes), new Int32Array(nodes)],
  }
}

/** Updates the node's interest from the last round's contacts. */
function updateInterest(state: RumourState, { interest, k }: Settings, env: Env): void {
  const { phase, useful, useless } = state
  state.useful = false
  state.useless = false
  if (phase !== INFECTIVE || !(useful || useless)) return
  state.misses = useful ? 0 : state.misses + 1
  const losesInterest = interest === 'counter' ? state.misses >= k : !useful && env.rng('coin').below(k) === 0
  if (losesInterest) state.phase = LOST_INTEREST
}

function contact(state: RumourState, settings: Settings, env: Env): Outgoing[] {
  const [other] = pickNeighbours(1, env, 'partner')
  if (other === undefined) return []
  if (settings.exchange === 'pull') return [{ to: other, kind: REQUEST, body: NOTHING, bytes: SHORT_BYTES }]
  return isSpreading(state, settings, env) ? [sendRumour(state, other, settings)] : []
}

/** A node spreads the rumour only from the round after it heard it. */
function isSpreading({ phase, heardTick }: RumourState, settings: Settings, env: Env): boolean {
  return phase === INFECTIVE && heardTick < roundStart(settings, env)
}

function sendRumour(state: RumourState, to: number, { feedback }: Settings): Outgoing {
  state.told++
  // Without feedback every contact counts as useless.
  if (!feedback) state.useless = true
  return { to, kind: RUMOUR, body: Float64Array.of(state.rumour), bytes: RUMOUR_BYTES }
}

function handleRumour(
  state: RumourState,
  { from, body }: Message,
  settings: Settings,
  env: Env<Settings>,
): readonly Outgoing[] {
  const number = (body as Float64Array)[0] as number
  const known = env.self === ORIGIN || state.rumour >= number
  const knew = known && state.heardTick < roundStart(settings, env)
  if (!known) {
    infect(state, number, env.tick)
    scheduleWake(state, env)
  }
  return settings.feedback ? [{ to: from, kind: knew ? KNOWN : NEWS, body: NOTHING, bytes: SHORT_BYTES }] : []
}

function infect(state: RumourState, number: number, tick: number): void {
  state.rumour = number
  state.heardTick = tick
  state.phase = INFECTIVE
  state.misses = 0
}

/** Returns the first tick of the node's current round. */
function roundStart({ ticksPerRound }: Settings, env: Env): number {
  return env.nextRoundTick - ticksPerRound
}

/** In push mode only infective nodes need to wake. */
function scheduleWake(state: RumourState, env: Env<Settings>): void {
  const active = state.phase === INFECTIVE || env.params.exchange === 'pull'
  if (active && state.roundTick === NEVER) state.roundTick = env.nextRoundTick
  state.wakeTick = state.roundTick
  state.sendTick = state.roundTick
}
