/** The tests that any membership protocol should pass, whatever its messages and its rule. */

import { drawOnce } from '../../../sim/core/math/rng.ts'
import { isFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { expectSettled, SETTLED_SECONDS } from './settled.ts'
import {
  DEFAULT_SEED,
  type Entry,
  forbid,
  type Setup,
  type Test,
  type TestRun,
  TICKS_PER_SECOND,
} from './test-run.ts'

const JOIN_SECONDS = 20
/** How long a loss, a partition or a node's absence lasts. */
const FAULT_SECONDS = 30
/** How long a run goes on after its last fault. */
const RECOVERY_SECONDS = 30

/** Only half of the nodes are seeds. */
export const CALM: Setup = { nodes: 6, seconds: JOIN_SECONDS + RECOVERY_SECONDS }
export const ONE_CRASH = withFaults(JOIN_SECONDS, [kill(5, JOIN_SECONDS)])
export const LOSSY = withFaults(JOIN_SECONDS, [{ at: 0, kind: 'loss', percent: 10 }])

const NODES = [5, 4, 3, 2, 1, 0]
const LARGE_CLUSTER = 24
const MINUTE_MS = 60_000

/**
 * Random gossip now and then misses a node for several rounds, so a sound protocol's entries may be wrong for this share
 * of the time. Among three nodes that hardly happens, and no mistake is allowed.
 */
const MAX_WRONG_SHARE = 0.01
/** Among 24 nodes in 50 s. A sound timeout causes none or a few, and one without a margin hundreds. */
const MAX_FALSE_POSITIVES = 20

/** From less than a round to more than one, so that messages overtake each other. */
const UNEVEN_LATENCY = { at: 0, kind: 'latency', minTicks: 3, maxTicks: 15 }

export const join: Test = (play) => {
  const run = play(CALM)
  const knownSince = firstLiveTicks(run)
  const deadline = ticksOf(JOIN_SECONDS)
  const isUnheard = (entry: Entry): boolean => entry.tick === deadline && knownSince(entry) > deadline
  forbid(run, 'unheard', run.entries(isUnheard, deadline))
  expectSettled(play, CALM)
  expectSettled(play, withFaults(2, [{ at: 0, kind: 'loss', percent: 100, forTicks: ticksOf(2) }]))
}

export const accuracy: Test = (play) => {
  const run = play(CALM)
  const wrong = accusations(run)
  const total = CALM.nodes * (CALM.nodes - 1) * CALM.seconds * TICKS_PER_SECOND
  if (wrong.length > MAX_WRONG_SHARE * total) forbid(run, 'accused', wrong)
  const small = play({ ...CALM, nodes: 3 })
  forbid(small, 'accused', accusations(small))
  expectSettled(play, CALM)
}

export const crash: Test = (play, seed) => {
  const shift = choose([0, 1, 2, 3, 4, 5], seed, 'crash order')
  for (const [turn, node] of [...NODES.slice(shift), ...NODES.slice(0, shift)].entries()) {
    const second = JOIN_SECONDS + 4 * turn + choose([0, 1, 2], seed, `crash ${node}`)
    expectSettled(play, withFaults(second, [kill(node, second)]))
  }
  // With an even latency, all nodes may drop a member in the same round, so that nobody is left to bring it back.
  const start = startOf(seed, 'latency')
  const victim = choose([5, 4, 3], seed, 'latency victim')
  expectSettled(play, withFaults(start, [UNEVEN_LATENCY, kill(victim, start)]))
}

export const crashes: Test = (play, seed) => {
  const start = startOf(seed, 'crashes')
  const killAll = (nodes: readonly number[], second: number): Setup =>
    withFaults(
      second,
      nodes.map((node) => kill(node, second)),
    )
  // The first seed and two neighbours on a ring; then all the seeds.
  expectSettled(play, killAll([0, 3, 4], start))
  expectSettled(play, killAll([0, 1, 2], start + 7))
}

const loss: Test = (play, seed) => {
  const start = startOf(seed, 'loss')
  const lose = { at: ticksOf(start), kind: 'loss', percent: 10, forTicks: ticksOf(FAULT_SECONDS) }
  const victim = choose(NODES, seed, 'loss victim')
  expectSettled(play, withFaults(start + FAULT_SECONDS, [lose, kill(victim, start + FAULT_SECONDS / 2)]))
  // Lists need not settle while the loss lasts, but a lost first message must not crash the script.
  play(LOSSY)
}

const restart: Test = (play, seed) => {
  const start = startOf(seed, 'restart')
  const outage = (node: number, second: number): Setup => {
    const end = second + FAULT_SECONDS
    return withFaults(end, [kill(node, second), { at: ticksOf(end), kind: 'restart', node }])
  }
  // Many protocols give the first seed a role of its own, so the result must not depend on drawing it.
  expectSettled(play, outage(0, start))
  // After this long, a counter that restarts at 0 cannot overtake its old value before the run ends.
  expectSettled(play, outage(choose([4, 5], seed, 'restart victim'), start + 20))
}

const partition: Test = (play, seed) => {
  const start = startOf(seed, 'partition')
  const members = choose(['0-2', '0,1,4', '0,2,4', '0,3,5', '0,4,5'], seed, 'side')
  const split = { at: ticksOf(start), kind: 'partition', members, forTicks: ticksOf(FAULT_SECONDS) }
  expectSettled(play, withFaults(start + FAULT_SECONDS, [split]))
  // The first seed cannot reunite the halves, and the other seeds are all on one side.
  expectSettled(play, withFaults(start + FAULT_SECONDS, [kill(0, start - 10), { ...split, members: '0-2' }]))
}

const clocks: Test = (play, seed) => {
  const start = startOf(seed, 'clocks')
  const ahead = choose(NODES, seed, 'ahead')
  const behind = choose(
    NODES.filter((node) => node !== ahead),
    seed,
    'behind',
  )
  // Clocks start at 0, and no script expects a negative time. So one falls behind because all others are set forward.
  const offsets = NODES.filter((node) => node !== behind)
    .reverse()
    .map((node) => ({ at: 0, kind: 'offset', node, aheadMs: node === ahead ? 2 * MINUTE_MS : MINUTE_MS }))
  expectSettled(play, withFaults(start, [...offsets, kill(ahead, start)]))
}

const scale: Test = (play, seed) => {
  const start = startOf(seed, 'scale')
  // The victim is no seed, so that a hub's load shows.
  const small = withFaults(start, [kill(choose([5, 4], seed, 'scale victim'), start)])
  const maxSent = 2 * Math.max(...play(small).sentCounts)
  const large = { ...small, nodes: LARGE_CLUSTER, maxSent }
  expectSettled(play, large)
  // Counting needs no log, so this run goes on from the last one's checkpoint. Only a failure is run again in full.
  const { falsePositives } = play({ ...large, seconds: CALM.seconds, actions: [] }).report
  if (falsePositives <= MAX_FALSE_POSITIVES) return
  const calm = play({ ...CALM, nodes: LARGE_CLUSTER })
  forbid(calm, 'accused', accusations(calm))
}

export const MEMBERSHIP_TESTS = { join, accuracy, crash, crashes, loss, restart, partition, clocks, scale }

/** A run whose faults are over at `lastSecond`. */
function withFaults(lastSecond: number, actions: readonly object[]): Setup {
  return { ...CALM, seconds: lastSecond + RECOVERY_SECONDS, actions, lastSeconds: SETTLED_SECONDS }
}

function kill(node: number, second: number): object {
  return { at: ticksOf(second), kind: 'kill', node }
}

function ticksOf(seconds: number): number {
  return seconds * TICKS_PER_SECOND
}

/** The default seed takes the first option, which is the case that the manual describes. */
function choose<T>(options: readonly T[], seed: number | undefined, purpose: string): T {
  const isDefault = seed === undefined || seed === DEFAULT_SEED
  return options[isDefault ? 0 : drawOnce(options.length, seed, 0, 0, purpose)] as T
}

/** Returns the second at which a test's faults begin. */
function startOf(seed: number | undefined, test: string): number {
  return JOIN_SECONDS + choose([0, 1, 2, 3, 4, 5, 6, 7], seed, test)
}

/** Returns the entries whose member is given up or forgotten. A suspicion can still be refuted. */
function accusations(run: TestRun): Entry[] {
  const knownSince = firstLiveTicks(run)
  return run.entries(
    (entry) => isFailed(entry.belief) || (entry.belief === UNKNOWN && knownSince(entry) < entry.tick),
  )
}

/** Returns a function that says when an entry's node first listed its member as alive. */
function firstLiveTicks({ steps }: TestRun): (entry: Entry) => number {
  const ticks = new Map<number, number>()
  for (const { tick, node, beliefs } of steps)
    for (const [member, belief] of beliefs.entries()) {
      const pair = pairOf({ node, member })
      if (belief === LIVE && !ticks.has(pair)) ticks.set(pair, tick)
    }
  return (entry) => ticks.get(pairOf(entry)) ?? Number.POSITIVE_INFINITY
}

function pairOf({ node, member }: Pick<Entry, 'node' | 'member'>): number {
  return node * LARGE_CLUSTER + member
}
