/** Judges an attempt by the rules that all challenges share, and then by the challenge's own goal. */
import { activeFaultsOf } from '../../../sim/core/actions/active-fault.ts'
import type { Fault } from '../../../sim/core/actions/fault.ts'
import { UNKNOWN } from '../../../sim/core/members/belief.ts'
import { recordKey } from '../../../sim/core/same-scenario.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { frameAt } from '../../../sim/trace/derived.ts'
import {
  type Attempt,
  type Challenge,
  type Control,
  countFigure,
  failed,
  type Goal,
  type Miss,
  unmet,
} from '../challenge.ts'
import type { ScenarioTrace } from '../lesson.ts'
import { entriesAt, pairFigures } from './queries.ts'

/** Returns the attempt up to a tick, by default as far as it has been computed. */
export function attemptOf(
  { scenario, trace }: ScenarioTrace,
  registered: readonly Fault[],
  tick = Number.POSITIVE_INFINITY,
): Attempt {
  const faults = activeFaultsOf(scenario.actions, registered).filter(
    ({ fault }) => fault.category !== 'recovery',
  )
  return { scenario, trace, faults, now: Math.min(tick, trace.rounds * trace.ticksPerRound) }
}

/** `start` is the challenge's own scenario. */
export function judge(challenge: Challenge, start: Scenario, attempt: Attempt): Goal | null {
  const changed = changedSetup(challenge, start, attempt.scenario)
  if (changed) return changed
  const goal = judgeActions(challenge, attempt)
  // A miss without a moment of its own would describe an action that is still to come.
  return goal?.miss?.tick === null && isBeforeActions(start, attempt) ? null : goal
}

function judgeActions(challenge: Challenge, attempt: Attempt): Goal | null {
  const goal = challenge.goal(attempt)
  // What the student tries after reaching the goal does not undo it.
  const faults = attempt.faults.filter(({ from }) => !goal?.isReached || from < Number(goal.tick))
  if (faults.some(({ fault }) => challenge.allows?.(fault) === false)) return failed('forbidden')
  if (challenge.takesOneFault && faults.length > 1) return failed('actions')
  if (!goal?.miss || !isPremature(challenge, attempt)) return goal
  return missOfStrangers(attempt, goal.miss) ?? goal
}

/** Whether the student has acted, and then gone back to before the first of those actions. */
function isBeforeActions(start: Scenario, { scenario, now }: Attempt): boolean {
  const given = new Set(start.actions.map(recordKey))
  const first = scenario.actions.find((action) => !given.has(recordKey(action)))
  return first !== undefined && now <= first.at
}

/** The goals' reasons assume that all nodes know each other. If two still do not, that is the reason instead. */
function missOfStrangers(attempt: Attempt, { tick, isFinal, figures }: Miss): Goal | null {
  // The action itself is wrong, whenever it is applied.
  if (isFinal && tick === null) return null
  const unknown = entriesAt(attempt, tick ?? attempt.now).filter(({ belief }) => belief === UNKNOWN)
  const entry = unknown.find(({ member }) => member === figures.node?.value) ?? unknown[0]
  if (!entry) return null
  return isFinal ? failed('premature', tick, pairFigures(entry)) : unmet('premature', pairFigures(entry))
}

function changedSetup({ sliders }: Challenge, start: Scenario, scenario: Scenario): Goal | null {
  if (scenario.protocol !== start.protocol || scenario.code) return failed('protocol')
  if (scenario.nodes !== start.nodes) return failed('nodes', null, { count: countFigure(start.nodes) })
  // Another seed can reach a goal by luck.
  if (scenario.seed !== start.seed) return failed('seed')
  const isTuned = Object.entries(start.params).some(([name, value]) => scenario.params[name] !== value)
  return isTuned && !sliders ? failed('settings') : null
}

/** Whether the student went back, and acted before the nodes knew each other. */
function isPremature(
  { startTick = 0, sliders }: Challenge,
  { trace, faults: [first], now }: Attempt,
): boolean {
  // New settings start the run again, so a tunable challenge has to allow for that itself.
  if (sliders || !first || first.from >= startTick || first.from >= now) return false
  return frameAt(trace, first.from + 1).beliefs.includes(UNKNOWN)
}

/** Returns the control run for a scenario that has reached its goal at `tick`. Later actions play no part. */
export function controlRunOf(
  { params, furtherRounds }: Control,
  scenario: Scenario,
  tick: number,
): { readonly scenario: Scenario; readonly rounds: number } {
  const actions = scenario.actions.filter(({ at }) => at < tick)
  return {
    scenario: { ...scenario, actions, params: { ...scenario.params, ...params } },
    rounds: Math.ceil(tick / scenario.params.ticksPerRound) + furtherRounds,
  }
}
