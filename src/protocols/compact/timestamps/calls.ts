/** What a node tells others, and whom it calls. */
import { REMOVED, UNKNOWN } from '../../../core/belief.ts'
import { pickPlaces, pickSome } from '../../../core/dice.ts'
import type { Outgoing } from '../../../core/protocol.ts'
import { BYTES_PER_ENTRY, PUSH, REPLY, REQUEST } from '../../timestamps.ts'
import type { Lists } from '../lists.ts'
import { FORGOTTEN, type Numbering } from '../numbering.ts'
import type { Beliefs, CompactState, OwnEnv } from './beliefs.ts'

/** The one timestamp of whoever only introduces itself. */
export interface Introduction {
  readonly member: number
  readonly stampMs: number
}

interface SentList<Body = number> {
  readonly body: Body
  readonly bytes: number
}

export interface CompactCalls {
  /** Begins a round: calls others with a list, or with an introduction where lists are only pulled. */
  begin(state: CompactState, env: OwnEnv): readonly Outgoing[]
  /** What is said to one that asked. */
  reply(to: number, env: OwnEnv): Outgoing
  /** Who starts anew has nothing to reply with from before. */
  forget(node: number): void
}

interface Options {
  readonly lists: Lists
  readonly numbering: Numbering
  readonly beliefs: Beliefs
  /** The lists that are in use beside the nodes' own and those under way. */
  readonly held: Set<number>
  /** A list for what is not sent. */
  readonly scratch: number
  oldestFor(ms: number): number
}

export function createCalls({ lists, numbering, beliefs, held, scratch, oldestFor }: Options): CompactCalls {
  /** By node: what was told at the last round's start, when replies are to carry that. */
  const snapshots = new Map<number, SentList>()

  const forget = (node: number): void => {
    held.delete(snapshots.get(node)?.body ?? -1)
    snapshots.delete(node)
  }
  const remember = (node: number, told: SentList): void => {
    forget(node)
    snapshots.set(node, told)
    held.add(told.body)
  }

  /** What the node may tell others: its list without what is stale by its own clock at this tick. */
  const tellLive = ({ place, clockMs, params }: OwnEnv, to: number): SentList => {
    let entries = lists.copy(place, to, oldestFor(clockMs - params.tFailMs))
    const told = lists.at(to)
    if (told[place] === 0) {
      told[place] = lists.at(place)[place] as number
      entries++
    }
    return { body: to, bytes: entries * BYTES_PER_ENTRY }
  }
  const introduce = ({ place }: OwnEnv): SentList<Introduction> => {
    const stampMs = numbering.stampMsOf(place, lists.at(place)[place] as number)
    return { body: { member: place, stampMs }, bytes: BYTES_PER_ENTRY }
  }

  /** Whom to call: members that are in a list of the live, and the seeds that are not in the node's own. */
  const choose = (live: SentList, env: OwnEnv): readonly number[] => {
    const { place, clockMs, params, seeds } = env
    const list = lists.at(live.body)
    const own = list[place] as number
    const strangers = seeds.filter((seed) =>
      [UNKNOWN, REMOVED].includes(beliefs.of(place, seed, clockMs, params)),
    )
    const count = live.bytes / BYTES_PER_ENTRY - 1 + strangers.length
    if (count === 0) return pickSome(seeds, 1, env.dice('seed'))
    list[place] = 0
    for (const seed of strangers) list[seed] = FORGOTTEN
    const places =
      params.spread === 'broadcast'
        ? Array.from({ length: count }, (_, before) => before)
        : pickPlaces(count, params.fanout, env.dice('target'))
    const chosen = places.map((before) => lists.nth(live.body, before))
    for (const seed of strangers) list[seed] = 0
    list[place] = own
    return chosen
  }

  return {
    forget,
    begin(state, env) {
      const { exchange, snapshot } = env.params
      const live = tellLive(env, exchange === 'pull' && !snapshot ? scratch : lists.take())
      state.live = live.bytes / BYTES_PER_ENTRY
      if (snapshot) remember(env.place, live)
      const kind = exchange === 'push' ? PUSH : REQUEST
      const told = exchange === 'pull' ? introduce(env) : live
      return choose(live, env).map((to) => ({ to, kind, ...told }))
    },
    reply: (to, env) => ({
      to,
      kind: REPLY,
      ...(snapshots.get(env.place) ?? tellLive(env, lists.take())),
    }),
  }
}
