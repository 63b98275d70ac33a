/** The caption's facts about a partition: while it lasts, while its sides wait for each other, and when they meet. */
import { least } from 'd3'
import type { Run } from '../../session/session.ts'
import { LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { topologyNameOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { cutSides } from '../../sim/trace/queries/partitions.ts'
import { type Healing, separatedPairs, settlementBefore } from '../../sim/trace/queries/reunion.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { believedSidesOf, NO_SIDE, sideSizes } from '../../sim/trace/queries/sides.ts'
import { presenterFor } from '../presenters/registry.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { actualSides } from '../simulated/sides.ts'
import { startingSeeds } from '../traced/seed-retries.ts'

/** For how long the caption tells of a reunion. */
const REUNION_ROUNDS = 4

/** What it takes for sides that have given each other up to meet. */
type Needed = 'nothing' | 'message' | 'seed' | 'removal' | 'restart'

/** How the sides stand to each other in a network that is whole. */
type Sides =
  | { readonly stage: 'apart'; readonly sizes: readonly number[]; readonly awaited: Needed | null }
  | { readonly stage: 'meeting'; readonly alive: number; readonly entries: number }
  | { readonly stage: 'reunited'; readonly ms: number; readonly seedCall: InFlightMessage | null }

export function countAcross(run: Run) {
  const { frozen, nodes } = run.frame
  const all = entriesAcross(run.frame, actualSides(run))
  // A verdict on a paused member is no sign that the split has been detected.
  const running = all.filter((pair) => frozen[pair % nodes] !== 1)
  const entries = running.length > 0 ? running : all
  const count = (belief: number): number =>
    entries.filter((pair) => run.frame.beliefs[pair] === belief).length
  return { alive: count(LIVE), suspected: count(SUSPECT), entries: entries.length }
}

/** Whether the network's latest fault was a partition that has ended. */
export function hasPartitionEnded({ schedule, frame: { tick } }: Run): boolean {
  const latest = schedule.activeFaults.findLast(
    ({ fault, from }) => fault.category === 'omission' && from < tick,
  )
  return latest?.fault.kind === 'partition' && latest.until <= tick
}

/** Returns the sides of the last partition, if it has healed but no node lists a member of another side as alive. */
export function sidesStillApart(run: Run): Int32Array | null {
  const { nodes, beliefs, up } = run.frame
  const sides = hasPartitionEnded(run) ? lastHealing(run)?.sides : undefined
  if (!sides) return null
  const hasMet = beliefs.some((belief, pair) => {
    const member = pair % nodes
    return belief === LIVE && up[member] === 1 && sides[member] !== sides[Math.floor(pair / nodes)]
  })
  return hasMet ? null : sides
}

/** Covers the time from the end of the last partition until just after its sides have met; otherwise null. */
export function readHealing(run: Run): Sides | null {
  const { frame, trace } = run
  const healed = lastHealing(run)
  if (healed === null) return null
  const settlement = settlementBefore(trace, healed, frame.tick)
  if (settlement) {
    const isRecent = frame.tick - settlement.tick <= REUNION_ROUNDS * trace.ticksPerRound
    if (!settlement.isReunion || !isRecent) return null
  }
  const entries = separatedPairs(trace, frame, healed.sides).filter((pair) => frame.beliefs[pair] !== UNKNOWN)
  const lost = entries.filter((pair) => frame.beliefs[pair] !== LIVE)
  if (settlement) {
    const ms = clockAt(settlement.tick, runTimeBase(run)) - clockAt(healed.tick, runTimeBase(run))
    if (ms <= 0 || lost.length > 0) return null
    return { stage: 'reunited', ms, seedCall: firstSeedCall(run, healed, settlement.tick) }
  }
  // The settlement's rounds may have been evicted, but convergence proves that there was one.
  if (run.events.some(({ kind, tick }) => kind === 'agreed' && healed.tick <= tick && tick < frame.tick))
    return null
  // A member that was heard of since and then given up again is not the partition's doing.
  if (!lost.some((pair) => (frame.learnedTicks[pair] as number) < healed.tick)) return null
  if (lost.length < entries.length)
    return { stage: 'meeting', alive: entries.length - lost.length, entries: entries.length }
  const sizes = sideSizes(healed.sides)
  const beliefs = new Set(lost.map((pair) => frame.beliefs[pair]))
  // A node that is alone has nobody to call but the seed nodes.
  const callsSeeds = beliefs.has(REMOVED) || sizes.includes(1)
  // A script may not be waiting for anything: it may ignore what it hears.
  if (run.schedule.scenario.code) return { stage: 'apart', sizes, awaited: null }
  const awaited = beliefs.has(SUSPECT) ? 'message' : awaitedBy(run, callsSeeds)
  const needsSeed = awaited === 'seed' || awaited === 'removal'
  return {
    stage: 'apart',
    sizes,
    awaited: needsSeed && !hasSeedAcross(run, healed.sides) ? 'restart' : awaited,
  }
}

/** Whether some node has a seed node on another side that is not down. */
function hasSeedAcross(run: Run, sides: Int32Array): boolean {
  const { up, tick } = run.frame
  const isAcross = (node: number) => (seed: number) => up[seed] === 1 && sides[seed] !== sides[node]
  return [...up.keys()].some((node) => up[node] === 1 && startingSeeds(run, node, tick).some(isAcross(node)))
}

/** Finds groups that have given each other up, for whatever reason. A single node does not count as a group. */
export function separateGroups(run: Run): Sides | null {
  const sizes = sideSizes(believedSidesOf(run.frame))
  if (sizes.filter((size) => size > 1).length < 2) return null
  return { stage: 'apart', sizes, awaited: ignoresDead(run) ? 'nothing' : null }
}

/** The caption is read often, so it looks for the first contact only in a reunion that took no longer. */
const MAX_CONTACT_ROUNDS = 12

/** Returns the first message between the sides, if it was a call to a seed node. */
function firstSeedCall(run: Run, { tick, sides }: Healing, reunionTick: number): InFlightMessage | null {
  const { trace, schedule } = run
  const from = Math.floor(tick / trace.ticksPerRound)
  const last = Math.floor(reunionTick / trace.ticksPerRound)
  if (awaitedBy(run, true) !== 'seed' || last - from > MAX_CONTACT_ROUNDS) return null
  if (trace.missing({ from, to: last + 1 }) !== null) return null
  const across = messagesSentBetween(trace, from, last).filter(
    (message) => message.dueTick >= tick && !message.loss && sides[message.from] !== sides[message.to],
  )
  const first = least(across, ({ dueTick }) => dueTick)
  return first && first.to < Number(schedule.scenario.params.seeds) ? first : null
}

function ignoresDead({ protocol, schedule }: Run): boolean {
  return presenterFor(protocol).ignoresDead?.(schedule.scenario.params) ?? false
}

function awaitedBy(run: Run, callsSeeds: boolean): Needed {
  const { protocol, schedule } = run
  const { params, code } = schedule.scenario
  if (ignoresDead(run)) return 'nothing'
  const skipsStale =
    protocol.bySilence && protocol.beliefs.includes(REMOVED) && topologyNameOf(params) === 'full'
  if (code || !skipsStale) return 'message'
  return callsSeeds ? 'seed' : 'removal'
}

function lastHealing({ schedule, frame }: Run): Healing | null {
  const ends = schedule.activeFaults
    .filter(({ fault, from, until }) => fault.category === 'omission' && from < until && until <= frame.tick)
    .map(({ until }) => until)
  for (const tick of ends.sort((a, b) => b - a)) {
    const sides = cutSides(schedule, tick - 1, frame.up)
    if (sides.includes(1)) return { tick, sides }
  }
  return null
}

/** Returns the running nodes' entries for members of another side, as observer · nodes + member. */
function entriesAcross(frame: Frame, sides: Int32Array): number[] {
  const pairs: number[] = []
  for (let observer = 0; observer < frame.nodes; observer++) {
    if (!isRunning(frame, observer)) continue
    for (let member = 0; member < frame.nodes; member++) {
      const pair = observer * frame.nodes + member
      const isAcross = sides[member] !== sides[observer] && sides[member] !== NO_SIDE
      if (isAcross && frame.beliefs[pair] !== UNKNOWN) pairs.push(pair)
    }
  }
  return pairs
}
