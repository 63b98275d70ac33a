/** What the caption's rules read. A fact that is a function is computed only if a rule gets as far as asking for it. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { type Topic, topicOf } from '../../session/topic/topic.ts'
import { ABSENT, isSuspectedOrFailed, LIVE } from '../../sim/core/members/belief.ts'
import { tableOf } from '../../sim/core/members/holding.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import {
  countAware,
  type DetectionCounts,
  detectionCountsOf,
  isDetectedByAll,
} from '../../sim/trace/queries/detection.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { Phase, Spread } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { describeStamp, hasMeaningfulAge } from '../presenters/stamps.ts'
import { reportAtCursor } from '../simulated/current-step.ts'
import { messagesInFlight } from '../simulated/messages-in-flight.ts'
import { actualSides } from '../simulated/sides.ts'
import { readPlan } from '../traced/chosen-calls.ts'
import type { StepReading } from '../traced/step.ts'
import { createOutOfDateCheck, createVerdictCheck } from '../verdicts.ts'
import { readFormerSkew, readWrongClock } from './clocks.ts'
import { readFailures } from './failures.ts'
import { readLateNews } from './late-news.ts'
import { readHealing } from './partition.ts'
import { readStranded } from './stranded.ts'

/** The facts of each kind of recording. `simulated` is what a trace and samples have in common. */
export interface Recordings {
  readonly trace: ReturnType<typeof readTrace>
  readonly samples: Simulated
  readonly simulated: Simulated
  readonly logs: { readonly hasAllArrows: boolean }
  readonly nothing: null
}

export type Facts = Partial<Recordings>

/** What an adapter has read already. */
interface Source {
  readonly run: Run
  readonly lists: MemberLists
  readonly spread: Spread | null
  readonly reading: StepReading | null
}

interface Simulated extends Source, ReturnType<typeof readCommon> {
  /** A member that runs again, and how many of its observers have yet to hear of that. */
  comeback(): { readonly member: number; readonly behind: number; readonly observers: number } | null
}

export function traceFacts(source: Source, t: Messages): Facts {
  const trace = readTrace(source, t)
  return { trace, simulated: trace }
}

/** Between two rounds, the facts are still those of the earlier round's sample. */
export function sampleFacts(
  source: Source,
  sample: RoundSample,
  counts: DetectionCounts,
  t: Messages,
): Facts {
  const { run } = source
  const { node, detected } = counts
  const countBehind = (): number => {
    const isOutOfDate = createOutOfDateCheck(run, run.frame)
    const isBehind = (belief: number, observer: number): boolean =>
      isSuspectedOrFailed(belief) && isRunning(run.frame, observer) && isOutOfDate(observer, node)
    return sample.beliefs.filter(isBehind).length
  }
  const samples: Simulated = {
    ...source,
    ...readCommon(source, counts, t),
    comeback: () =>
      detected > 0 && isRunning(run.frame, node) && countBehind() === detected
        ? { member: node, behind: detected, observers: countAware(counts) }
        : null,
  }
  return { samples, simulated: samples }
}

function readCommon(source: Source, counts: DetectionCounts, t: Messages) {
  const { run } = source
  const sizes = once(() => sideSizes(actualSides(run)))
  const isSplit = (): boolean => sizes().length > 1
  // The caption has room for only one cause. Each of these is null if an earlier one, or a split, applies.
  const formerSkew = once(() => (isSplit() ? null : readFormerSkew(source, counts.node)))
  const wrongClock = once(() => (isSplit() || formerSkew() ? null : readWrongClock(source, counts.node)))
  const hasClockOrSplit = (): boolean => Boolean(isSplit() || formerSkew() || wrongClock())
  const stranded = once(() => (hasClockOrSplit() ? null : readStranded(run, counts, t)))
  const hasCause = (): boolean => hasClockOrSplit() || stranded() !== null
  return {
    topic: topicOf(run),
    /** The beliefs about the focus member. */
    counts,
    downReason: counts.truth === 'down' ? run.frame.reason[counts.node] : null,
    /** The sizes of the network's sides. */
    sizes,
    isSplit,
    failures: once(() => readFailures(run, counts)),
    formerSkew,
    wrongClock,
    stranded,
    hasCause,
    /** A clock that leads to false positives within a side, which the split does not explain. */
    clockInSide() {
      const clock = readWrongClock(source, counts.node)
      return clock?.accusations ? clock : null
    },
    lateNews: (member: number) =>
      run.samples || hasCause() || expiredOnResume(run, counts.node).length > 0
        ? null
        : readLateNews(run, member),
  }
}

function readTrace(source: Source, t: Messages) {
  const { run, lists, reading, spread } = source
  const { frame } = run
  const common = readCommon(source, detectionCountsOf(frame, topicOf(run).member), t)
  const { topic, counts, isSplit } = common
  const focus = topic.member
  const { caller, lastMove, cursorTick } = run.player.store.get()
  const followed = run.store.get().status === 'starting' ? null : spread
  const isSlowRound = !followed && !reading && lastMove === 'slow-round' && run.shownTick < cursorTick
  const others = [...frame.up.keys()].filter((node) => node !== focus && isRunning(frame, node))
  // While the focus member's failure is still being detected, that is more urgent than the sides of a whole network.
  const isAboutSides = (): boolean =>
    !isSplit() &&
    topic.kind !== 'member' &&
    detectsFailures(run.protocol) &&
    (counts.truth === 'up' || isDetectedByAll(counts))
  return {
    ...common,
    run,
    lists,
    reading,
    spread: followed,
    caller,
    report: reportAtCursor(run),
    plan: readPlan(run, t),
    phase: isSlowRound ? readPhase(run) : null,
    /** The running nodes, apart from the focus member. */
    others,
    isAboutMember: topic.kind === 'member' || !isRunning(frame, focus),
    isAboutSides,
    healing: once(() => (isAboutSides() ? readHealing(run) : null)),
    comeback: () => (isSplit() ? null : readComeback(run, topic)),
    /** The focus member's own stamp and those that the others hold of it; null unless all have one. */
    stamps: once(() => {
      const stampAt = (node: number): number => frame.stamps[node * frame.nodes + focus] as number
      const [own, held] = [stampAt(focus), others.map(stampAt)]
      if (!hasMeaningfulAge(run.protocol) || [own, ...held].includes(ABSENT)) return null
      return {
        own: describeStamp(run.protocol, own, t),
        higher: held.filter((stamp) => stamp > own).length,
        lowest: lists.stampText(Math.min(...held)),
        highest: lists.stampText(Math.max(...held)),
      }
    }),
  }
}

function once<Value>(compute: () => Value): () => Value {
  let known: { readonly value: Value } | undefined
  return () => {
    known ??= { value: compute() }
    return known.value
  }
}

/** Returns the phase of the tick being drawn; null if nothing is sent, delivered or in flight. */
function readPhase(
  run: Run,
): { readonly name: Phase; readonly count: number; readonly updated: number } | null {
  const { trace, shownTick, protocol } = run
  const now = Math.floor(shownTick)
  const senders = new Set<number>()
  const updated = new Set<string>()
  let deliveries = 0
  let isDelivery = false
  const update = (tick: number, observer: number, member: number): void => {
    if (tick === now && isDelivery) updated.add(`${observer} ${member}`)
  }
  const actAlone = (): void => {
    isDelivery = false
  }
  readEvents(trace.wordsOf(Math.floor(now / trace.ticksPerRound)), {
    tick: (tick) => tick <= now,
    up: actAlone,
    wake: actAlone,
    deliver(tick) {
      isDelivery = true
      if (tick === now) deliveries++
    },
    send(tick, from) {
      if (tick === now && !isDelivery) senders.add(from)
    },
    learn: update,
    judge: update,
    cell: (tick, node, cell) => update(tick, node, cell % (tableOf(protocol)?.rows ?? 1)),
  })
  if (deliveries > 0) return { name: 'merge', count: deliveries, updated: updated.size }
  if (senders.size > 0) return { name: 'pick', count: senders.size, updated: 0 }
  const flights = messagesInFlight(run)
  const areReplies = flights.every(({ kind }) => protocol.messageKinds[kind]?.shape === 'answer')
  return flights.length > 0
    ? { name: areReplies ? 'reply' : 'send', count: flights.length, updated: 0 }
    : null
}

/** A member's comeback is news only while there is no false positive. */
function readComeback(run: Run, { kind, member: focus }: Topic) {
  const { frame } = run
  if (!isRunning(frame, focus)) return null
  const checkVerdict = createVerdictCheck(run, frame)
  const isOutOfDate = createOutOfDateCheck(run, frame)
  /** The member of each verdict that is out of date. */
  const returned: number[] = []
  for (let member = 0; member < frame.nodes; member++)
    for (let observer = 0; observer < frame.nodes; observer++) {
      const belief = frame.beliefs[observer * frame.nodes + member] as number
      if (!isSuspectedOrFailed(belief) || !isRunning(frame, observer)) continue
      if (checkVerdict(observer, member, belief)) return null
      if (frame.up[member] === 1 && isOutOfDate(observer, member)) returned.push(member)
    }
  const [other] = kind === 'run' ? returned : []
  const member = returned.includes(focus) ? focus : other
  if (member === undefined) return null
  const behind = returned.filter((one) => one === member).length
  return { member, behind, observers: countAware(detectionCountsOf(frame, member)) }
}

/** For how long the caption tells what a resumed node concluded. */
const RESUME_ROUNDS = 2

/**
 * Returns the members that a node gave up as it resumed. It may take its verdicts back at once, so that only the count
 * of false positives shows them.
 */
export function expiredOnResume({ trace, frame, protocol, schedule }: Run, member: number): number[] {
  if (!protocol.bySilence || schedule.scenario.code) return []
  const last = transitionsOf(schedule).findLast(
    ({ tick, change }) => change.node === member && tick < frame.tick,
  )
  if (last?.before !== 'frozen' || last.after !== 'up') return []
  const round = Math.floor(last.tick / trace.ticksPerRound)
  if (frame.tick - last.tick > RESUME_ROUNDS * trace.ticksPerRound || !trace.holds(round)) return []
  return actsOf(trace, round)
    .filter(
      (act) =>
        act.kind === 'wake' && act.node === member && act.tick === last.tick && act.after <= frame.tick,
    )
    .flatMap(({ changes }) => changes.filter(({ from }) => from === LIVE))
    .map((change) => change.member)
}
