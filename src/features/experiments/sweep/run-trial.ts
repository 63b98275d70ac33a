/** Runs one trial of each measure that `measures.ts` declares. */

import { countNonLivePairs, createUntracedEngine } from '../../../analysis/cluster.ts'
import { createCounter } from '../../../analysis/counters.ts'
import { declaresDead, runUntilDetected } from '../../../analysis/detection-trial.ts'
import { watchRumour } from '../../../analysis/rumour.ts'
import { watchCluster } from '../../../analysis/watched-cluster.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import type { FastEngine } from '../../../sim/engine/fast/fast-engine.ts'
import { createLargeClusterEngine } from '../../../sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import {
  HEALTHY_ROUNDS,
  MAX_TRIAL_ROUNDS,
  SETTLED_ROUNDS,
  STEADY_ROUNDS,
  type TrialRunner,
  toMillionths,
} from './measure.ts'
import { runOverlayTrial } from './overlay.ts'

const weighing: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const { ticksPerRound } = scenario.params
  const cluster = watchCluster(scenario)
  cluster.run(SETTLED_ROUNDS * ticksPerRound)
  cluster.take()
  cluster.run(HEALTHY_ROUNDS * ticksPerRound)
  const steady = cluster.take()
  const falsePositives = cluster.falsePositives()
  cluster.run(tick)
  const paused = cluster.take()
  const isFinal = declaresDead(scenario)
  const { allDead, allDoubt, allDetected } = runUntilDetected(cluster, scenario, tick, node, MAX_TRIAL_ROUNDS)
  const end = isFinal ? allDead : allDoubt
  // A node that resumes may also give up all the others, so one pause can cause many flaps.
  const pausedFlaps = isFinal ? paused.declaredDead : paused.suspected
  return {
    allDetected: allDetected === null ? null : allDetected - tick,
    falsePositives,
    noticed: end === null ? null : end - tick,
    // If the protocol never declares members dead, the others act on suspicion, so count that.
    falseDeaths: isFinal ? steady.declaredDead : steady.suspected,
    pausedDeaths: Math.min(1, pausedFlaps),
    pausedFlaps,
    bytes: steady.sentBytes,
    messageRate: rateOf(steady.sent, STEADY_ROUNDS, scenario),
  }
}

/** Converts a count of all nodes to one per node and second. */
function rateOf(count: number, rounds: number, { nodes, params }: Scenario): number | null {
  return toMillionths((1000 * count) / (nodes * rounds * params.roundMs))
}

const telling: TrialRunner = ({ scenario }) => {
  const end = watchRumour(scenario, MAX_TRIAL_ROUNDS)
  return { residue: end?.missed ?? null, traffic: end?.told ?? null, lastHeard: end?.lastRound ?? null }
}

export const spreading: TrialRunner = ({ scenario, tick: settled, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  const ignore = (): void => undefined
  const { recordOf, take } = createCounter(scenario.nodes, {
    since: 0,
    member: node,
    onStart: ignore,
    onChange: ignore,
  })
  const engine = createUntracedEngine({ scenario, recordOf })
  const last = settled + MAX_TRIAL_ROUNDS * scenario.params.ticksPerRound
  // The first half of the warm-up has the joins.
  engine.run(settled / 2)
  take()
  engine.run(settled)
  const { sent, sentBytes } = take()
  const traffic = {
    messageRate: rateOf(sent, SETTLED_ROUNDS / 2, scenario),
    byteRate: rateOf(sentBytes, SETTLED_ROUNDS / 2, scenario),
  }
  const old = stampOf(engine, node, node)
  let tick = settled
  while (tick < last && stampOf(engine, node, node) <= old) engine.run(++tick)
  const newStamp = stampOf(engine, node, node)
  const issuedTick = tick
  const rounds = (now: number): number => 1 + Math.floor((now - issuedTick) / scenario.params.ticksPerRound)
  let halfKnow: number | null = null
  for (; tick < last && newStamp > old; tick++) {
    const half = Math.floor(scenario.nodes / 2)
    const missed = countMissed(engine, node, newStamp, halfKnow === null ? half : 0)
    if (missed <= half) halfKnow ??= rounds(tick)
    if (missed === 0) return { halfKnow, allKnow: rounds(tick), ...traffic }
    engine.run(tick + 1)
  }
  return { halfKnow, allKnow: null, ...traffic }
}

/** Counts the nodes that lack a member's stamp. Stops counting once the limit is exceeded. */
function countMissed(engine: FastEngine, member: number, newStamp: number, limit: number): number {
  let missed = 0
  for (let node = 0; node < engine.hosts.length && missed <= limit; node++)
    if (!(stampOf(engine, node, member) >= newStamp)) missed++
  return missed
}

/** Returns the observer's stamp for a member. No node stops during this measurement. */
function stampOf({ hosts }: FastEngine, observer: number, subject: number): number {
  return hosts[observer]?.members().stamps[subject] ?? Number.NEGATIVE_INFINITY
}

const detection: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no victim')
  const cluster = watchCluster(scenario, { member: node })
  const found = runUntilDetected(cluster, scenario, tick, node, MAX_TRIAL_ROUNDS)
  const since = (then: number | null): number | null => (then === null ? null : then - tick)
  return {
    allDetected: since(found.allDetected),
    firstDetected: since(found.firstDetected),
    firstSuspicion: since(found.firstDoubt),
    allSuspicion: since(found.allDoubt),
    firstDead: since(found.firstDead),
    allDead: since(found.allDead),
  }
}

/**
 * Uses the large-cluster engine, whose member lists fit in memory. It advances in whole, synchronous rounds.
 */
const growing: TrialRunner = ({ scenario, tick, node }) => {
  if (node === null) throw new Error('the trial has no source node')
  let [messages, bytes] = [0, 0]
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY, (message) => {
    messages++
    bytes += message.bytes
  })
  engine.run(tick)
  messages = 0
  bytes = 0
  const stampAt = (observer: number): number =>
    engine.hosts[observer]?.summarize(node).stamp ?? Number.NEGATIVE_INFINITY
  let newStamp = Number.POSITIVE_INFINITY
  for (let round = 1; round <= MAX_TRIAL_ROUNDS; round++) {
    engine.run(tick + round * scenario.params.ticksPerRound)
    if (round === 1) newStamp = stampAt(node)
    if (engine.hosts.every((_, observer) => stampAt(observer) >= newStamp))
      return { allKnow: round, messages, bytes }
  }
  return { allKnow: null, messages: null, bytes: null }
}

const calm: TrialRunner = ({ scenario }) => {
  const { ticksPerRound } = scenario.params
  const cluster = watchCluster(scenario)
  cluster.run(SETTLED_ROUNDS * ticksPerRound)
  cluster.take()
  let falsePairs = 0
  for (let round = SETTLED_ROUNDS; round < HEALTHY_ROUNDS; round++) {
    // Sample after the round's first tick, in which nodes check their timeouts before any message arrives.
    cluster.run(round * ticksPerRound + 1)
    falsePairs += countNonLivePairs(cluster)
  }
  cluster.run(HEALTHY_ROUNDS * ticksPerRound)
  const { suspected, declaredDead, sent, sentBytes } = cluster.take()
  return {
    falsePositives: cluster.falsePositives(),
    falseAlarms: suspected,
    falseDeaths: declaredDead,
    falsePairs,
    messages: sent,
    bytes: sentBytes,
  }
}

/** The function that runs a trial of each measure, by name. */
export const TRIAL_RUNNERS: Readonly<Record<string, TrialRunner>> = {
  noticing: detection,
  spreading,
  telling,
  calm,
  weighing,
  growing,
  overlay: (trial) => runOverlayTrial(trial, createUntracedEngine({ scenario: trial.scenario })),
}
