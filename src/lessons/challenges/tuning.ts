/** Challenges in which the student finds settings that avoid false positives. */
import { isFailed, LIVE, UNKNOWN } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { falsePositivesAt } from '../../sim/trace/queries/verdicts.ts'
import { type Challenge, failed, goalReachedAt, someNode, unmet } from '../challenge.ts'
import type { Figure, ScenarioTrace } from '../lesson.ts'
import { countFalsePositivesBetween, tickAfterDetection } from '../trace-queries.ts'
import { changesBetween, entriesAt, pairFigures, rangeAround, ticksIn } from './queries.ts'

const JOIN_MS = 10_000
/** A hundred rounds of the default length. It is not counted in rounds, which could be made to end before any timeout. */
const LOSSY_MS = 25_000
const MIN_LOSS_PERCENT = 20
const MAX_TIMEOUT_MS = 5000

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

/** Lose at least a fifth of all messages, with no false positive. */
export const lossy: Challenge = {
  name: 'lossy',
  scenario: { nodes: 12, seed: 7, params: { tFailMs: 2500 } },
  viewState: { view: 'graph' },
  startTick: 200,
  roundsPerSecond: 8,
  isTunable: true,
  allows: ({ kind }) => kind === 'loss',
  goal(attempt) {
    const { scenario, faults, now } = attempt
    // An unlimited timeout would avoid false positives trivially.
    if (Number(scenario.params.tFailMs) > MAX_TIMEOUT_MS) return failed('timeout')
    const duration = ticksIn(attempt, LOSSY_MS)
    const loss = faults.find(
      ({ action, from, until }) =>
        losesEverywhere(action, MIN_LOSS_PERCENT, scenario.nodes) && until - from >= duration,
    )
    if (!loss) return unmet('loss')
    const endTick = loss.from + duration
    // New settings start the run again. Nodes that never meet would have no false positives either.
    const joinedTick = Math.max(loss.from, ticksIn(attempt, JOIN_MS))
    for (const change of changesBetween(attempt, loss.from, Math.min(now, endTick)))
      if (change.from === LIVE && isFailed(change.belief))
        return failed('alarm', change.tick + 1, pairFigures(change))
    const unknown =
      now >= joinedTick && entriesAt(attempt, joinedTick).find(({ belief }) => belief === UNKNOWN)
    if (unknown) return failed('unlisted', joinedTick, pairFigures(unknown))
    if (now < endTick) return { ...unmet('waiting'), tick: endTick }
    const missing = entriesAt(attempt, endTick).find(({ belief }) => belief !== LIVE)
    if (missing) return failed('unlisted', endTick, pairFigures(missing))
    return goalReachedAt(endTick, { view: 'spread', chart: 'timestamps' })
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

/** Returns the mean number of bytes sent per node and second, up to a tick. */
function bytesPerNodeSecond({ trace, scenario }: ScenarioTrace, tick: number): Figure {
  const rounds = roundStatsBefore(trace, Math.floor(tick / trace.ticksPerRound))
  const seconds = (rounds.length * scenario.params.roundMs) / 1000
  const total = rounds.reduce((sum, { bytes }) => sum + bytes, 0)
  return { value: Math.round(total / trace.nodes / Math.max(1, seconds)), unit: 'bytes' }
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
    actions: [
      { at: 0, kind: 'loss', percent: LOST_PERCENT },
      { at: KILLED_ROUND * 10, kind: 'kill', node: DEAD },
    ],
  },
  viewState: { view: 'graph', focus: DEAD },
  roundsPerSecond: 16,
  isTunable: true,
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
      if (bytes.value > MAX_BYTES) return failed('bytes', tick, { bytes })
    }
    const rangeMs = rangeAround(attempt, killedTick / 2, deadline)
    return goalReachedAt(endTick, { view: 'space-time', focus: DEAD, story: { observer: 0, rangeMs } })
  },
  figures: (attempt) => ({
    bytes: bytesPerNodeSecond(attempt, attempt.now),
    alarms: { value: countFalsePositivesBetween(attempt, 0, attempt.now), unit: 'alarms' },
  }),
}
