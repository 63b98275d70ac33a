/** Challenges in which the student causes false positives. */

import type { Action, Fault } from '../../../sim/core/actions/fault.ts'
import { DEAD, isFailed, LIVE, SUSPECT } from '../../../sim/core/members/belief.ts'
import { createNodeClock } from '../../../sim/core/time/node-clock.ts'
import {
  type Attempt,
  type Challenge,
  countFigure,
  type Explanation,
  failed,
  type Goal,
  goalReachedAt,
  msFigure,
  nodeFigure,
  unmet,
} from '../challenge.ts'
import type { ScenarioTrace } from '../lesson.ts'
import { durationBetween } from '../trace-queries.ts'
import { holdupOf, lastHeard, messagesBetween } from './causes.ts'
import { cut, delay, drift, setClock, slow } from './offers.ts'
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
function singledOut(
  attempt: Attempt,
  victim: number,
  waitMs: number,
  explain: (tick: number) => Explanation,
): Goal | null {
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
    if (believers === 0 && !bystander) return goalReachedAt(tick, explain(tick))
    if (tick < deadline) continue
    if (bystander) return failed('others', tick, pairFigures(bystander))
    const hasReturned = [...changesBetween(attempt, first.from, tick)].some(
      ({ member, from, belief }) => member === victim && isFailed(from) && belief === LIVE,
    )
    return failed(hasReturned ? 'returned' : 'believed', tick, { node, count: countFigure(believers) })
  }
  return unmet('waiting', { node, count: countFigure(believersIn(entriesAt(attempt, attempt.now))) })
}

const MONITOR = 0
const VICTIM = 5

/** Says what became of n5's heartbeats before the monitor's verdict. */
function explainLiar(attempt: Attempt, tick: number): Explanation {
  const verdict = [...changesBetween(attempt, 0, tick)].findLast(
    ({ observer, member, belief }) => observer === MONITOR && member === VICTIM && belief === DEAD,
  )
  const verdictTick = verdict?.tick ?? tick
  const heardTick = lastHeard(attempt, MONITOR, VICTIM, verdictTick).tick
  const beats = messagesBetween(attempt, heardTick, verdictTick)
    .filter(({ from }) => from === VICTIM)
    // One that has only just been sent is not late.
    .filter((beat) => beat.fate !== 'pending' || holdupOf(attempt, MONITOR, beat.tick, verdictTick) !== null)
  const fates = new Set(beats.map(({ fate }) => fate))
  const cause = (): string => {
    if (beats.length === 0) return 'unsent'
    if (fates.has('read')) return 'ignored'
    return fates.has('lost') ? 'lost' : 'late'
  }
  const rangeMs = rangeAround(attempt, heardTick, tick)
  // Space–time draws a member's own lost messages only between lanes that have been chosen.
  const lanes = Array.from({ length: NODES }, (_, node) => node)
  return {
    reasons: ['silence', cause(), 'trusted'],
    figures: { silence: durationBetween(attempt, heardTick, verdictTick) },
    evidence: { view: 'space-time', focus: VICTIM, story: { lanes, omit: ['values'], rangeMs } },
  }
}

/** Make the central monitor convince all nodes that n5 is dead while it is running. */
export const liar: Challenge = {
  name: 'liar',
  scenario: { protocol: 'central', nodes: NODES, seed: 7, params: { tFailMs: 1000 } },
  viewState: { view: 'graph', focus: VICTIM },
  startTick: 50,
  roundsPerSecond: 2,
  allows: ({ category }) => category !== 'process',
  offers: [cut(VICTIM, VICTIM + 1), delay('from', VICTIM, 20), slow(VICTIM, 20)],
  menuDefaults: { cut: { to: VICTIM + 1 } },
  goal: (attempt) => singledOut(attempt, VICTIM, 3000, (tick) => explainLiar(attempt, tick)),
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
  offers: [setClock(3, 1000), drift(3, 100)],
  goal(attempt) {
    const [first] = attempt.faults
    if (first?.fault.category !== 'clock') return null
    const { aheadMs, ppt } = first.action
    const node = Number(first.action.node)
    if (Number(aheadMs ?? ppt) > 0) return failed('ahead', null, { node: nodeFigure(node) })
    return singledOut(attempt, node, CLOCK_WAIT_MS, (tick) => ({
      reasons: [first.action.kind === 'offset' ? 'still' : 'lagging', 'expired'],
      figures: { node: nodeFigure(node) },
      evidence: {
        view: 'space-time',
        focus: node,
        story: { observer: node === 0 ? 1 : 0, rangeMs: rangeAround(attempt, first.from, tick) },
      },
    }))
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

/** Of the disagreements that have lasted, explains the one whose two clocks are furthest apart. */
function explainQuarrel(attempt: Attempt, keys: readonly string[], tick: number): Explanation {
  const { scenario, faults } = attempt
  const clockOf = (node: number): number => createNodeClock(faults, node, scenario.params).at(tick - 1)
  const disagreements = keys.map((key) => {
    const [observer = 0, believer = 0, member = 0] = key.split(' ').map(Number)
    return { observer, believer, member, skewMs: clockOf(observer) - clockOf(believer) }
  })
  const widest = disagreements.reduce((one, other) => (other.skewMs > one.skewMs ? other : one))
  const isShunned = entriesAt(attempt, tick).every(
    ({ member, belief }) => member !== widest.observer || isFailed(belief),
  )
  const causes = widest.skewMs > 0 ? ['skewed'] : [...(isShunned ? ['shunned'] : []), 'unshared']
  return {
    reasons: ['verdicts', ...causes, 'rows'],
    figures: { ...pairFigures(widest), believer: nodeFigure(widest.believer), skew: msFigure(widest.skewMs) },
    evidence: { view: 'matrix', focus: widest.member },
  }
}

/** Make two running nodes disagree about a third for fifty rounds, by setting a clock ahead. */
export const quarrel: Challenge = {
  ...WRONG_CLOCKS,
  name: 'quarrel',
  roundsPerSecond: 8,
  // A fast clock wins in the end, and so does a slightly slow one.
  offers: [setClock(3, 1000), drift(3, -500)],
  menuDefaults: { offset: { aheadMs: 1000 }, drift: { ppt: -500 } },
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
      if (current >= DISAGREEMENT_ROUNDS) {
        const lasting = keys.filter((key) => streaks.get(key) === current)
        return goalReachedAt(tick, explainQuarrel(attempt, lasting, tick))
      }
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
/** Without a delay, a suspicion reaches its member and is refuted within this time. */
const REFUTATION_ROUNDS = 3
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

/** Tells of one verdict. The picture goes on until a refutation, however delayed, can have arrived. */
function explainLifeguard(attempt: Attempt, deaths: readonly Change[], goalTick: number): Explanation {
  const { scenario, faults, trace } = attempt
  const verdictsOf = (node: number): number => deaths.filter(({ observer }) => observer === node).length
  // The slow node reaches most verdicts. Its first follows a probe that the run with Lifeguard makes too.
  const death = deaths.reduce((one, other) =>
    verdictsOf(other.observer) > verdictsOf(one.observer) ? other : one,
  )
  const { observer, member } = death
  const suspicion = [...changesBetween(attempt, 0, death.tick)].findLast(
    (change) => change.observer === observer && change.member === member && change.belief === SUSPECT,
  )
  const suspectedTick = suspicion?.tick ?? 0
  const { maxTicks, ticks, every } = faults[0]?.action ?? ({} as Action)
  const refutedTick =
    suspectedTick + Number(maxTicks ?? ticks ?? every) + REFUTATION_ROUNDS * trace.ticksPerRound
  const endTick = Math.max(goalTick, refutedTick)
  const count = verdictsOf(observer)
  return {
    reasons: [
      'unrefuted',
      ...(count > 1 ? ['accuser'] : []),
      'longer',
      ...(endTick > goalTick ? ['later'] : []),
    ],
    prices: ['detection'],
    figures: { ...pairFigures(death), count: countFigure(count) },
    evidence: {
      view: 'space-time',
      focus: member,
      story: { observer, rangeMs: rangeAround(attempt, suspectedTick - trace.ticksPerRound, endTick) },
      comparedWith: { scenario: { ...scenario, params: { ...scenario.params, ...LIFEGUARD } } },
      isComparedSecond: true,
      tick: endTick,
    },
  }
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
  offers: [delay('to', 3, 40), delay('from', 3, 40)],
  control: {
    params: LIFEGUARD,
    // Lifeguard delays every verdict. A node that hears nothing at all takes about 40 rounds longer with it.
    furtherRounds: 60,
    withstands: (played) => firstDeaths(played, Number.POSITIVE_INFINITY).length < MIN_DECLARED_DEAD,
    figures: (played) => ({ count: countFigure(firstDeaths(played, Number.POSITIVE_INFINITY).length) }),
  },
  goal(attempt) {
    const { faults, now } = attempt
    if (!faults[0]) return null
    const deadline = deadlineOf(attempt, LIFEGUARD_WAIT_MS)
    const deaths = firstDeaths(attempt, Math.min(now, deadline))
    const last = deaths[MIN_DECLARED_DEAD - 1]
    if (last) return goalReachedAt(last.tick + 1, explainLifeguard(attempt, deaths, last.tick + 1))
    const figures = { count: countFigure(deaths.length) }
    return now >= deadline ? failed('few', deadline, figures) : unmet('waiting', figures)
  },
}
