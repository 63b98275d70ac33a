/** Challenges about how information spreads: in which order, and at what cost. */

import { clockAt } from '../../sim/core/clock.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import { roundStatsBefore } from '../../sim/trace/queries/round-stats.ts'
import { falsePositivesAt } from '../../sim/trace/queries/verdicts.ts'
import { type Challenge, countFigure, failed, goalReachedAt, nodeFigure, unmet } from '../challenge.ts'
import type { ScenarioTrace } from '../lesson.ts'
import { countFalsePositivesBetween, tickAfterDetection } from '../trace-queries.ts'

const LAST = 7
const RUMOUR = { member: 0, stamp: 1 }

/** Make n7 the last node to receive the rumour. */
export const last: Challenge = {
  name: 'last',
  scenario: { protocol: 'rumour', nodes: 12, seed: 4, params: { feedback: false, k: 100 } },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
  par: 1,
  goal({ trace }) {
    const infections = infectionIntervalsOf(
      trace,
      RUMOUR.member,
      RUMOUR.stamp,
      trace.rounds * trace.ticksPerRound,
    )
    const heard = infections.find(({ infection }) => infection.node === LAST)?.infection.tick
    const others = infections
      .filter(({ infection }) => infection.node !== LAST)
      .map(({ infection }) => infection.tick)
    const notBefore = trace.nodes - 1 - others.filter((tick) => heard === undefined || tick < heard).length
    if (heard === undefined) return notBefore > 0 ? null : unmet('unheard', Math.max(...others) + 1)
    return notBefore > 0
      ? failed('early', heard + 1, { count: countFigure(notBefore) })
      : goalReachedAt(heard + 1)
  },
}

const NODES = 64
const DEAD = 5
const KILLED_ROUND = 40
const MAX_DETECTION_MS = 10_000
const OBSERVE_MS = 60_000
/** Per node and second. */
const MAX_BYTES = 1500

const LOST_PERCENT = 10

/** Returns whether the scenario still has the challenge's actions, and no others. */
const hasRequiredActions = ({ actions, params, nodes }: Scenario): boolean => {
  const killedTick = KILLED_ROUND * params.ticksPerRound
  const isLost = actions.some(
    ({ at, kind, percent, forTicks }) =>
      at === 0 && kind === 'loss' && Number(percent) >= LOST_PERCENT && !forTicks,
  )
  const isKilled = actions.some(({ at, kind, node }) => at === killedTick && kind === 'kill' && node === DEAD)
  return isLost && isKilled && actions.length === 2 && nodes >= NODES
}

/** Returns the mean number of bytes sent per node and second. */
const bytesPerNodeSecond = ({ trace, scenario }: ScenarioTrace): number => {
  const rounds = roundStatsBefore(trace, trace.rounds)
  const seconds = (rounds.length * scenario.params.roundMs) / 1000
  return Math.round(rounds.reduce((sum, { bytes }) => sum + bytes, 0) / trace.nodes / Math.max(1, seconds))
}

const totalFalsePositives = (played: ScenarioTrace): number =>
  countFalsePositivesBetween(played, 0, Number.POSITIVE_INFINITY)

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
  viewState: { view: 'graph' },
  roundsPerSecond: 16,
  par: 0,
  goal(played) {
    const { scenario, trace } = played
    const { params } = scenario
    if (!hasRequiredActions(scenario)) return failed('setup')
    const killedTick = KILLED_ROUND * params.ticksPerRound
    const tickAfter = (ms: number): number =>
      killedTick + Math.ceil((ms * params.ticksPerRound) / params.roundMs)
    const [deadline, tick] = [tickAfter(MAX_DETECTION_MS), tickAfter(OBSERVE_MS)]
    const now = trace.rounds * trace.ticksPerRound
    const detected = tickAfterDetection(played, DEAD)
    const isLate =
      detected === null
        ? now > deadline
        : clockAt(detected, params) > clockAt(killedTick, params) + MAX_DETECTION_MS
    const alarm = falsePositivesAt(trace, now)?.first
    // Of two failed conditions, the earlier is reported.
    if (alarm && alarm.tick < tick && !(isLate && deadline < alarm.tick))
      return failed('alarm', alarm.tick + 1, {
        observer: nodeFigure(alarm.observer),
        node: nodeFigure(alarm.member),
      })
    if (isLate) return failed('slow', deadline)
    if (detected === null) return null
    const bytes = bytesPerNodeSecond(played)
    if (bytes > MAX_BYTES) return unmet('bytes', null, { bytes: { value: bytes, unit: 'bytes' } })
    return { tick, isReached: now >= tick }
  },
  figures: (played) => ({
    bytes: { value: bytesPerNodeSecond(played), unit: 'bytes' },
    alarms: { value: totalFalsePositives(played), unit: 'alarms' },
  }),
}
