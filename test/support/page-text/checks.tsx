/** Extracts the page's text at a moment, and derives the expected text from the witness. */

import type { Messages } from '../../../src/locales/index.ts'
import { timelineMarks } from '../../../src/model/event-marks.ts'
import { readFacts } from '../../../src/model/observed/facts.ts'
import { lastAcked } from '../../../src/model/presenters/last-acked.ts'
import { OverlaySummary } from '../../../src/model/presenters/partial-view/summary.tsx'
import { presenterFor } from '../../../src/model/presenters/registry.ts'
import { hasMeaningfulAge } from '../../../src/model/presenters/stamps.ts'
import {
  clockSkewMs,
  inboundDelayMs,
  runTimeBase,
  slowdownOf,
} from '../../../src/model/simulated/actual-state.ts'
import { beliefsShown } from '../../../src/model/simulated/beliefs.ts'
import { describeSpread } from '../../../src/model/simulated/describe-spread.ts'
import { describedEvents } from '../../../src/model/simulated/seen-events.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import type { Run } from '../../../src/session/session.ts'
import { beliefName } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { clockAt } from '../../../src/sim/core/time/clock.ts'
import { isRunning } from '../../../src/sim/trace/frame.ts'
import { roundStatsBefore } from '../../../src/sim/trace/queries/round-stats.ts'
import { EventLog } from '../../../src/views/events/event-log.tsx'
import { ClusterSummary } from '../../../src/views/panel/cluster-summary.tsx'
import { TrafficSection } from '../../../src/views/spread/traffic-section.tsx'
import { TableView } from '../../../src/views/table/table-view.tsx'
import { isGivenUp, type Witness } from '../witness.ts'
import { sidesByWitness } from '../witness-sides.ts'
import { CELLS, isHeldWrongly, isWrongVerdict } from './beliefs.tsx'
import { linesByWitness, marksByWitness } from './events.ts'
import { markupOf, plain, type TextCheck, textsIn, textsOf } from './render.tsx'
import { TABLE_CHECKS } from './tables.tsx'

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0)
const round = (value: number, by: number): number => Math.round(value * by) / by

const panel: TextCheck = {
  name: 'belief and truth',
  says(run, t) {
    // An embedded page's summary has every statement of the usual one, and the counts of failures too.
    const embedded = { ...run.viewState.get(), hide: ['header'] }
    const viewState = { ...run.viewState, get: () => embedded }
    const summary = markupOf(<ClusterSummary run={{ ...run, viewState }} />, t)
    // failures.tsx checks completeness and accuracy.
    const markup = summary.replace(/<ul class="detector-properties">.*?<\/ul>/, '')
    return [
      ...textsIn(markup, /<p class="condition[^>]*>.*?<span>(.*?)<\/span>/g),
      ...textsIn(markup, /<dt>(.*?)<\/dt><dd[^>]*>(.*?)(?:<button.*?)?<\/dd>/g),
      ...textsIn(markup, /<li class="(?:check|cross|alarm)">(.*?)<\/li>/g),
    ]
  },
  should: (witness, run, t) =>
    [conditionOf(witness, run, t), ...figuresOf(witness, run, t), ...noticesOf(witness, run, t)].map(plain),
}

function figuresOf(witness: Witness, run: Run, t: Messages): readonly string[] {
  const truth = t.clusterStatus
  const up = witness.nodes.filter((node) => witness.truth[node] !== 'down')
  const frozen = witness.truth.filter((one) => one === 'frozen').length
  const slow = up.filter((node) => slowdownOf(run, node) > 1 || inboundDelayMs(run, node) > 0).length
  const joined = witness.nodes.filter((node) => up.includes(node) || witness.reason[node] !== 4)
  const wrong = up.filter((node) => clockSkewMs(run, node) !== 0).length
  const pairs = witness.pairs().filter(({ subject, belief }) => witness.isRight(subject, belief) !== null)
  const right = pairs.filter(({ subject, belief }) => witness.isRight(subject, belief)).length
  const unnoticed = missedBy(witness).filter((node) => witness.reason[node] !== 3).length
  // A node measures silence with its monotonic clock.
  const clock = (observer: number) =>
    run.protocol.stamp === 'timestamp' ? run.schedule.clockOf(observer) : run.schedule.monotonicOf(observer)
  const now = run.frame.tick
  const trusted = witness
    .pairs()
    .filter(({ observer, subject, belief }) => belief === 1 && witness.stamps[observer]?.[subject] != null)
    .map(({ observer, subject }) => {
      const since =
        run.protocol.stamp === 'timestamp'
          ? (witness.stamps[observer]?.[subject] as number)
          : clock(observer).at(witness.learned[observer]?.[subject] as number)
      return clock(observer).at(now) - since
    })
  const suspicions = witness.facts.filter(({ what, to }) => what === 'false-alarm' && to === 4).length
  const oldest = trusted.length > 0 && t.format.seconds(Math.max(...trusted))
  return [
    `${truth.up(frozen, slow, wrong)} = ${truth.upOf(up.length, joined.length)}`,
    ...(detectsFailures(run.protocol)
      ? [
          `${truth.right} = ${truth.rightOf(right, pairs.length)}`,
          ...(unnoticed > 0 ? [`${truth.unnoticed} = ${unnoticed}`] : []),
          ...(heldMistakes(witness) > 0 ? [`${truth.falseAlarms} = ${heldMistakes(witness)}`] : []),
          ...(suspicions > 0 ? [`${t.race.rows.suspicions} = ${t.format.number(suspicions)}`] : []),
        ]
      : []),
    ...(hasMeaningfulAge(run.protocol) && oldest
      ? [`${truth.oldest[run.protocol.stamp === 'timestamp' ? 'timestamp' : 'heartbeat']} = ${oldest}`]
      : []),
    ...(presenterFor(run.protocol).figure === lastAcked
      ? acked.should(witness, run, t).map((time) => `${truth.lastAcked} = ${time}`)
      : []),
  ]
}

/** Returns the partition sides at the drawn moment. */
function sidesNow(witness: Witness, { schedule, frame }: Run): readonly number[] {
  return sidesByWitness(
    schedule,
    frame.tick,
    witness.truth.map((truth) => truth !== 'down'),
  )
}

/**
 * Returns the first few nodes that are down, frozen or falsely suspected, and how many have detected each.
 */
function noticesOf(witness: Witness, run: Run, t: Messages): readonly string[] {
  if (!detectsFailures(run.protocol)) return []
  const truth = t.clusterStatus
  const sides = sidesNow(witness, run)
  const silent = witness.nodes
    .filter((node) => witness.truth[node] !== 'up' && witness.reason[node] !== 4)
    .map((node) => {
      const [unaware = 0, live = 0, stale = 0, removed = 0, suspicious = 0, dead = 0] =
        witness.opinionsOf(node)
      const detected = stale + removed + suspicious + dead
      const observers = detected + live + unaware
      const isGone = witness.truth[node] === 'down' && witness.reason[node] === 3
      const truthOf = isGone ? 'left' : (witness.truth[node] as 'frozen')
      const one = { node, truth: truthOf } as const
      return truth.noticed({ ...one, observers, detected, suspicious, unaware })
    })
  const alarms = witness.nodes.flatMap((node) => {
    if (witness.truth[node] !== 'up') return []
    const doubters = witness.pairs().filter(({ subject, belief }) => subject === node && belief > 1)
    return doubters.length > 0 && new Set(sides.filter((side) => side >= 0)).size < 2
      ? [truth.alarm(node, doubters.length)]
      : []
  })
  return [...silent, ...alarms].slice(0, 4)
}

/** Returns the cluster's status as a sentence. */
function conditionOf(witness: Witness, run: Run, t: Messages): string {
  const truth = t.clusterStatus
  if (witness.truth.every((one) => one === 'down')) return t.views.nobody
  if (!detectsFailures(run.protocol)) {
    const up = witness.nodes.filter((node) => witness.truth[node] !== 'down')
    return truth.heard(up.filter((node) => witness.stamps[node]?.[0] != null).length, up.length)
  }
  const sides = sidesNow(witness, run)
  const sizes = [...new Set(sides)]
    .filter((side) => side >= 0)
    .map((side) => sides.filter((one) => one === side).length)
  if (sizes.length > 1) return truth.cut(sizes)
  if (witness.isConverged())
    return witness.verdicts.some(({ kind }) => kind === 'false-positive') ? truth.recovered : truth.converged
  if (heldMistakes(witness) > 0) return truth.healing
  if (missedBy(witness).some((node) => witness.reason[node] !== 3)) return truth.overlooked
  const wrong = witness.pairs().filter(({ subject, belief }) => witness.isRight(subject, belief) === false)
  const outOfDate = wrong.filter(({ observer, subject }) => witness.isOutOfDate(observer, subject))
  if (outOfDate.length > 0) return truth.outOfDate([...new Set(outOfDate.map(({ subject }) => subject))])
  if (wrong.some(({ subject, belief }) => belief === 4 && witness.truth[subject] === 'up'))
    return truth.suspecting
  if (missedBy(witness).length > 0) return truth.leaving
  if (witness.truth.includes('frozen')) return truth.waiting
  const unmet = wrong.filter(({ subject }) => witness.truth[subject] === 'up')
  const [one] = unmet
  return one && unmet.length === 1 ? truth.unmet(one.observer, one.subject) : truth.meeting
}

/** Counts the false positives that running nodes hold. */
function heldMistakes(witness: Witness): number {
  return witness
    .pairs()
    .filter(
      ({ observer, subject, belief }) =>
        isGivenUp(belief) && witness.truth[subject] !== 'down' && !witness.isOutOfDate(observer, subject),
    ).length
}

/** Returns the nodes that have gone down, and that some still list as alive or only suspect. */
function missedBy(witness: Witness): number[] {
  return witness.nodes.filter((node) => {
    const [, live = 0, , , suspect = 0] = witness.opinionsOf(node)
    return witness.truth[node] === 'down' && witness.reason[node] !== 4 && live + suspect > 0
  })
}

const acked: TextCheck = {
  name: 'the longest silence',
  says(run, t) {
    const figure = run.protocol.stamp === 'incarnation' && lastAcked(run, t)
    return figure ? [plain(figure.value)] : []
  },
  should(witness, run, t) {
    if (run.protocol.stamp !== 'incarnation') return []
    const kind = run.protocol.messageKinds.findIndex(({ name }) => name === 'ack')
    const ticks = witness.nodes.flatMap((node) => {
      const tick = witness.heard.get(kind)?.[node]
      return tick != null && (witness.opinionsOf(node)[1] as number) > 0 ? [tick] : []
    })
    if (ticks.length === 0) return []
    const timeBase = runTimeBase(run)
    return [
      plain(t.format.seconds(clockAt(run.frame.tick, timeBase) - clockAt(Math.min(...ticks), timeBase))),
    ]
  },
}

const counts: TextCheck = {
  name: 'how many believe what, node by node',
  says: (run, t) =>
    textsIn(
      markupOf(<TableView run={run} />, t).replaceAll('<svg class="icon wrong-sign"', '!$&'),
      /<tr.*?<th scope="row"[^>]*>(.*?)<\/th>.*?<\/td><td class="row-actions">.*?<\/td>(.*?)(?:<td class="figure wide">|<\/tr>)/g,
    ).map((row) => row.replace(' = ', ' ')),
  should: (witness, run) =>
    witness.nodes.map((node) => {
      const opinions = witness.opinionsOf(node)
      return `n${node} ${beliefsShown(run.protocol)
        .map(
          (belief) =>
            `${opinions[belief] && isHeldWrongly(witness, run, node, belief) ? '!' : ''}${opinions[belief]}`,
        )
        .join('')}`
    }),
}

const labels: TextCheck = {
  name: 'a node’s accessible name',
  says: (run, t) =>
    witnessNodes(run).map((node) => readTracedCluster(run, t).describe(node).split('; ')[1] ?? ''),
  should: (witness, run, t) =>
    witness.nodes.map((node) => {
      const opinions = witness.opinionsOf(node)
      const held = beliefsShown(run.protocol).filter((belief) => opinions[belief])
      const sentences = held.map((belief) => {
        const sentence = t.graph.opinions[beliefName(belief)](opinions[belief] as number)
        return isHeldWrongly(witness, run, node, belief) ? t.verdicts.wrongly(sentence) : sentence
      })
      return `${t.graph.node('', '', sentences)}${ownBeliefOf(witness, run, node, t)}`.split('; ')[1] ?? ''
    }),
}

/** While the graph is about a failure, a node's name ends with what it believes about the focus member. */
function ownBeliefOf(witness: Witness, run: Run, node: number, t: Messages): string {
  const { focus, isFocusInTrouble, spread } = readTracedCluster(run, t)
  if (!isFocusInTrouble || spread || node === focus || witness.truth[node] !== 'up') return ''
  const belief = witness.beliefs[node]?.[focus] as number
  const sentence = t.views.believes[beliefName(belief)](node, focus)
  const isWrong = isWrongVerdict(witness, run, node, focus)
  return ` · ${isWrong ? t.verdicts.wrongly(sentence) : sentence}`
}

function witnessNodes({ frame }: Run): readonly number[] {
  return Array.from({ length: frame.nodes }, (_, node) => node)
}

const falsePositives: TextCheck = {
  name: 'about whom an observer is mistaken',
  says(run, t) {
    const facts = [...readFacts(run, 0, t)]
    const members = (wanted) => facts.flatMap(([member, { finding }]) => (finding === wanted ? member : []))
    // Only a stopped member counts here. The witness does not know of cuts.
    const undetected = members('unnoticed').filter((member) => !isRunning(run.frame, member))
    const wrong = members('wrong')
    return run.frame.up[0] === 1 ? [`wrong ${wrong}, undetected ${undetected}`] : []
  },
  should(witness, run) {
    if (witness.truth[0] === 'down') return []
    if (!detectsFailures(run.protocol)) return ['wrong , undetected ']
    const held = (node: number): number => witness.beliefs[0]?.[node] as number
    const others = witness.nodes.slice(1)
    const wrong = others.filter((node) => held(node) > 1 && witness.truth[node] !== 'down')
    const undetected = others.filter((node) => held(node) === 1 && witness.truth[node] !== 'up')
    return [`wrong ${wrong}, undetected ${undetected}`]
  },
}

const traffic: TextCheck = {
  name: 'what a round costs',
  says(run, t) {
    const rounds = roundStatsBefore(run.trace, Math.floor(run.frame.tick / run.trace.ticksPerRound)).slice(-3)
    const markup = markupOf(
      <TrafficSection run={run} rounds={rounds} roundMs={runTimeBase(run).roundMs} width={600} />,
      t,
    )
    const byKind = textsIn(markup, /([\d,]+) ×/g).map((count) => Number(count.replaceAll(',', '')))
    return [...textsIn(markup, /<p>(.*?)(?:<strong>|<\/p>)/g), `${sum(byKind)} in all`]
  },
  should(witness, _run, { spread }) {
    const up = witness.truth.filter((truth) => truth !== 'down').length
    const each = (value: number): number => (up === 0 ? 0 : round(value / up, 100))
    return [spread.rates(each(witness.messages), each(witness.bytes)), `${witness.messages} in all`].map(
      plain,
    )
  },
}

const eventLog: TextCheck = {
  name: 'what happened',
  says: (run, t) =>
    textsOf(<EventLog run={run} />, t, /<span class="what">(.*?)<\/span><span class="when">(.*?)<\/span>/g),
  should: (witness, run, t) =>
    linesByWitness(witness, run, t)
      .slice(-40)
      .reverse()
      .map(({ tick, text }) =>
        plain(
          `${text} = round ${Math.floor(tick / run.trace.ticksPerRound)} ${t.format.roughly(clockAt(tick, runTimeBase(run)))}`,
        ),
      ),
}

const marks: TextCheck = {
  name: 'the marks of the time line',
  says: (run, t) =>
    timelineMarks(
      describedEvents(run, run.events).filter(({ tick }) => tick < run.frame.tick),
      t,
      run.schedule.timeBase,
    ).map(({ tick, text }) => `${tick}: ${text}`),
  should(witness, run, t) {
    // Marks omit details, so only check that each matches something that happened.
    const expected = marksByWitness(witness, run, t)
    return marks.says(run, t).filter((mark) => expected.has(mark))
  },
}

const followed: TextCheck = {
  name: 'how far a stamp has come',
  says(run, t) {
    const stamp = run.viewState.get().followed?.stamp
    if (stamp === undefined) return []
    const text = describeSpread(run, readTracedCluster(run, t).spread, t)
    return [text.match(/No node has|All \d+|\d+ of \d+/)?.[0] ?? text]
  },
  should(witness, run) {
    const stamp = run.viewState.get().followed?.stamp
    if (stamp === undefined) return []
    const up = witness.nodes.filter((node) => witness.truth[node] !== 'down')
    const have = up.filter((node) => (witness.stamps[node]?.[0] ?? Number.NEGATIVE_INFINITY) >= stamp)
    if (have.length === 0) return ['No node has']
    return [have.length < up.length ? `${have.length} of ${up.length}` : `All ${up.length}`]
  },
}

const overlay: TextCheck = {
  name: 'whether the overlay is connected, and its links to dead nodes',
  says: (run, t) => textsOf(<OverlaySummary run={run} />, t, /<\/th><td>(.*?)<\/td>/g).slice(0, 2),
  should(witness, run, t) {
    const up = witness.nodes.filter((node) => witness.truth[node] !== 'down')
    if (up.length === 0 || run.frame.tick === 0) return []
    const links = up.flatMap((a) =>
      witness.nodes.filter((b) => witness.beliefs[a]?.[b] === 1).map((b) => [a, b]),
    )
    const live = links.filter(([, b]) => up.includes(b))
    const part = [...witness.nodes]
    for (const _ of up) for (const [a, b] of live) part[a] = part[b] = Math.min(part[a], part[b])
    const parts = new Set(up.map((node) => part[node])).size
    const deadShare = (links.length - live.length) / Math.max(1, links.length)
    return [parts === 1 ? 'yes' : `no: ${parts} parts`, t.format.percent(deadShare)]
  },
}

/** The checks that apply to a protocol. One with node tables shows nothing about members. */
export function textChecksFor({ holds }: Run['protocol']): readonly TextCheck[] {
  if (holds.kind === 'table') return [eventLog, marks, ...TABLE_CHECKS]
  return holds.kind === 'partial-view'
    ? [overlay, counts, labels, falsePositives, traffic, eventLog, marks]
    : TEXT_CHECKS
}

/** The checks that are about failures. */
export const STATUS_CHECKS: readonly TextCheck[] = [panel, eventLog, marks]

/** All checks against the witness. */
export const TEXT_CHECKS: readonly TextCheck[] = [
  panel,
  acked,
  counts,
  labels,
  falsePositives,
  traffic,
  eventLog,
  marks,
  followed,
  ...CELLS,
]
