/** What the figures, the properties, the marks and the caption say about failures, against the witness's count. */
import { TradeOffFigures } from '../../../src/app/playground/controls/trade-off-figures.tsx'
import { standingFigure } from '../../../src/model/figures/false-positives.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { createOutOfDateCheck, createVerdictCheck } from '../../../src/model/verdicts.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import { isSuspectedOrFailed, LIVE, REMOVED, STALE } from '../../../src/sim/core/members/belief.ts'
import { verdictsAbout } from '../../../src/sim/trace/queries/verdicts.ts'
import { DetectorProperties } from '../../../src/views/panel/detector-properties.tsx'
import type { Witness } from '../witness.ts'
import { markupOf, plain, type TextCheck, textsIn, textsOf } from './render.tsx'

const crashesOf = ({ silences }: Witness) =>
  silences.filter(({ kind, tick, endTick }) => kind === 'crash' && tick !== endTick)
const mistakesOf = ({ verdicts }: Witness) => verdicts.filter(({ kind }) => kind === 'false-positive')
const msOf = (ticks, { schedule: { scenario } }) =>
  (ticks * scenario.params.roundMs) / scenario.params.ticksPerRound

function tally([, live, stale, removed, suspect, dead]: readonly number[]) {
  const sure = stale + removed + dead
  return { live, suspect, sure, aware: live + suspect + sure }
}

function headStartNotes({ node, tick, lost, noticed, learned }, run, notes): string[] {
  const { protocol, params, code } = run.schedule.scenario
  const end = Math.max(...lost.map(([, at]) => at))
  const silenceMs = msOf(end - Math.max(...lost.map(([observer]) => learned[observer])), run)
  const timeoutMs = { phi: silenceMs, redis: params.nodeTimeoutMs }[protocol] ?? params.tFailMs
  const clocks = learned.flatMap((_, other) => (other === node ? [] : run.schedule.clockOf(other)))
  const waits = [msOf(end - tick, run), ...clocks.map((clock) => clock.at(end) - clock.at(tick))]
  const isQuick = !code && waits.every((ms) => ms <= 0.4 * timeoutMs)
  const [wasLost, wasNoticed] = [lost, noticed].map((all) => all.some(([, at]) => at === tick))
  if (run.protocol.beliefs.includes(STALE))
    return isQuick ? [wasLost ? notes.partlyStale : notes.nearlyStale] : []
  if (wasNoticed) return [wasLost ? notes.partlyGivenUp : notes.suspected]
  return isQuick ? [notes.nearlyTimedOut] : []
}

function valueByWitness({ tick, lost, opinions, isFinished }, run, format): string {
  const { sure, aware } = tally(opinions)
  const ms = isFinished ? msOf(Math.max(...lost.map(([, at]) => at)) - tick, run) : 0
  if (ms === 0) return aware === 0 ? '–' : `${sure} of ${aware}`
  return ms < 50 ? `${ms} ms` : format[run.protocol.bySilence ? 'precisely' : 'roughly'](ms)
}

/** Returns the figure's line about the other nodes that are down. */
function othersOf(crash, witness: Witness, run, format): string | null {
  const others = crashesOf(witness).filter(({ node, endTick }) => node !== crash.node && endTick === null)
  if (others.length === 0 || witness.truth.every((truth) => truth === 'down')) return null
  const value = (one) => valueByWitness(one, run, format)
  const nodes = others.map(({ node }) => node).sort((a, b) => a - b)
  const whom =
    nodes.length < 3 ? nodes.map((node) => `n${node}`).join(' and ') : `${nodes.length} other crashes`
  if (crash.endTick === null && others.every((one) => value(one) === value(crash))) return `same for ${whom}`
  if (others.length < 3) return others.map((one) => `n${one.node}: ${value(one)}`).join(' · ')
  const done = others.filter(({ isFinished }) => isFinished)
  if (done.length < others.length) return `${whom}: ${done.length} detected by all`
  const wait = ({ tick, lost }) => Math.max(...lost.map(([, at]) => at)) - tick
  const slowest = done.toSorted((a, b) => wait(a) - wait(b)).at(-1)
  return `${whom}: up to ${wait(slowest) === 0 ? '0 ms' : value(slowest)}`
}

function detectionOf(witness: Witness, run, { controls, format }): string[] {
  const { notes } = controls.figures
  const { kind, member } = topicOf(run)
  const crashes = crashesOf(witness)
  const latest = crashes.findLast(({ endTick }) => endTick === null) ?? crashes.at(-1)
  const crash = crashes.findLast(({ node }) => node === member) ?? (kind === 'run' && latest)
  if (!crash || kind === 'network') return []
  const { node, tick, endTick, lost, opinions, isFinished } = crash
  const { sure, aware } = tally(opinions)
  const value = valueByWitness(crash, run, format)
  const line = othersOf(crash, witness, run, format)
  const count = [line, 'Detection so far', value, `presume n${node} dead`]
  if (isFinished) {
    const ms = msOf(Math.max(...lost.map(([, at]) => at)) - tick, run)
    if (ms === 0) return [...count, notes.already]
    const wasPaused = witness.silences.some(
      (one) => one.node === node && one.kind === 'pause' && one.tick < tick && one.endTick === tick,
    )
    return [
      line,
      'Detection time',
      value,
      `from the crash until all presumed n${node} dead`,
      ...(wasPaused ? [notes.fromCrash] : headStartNotes(crash, run, notes)),
    ]
  }
  if (endTick !== null) return [...count, sure === 0 ? notes.restarted : notes.restartedMidway]
  if (aware > 0) return count
  return [...count, witness.truth.includes('up') ? notes.unknown : notes.nobody]
}

export const FIGURES: TextCheck = {
  name: 'the two figures',
  says: (run, t) =>
    textsIn(
      markupOf(<TradeOffFigures run={run} />, t).replaceAll('<button', ' <button'),
      /<(?:dt|dd|p)\b[^>]*>(.*?)<\/(?:dt|dd|p)>/g,
    ),
  should(witness, run, t) {
    const mistakes = mistakesOf(witness).length
    const suspicions = witness.facts.filter(({ what, to }) => what === 'false-alarm' && to === 4).length
    const { member } = topicOf(run)
    const isPausedSuspect =
      witness.truth[member] === 'frozen' && tally(witness.opinionsOf(member)).suspect > 0
    const [line, label, value, meaning, note] = detectionOf(witness, run, t)
    return [
      ...(label ? [label, value, meaning] : []),
      ...(line ? [line] : []),
      'False positives so far',
      `${t.format.number(mistakes)}${mistakes > 0 ? ' Show one' : ''}`,
      ...(mistakes > 0 || !label
        ? [`time${mistakes === 1 ? '' : 's'} that any node presumed any live member dead`]
        : []),
      ...((suspicions > 0 || isPausedSuspect) && mistakes === 0 && !label
        ? [t.controls.figures.notAVerdict]
        : []),
      ...(note ? [`Detection of ${meaning.match(/n\d+/)}: ${note}.`] : []),
    ].map(plain)
  },
}

const standing: TextCheck = {
  name: 'the standing false positives of a lesson or a comparison',
  says: (run, t) => [standingFigure(run, t).value],
  should(witness, run) {
    const { member } = topicOf(run)
    const outOfDate = witness.nodes.filter(
      (one) => witness.truth[one] === 'up' && witness.isOutOfDate(one, member),
    )
    const wrong =
      witness.truth[member] === 'down' ? 0 : tally(witness.opinionsOf(member)).sure - outOfDate.length
    return [`${wrong}`]
  },
}

export const PROPERTIES: TextCheck = {
  name: 'completeness and accuracy',
  says: (run, t) =>
    textsOf(<DetectorProperties run={run} />, t, /<(?:b|span id[^>]*)>(.*?)<\/(?:b|span><\/li)>/g),
  should(witness, run, { properties, format }) {
    const [first] = mistakesOf(witness)
    if (!first && crashesOf(witness).length === 0) return []
    const [open, ...more] = crashesOf(witness)
      .map((crash) => ({ ...crash, ...tally(witness.opinionsOf(crash.node)) }))
      .filter(({ endTick, sure, aware }) => endTick === null && sure < aware)
    const since = open && format.seconds(msOf(run.frame.tick - open.tick, run))
    return [
      open
        ? [
            properties.pending,
            properties.undetected(open.node, open.live, open.suspect, since) +
              (more.length > 0 ? properties.moreUndetected(more.length) : ''),
          ]
        : properties.complete,
      first
        ? [properties.inaccurate, properties.mistake(first, Math.floor(first.tick / run.trace.ticksPerRound))]
        : properties.accurate,
    ]
      .flat()
      .map(plain)
  },
}

const lineOf = ({ observer, tick, endTick, kind }) => `n${observer} ${tick}–${endTick} ${kind}`

const verdicts: TextCheck = {
  name: 'the verdicts on n1',
  says: ({ trace, frame }) => verdictsAbout(trace, 1, frame.tick - 95, frame.tick).map(lineOf),
  should: (witness, { frame }) =>
    witness.verdicts.filter(({ node, tick }) => node === 1 && tick >= frame.tick - 95).map(lineOf),
}

const outOfDate: TextCheck = {
  name: 'the entries that are out of date, and not marked as wrong',
  says(run) {
    const { nodes, beliefs } = run.frame
    const isOutOfDate = createOutOfDateCheck(run, run.frame)
    const check = createVerdictCheck(run, run.frame)
    return [...beliefs].flatMap((belief, pair) => {
      const [observer, member] = [Math.floor(pair / nodes), pair % nodes]
      const isExcused =
        isSuspectedOrFailed(belief) &&
        run.frame.up[observer] === 1 &&
        run.frame.up[member] === 1 &&
        isOutOfDate(observer, member)
      return isExcused && check(observer, member, belief) === null ? `${observer} ${member}` : []
    })
  },
  should: (witness) =>
    witness.nodes.flatMap((observer) =>
      witness.nodes
        .filter((node) => witness.isOutOfDate(observer, node))
        .map((node) => `${observer} ${node}`),
    ),
}

/** Puts the witness's count of the nodes that list a stopped member into a caption about several. */
function severalByWitness(text: string, stopped: readonly number[], witness: Witness): string {
  const lists = witness.pairs().filter(({ subject, belief }) => belief === LIVE && stopped.includes(subject))
  const believers = new Set(lists.map(({ observer }) => observer)).size
  if (believers === 0) return text.replace('still list', 'should no longer list')
  if (!text.includes('still list')) return `${believers} still list a stopped member`
  return text.replace(/\d+(?=( running)? nodes? still list)/, `${believers}`)
}

const caption: TextCheck = {
  name: 'the caption',
  says: (run, t) => [readTracedCluster(run, t).caption().text],
  // The caption chooses what to tell, so this puts the witness's numbers into whatever it has chosen.
  should(witness, run, t) {
    const focus = topicOf(run).member
    const { live, suspect, sure, aware } = tally(witness.opinionsOf(focus))
    const down = witness.reason[focus] === 3 ? 'has left' : 'is down'
    const state = { up: 'is running', frozen: 'is paused', down }[witness.truth[focus]]
    const back = (_, node) => {
      const behind = witness.nodes.filter(
        (one) => witness.truth[one] === 'up' && witness.isOutOfDate(one, +node),
      )
      return `n${node} is back, but ${behind.length} of ${tally(witness.opinionsOf(+node)).aware}`
    }
    const stopped = witness.nodes.filter(
      (node) =>
        witness.truth[node] === 'frozen' ||
        (witness.truth[node] === 'down' && ![3, 4].includes(witness.reason[node])),
    )
    const { text, rule } = readTracedCluster(run, t).caption()
    if (rule.includes('members-failed')) return [severalByWitness(text, stopped, witness)]
    return [text].map((text) =>
      text
        .replace(/(?<!which |seed node (n\d+ )?)(is down|has left|is paused|is running)/, state)
        .replace(/\d+ of \d+(?= nodes? presumes? )/, `${sure} of ${aware}`)
        .replace(/\d+ of \d+(?= nodes? ha\w+ removed)/, `${witness.opinionsOf(focus)[REMOVED]} of ${aware}`)
        .replace(/\d+ of \d+(?= nodes? suspect)/, `${suspect} of ${aware}`)
        .replace(/\d+(?=( nodes?)? still list)|(?<=is listed as alive by )\d+/, `${live}`)
        .replace(/(?<=no longer listed as alive by )\d+ of \d+/, `${sure + suspect} of ${aware}`)
        .replace(/n(\d+) is back, but \d+ of \d+/, back),
    )
  },
}

export const FAILURE_CHECKS: readonly TextCheck[] = [
  FIGURES,
  standing,
  PROPERTIES,
  verdicts,
  outOfDate,
  caption,
]
