/** The tests that any membership protocol should pass, whatever its messages and its rule. */
import { isFailed, LIVE, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import {
  type Entry,
  entriesOf,
  forbid,
  isKilled,
  type Setup,
  type Test,
  type TestRun,
  TICKS_PER_SECOND,
} from './test-run.ts'

const JOIN_SECONDS = 20
const DETECTION_SECONDS = 25
/** A detection must last, or a member that gossip keeps bringing back would pass. */
const HOLD_SECONDS = 5

const CRASH_TICK = JOIN_SECONDS * TICKS_PER_SECOND
const DEADLINE_TICK = CRASH_TICK + DETECTION_SECONDS * TICKS_PER_SECOND

/** Only half of the nodes are seeds. It is as long as the runs with crashes, so a script cannot guess by the clock. */
export const CALM: Setup = { nodes: 6, seconds: JOIN_SECONDS + DETECTION_SECONDS + HOLD_SECONDS }

function withCrashes(...nodes: readonly number[]): Setup {
  return { ...CALM, actions: nodes.map((node) => ({ at: CRASH_TICK, kind: 'kill', node })) }
}

export const ONE_CRASH = withCrashes(5)
/** The first seed, and two neighbours on a ring. */
const SEVERAL_CRASHES = withCrashes(0, 3, 4)

/**
 * Random gossip now and then misses a node for several rounds, so a sound protocol's entries may be wrong for this share
 * of the time. Among three nodes that hardly happens, and no mistake is allowed.
 */
const MAX_WRONG_SHARE = 0.01

export const join: Test = (play) => {
  const run = play(CALM)
  const knownSince = firstLiveTicks(run)
  const isUnheard = (entry: Entry): boolean => entry.tick === CRASH_TICK && knownSince(entry) > CRASH_TICK
  forbid(run, 'unheard', run.entries(isUnheard, CRASH_TICK))
}

export const accuracy: Test = (play) => {
  const run = play(CALM)
  const wrong = accusations(run)
  const total = CALM.nodes * (CALM.nodes - 1) * CALM.seconds * TICKS_PER_SECOND
  if (wrong.length > MAX_WRONG_SHARE * total) forbid(run, 'accused', wrong)
  const small = play({ ...CALM, nodes: 3 })
  forbid(small, 'accused', accusations(small))
}

export const crash: Test = (play) => checkDetection(play(ONE_CRASH))

export const crashes: Test = (play) => checkDetection(play(SEVERAL_CRASHES))

function checkDetection(run: TestRun): void {
  const isDown = ({ member, tick }: Entry): boolean => isKilled(run.scenario, member, tick)
  const listed = run.entries(({ belief }) => belief === LIVE || belief === SUSPECT, DEADLINE_TICK)
  forbid(run, 'undetected', listed.filter(isDown))
  // Giving up the survivors too is no detection.
  const listedPairs = new Set(listed.map(pairOf))
  const isAbandoned = (entry: Entry): boolean => !isDown(entry) && !listedPairs.has(pairOf(entry))
  forbid(run, 'accused', run.entries(isAbandoned, DEADLINE_TICK))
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
  for (const step of steps)
    for (const entry of entriesOf(step, step.tick))
      if (entry.belief === LIVE && !ticks.has(pairOf(entry))) ticks.set(pairOf(entry), step.tick)
  return (entry) => ticks.get(pairOf(entry)) ?? Number.POSITIVE_INFINITY
}

function pairOf({ node, member }: Entry): number {
  return node * CALM.nodes + member
}
