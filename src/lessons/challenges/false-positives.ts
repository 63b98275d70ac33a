/** Challenges in which the student causes false positives. */

import type { Fault } from '../../sim/core/actions/fault.ts'
import { DEAD, isFailed, LIVE } from '../../sim/core/members/belief.ts'
import {
  type Attempt,
  type Challenge,
  countFigure,
  failed,
  type Goal,
  goalReachedAt,
  nodeFigure,
  unmet,
} from '../challenge.ts'
import type { Evidence, ScenarioTrace } from '../lesson.ts'
import {
  type Change,
  changesBetween,
  type Entry,
  entriesAt,
  pairFigures,
  rangeAround,
  roundEnds,
  ticksIn,
} from './queries.ts'

const NODES = 12

/** Returns the tick by which the faults have shown their effect. A drifting clock first has to be off by `waitMs`. */
function deadlineOf(attempt: Attempt, waitMs: number): number {
  const waitTicks = ticksIn(attempt, waitMs)
  const deadlines = attempt.faults.map(({ action: { ppt }, from, until }) => {
    const driftTicks = ppt ? Math.ceil((waitTicks * 1000) / Math.abs(Number(ppt))) : 0
    return Math.min(from + driftTicks, until) + waitTicks
  })
  return Math.max(...deadlines)
}

/** The goal that all nodes give up on one member, and on no other. */
function singledOut(attempt: Attempt, victim: number, waitMs: number, story: Evidence['story']): Goal | null {
  const [first] = attempt.faults
  if (!first) return null
  const deadline = deadlineOf(attempt, waitMs)
  const believersIn = (entries: readonly Entry[]): number =>
    entries.filter(({ member, belief }) => member === victim && !isFailed(belief)).length
  const isBystander = ({ observer, member, belief }: Entry): boolean =>
    observer !== victim && member !== victim && isFailed(belief)
  const node = nodeFigure(victim)
  for (const tick of roundEnds(attempt, first.from)) {
    const entries = entriesAt(attempt, tick)
    const [believers, bystander] = [believersIn(entries), entries.find(isBystander)]
    if (believers === 0 && !bystander) {
      const rangeMs = rangeAround(attempt, first.from, tick)
      return goalReachedAt(tick, { view: 'space-time', focus: victim, story: { ...story, rangeMs } })
    }
    if (tick < deadline) continue
    if (bystander) return failed('others', tick, pairFigures(bystander))
    return failed('believed', tick, { node, count: countFigure(believers) })
  }
  return unmet('waiting', { node, count: countFigure(believersIn(entriesAt(attempt, attempt.now))) })
}

const VICTIM = 5

/** Make the central monitor convince all nodes that n5 is dead while it is running. */
export const liar: Challenge = {
  name: 'liar',
  scenario: { protocol: 'central', nodes: NODES, seed: 7, params: { tFailMs: 1000 } },
  viewState: { view: 'graph', focus: VICTIM },
  startTick: 50,
  roundsPerSecond: 2,
  allows: ({ category }) => category !== 'process',
  goal: (attempt) => singledOut(attempt, VICTIM, 3000, { omit: ['values'] }),
}

/** Timestamp gossip on a network that works. Only the clocks can be tampered with. */
const WRONG_CLOCKS = {
  scenario: { nodes: NODES, seed: 7 },
  viewState: { view: 'graph' },
  startTick: 200,
  allows: ({ category }: Fault): boolean => category === 'clock',
}
/** T_fail, and the time that a timestamp takes to spread. */
const CLOCK_WAIT_MS = 8000

/** Make all the other nodes give up on a node that is running, by setting its clock back. */
export const buried: Challenge = {
  ...WRONG_CLOCKS,
  name: 'buried',
  roundsPerSecond: 4,
  takesOneFault: true,
  goal(attempt) {
    const [first] = attempt.faults
    if (first?.fault.category !== 'clock') return null
    const { aheadMs, ppt } = first.action
    const node = Number(first.action.node)
    if (Number(aheadMs ?? ppt) > 0) return failed('ahead', null, { node: nodeFigure(node) })
    return singledOut(attempt, node, CLOCK_WAIT_MS, { observer: node === 0 ? 1 : 0 })
  },
}

const DISAGREEMENT_ROUNDS = 50

/** Returns a key for each three nodes of which one has given up on the third, and the other lists it as alive. */
function disagreementsIn(entries: readonly Entry[]): string[] {
  return entries
    .filter(({ belief }) => isFailed(belief))
    .flatMap(({ observer, member }) =>
      entries
        .filter((other) => other.member === member && other.belief === LIVE)
        .map((other) => `${observer} ${other.observer} ${member}`),
    )
}

/** Make two running nodes disagree about a third for fifty rounds, by setting a clock ahead. */
export const quarrel: Challenge = {
  ...WRONG_CLOCKS,
  name: 'quarrel',
  roundsPerSecond: 8,
  goal(attempt) {
    const [first] = attempt.faults
    if (!first) return null
    const deadline = deadlineOf(attempt, CLOCK_WAIT_MS)
    /** For how many rounds each of the present disagreements has lasted. */
    let streaks = new Map<string, number>()
    let [current, longest] = [0, 0]
    for (const tick of roundEnds(attempt, first.from)) {
      const keys = disagreementsIn(entriesAt(attempt, tick)).filter(
        (key) => tick <= deadline || streaks.has(key),
      )
      streaks = new Map(keys.map((key) => [key, (streaks.get(key) ?? 0) + 1]))
      current = Math.max(0, ...streaks.values())
      longest = Math.max(longest, current)
      if (current >= DISAGREEMENT_ROUNDS) return goalReachedAt(tick, { view: 'matrix' })
      if (current === 0 && tick >= deadline)
        return failed(longest === 0 ? 'agreed' : 'brief', tick, {
          rounds: { value: longest, unit: 'rounds' },
        })
    }
    return unmet('waiting', { count: countFigure(current) })
  },
}

const MIN_DECLARED_DEAD = 5
const LIFEGUARD_WAIT_MS = 30_000
const LIFEGUARD = { awareness: true, dynamicSuspicion: true, buddy: true }
export const NO_LIFEGUARD = { awareness: false, dynamicSuspicion: false, buddy: false }

/** Returns the first verdict on each member that was declared dead, up to the number that the goal asks for. */
function firstDeaths(played: ScenarioTrace, toTick: number): Change[] {
  const deaths = new Map<number, Change>()
  for (const change of changesBetween(played, 0, toTick)) {
    if (change.belief === DEAD && !deaths.has(change.member)) deaths.set(change.member, change)
    if (deaths.size === MIN_DECLARED_DEAD) break
  }
  return [...deaths.values()]
}

/**
 * Make plain SWIM declare healthy members dead on the word of one slow node, whose acks all arrive late. With
 * Lifeguard (Dadgar, Phillips and Currey 2018), its suspicions last longer, because no other node confirms them.
 */
export const lifeguard: Challenge = {
  name: 'lifeguard',
  scenario: {
    protocol: 'swim',
    nodes: NODES,
    seed: 7,
    params: { dialect: 'memberlist', ...NO_LIFEGUARD },
  },
  viewState: { view: 'graph' },
  // The last join is known to all only after an exchange of whole lists.
  startTick: 1000,
  roundsPerSecond: 2,
  takesOneFault: true,
  allows: ({ category }) => category === 'delay' || category === 'slowdown',
  control: {
    params: LIFEGUARD,
    // Lifeguard delays every verdict. A node that hears nothing at all takes about 40 rounds longer with it.
    furtherRounds: 60,
    withstands: (played) => firstDeaths(played, Number.POSITIVE_INFINITY).length < MIN_DECLARED_DEAD,
    figures: (played) => ({ count: countFigure(firstDeaths(played, Number.POSITIVE_INFINITY).length) }),
  },
  goal(attempt) {
    const { scenario, faults, now } = attempt
    if (!faults[0]) return null
    const deadline = deadlineOf(attempt, LIFEGUARD_WAIT_MS)
    const deaths = firstDeaths(attempt, Math.min(now, deadline))
    const last = deaths[MIN_DECLARED_DEAD - 1]
    if (last) {
      // The slow node reaches most verdicts. Its first follows a probe that the run with Lifeguard makes too.
      const isRepeated = (one: Change): boolean =>
        deaths.some((other) => other !== one && other.observer === one.observer)
      const { observer, member } = deaths.find(isRepeated) ?? last
      return goalReachedAt(last.tick + 1, {
        view: 'space-time',
        focus: member,
        story: { observer, rangeMs: rangeAround(attempt, faults[0].from, last.tick) },
        comparedWith: { scenario: { ...scenario, params: { ...scenario.params, ...LIFEGUARD } } },
        isComparedSecond: true,
      })
    }
    const figures = { count: countFigure(deaths.length) }
    return now >= deadline ? failed('few', deadline, figures) : unmet('waiting', figures)
  },
}
