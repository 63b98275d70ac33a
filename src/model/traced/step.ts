/** Adapts the step at the cursor to the read model: its messages, its timeouts and the rows that it changed. */
import { least, sort } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { kindName, shortKindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import { type Happening, isMessage, probeOf } from '../../session/steps/happenings.ts'
import type { Step } from '../../session/steps/steps.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { LIVE } from '../../sim/core/members/belief.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { type Call, type LabelledCall, LOST_AT, type ShownStep, type Timeout } from '../cluster.ts'
import { changesBetween } from '../lists/changes.ts'
import type { MemberLists, Merge, RowChanges } from '../lists/member-lists.ts'
import { mergeOf } from '../lists/merge.ts'
import { readMemberLists } from '../lists/rows.ts'
import { stepAtCursor } from '../simulated/current-step.ts'
import { sendingFunctionOf } from '../simulated/relay.ts'

/** A step, with the member lists just before and just after it. */
export interface StepReading {
  readonly step: Step
  readonly before: MemberLists
  readonly after: MemberLists
  /** Details of the merge, if the step is a single message that carries list entries; otherwise null. */
  readonly merge: Merge | null
}

const [frameBefore, frameAfter] = [createFrameReader(), createFrameReader()]

/**
 * Sorts each happening's belief changes so that those about `member` come first. The label shows the first change,
 * and the caption begins with it.
 */
function withMemberFirst(step: Step, member: number): Step {
  const reorder = (happening: Happening): Happening => ({
    ...happening,
    changes: sort(happening.changes, (change) => change.member !== member),
  })
  const [first, ...rest] = step.happenings
  return { ...step, happenings: [reorder(first), ...rest.map(reorder)] }
}

export function readStep(run: Run, t: Messages): StepReading | null {
  const step = stepAtCursor(run)
  if (step === null) return null
  const before = readMemberLists(run, t, frameBefore(run.trace, step.before))
  const after = readMemberLists(run, t, frameAfter(run.trace, step.after))
  const [first, second] = step.happenings
  const merge = second || first.kind === 'wait' ? null : mergeOf(run, t, first, before, after)
  return { step: withMemberFirst(step, topicOf(run).member), before, after, merge }
}

type Arrival = Pick<Happening, 'kind' | 'from' | 'node'>

/** Returns a message's outcome: the network lost it, its receiver was down or paused, or it was read. */
export function fateOf({ kind, node }: Arrival, { frame }: MemberLists): 'lost' | 'down' | 'paused' | 'read' {
  if (kind === 'drop') return frame.up[node] === 1 ? 'lost' : 'down'
  return kind === 'wait' ? 'paused' : 'read'
}

/**
 * Builds a `ShownStep`, except for `before`, which needs the whole cluster adapter and is added by the
 * caller.
 */
export function showStep(
  run: Run,
  t: Messages,
  { step, before, after, merge }: StepReading,
): Omit<ShownStep, 'before'> {
  const { happenings } = step
  const callOf = (message: Arrival): Call => {
    const { kind, from, node } = message
    // Only a message that the network loses stops halfway. One sent to a node that is down travels all the
    // way.
    return {
      from,
      to: node,
      progress: fateOf(message, after) === 'lost' ? LOST_AT : 1,
      isLost: kind === 'drop',
    }
  }
  const labelOf = ({ part, flight }: Happening): Pick<LabelledCall, 'label' | 'shortLabel'> => {
    const labels: Partial<Record<string, (prober: number, target: number) => string>> = t.steps.labels
    const label = part
      ? labels[part.role]?.(part.probe.prober, part.probe.target)
      : sendingFunctionOf(run, flight)
    const kind = run.protocol.messageKinds[flight?.kind ?? -1]
    return label ? { label } : { label: kindName(t.messageKinds, kind), shortLabel: shortKindName(t, kind) }
  }
  const calls = happenings.filter(isMessage).map((message) => {
    // No label is needed if the message's contents are shown on a card headed by its kind. A probe's message
    // keeps its label, because its card is headed "piggybacked".
    return { ...callOf(message), ...(merge && !message.part ? { label: null } : labelOf(message)) }
  })
  // The messages that a timeout sends are still in flight, so they are not among the step's arrivals.
  const retries = happenings.flatMap((happening) => {
    const receivers = quietReceivers(run, happening) ?? happening.retries.map(({ flight }) => flight.to)
    return receivers.map((to) => ({ from: happening.node, to, progress: 1, isLost: false }))
  })
  const timeouts = happenings.flatMap((happening) => timeoutsOf(happening, after, t))
  const earlier = earlierInProbe(step).map(callOf)
  const nodes = new Set([
    ...happenings.map(({ node }) => node),
    ...[...calls, ...earlier, ...retries].flatMap(({ from, to }) => [from, to]),
    ...timeouts.map(({ member }) => member),
  ])
  const waiting = waitingIn({ step, after })
  if (waiting) nodes.add(waiting.observer)
  const anyChange = changesBetween(before, after, true)
  // Report only the rows that this step touched. Steps that were skipped over may have changed other rows.
  const changes: RowChanges = (observer, member) =>
    happenings.some((happening) => happening.node === observer && touches(happening, member))
      ? anyChange(observer, member)
      : null
  return {
    position: step.after / run.trace.ticksPerRound,
    nodes: [...nodes],
    calls,
    earlier,
    retries,
    timeouts,
    copy: merge,
    changes: merge?.changes ?? changes,
  }
}

/**
 * Returns the earlier messages of the step's probe. An answered request is omitted, because its arrow and the reply's
 * would overlap.
 */
function earlierInProbe({ happenings }: Step): Arrival[] {
  const [first] = happenings
  // One helper may be a hop ahead of another. Leave those later arrivals to the next step.
  const earlier = (probeOf(first)?.arrivals ?? []).filter(
    ({ node, after }) =>
      after < first.after || happenings.some((own) => own.from === node && after < own.after),
  )
  const isAnswered = ({ kind, from, node, after }: Arrival & { after: number }): boolean =>
    kind !== 'drop' &&
    (happenings.some((own) => own.from === node && own.node === from) ||
      earlier.some((other) => other.from === node && other.node === from && other.after > after))
  return earlier.filter((arrival) => !isAnswered(arrival))
}

/**
 * Returns the receivers of a routine wake-up, which changes no belief and follows no timeout. Null for other
 * happenings.
 */
export function quietReceivers({ trace }: Run, happening: Happening): number[] | null {
  const { kind, node, tick, after, changes, retries, failedProbe } = happening
  if (kind !== 'wake' || changes.length > 0 || retries.length > 0 || failedProbe) return null
  const round = Math.floor(tick / trace.ticksPerRound)
  const sent = actsOf(trace, round).find((act) => act.after === after)?.sent ?? []
  return messagesSentBetween(trace, round, round)
    .filter(({ from, seq }) => from === node && sent.includes(seq))
    .map(({ to }) => to)
}

interface Waiting {
  readonly observer: number
  readonly member: number
  readonly leftMs: number
}

/**
 * If the step's message goes to a node that is not running, returns the observer whose timer for that node expires
 * first. Undefined if the protocol has a timer on every entry, since no observer then stands out.
 */
export function waitingIn({ step, after }: Pick<StepReading, 'step' | 'after'>): Waiting | undefined {
  const [first] = step.happenings
  const { frame } = after
  const member = first.node
  if (after.drains || !isMessage(first) || isRunning(frame, member)) return undefined
  const timers = [...frame.up.keys()].flatMap((observer) => {
    const { belief, leftMs } = after.row(observer, member)
    return isRunning(frame, observer) && belief === LIVE && leftMs ? { observer, member, leftMs } : []
  })
  return least(timers, ({ leftMs }) => leftMs)
}

/**
 * Whether a happening changed its node's entry for a member. A node's routine update of its own stamp does not count.
 */
function touches({ kind, node, changes, learned }: Happening, member: number): boolean {
  const isRoutine = kind === 'wake' && member === node
  return changes.some((change) => change.member === member) || (learned.includes(member) && !isRoutine)
}

function timeoutsOf(happening: Happening, { stateText }: MemberLists, t: Messages): Timeout[] {
  const { kind, node: observer, changes, retries } = happening
  if (kind !== 'wake') return []
  if (changes.length > 0)
    return changes.map(({ member, to }) => ({
      observer,
      member,
      label: t.steps.verdict(member, stateText(to)),
    }))
  const silent = new Set(retries.map(({ part, flight }) => part?.probe.target ?? flight.to))
  return [...silent].map((member) => ({ observer, member, label: t.steps.noAnswer(member) }))
}
