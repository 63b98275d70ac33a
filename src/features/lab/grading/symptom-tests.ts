/**
 * The tests of the coding tasks. Each provokes one symptom in timestamp gossip, and also rejects the opposite mistake.
 * None depends on which peers a script draws.
 */
import { ABSENT, LIVE } from '../../../sim/core/members/belief.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { accuracy, CALM, join } from './membership-tests.ts'
import {
  type Entry,
  entriesOf,
  forbid,
  type Setup,
  type Test,
  TestFailure,
  TICKS_PER_SECOND,
} from './test-run.ts'

/** By this tick, every node knows every other. */
const SETTLED_TICK = 5 * TICKS_PER_SECOND
const T_FAIL_MS = 2000
/** Not the default of twice T_fail, so that a fix has to read the setting. */
const T_CLEANUP_MS = 5000

const KILL = { at: SETTLED_TICK + 1, kind: 'kill', node: 2 }
const KILLED: Setup = {
  nodes: 3,
  seconds: 12,
  params: { tFailMs: T_FAIL_MS, tCleanupMs: T_CLEANUP_MS },
  actions: [KILL],
}

const keepsNewest: Test = (play) => {
  const { scenario, steps } = play({ nodes: 4, seconds: 4 })
  const lists = new Map<number, readonly number[]>()
  for (const { tick, node, stamps, received = [] } of steps) {
    for (const [member, offered] of received.entries()) {
      const expected = Math.max(offered, lists.get(node)?.[member] ?? ABSENT)
      const actual = stamps[member] ?? ABSENT
      if (member !== node && actual !== expected)
        throw new TestFailure(scenario, { code: 'unmerged', tick, node, member, expected, actual })
    }
    lists.set(node, stamps)
  }
}

function followsFanout(...fanouts: readonly number[]): Test {
  return (play) => {
    for (const expected of fanouts) {
      const { scenario, steps } = play({ nodes: 6, seconds: 8, params: { fanout: expected } })
      for (const { tick, node, sent } of steps) {
        // Independent draws may name a peer twice, so messages are counted. But they must not all go to one.
        if (tick >= SETTLED_TICK && sent.length > 0 && sent.length !== expected)
          throw new TestFailure(scenario, { code: 'fanout', tick, node, expected, actual: sent.length })
      }
      const calls = steps.filter(({ sent }) => sent.length > 0)
      const actual = Math.max(...calls.map(({ sent }) => new Set(sent.map(({ to }) => to)).size))
      const last = calls.at(-1)
      if (last && actual < expected)
        throw new TestFailure(scenario, {
          code: 'fanout',
          tick: last.tick,
          node: last.node,
          expected,
          actual,
        })
    }
  }
}

const variesPeers: Test = (play) => {
  const { scenario, steps } = play(CALM)
  const expected = CALM.nodes - 1
  for (let node = 0; node < CALM.nodes; node++) {
    const own = steps.filter((step) => step.node === node)
    const actual = new Set(own.flatMap(({ sent }) => sent.map(({ to }) => to))).size
    const tick = own.findLast(({ sent }) => sent.length > 0)?.tick ?? 0
    if (actual < expected)
      throw new TestFailure(scenario, { code: 'few-peers', tick, node, expected, actual })
  }
  followsFanout(1)(play)
}

const cleansUp: Test = (play) => {
  const run = play(KILLED)
  // A fix may clean up once a round.
  const limitMs = T_CLEANUP_MS + run.scenario.params.roundMs
  forbid(
    run,
    'kept',
    run.entries((entry) => hasStamp(entry) && entry.ageMs > limitMs),
  )
  const lists = new Map<number, readonly number[]>()
  for (const step of run.steps) {
    const before = entriesOf({ ...step, stamps: lists.get(step.node) ?? [] }, step.tick)
    const deleted = before.filter(({ member }) => step.stamps[member] === ABSENT)
    forbid(
      run,
      'dropped',
      deleted.filter(({ ageMs }) => ageMs < T_CLEANUP_MS),
    )
    lists.set(step.node, step.stamps)
  }
}

const sendsNoStale: Test = (play) => {
  for (const exchange of ['push', 'push-pull']) {
    const run = play({ ...KILLED, params: { ...KILLED.params, exchange } })
    const sent = run.steps.flatMap((step) =>
      step.sent.flatMap(({ stamps }) => entriesOf({ ...step, stamps }, step.tick)),
    )
    forbid(
      run,
      'gossiped',
      sent.filter((entry) => hasStamp(entry) && entry.belief !== LIVE),
    )
  }
}

/** The entry is stale by the end of the first pause, and removed by the end of the second. */
const ignoresStale = allOf(ignoresQueuedList(3), ignoresQueuedList(6))

function ignoresQueuedList(pauseSeconds: number): Test {
  return (play) => {
    // The killed node's last list waits in the queue of the paused one.
    const pause = { at: KILL.at, kind: 'freeze', node: 1, forTicks: pauseSeconds * TICKS_PER_SECOND }
    const seconds = SETTLED_TICK / TICKS_PER_SECOND + pauseSeconds + 4
    const run = play({ ...KILLED, seconds, params: { ...KILLED.params, fanout: 2 }, actions: [KILL, pause] })
    const limitMs = T_FAIL_MS + run.scenario.params.roundMs
    const entries = run.steps.flatMap((step) => entriesOf(step, step.tick))
    const revived = entries.filter(({ belief, ageMs }) => belief === LIVE && ageMs > limitMs)
    forbid(
      run,
      'misjudged',
      revived.filter(({ member }) => member === KILL.node),
    )
    const lastTick = seconds * TICKS_PER_SECOND - 1
    forbid(
      run,
      'accused',
      run.entries(({ member, belief }) => member !== KILL.node && belief !== LIVE, lastTick),
    )
  }
}

/** Ages cannot show this, because a timestamp in the future makes its entry look young. */
const detectsInTime: Test = (play) => {
  const run = play(KILLED)
  const deadline = KILL.at + (T_FAIL_MS / 1000) * TICKS_PER_SECOND + run.scenario.params.ticksPerRound
  forbid(
    run,
    'undetected',
    run.entries(({ member, belief }) => member === KILL.node && belief === LIVE, deadline),
  )
}

const TIMEOUT_CASES: readonly (Params & { readonly tFailMs: number })[] = [
  // At the start of a round, a timestamp is exactly as old as T_fail, or one millisecond older.
  { tFailMs: 2000 },
  { tFailMs: 1999 },
  // A timestamp arrives late, and expires before the next round.
  { tFailMs: 1100, latencyMinTicks: 42, latencyMaxTicks: 42 },
]

const expiresOnTime: Test = (play) => {
  for (const params of TIMEOUT_CASES) {
    const run = play({ ...KILLED, params })
    const stamps = new Map<string, number>()
    for (const entry of run.entries(() => true)) {
      // Deleting a timestamp must not hide a wrong belief, so the last one counts.
      const pair = `${entry.node}/${entry.member}`
      const nowMs = clockAt(entry.tick, run.scenario.params)
      if (hasStamp(entry)) stamps.set(pair, nowMs - entry.ageMs)
      const stamp = stamps.get(pair)
      if (stamp === undefined) continue
      const ageMs = nowMs - stamp
      const isFresh = ageMs <= params.tFailMs
      if (isFresh !== (entry.belief === LIVE)) forbid(run, 'misjudged', [{ ...entry, ageMs }])
    }
  }
}

function hasStamp({ ageMs }: Entry): boolean {
  return Number.isFinite(ageMs)
}

function allOf(...tests: readonly Test[]): Test {
  return (play) => {
    for (const test of new Set(tests)) test(play)
  }
}

const OWN_TESTS: Readonly<Record<string, Test>> = {
  mute: join,
  unstamped: allOf(accuracy, detectsInTime),
  backward: keepsNewest,
  thrifty: followsFanout(3, 2, 1),
  loyal: variesPeers,
  hoarder: cleansUp,
  undead: sendsNoStale,
  credulous: ignoresStale,
  oversleeper: expiresOnTime,
  punctual: expiresOnTime,
}

/** These bugs ignore the fanout too, so a fix that calls one random peer breaks nothing that worked. */
const MAY_IGNORE_FANOUT = ['mute', 'loyal']

function testsOfOthers(task: string): Test[] {
  return Object.entries(OWN_TESTS)
    .filter(([other]) => other !== 'thrifty' || !MAY_IGNORE_FANOUT.includes(task))
    .map(([, test]) => test)
}

/** By task: its own test, and then the other tasks', since a fix must not break what worked. */
export const SYMPTOM_TESTS: Readonly<Record<string, Test>> = Object.fromEntries(
  Object.entries(OWN_TESTS).map(([task, own]) => [task, allOf(own, ...testsOfOthers(task))]),
)
