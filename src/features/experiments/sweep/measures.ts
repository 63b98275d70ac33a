/** The measures that a sweep plan can name: their outcomes, and how each sets up a trial. */

import type { Action } from '../../../sim/core/actions/fault.ts'
import type { Rng } from '../../../sim/core/math/rng.ts'
import { hasStamps } from '../../../sim/core/members/holding.ts'
import { type Declaration, detectsFailures } from '../../../sim/core/protocol.ts'
import { type Scenario, withAction } from '../../../sim/core/scenario.ts'
import { HEALTHY_ROUNDS, MAX_TRIAL_ROUNDS, type Measure, SETTLED_ROUNDS } from './measure.ts'
import { overlay } from './overlay.ts'

/** The round in which the scenario's pause, if any, begins. */
export const PAUSE_ROUND = HEALTHY_ROUNDS
/** This many rounds after a pause the cluster has recovered, if it ever will. */
const RECOVERY_ROUNDS = 30

function detectsCrashes(protocol: Declaration): boolean {
  return hasStamps(protocol) && detectsFailures(protocol)
}

/** Whether a node makes a new stamp every round without any event, and that stamp travels to all the others. */
function spreadsStamps(protocol: Declaration): boolean {
  const isRoutine = ['timestamp', 'heartbeat', 'number'].includes(protocol.stamp)
  return hasStamps(protocol) && isRoutine && !protocol.monitorsSubset
}

/**
 * The trade-off of a timeout, in one run: false positives while healthy, the flaps that follow a
 * pause, and the time until all detect a real failure.
 */
const weighing: Measure = {
  name: 'weighing',
  outcomes: {
    noticed: 'ticks',
    falseDeaths: 'alarms',
    pausedDeaths: 'pauses',
    bytes: 'bytes',
    allDetected: 'ticks',
    falsePositives: 'verdicts',
    pausedFlaps: 'pauses',
    messageRate: 'messageRate',
  },
  ranges: { pausedDeaths: [0, 1] },
  appliesTo: detectsCrashes,
  accepts: hasStamps,
  // Timeouts are compared for whole systems, which have their own form.
  isUnlisted: true,
  prepare(scenario, rng) {
    const { nodes, actions, params } = scenario
    const paused = { ...scenario, actions: actions.map((action) => randomizePause(action, scenario, rng)) }
    const pauseTicks = Math.max(0, ...actions.filter(isPause).map(({ forTicks }) => Number(forTicks)))
    const calmTick = PAUSE_ROUND * params.ticksPerRound + pauseTicks
    const tick = calmTick + RECOVERY_ROUNDS * params.ticksPerRound + rng.below(params.ticksPerRound)
    const node = rng.below(nodes)
    return { scenario: withAction(paused, { at: tick, kind: 'kill', node }), tick, node }
  },
}

function isPause({ kind }: Action): boolean {
  return kind === 'freeze'
}

/** Moves a pause to a random node and a random tick of its round. */
function randomizePause(action: Action, { nodes, params }: Scenario, rng: Rng): Action {
  return isPause(action)
    ? { ...action, at: action.at + rng.below(params.ticksPerRound), node: rng.below(nodes) }
    : action
}

/** The residue, traffic and delay (in rounds) of a rumour that spreads until it dies out. */
const telling: Measure = {
  name: 'telling',
  outcomes: { residue: 'missed', traffic: 'told', lastHeard: 'rounds' },
  appliesTo: (protocol) => hasStamps(protocol) && protocol.stamp === 'rumour',
  accepts: hasStamps,
  prepare: (scenario) => ({ scenario, tick: 0, node: null }),
}

/** The round in which half and all of the nodes have a random member's update, if it is issued in round 1, and the traffic before. */
const spreading: Measure = {
  name: 'spreading',
  outcomes: { allKnow: 'rounds', halfKnow: 'rounds', messageRate: 'messageRate', byteRate: 'byteRate' },
  ranges: { allKnow: [1, MAX_TRIAL_ROUNDS], halfKnow: [1, MAX_TRIAL_ROUNDS] },
  appliesTo: spreadsStamps,
  accepts: hasStamps,
  prepare: (scenario, rng) => ({
    scenario,
    tick: SETTLED_ROUNDS * scenario.params.ticksPerRound,
    node: rng.below(scenario.nodes),
  }),
}

/** Detection time in ticks, after a random member is killed at a random moment. */
const detection: Measure = {
  name: 'noticing',
  outcomes: {
    firstSuspicion: 'ticks',
    allSuspicion: 'ticks',
    firstDead: 'ticks',
    allDead: 'ticks',
    allDetected: 'ticks',
    firstDetected: 'ticks',
  },
  appliesTo: detectsCrashes,
  accepts: hasStamps,
  prepare(scenario, rng) {
    const { ticksPerRound } = scenario.params
    const node = rng.below(scenario.nodes)
    const tick = SETTLED_ROUNDS * ticksPerRound + rng.below(ticksPerRound)
    return { scenario: withAction(scenario, { at: tick, kind: 'kill', node }), tick, node }
  },
}

/** The rounds, messages and bytes until every node has one new stamp. Works for thousands of nodes. */
const growing: Measure = {
  name: 'growing',
  outcomes: { allKnow: 'rounds', messages: 'told', bytes: 'weight' },
  ranges: { allKnow: [1, MAX_TRIAL_ROUNDS] },
  appliesTo: spreadsStamps,
  accepts: hasStamps,
  isUnlisted: true,
  prepare: (scenario, rng) => ({
    scenario,
    tick: SETTLED_ROUNDS * scenario.params.ticksPerRound,
    node: rng.below(scenario.nodes),
  }),
}

/** False positives and traffic, summed over all nodes, in a cluster without failures. */
const calm: Measure = {
  name: 'calm',
  outcomes: {
    falseAlarms: 'alarms',
    falseDeaths: 'alarms',
    falsePairs: 'pairs',
    messages: 'messages',
    bytes: 'bytes',
    falsePositives: 'verdicts',
  },
  // A rumour has died out before the counting begins.
  appliesTo: ({ holds, stamp }) => holds.kind !== 'partial-view' && stamp !== 'rumour',
  // It would count every member outside a partial view as a false positive.
  accepts: ({ holds }) => holds.kind !== 'partial-view',
  prepare: (scenario) => ({ scenario, tick: HEALTHY_ROUNDS * scenario.params.ticksPerRound, node: null }),
}

/** All measures. `run-trial.ts` has their implementations. */
export const MEASURES: readonly Measure[] = [detection, spreading, telling, calm, weighing, growing, overlay]

/** Returns the measures to offer for a protocol. */
export function measuresFor(protocol: Declaration): readonly Measure[] {
  return MEASURES.filter((measure) => measure.appliesTo(protocol) && !measure.isUnlisted)
}
