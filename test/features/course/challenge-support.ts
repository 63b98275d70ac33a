/** Plays a student's move in a challenge, and checks that any reason for a loss is true of the run. */
import { expect } from 'vitest'
import { attemptOf, controlRunOf, judge } from '../../../src/features/course/challenges/judge.ts'
import { CHALLENGES } from '../../../src/features/course/challenges/registry.ts'
import { fillFigures } from '../../../src/features/course/lesson-text.ts'
import { CHALLENGE_TEXTS } from '../../../src/features/course/messages/challenges.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { isFailed, LIVE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const MAX_ROUNDS = 240
export const range = (length) => Array.from({ length }, (_, i) => i)

/**
 * Plays a move until it is decided. An action's `at` counts from `delay` rounds after the challenge has opened. `given`
 * replaces the challenge's own actions.
 */
export function attempt(name, { actions = [], params = {}, given, ...rest }, delay = 0) {
  const challenge = CHALLENGES.find((one) => one.name === name)
  const start = scenarioOf(challenge.scenario)
  const { ticksPerRound } = start.params
  const tick = (challenge.startTick ?? 0) + Math.round(delay * ticksPerRound)
  const added = actions.map((action) => ({ ...action, at: tick + (action.at ?? 0) }))
  const scenario = scenarioOf({
    ...challenge.scenario,
    ...rest,
    params: rest.protocol ? {} : { ...challenge.scenario.params, ...params },
    actions: [...(given ?? start.actions), ...added].sort((a, b) => a.at - b.at),
  })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  const played = { scenario, trace: traceOf(scenario, []) }
  const goalAt = (now?: number) => judge(challenge, start, attemptOf(played, LOCAL_REGISTRY.faults, now))
  let goal = goalAt()
  for (let round = 20; round <= MAX_ROUNDS && !goal?.isReached && !goal?.miss?.isFinal; round += 20) {
    for (const chunk of engine.run(round * ticksPerRound)) played.trace.append(chunk)
    goal = goalAt()
  }
  for (const now of [played.trace.rounds * ticksPerRound, tick + 1]) {
    const miss = goalAt(now)?.miss
    if (miss) expectTrue(name, { ...miss, tick: miss.tick ?? now }, played)
  }
  const endTick = goal?.isReached ? goal.tick : goal?.miss?.tick
  if (endTick) expect(goalAt(endTick), 'the verdict needs nothing that comes later').toEqual(goal)
  let verdict = goal?.isReached ? 'won' : (goal?.miss?.condition ?? 'nothing')
  if (goal?.isReached && challenge.control) {
    const other = controlRunOf(challenge.control, scenario, goal.tick)
    const trace = traceOf(other.scenario, play(other.scenario, other.rounds))
    if (!challenge.control.withstands({ scenario: other.scenario, trace })) verdict = 'control'
  }
  return { ...played, goal, goalAt, verdict }
}

/** What each reason says that its observer believes. */
const STATED_BELIEFS = {
  alarm: isFailed,
  others: isFailed,
  early: (belief) => !isFailed(belief),
  merged: (belief) => belief === LIVE,
  late: (belief) => belief !== LIVE,
  unlisted: (belief) => belief !== LIVE,
  premature: (belief) => belief === UNKNOWN,
}

function expectTrue(name, { condition, tick, figures }, { trace }) {
  for (const t of [en, zh])
    expect(
      fillFigures(CHALLENGE_TEXTS[t.language][name].misses[condition] ?? '', figures, t),
      condition,
    ).toMatch(/^[^{}]+$/)
  const { observer, node, count } = figures
  const beliefOf = (one) => frameAt(trace, tick).beliefs[one * trace.nodes + node.value]
  if (observer) expect(beliefOf(observer.value), condition).toSatisfy(STATED_BELIEFS[condition])
  if (name === 'last' && (condition === 'early' || condition === 'tied'))
    expect(
      range(trace.nodes).filter((one) => !(frameAt(trace, tick).stamps[one * trace.nodes] >= 1)).length,
    ).toBe(count.value)
  if (condition === 'believed' || condition === 'returned')
    expect(range(trace.nodes).filter((one) => one !== node.value && beliefOf(one) === LIVE)).toHaveLength(
      count.value,
    )
}

export const act = (kind, fields = {}) => ({ actions: [{ kind, ...fields }] })
export const tuned = (params) => ({ params })
export const skew = (aheadMs, node = 3) => act('offset', { node, aheadMs })
export const delayed = (rounds, to = '3') =>
  act('latency', { to, minTicks: 20 * rounds, maxTicks: 20 * rounds })
export const split = (rounds, members = '0-5') => act('partition', { members, forTicks: 20 * rounds })
export const both = (...moves) => ({ actions: moves.flatMap(({ actions }) => actions) })
export const splitAndHeal = (rounds, members = '0-5') =>
  both(split(0, members), act('heal', { at: 20 * rounds }))
