/** Challenges in which the student finds settings that avoid false positives. */
import { isFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { inMemberSet } from '../../../sim/core/members/member-set.ts'
import type { Action, Scenario } from '../../../sim/core/scenario.ts'
import { type RoundStats, roundStatsBefore } from '../../../sim/trace/queries/round-stats.ts'
import { falsePositivesAt } from '../../../sim/trace/queries/verdicts.ts'
import {
  bytesFigure,
  type Challenge,
  countFigure,
  type Explanation,
  failed,
  goalReachedAt,
  msFigure,
  someNode,
  unmet,
} from '../challenge.ts'
import type { ScenarioTrace } from '../lesson.ts'
import { durationBetween, tickAfterDetection } from '../trace-queries.ts'
import { oldestTimestamp } from './causes.ts'
import { changesBetween, entriesAt, pairFigures, rangeAround, ticksIn } from './queries.ts'

const JOIN_MS = 10_000
/** A hundred rounds of the default length. It is not counted in rounds, which could be made to end before any timeout. */
const LOSSY_MS = 25_000
const MIN_LOSS_PERCENT = 20
/** The nodes have joined by then. */
const LOSS_TICK = 200
const MAX_TIMEOUT_MS = 5000
const LOSSY_START = { tFailMs: 2500, messagesPerSecond: 4 }
const FANOUT = { name: 'fanout', minimum: 1, maximum: 6, step: 1 }

/** Returns how much a node sent per second on average, up to a tick. */
function perNodeSecond({ trace, scenario }: ScenarioTrace, amount: keyof RoundStats, tick: number): number {
  const rounds = roundStatsBefore(trace, Math.floor(tick / trace.ticksPerRound))
  const seconds = (rounds.length * scenario.params.roundMs) / 1000
  const total = rounds.reduce((sum, round) => sum + round[amount], 0)
  return total / trace.nodes / Math.max(1, seconds)
}

const bytesPerNodeSecond = (played: ScenarioTrace, tick: number): number =>
  Math.round(perNodeSecond(played, 'bytes', tick))

/** Whether an action loses at least a share of the gossip on every link. */
function losesEverywhere(
  { kind, percent, from, to, transport }: Action,
  minPercent: number,
  nodes: number,
): boolean {
  const isLeftOut = (node: number): boolean =>
    !inMemberSet(String(from), node) || !inMemberSet(String(to), node)
  return (
    kind === 'loss' &&
    Number(percent) >= minPercent &&
    transport !== 'streams' &&
    !someNode({ nodes }, isLeftOut)
  )
}

/** Says what the student has changed, and shows the pair that came nearest to a false positive. */
function explainLossy(played: ScenarioTrace, fromTick: number, endTick: number): Explanation {
  const timeoutMs = Number(played.scenario.params.tFailMs)
  const oldest = oldestTimestamp(played, fromTick, endTick)
  const messages = Math.round(perNodeSecond(played, 'messages', endTick))
  const raised = [
    ...(timeoutMs > LOSSY_START.tFailMs ? ['longer'] : []),
    ...(messages > LOSSY_START.messagesPerSecond ? ['more'] : []),
  ]
  return {
    reasons: [...raised, 'oldest'],
    prices: raised,
    figures: {
      ...pairFigures(oldest),
      age: msFigure(oldest.ageMs),
      timeout: msFigure(timeoutMs),
      messages: countFigure(messages),
    },
    evidence: {
      view: 'space-time',
      focus: oldest.member,
      story: { observer: oldest.observer, rangeMs: rangeAround(played, fromTick, endTick) },
    },
  }
}

/** A fifth of all messages is lost. Find settings with no false positive. */
export const lossy: Challenge = {
  name: 'lossy',
  scenario: {
    nodes: 12,
    seed: 7,
    params: { tFailMs: LOSSY_START.tFailMs },
    actions: [{ at: LOSS_TICK, kind: 'loss', percent: MIN_LOSS_PERCENT }],
  },
  viewState: { view: 'graph' },
  // A round later, so that the page lists the loss as in force.
  startTick: LOSS_TICK + 10,
  roundsPerSecond: 8,
  sliders: [{ name: 'tFailMs', minimum: 500, maximum: MAX_TIMEOUT_MS, step: 250 }, FANOUT],
  allows: ({ kind }) => kind === 'loss',
  goal(attempt) {
    const { scenario, faults, now } = attempt
    // An unlimited timeout would avoid false positives trivially.
    if (Number(scenario.params.tFailMs) > MAX_TIMEOUT_MS) return failed('timeout')
    const duration = ticksIn(attempt, LOSSY_MS)
    const fault = faults.find(
      ({ action, from, until }) =>
        losesEverywhere(action, MIN_LOSS_PERCENT, scenario.nodes) && until - from >= duration,
    )
    if (!fault) return unmet('loss')
    const endTick = fault.from + duration
    // New settings start the run again. Nodes that never meet would have no false positives either.
    const joinedTick = Math.max(fault.from, ticksIn(attempt, JOIN_MS))
    for (const change of changesBetween(attempt, fault.from, Math.min(now, endTick)))
      if (change.from === LIVE && isFailed(change.belief))
        return failed('alarm', change.tick + 1, pairFigures(change))
    const unknown =
      now >= joinedTick && entriesAt(attempt, joinedTick).find(({ belief }) => belief === UNKNOWN)
    if (unknown) return failed('unlisted', joinedTick, pairFigures(unknown))
    if (now < endTick) return { ...unmet('waiting'), tick: endTick }
    const missing = entriesAt(attempt, endTick).find(({ belief }) => belief !== LIVE)
    if (missing) return failed('unlisted', endTick, pairFigures(missing))
    return goalReachedAt(endTick, explainLossy(attempt, fault.from, endTick))
  },
}

const NODES = 64
const DEAD = 5
const KILLED_ROUND = 40
/** Within the budget, a timestamp can take 9 seconds to spread. This leaves a range of timeouts that work. */
const MAX_DETECTION_MS = 12_000
const OBSERVE_MS = 60_000
/** Per node and second. */
const MAX_BYTES = 1500

const LOST_PERCENT = 10

/** Returns whether the scenario still has the challenge's actions, and no others. */
const hasRequiredActions = ({ actions, params }: Scenario): boolean => {
  const killedTick = KILLED_ROUND * params.ticksPerRound
  const isLost = actions.some(
    (action) => losesEverywhere(action, LOST_PERCENT, NODES) && action.at === 0 && !action.forTicks,
  )
  const isKilled = actions.some(({ at, kind, node }) => at === killedTick && kind === 'kill' && node === DEAD)
  return isLost && isKilled && actions.length === 2
}

/** Space–time has room for only 64 rounds of this cluster, margins included. */
const SHOWN_ROUNDS = { before: 32, after: 12 }

/** Says how rarely the nodes sent, and shows the pair that came nearest to a false positive. */
function explainThrifty(
  played: ScenarioTrace,
  killedTick: number,
  detectedTick: number,
  endTick: number,
): Explanation {
  const oldest = oldestTimestamp(played, 0, endTick)
  const { ticksPerRound } = played.trace
  const rangeMs = rangeAround(
    played,
    Math.max(0, oldest.tick - SHOWN_ROUNDS.before * ticksPerRound),
    Math.min(endTick, oldest.tick + SHOWN_ROUNDS.after * ticksPerRound),
  )
  return {
    reasons: ['rarely', 'oldest'],
    prices: ['detection'],
    figures: {
      ...pairFigures(oldest),
      messages: countFigure(Math.round(10 * perNodeSecond(played, 'messages', endTick)) / 10),
      age: msFigure(oldest.ageMs),
      timeout: msFigure(Number(played.scenario.params.tFailMs)),
      detection: durationBetween(played, killedTick, detectedTick - 1),
    },
    evidence: { view: 'space-time', focus: oldest.member, story: { observer: oldest.observer, rangeMs } },
  }
}

/**
 * One of 64 nodes dies while a tenth of all messages is lost. Find settings with which all nodes detect the
 * failure in time, on a small byte budget, and with no false positive until a minute later.
 */
export const thrifty: Challenge = {
  name: 'thrifty',
  scenario: {
    nodes: NODES,
    seed: 7,
    params: { tFailMs: 5000 },
    actions: [
      { at: 0, kind: 'loss', percent: LOST_PERCENT },
      { at: KILLED_ROUND * 10, kind: 'kill', node: DEAD },
    ],
  },
  viewState: { view: 'graph', focus: DEAD },
  roundsPerSecond: 16,
  sliders: [
    { name: 'roundMs', minimum: 250, maximum: 2000, step: 50 },
    FANOUT,
    { name: 'tFailMs', minimum: 1000, maximum: 15_000, step: 500 },
  ],
  budget: { limit: MAX_BYTES, spent: (attempt) => bytesPerNodeSecond(attempt, attempt.now) },
  goal(attempt) {
    const { scenario, trace, now } = attempt
    if (!hasRequiredActions(scenario)) return failed('setup')
    const killedTick = KILLED_ROUND * trace.ticksPerRound
    const deadline = killedTick + ticksIn(attempt, MAX_DETECTION_MS)
    const endTick = killedTick + ticksIn(attempt, OBSERVE_MS)
    const detected = tickAfterDetection(attempt, DEAD) ?? Number.POSITIVE_INFINITY
    const alarm = falsePositivesAt(trace, now)?.first
    // Of several failed conditions, the earliest is reported.
    for (const tick of [killedTick, deadline, endTick]) {
      if (alarm && alarm.tick < tick) return failed('alarm', alarm.tick + 1, pairFigures(alarm))
      if (now < tick) return detected <= now ? { ...unmet('waiting'), tick: endTick } : null
      const unknown = entriesAt(attempt, tick).find(({ belief }) => belief === UNKNOWN)
      if (unknown) return failed('unlisted', tick, pairFigures(unknown))
      if (tick === deadline && detected > deadline) return failed('slow', deadline)
      const bytes = bytesPerNodeSecond(attempt, tick)
      if (bytes > MAX_BYTES) return failed('bytes', tick, { bytes: bytesFigure(bytes) })
    }
    return goalReachedAt(endTick, explainThrifty(attempt, killedTick, detected, endTick))
  },
}
