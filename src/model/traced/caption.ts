/**
 * The caption below every view: it describes a single step, the phase of a stepped round, a partition, or the focus
 * member's status.
 */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { subjectOf } from '../../session/subject/subject.ts'
import { ABSENT, LIVE } from '../../sim/core/members/belief.ts'
import { tableOf } from '../../sim/core/members/holding.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import {
  countAware,
  countGivenUp,
  detectionCountsOf,
  isDetectedByAll,
} from '../../sim/trace/queries/detection.ts'
import { echoedMembersAt } from '../../sim/trace/queries/echoes.ts'
import { transitionsOf } from '../../sim/trace/queries/process-events.ts'
import { sideSizes } from '../../sim/trace/queries/sides.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import type { Phase } from '../cluster.ts'
import { readMemberLists } from '../lists/rows.ts'
import { presenterFor } from '../presenters/registry.ts'
import { describeStamp, hasMeaningfulAge } from '../presenters/stamps.ts'
import { describeTrouble } from '../simulated/cluster.ts'
import { withNetwork } from '../simulated/describe-network.ts'
import { messagesInFlight } from '../simulated/messages-in-flight.ts'
import { actualSides } from '../simulated/sides.ts'
import { describeStorm } from '../storm.ts'
import { createVerdictCheck } from '../verdicts.ts'
import { withChoices } from './chosen-calls.ts'
import { acrossInWords, apartInWords, healingInWords } from './partition-caption.ts'
import { spreadCaption, withAwaitedUpdate } from './spread.ts'
import { readStep, type StepReading } from './step.ts'
import { stepCaption } from './step-caption.ts'

export interface GraphCaption {
  readonly phase: Phase | null
  readonly text: string
}

export function graphCaption(run: Run, t: Messages): GraphCaption {
  const reading = readStep(run, t)
  const { phase, text } = captionOf(run, t, reading)
  return { phase, text: withChoices(run, t, text, reading?.step) }
}

function captionOf(run: Run, t: Messages, reading: StepReading | null): GraphCaption {
  const following = spreadCaption(run, t, reading?.step)
  if (following !== null) return { phase: null, text: following }
  if (reading) return { phase: null, text: withAwaitedUpdate(run, t, stepCaption(run, t, reading)) }
  const { lastMove, cursorTick } = run.player.store.get()
  const phase = lastMove === 'slow-round' && run.shownTick < cursorTick ? phaseOf(run, t) : null
  return phase ?? { phase: null, text: statusInWords(run, t) }
}

/**
 * Returns the phase and caption for the tick being drawn; null if nothing is sent, delivered or in flight.
 */
function phaseOf(run: Run, { narration }: Messages): GraphCaption | null {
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
  if (deliveries > 0) return { phase: 'merge', text: narration.merging(deliveries, updated.size) }
  if (senders.size > 0) return { phase: 'pick', text: narration.picking(senders.size) }
  const flights = messagesInFlight(run)
  if (flights.length === 0) return null
  return flights.every(({ kind }) => protocol.messageKinds[kind]?.shape === 'answer')
    ? { phase: 'reply', text: narration.replying(flights.length) }
    : { phase: 'send', text: narration.sending(flights.length) }
}

/**
 * Returns the caption for when no step is shown. A partition is always mentioned. The focus member's status follows
 * if it is the subject, or if it is not running, because the partition does not explain that.
 */
function statusInWords(run: Run, t: Messages): string {
  const { frame, protocol } = run
  const { narration } = t
  const { status, scenario } = run.store.get()
  if (status === 'starting') return narration.starting(scenario.nodes)
  if (frame.tick === 0) return narration.start
  if (!frame.up.includes(1)) return t.views.nobody
  // A fault takes over the caption, and the storm keeps its chart.
  const storm = scenario.actions.every(({ at }) => at >= frame.tick) && describeStorm(run, t)
  if (storm) return storm
  const sides = actualSides(run)
  const sizes = sideSizes(sides)
  const { kind, member } = subjectOf(run)
  if (sizes.length < 2)
    return (
      resumeInWords(run, t) ??
      (kind === 'member' ? null : sidesInWords(run, t)) ??
      withNetwork(run, t, verdictsInWords(run, t))
    )
  const isAboutSides = kind !== 'member' && detectsFailures(protocol) && isRunning(frame, member)
  return `${narration.partitioned(sizes)} ${isAboutSides ? acrossInWords(frame, sides, t) : focusInWords(run, t)}`
}

/**
 * Returns a caption about sides in a network that is whole, if there are any. While the focus member's failure is still
 * being detected, that is the more urgent news.
 */
function sidesInWords(run: Run, t: Messages): string | null {
  const counts = detectionCountsOf(run.frame, subjectOf(run).member)
  if (!detectsFailures(run.protocol) || (counts.truth !== 'up' && !isDetectedByAll(counts))) return null
  if (echoInWords(run, t) !== null) return null
  return healingInWords(run, t) ?? (counts.detected > 0 ? apartInWords(run, t) : null)
}

/**
 * Returns the caption about the focus member and about false positives on other members. If there are any,
 * they replace the caption of a running focus member, and are appended to that of one that is down, paused or the subject.
 */
function verdictsInWords(run: Run, t: Messages): string {
  const { frame } = run
  const checkVerdict = createVerdictCheck(run, frame)
  const { kind, member: focus } = subjectOf(run)
  const isFocusRunning = isRunning(frame, focus)
  const observers = new Set<number>()
  const members = new Set<number>()
  /** The member of each verdict that is out of date. */
  const returned: number[] = []
  for (let member = 0; member < frame.nodes; member++) {
    if (member === focus && !isFocusRunning) continue
    for (let observer = 0; observer < frame.nodes; observer++) {
      const belief = frame.beliefs[observer * frame.nodes + member] as number
      const wrong = isRunning(frame, observer) ? checkVerdict(observer, member, belief) : null
      if (wrong === 'back') returned.push(member)
      if (wrong === null || wrong === 'back') continue
      observers.add(observer)
      members.add(member)
    }
  }
  const [otherBack] = kind === 'run' ? returned : []
  const back = returned.includes(focus) ? focus : otherBack
  if (back !== undefined && isFocusRunning && members.size === 0) {
    const behind = returned.filter((member) => member === back).length
    return t.narration.back(back, behind, countAware(detectionCountsOf(frame, back)))
  }
  const echo = echoInWords(run, t)
  if (echo === null && [...members].every((member) => member === focus)) return focusInWords(run, t)
  const summary =
    echo ??
    t.verdicts.summary(
      [...observers].sort((a, b) => a - b),
      [...members],
    )
  return isFocusRunning && kind !== 'member' ? summary : `${focusInWords(run, t)} ${summary}`
}

/** For how long the caption tells what a resumed node concluded. */
const RESUME_ROUNDS = 2

/** A resumed node may take its verdicts back at once, so that only the count of false positives shows them. */
function resumeInWords(run: Run, t: Messages): string | null {
  const { trace, frame, protocol, schedule } = run
  const { kind, member } = subjectOf(run)
  if (!protocol.bySilence || schedule.scenario.code || kind === 'network') return null
  const last = transitionsOf(schedule).findLast(
    ({ tick, change }) => change.node === member && tick < frame.tick,
  )
  if (last?.before !== 'frozen' || last.after !== 'up') return null
  const round = Math.floor(last.tick / trace.ticksPerRound)
  if (frame.tick - last.tick > RESUME_ROUNDS * trace.ticksPerRound || !trace.holds(round)) return null
  const expired = actsOf(trace, round)
    .filter(
      (act) =>
        act.kind === 'wake' && act.node === member && act.tick === last.tick && act.after <= frame.tick,
    )
    .flatMap(({ changes }) => changes.filter(({ from }) => from === LIVE))
  return expired.length > 0 ? t.narration.resumed(member, expired.length) : null
}

/** Explains why a running member is declared dead over and over; null if none is. */
function echoInWords(run: Run, t: Messages): string | null {
  const { trace, frame, protocol, schedule } = run
  const { params, code } = schedule.scenario
  if (code || !presenterFor(protocol).echoesVerdicts?.(params)) return null
  const members = echoedMembersAt(trace, frame.tick).filter(
    (member) => isRunning(frame, member) && countGivenUp(detectionCountsOf(frame, member)) > 0,
  )
  const subject = subjectOf(run).member
  const member = members.includes(subject) ? subject : members[0]
  return member === undefined ? null : t.verdicts.echo(member)
}

function focusInWords(run: Run, t: Messages): string {
  const { frame, protocol } = run
  const { narration } = t
  const { describeStatus, leavesSilently } = presenterFor(protocol)
  if (describeStatus) return describeStatus({ run, frame, t })
  const lists = readMemberLists(run, t)
  const focus = subjectOf(run).member
  const others = [...frame.up.keys()].filter((node) => node !== focus && isRunning(frame, node))
  const counts = detectionCountsOf(frame, focus)
  const waitsMs = others.flatMap((node) =>
    frame.beliefs[node * frame.nodes + focus] === LIVE ? (lists.row(node, focus).leftMs ?? []) : [],
  )
  const trouble = describeTrouble(counts, frame, waitsMs.length > 0 ? Math.min(...waitsMs) : null, t)
  const { code } = run.schedule.scenario
  if (counts.truth === 'down' && !code) {
    if (frame.reason[focus] === LEFT) {
      if (leavesSilently) return trouble + t.steps.space + narration.noGoodbye
    } else if (protocol.bySilence && counts.believers === 0 && counts.declaredDead > 0)
      return narration.removed(focus, counts.declaredDead, countAware(counts))
  }
  if (trouble !== null) return trouble
  if (others.length === 0) return narration.alone(focus)

  const stampAt = (node: number): number => frame.stamps[node * frame.nodes + focus] as number
  const own = stampAt(focus)
  const held = others.map(stampAt)
  if (!hasMeaningfulAge(protocol) || [own, ...held].includes(ABSENT))
    return narration.listed(focus, counts.believers, counts.observers)
  const stamp = describeStamp(protocol, own, t)
  // Others can hold a higher stamp than the member itself after a restart, a clock jump or a flipped bit.
  const higher = held.filter((value) => value > own).length
  if (higher > 0) return narration.outdone(focus, stamp, higher, counts.observers)
  return narration.held(focus, stamp, lists.stampText(Math.min(...held)), lists.stampText(Math.max(...held)))
}
