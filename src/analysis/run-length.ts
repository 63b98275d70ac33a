/** How long a scenario must run to show what its actions cause, and what a shorter run leaves out. */

import { scheduleOf } from '../sim/core/actions/schedule.ts'
import { isSteady } from '../sim/core/actions/steady-loss.ts'
import { safeTimeoutRounds } from '../sim/core/parameters/timeouts.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { NEVER, roundOf } from '../sim/core/time/clock.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'

/** The shortest run, unless the user sets its length. */
export const DEFAULT_ROUNDS = 200
export const MAX_ROUNDS = 1_000_000

/** Time for a failure to be noticed and for the verdict to spread, on top of the timeouts. */
const SPREAD_ROUNDS = 40
/** A longer timeout or fault is a way to write "for ever", so no run waits for its end. */
const MAX_WAIT_ROUNDS = 10_000

/** Returns the length of a run that shows the result of the last action, and of the end of the last timed fault. */
export function defaultRounds(scenario: Scenario, registry: Registry): number {
  const last = lastEventRound(scenario, registry)
  const needed = last === null ? 0 : last + reactionRounds(scenario, registry)
  return Math.min(MAX_ROUNDS, Math.max(DEFAULT_ROUNDS, needed))
}

/** Returns the last round in which an action happens or a timed fault ends, of those that a run can reach. */
export function lastEventRound(scenario: Scenario, registry: Registry): number | null {
  const rounds = eventsOf(scenario, registry).map(({ round }) => round)
  return rounds.findLast((round) => round < MAX_ROUNDS) ?? null
}

/** Returns how many rounds the whole cluster may need to detect a failure and remove the member. */
export function reactionRounds(scenario: Scenario, registry: Registry): number {
  const timeouts = timeoutsMsOf(scenario, registry)
    .map((ms) => Math.ceil(ms / scenario.params.roundMs))
    .filter((rounds) => rounds <= MAX_WAIT_ROUNDS)
  return Math.max(0, ...timeouts) + Math.max(SPREAD_ROUNDS, safeTimeoutRounds(scenario))
}

/** Returns a generous estimate of each wait between a member's last message and a verdict on it. */
function timeoutsMsOf(scenario: Scenario, registry: Registry): number[] {
  const { params, nodes } = scenario
  const { mainParameter, parameters } = scenarioDeclaration(scenario, registry)
  const value = (name: string): number => Number(params[name] ?? 0)
  // Nothing says which durations of a user's own protocol are timeouts.
  if (!mainParameter)
    return parameters
      .filter((one) => one.kind === 'number' && (one.unit === 'ms' || one.name.endsWith('Ms')))
      .map(({ name }) => value(name))
  const intervalMs = Math.max(params.roundMs, value('estimateMs'), value('minSdMs'))
  return [
    value('tFailMs'),
    value('tCleanupMs'),
    mainParameter(params, nodes).suspicionMs?.[1] ?? 0,
    // Redis may wait half a timeout before its ping, and another half for the others' reports.
    2 * value('nodeTimeoutMs'),
    // At its slowest, φ grows by 1 in ln 10 mean intervals.
    value('pauseMs') + Math.LN10 * value('threshold') * intervalMs,
  ]
}

const MAX_NAMED = 5

/** Returns a warning that names the events which a run of this length does not reach, or null if there are none. */
export function describeLeftOut(scenario: Scenario, rounds: number, registry: Registry): string | null {
  const missed = eventsOf(scenario, registry).filter(({ round }) => round >= rounds)
  if (missed.length === 0) return null
  const named = missed.slice(0, MAX_NAMED).map(({ name, round }) => `${name} in round ${round}`)
  const more = missed.length > MAX_NAMED ? `, and ${missed.length - MAX_NAMED} more` : ''
  return `A ${rounds}-round run leaves out: ${named.join(', ')}${more}.`
}

/** Returns the actions and the ends of timed faults, in order. Steady loss is a setting, not an event. */
function eventsOf(scenario: Scenario, { faults }: Registry): { name: string; round: number }[] {
  const starts = scenario.actions
    .filter((action) => !isSteady(action))
    .map((action) => ({ name: nameOf(action), tick: action.at }))
  // A fault that a later action ends has no end of its own.
  const ends = scheduleOf(scenario, faults)
    .activeFaults.filter(
      ({ action, from, until }) => until > from && until < NEVER && until === from + Number(action.forTicks),
    )
    .filter(({ from, until }) => until - from <= MAX_WAIT_ROUNDS * scenario.params.ticksPerRound)
    .map(({ action, until }) => ({ name: `end of ${nameOf(action)}`, tick: until }))
  return [...starts, ...ends]
    .sort((a, b) => a.tick - b.tick)
    .map(({ name, tick }) => ({ name, round: roundOf(tick, scenario.params) }))
}

function nameOf({ kind, node }: Scenario['actions'][number]): string {
  return node === undefined ? kind : `${kind} n${node}`
}
