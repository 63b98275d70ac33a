/** Describes the followed update and how far it has spread. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import { countUp } from '../../sim/trace/frame.ts'
import type { Infection, Spread as Infections } from '../../sim/trace/queries/infection.ts'
import { isNewHolder, type Spread } from '../cluster.ts'
import { idsUpTo } from '../lists/member-lists.ts'
import { describeStamp, stampName } from '../presenters/stamps.ts'

/** If more nodes than this got the update in one round, the caption only counts them. */
const MAX_NAMED = 6

/** Names the followed update, such as "n0’s timestamp 1.50 s". */
export function nameUpdate({ protocol }: Run, { origin, stamp, isRumour }: Spread, t: Messages): string {
  if (isRumour) return t.picture.following.rumour
  if (stamp === null) return t.picture.following.nextUpdate(origin, stampName(protocol, t))
  return t.picture.following.update(origin, describeStamp(protocol, stamp, t))
}

/** Says who got the update in the round being drawn, and how many of the nodes that are up have it. */
export function describeSpread(run: Run, spread: Spread, t: Messages): string {
  const { following } = t.picture
  const { frame, trace, samples } = run
  const name = nameUpdate(run, spread, t)
  const holders = idsUpTo(frame.nodes).filter(spread.has)
  if (holders.length === 0) {
    if (spread.stamp !== null && frame.tick > 0) return following.nobody(name)
    if (frame.up[spread.origin] !== 1) return following.originDown(name, spread.origin)
    // In a healthy cluster, the next incarnation number never comes.
    const needsSuspicion = run.protocol.name === 'swim' && spread.stamp === null && frame.tick > 0
    return needsSuspicion ? following.awaitedRefutation(name, spread.origin) : following.awaited(name)
  }

  const update = spread.isRumour ? name : following.orNewer(name)
  const up = countUp(frame)
  // A node that started later would make the spread look slower than it was.
  const firstRound = Math.ceil(frame.tick / trace.ticksPerRound) - (spread.rounds ?? 0)
  const hasLatecomer = holders.some(
    (node) => (frame.sinceTick[node] ?? 0) >= (firstRound + 1) * trace.ticksPerRound,
  )
  const progress = spread.progress()
  const took = hasLatecomer ? null : progress.took
  const peak = progress.counts.reduce((a, b) => Math.max(a, b), 0)
  // A node that has restarted may have heard the rumour before.
  if (holders.length < up && spread.hasDiedOut())
    return following.diedOut(holders.length, up, !mayHaveForgotten(run, spread))
  const isRoundOver = samples !== null || frame.tick % trace.ticksPerRound === 0
  const elapsed = isRoundOver && holders.length < up ? spread.rounds : null
  const count = (what: string): string => {
    if (holders.length === up) return following.all(up, what, took)
    return elapsed
      ? following.countAfter(holders.length, up, elapsed)
      : following.count(holders.length, up, what)
  }
  // The curve has been higher if a node has gone down since, or has lost the update in another way.
  const reach = (what: string): string =>
    peak > holders.length ? count(what) + t.steps.space + following.peak(peak, up) : count(what)
  const newHolders = holders.filter((node) => isNewHolder(spread, node))
  let news = following.noneGot(update)
  if (newHolders.length > MAX_NAMED) news = following.manyGot(newHolders.length, update)
  else if (newHolders.length > 0) news = following.got(newHolders, update)
  else if (!elapsed) return reach(update)
  const replied = newHolders.filter(spread.isByReply)
  const how =
    replied.length === 1 ? following.byReply(replied[0] as number) : following.manyByReply(replied.length)
  return [news, ...(replied.length > 0 ? [how] : []), reach(following.it)].join(t.steps.space)
}

function mayHaveForgotten({ frame }: Run, spread: Spread): boolean {
  return frame.up.some((up, node) => up === 1 && !spread.has(node) && (frame.sinceTick[node] as number) > 0)
}

/** Describes the message that brings the update to one more node. */
export function describeDelivery(run: Run, spread: Spread, delivery: Infection, t: Messages): string {
  const { following } = t.picture
  const { frame, protocol } = run
  const { from, node, kind, stamp } = delivery
  const name = nameUpdate(run, spread, t)
  const update = stamp === spread.stamp ? name : following.newer(nameUpdate(run, { ...spread, stamp }, t))
  const sends = protocol.messageKinds[kind]?.shape === 'answer' ? following.replies : following.tells
  return [
    sends(from, node, update),
    ...(isNewHolder(spread, from) ? [following.relays(from)] : []),
    following.count(idsUpTo(frame.nodes).filter(spread.has).length, countUp(frame), following.it),
  ].join(t.steps.space)
}

/** Describes the chain of nodes through which a node got the update. Null if there is nothing to explain. */
export function describeInfectionPath(
  { infections, first }: Infections,
  node: number,
  { followed }: Messages,
): string | null {
  const infection = infections[node]
  if (!infection) return first === null ? null : followed.notYet(nodeName(node))
  const names = chainOf(infection).map((one) => nodeName(one))
  if (infection.hops === 0) return followed.itself(nodeName(node))
  if (names.length === 1)
    return infection.tick < 0 ? followed.unknown(nodeName(node)) : followed.fromStart(nodeName(node))
  const newer = first !== null && infection.stamp > first.stamp
  const chain = newer ? followed.newerChain(names) : followed.chain(names)
  if (infection.hops !== null) return chain
  let root = infection
  while (root.parent) root = root.parent
  // The chain does not start at the update's origin. Either its first node had the update when it started
  // (perhaps restored from an earlier process), or the earlier rounds are no longer in memory.
  return `${chain} ${root.from < 0 && root.tick >= 0 ? followed.fromStart(nodeName(root.node)) : followed.letGo}`
}

/** Returns the node, the node that infected it, and so on, as far back as is known. */
function chainOf(infection: Infection): number[] {
  const nodes = [infection.node]
  for (let one = infection; one.from >= 0; one = one.parent) {
    nodes.push(one.from)
    if (one.parent === null) break
  }
  return nodes
}
