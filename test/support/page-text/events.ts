/** The event log that the witness expects: its facts as text, and how they are grouped. */

import type { Messages } from '../../../src/locales/index.ts'
import { actionLabel } from '../../../src/locales/label.ts'
import { scheduledEventsOf } from '../../../src/session/samples/process-events.ts'
import type { Run } from '../../../src/session/session.ts'
import { beliefName, DEAD, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { clockAt } from '../../../src/sim/core/time/clock.ts'
import { endOf, type Fact, type Witness } from '../witness.ts'
import { sidesByWitness } from '../witness-sides.ts'

export interface ExpectedLine {
  readonly tick: number
  readonly text: string
}

/** A fact that can occur in large numbers at once. */
type Passing = Fact & { readonly node: number; readonly observer: number; readonly to: number }

const PASSING = ['false-alarm', 'wrongly-declared', 'refuted', 'recovered', 'revived', 'revived-paused']

/** Returns the lines of the event log, ordered by their first items. */
export function linesByWitness(witness: Witness, run: Run, t: Messages): readonly ExpectedLine[] {
  const faults = scheduledEventsOf(run.schedule)
    .filter(({ tick }) => tick < run.frame.tick)
    .map(({ kind, tick, activeFault }) => {
      const what = actionLabel(t.faultMessages, activeFault.action, run.store.get().scenario.params)
      return { tick, what: 'fault', text: kind === 'fault-begun' ? what : t.happened.over(what) }
    })
  const isCutOff = cutOffBy(witness, run)
  const facts = pageFactsOf(witness, run)
  const describe = (group: readonly Fact[]): string => {
    const [first] = group as [Fact]
    if (isRecovery(witness, facts, first, isCutOff)) return t.happened.recovery
    const text = inWords(group, witness, isCutOff, t)
    return !PASSING.includes(first.what) && isOnlyPaused(witness, first) ? t.happened.onlyPaused(text) : text
  }
  return groupsOf(
    [...faults, ...facts].sort((a, b) => a.tick - b.tick),
    isCutOff,
  ).map((group) => {
    const [first] = group as [Fact & { text?: string }]
    return { tick: first.tick, text: first.text ?? describe(group) }
  })
}

/** Whether a detection takes a node for dead whose last change of state was a pause. */
function isOnlyPaused({ facts }: Witness, fact: Fact): boolean {
  if (!/noticed|declared/.test(fact.what) || fact.to == null || fact.to === SUSPECT) return false
  const changes = facts
    .slice(0, facts.indexOf(fact))
    .filter(({ what, node }) => node === fact.node && ['frozen', 'resumed', 'down', 'up'].includes(what))
  return fact.isAboutPause ?? changes.at(-1)?.what === 'frozen'
}

/** Whether nothing but false positives and pauses lies between a convergence and the one before it. */
function isRecovery(
  witness: Witness,
  facts: readonly Fact[],
  fact: Fact,
  isCutOff: (fact: Passing) => boolean,
): boolean {
  const before = facts.slice(0, facts.indexOf(fact))
  const last = before.findLastIndex(({ what }) => what === 'agreed')
  if (fact.what !== 'agreed' || last < 0) return false
  const since = before.slice(last)
  const alarms = since.filter(({ what }) => what === 'false-alarm') as Passing[]
  if (since.some(({ what }) => what === 'down' || what === 'up') || alarms.some(isCutOff)) return false
  return alarms.length > 0 || since.some((each) => isOnlyPaused(witness, each))
}

/** Whether an observer was cut off from the subject at the end of the tick. */
function cutOffBy(witness: Witness, { schedule }: Run): (fact: Passing) => boolean {
  const known = new Map<number, readonly number[]>()
  return ({ tick, node, observer }) => {
    const sides = known.get(tick) ?? sidesByWitness(schedule, tick, witness.thereAfter(tick))
    known.set(tick, sides)
    const [one = -1, other = -1] = [sides[node], sides[observer]]
    return one >= 0 && other >= 0 && one !== other
  }
}

/**
 * Returns the facts to report. Convergence during a partition is reported when the partition ends, and never
 * if no node suspects another.
 */
export function factsOf(
  witness: Witness,
  { schedule, protocol, frame }: Pick<Run, 'schedule' | 'protocol' | 'frame'>,
): readonly Fact[] {
  if (protocol.beliefs.every((belief) => belief < 2))
    return witness.facts.filter(({ what }) => what !== 'agreed')
  const isWhole = (tick: number): boolean =>
    new Set(sidesByWitness(schedule, tick, witness.thereAfter(tick)).filter((side) => side >= 0)).size < 2
  // Only the end of a cut can end a partition. Another fault may end in the same tick by chance.
  const cuts = schedule.activeFaults.filter(({ fault }) => fault.category === 'omission')
  const ends = [...new Set(cuts.map(({ until }) => until))].filter(
    (tick) => tick > 0 && tick < frame.tick && isWhole(tick) && !isWhole(tick - 1),
  )
  const late = witness.facts.flatMap((fact) => {
    const { what, tick, untilTick = frame.tick } = fact
    const isSo = (end: number): boolean => what === 'agreed' && tick < end && end < untilTick
    return ends.filter(isSo).map((end) => ({ ...fact, tick: end }))
  })
  const facts = witness.facts.filter(({ what, tick }) => what !== 'agreed' || isWhole(tick))
  return [...late, ...facts].sort((a, b) => a.tick - b.tick)
}

/** On the page, a detection by all does not wait for a node that never knew the member. */
function pageFactsOf(witness: Witness, run: Run): readonly Fact[] {
  let facts = factsOf(witness, run).filter(({ isOutOfDate }) => !isOutOfDate)
  if (run.protocol.beliefs.some((belief) => belief > 1))
    facts = [...facts, ...witness.revivals].sort((a, b) => a.tick - b.tick)
  if (run.protocol.stamp === 'incarnation')
    facts = [...facts, ...witness.refutations].sort((a, b) => a.tick - b.tick)
  for (const silence of witness.silences.toSorted((a, b) => a.node - b.node)) {
    const { node, opinions, awaitedTick: tick } = silence
    if (!silence.isFinished || tick === undefined || opinions[UNKNOWN] === 0) continue
    const gone = run.protocol.beliefs.includes(DEAD) ? DEAD : REMOVED
    const to = opinions[STALE] > 0 ? STALE : gone
    const repeats = to === STALE ? ['all-noticed'] : ['all-noticed', 'all-declared']
    const isLater = (fact: Fact) => fact.tick >= tick && fact.tick < (silence.endTick ?? Infinity)
    facts = facts.filter((fact) => !(fact.node === node && repeats.includes(fact.what) && isLater(fact)))
    const last = facts.findLastIndex(
      (fact) => fact.tick < tick || (fact.tick === tick && fact.what !== 'agreed'),
    )
    facts.splice(last + 1, 0, { tick, what: 'all-noticed', node, to, isAboutPause: silence.kind === 'pause' })
  }
  return facts
}

/** Returns what the timeline may show: one mark per group of events. */
export function marksByWitness(
  witness: Witness,
  run: Run,
  { ends, happened, transport, views }: Messages,
): ReadonlySet<string> {
  const facts = pageFactsOf(witness, run)
  const isDetection = (fact: Fact): boolean =>
    fact.what === 'all-noticed' && ![SUSPECT, null].includes(fact.to ?? null) && !isOnlyPaused(witness, fact)
  return new Set(
    groupsOf(facts).map((group) => {
      const [{ what, tick, node = -1, observer = -1, to = null, reason }] = group as [Fact]
      if (what.startsWith('revived'))
        return `${tick}: ${happened.entryBack(new Set(group.map((fact) => fact.node)).size, node)}`
      const alarms = new Set(group.flatMap((fact) => (fact.what === 'false-alarm' ? [fact.node] : [])))
      const [alarmed] = alarms
      if (alarmed !== undefined && !group.some((fact) => fact.to === SUSPECT))
        return `${tick}: ${alarms.size === 1 ? transport.presumedDead.one(alarmed) : transport.presumedDead.many(alarms.size)}`
      if (alarmed !== undefined)
        return `${tick}: ${alarms.size === 1 ? transport.suspected.one(alarmed) : transport.suspected.many(alarms.size)}`
      const belief = to === null ? null : beliefName(to)
      const isPaused = isOnlyPaused(witness, group[0] as Fact)
      const byAll = (): string =>
        isPaused ? transport.presumedDead.one(node) : transport.allNoticed(node, belief)
      const texts: Readonly<Record<string, () => string>> = {
        agreed: () => transport.agreed(clockAt(tick, run.schedule.timeBase)),
        down() {
          const { length } = witness.facts.filter(
            (one) => one.what === 'down' && one.tick === tick && one.reason === reason,
          )
          return length > 1
            ? transport.endedMany(length, ends[endOf(reason)])
            : transport.ended(node, ends[endOf(reason)])
        },
        frozen: () => transport.froze(node),
        up: () => (isJoin(witness, group[0] as Fact) ? happened.firstStart(node) : transport.restarted(node)),
        resumed: () => transport.resumed(node),
        'all-noticed'() {
          const { length } = facts.filter((one) => one.tick === tick && isDetection(one))
          return length > 1 && isDetection(group[0] as Fact) ? transport.allNoticedMany(length) : byAll()
        },
        'all-declared': byAll,
      }
      const noticed = (): string => {
        const tied = ['first-noticed', 'declared'].includes(what) ? witness.tiedIn(group[0] as Fact) : 0
        const byMany = belief === 'suspect' ? transport.suspected : transport.presumedDead
        if (tied > 1) return transport.byFirst(byMany.one(node), tied)
        return belief !== 'suspect'
          ? transport.firstNoticed(node, observer)
          : views.believes[belief ?? 'unknown'](observer, node)
      }
      return `${tick}: ${(texts[what] ?? noticed)()}`
    }),
  )
}

/** A node that starts without ever having gone down has joined. */
function isJoin({ facts }: Witness, start: Fact): boolean {
  return !facts
    .slice(0, facts.indexOf(start))
    .some(({ what, node }) => what === 'down' && node === start.node)
}

/** Groups the facts: all minor ones between two major ones are reported together. */
function groupsOf(
  facts: readonly Fact[],
  isCutOff: (fact: Passing) => boolean = () => false,
): readonly (readonly Fact[])[] {
  const groups: (readonly Fact[])[] = []
  let passing: Passing[] = []
  const close = (): void => {
    const all = passing
    const sortOf = (fact: Passing): number =>
      ({ recovered: 0, refuted: 3, revived: 4, 'revived-paused': 5 })[fact.what] ?? (isCutOff(fact) ? 1 : 2)
    const inOrder = (some) => some.toSorted(([a], [b]) => all.indexOf(a) - all.indexOf(b))
    const stars = inOrder(
      [0, 1, 2, 3, 4, 5].flatMap((sort) => starsOf(all.filter((fact) => sortOf(fact) === sort))),
    )
    // The last word on an entry must follow every group that speaks of that entry.
    const placeOf = (fact: Passing, own: number): number => {
      const isSame = ({ node, observer }: Passing) => node === fact.node && observer === fact.observer
      return all.findLast(isSame) === fact ? stars.findLastIndex((star) => star.some(isSame)) : own
    }
    const parts = stars.flatMap((star, own) => {
      const places = star.map((fact) => placeOf(fact, own))
      return [...new Set(places)].map((place) => star.filter((_, at) => places[at] === place))
    })
    groups.push(...inOrder(parts))
    passing = []
  }
  for (const fact of facts)
    if (PASSING.includes(fact.what)) passing.push(fact as Passing)
    else {
      close()
      groups.push([fact])
    }
  close()
  return groups
}

/**
 * Splits facts into at most two groups, largest first, that each share a subject or an observer. Otherwise
 * returns a single group.
 */
function starsOf(facts: readonly Passing[]): readonly (readonly Passing[])[] {
  if (facts.length === 0) return []
  const groups: (readonly Passing[])[] = []
  let rest = facts
  for (let i = 0; i < 2 && rest.length > 0; i++) {
    const [byNode, byObserver] = [mostFrequent(rest, 'node'), mostFrequent(rest, 'observer')]
    const isIn = (one: Passing): boolean =>
      byNode.count >= byObserver.count ? one.node === byNode.value : one.observer === byObserver.value
    groups.push(rest.filter(isIn))
    rest = rest.filter((one) => !isIn(one))
  }
  return rest.length === 0 ? groups : [facts]
}

/** Returns the most common value and its count. The first wins a tie. */
function mostFrequent(facts: readonly Passing[], field: 'node' | 'observer') {
  const counts = new Map<number, number>()
  for (const fact of facts) counts.set(fact[field], (counts.get(fact[field]) ?? 0) + 1)
  const count = Math.max(...counts.values())
  return { count, value: [...counts.keys()].find((value) => counts.get(value) === count) }
}

function manyInWords(
  facts: readonly Passing[],
  isCutOff: (fact: Passing) => boolean,
  { happened, views }: Messages,
): string {
  const { again, doubted, falseAlarm, cutOff } = happened
  const [first] = facts as readonly [Passing]
  const judged = new Set(facts.map(({ node }) => node)).size
  const judges = new Set(facts.map(({ observer }) => observer)).size
  const entries = new Set(facts.map(({ observer, node }) => `${observer} ${node}`)).size
  if (first.what === 'refuted') return happened.refuted(judged, first.node)
  const isOver = first.what === 'recovered' || first.what.startsWith('revived')
  const many = isOver ? again : doubted
  const what = (): string => {
    if (judged > 1) return judges > 1 ? many.all(judged, entries) : many.by(first.observer, judged)
    if (judges > 1) return many.of(judges, first.node)
    if (isOver) return again.one(first.observer, first.node)
    return views.believes[beliefName(first.to)](first.observer, first.node)
  }
  if (first.what === 'revived') return happened.stillStopped.down(what(), judged)
  if (first.what === 'revived-paused') return happened.stillStopped.paused(what(), judged)
  if (isOver) return what()
  if (isCutOff(first)) return cutOff(what())
  return facts.every(({ to }) => to === SUSPECT) ? happened.wrongSuspicion(what()) : falseAlarm(what())
}

/** Formats a group of facts as a sentence. */
function inWords(
  facts: readonly Fact[],
  witness: Witness,
  isCutOff: (fact: Passing) => boolean,
  t: Messages,
): string {
  const { happened } = t
  const [{ what, node = -1, observer = -1, to, reason }] = facts as [Fact]
  if (PASSING.includes(what)) return manyInWords(facts as readonly Passing[], isCutOff, t)
  switch (what) {
    case 'agreed':
      return happened.agreed
    case 'down':
      return happened[endOf(reason)](node)
    case 'frozen':
      return happened.froze(node)
    case 'up':
      return isJoin(witness, facts[0] as Fact) ? happened.firstStart(node) : happened.restarted(node)
    case 'resumed':
      return happened.resumed(node)
    case 'all-noticed':
    case 'all-declared':
      return happened.byAll(node, to == null ? null : beliefName(to))
    default: {
      const [tied, belief] = [witness.tiedIn(facts[0] as Fact), beliefName(to as number)]
      return tied > 1 ? happened.tie(tied, node, belief) : happened.isFirst[belief](observer, node)
    }
  }
}
