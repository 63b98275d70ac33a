/** Lists every outage that the events record. The findings are drawn from this list. */

import { distinct, firstBetween, groupBy, indexFrom, largest } from '../../../sim/core/lists.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import {
  accusersIn,
  accuses,
  EPISODE_GAP_MS,
  evidenceIn,
  type Indexed,
  indexEvents,
  isStart,
  memberOf,
  PROBE_LAG_MS,
  TOGETHER_MS,
} from './accusations.ts'
import { type Rules, rulesOf } from './outage-rules.ts'

type Ending = 'refuted' | 'came-back' | 'restarted' | 'left' | 'removed' | 'unknown'

/** An outage lasts from the first line that accuses a member or logs its leave, until a line shows the member back. */
export interface Outage {
  readonly member: number
  readonly startMs: number
  /** The member was already down at `startMs`, so `durationMs` is only a minimum. */
  readonly beganEarlier?: true
  /** The time of its last accusation or departure. */
  readonly lastMs: number
  /** Absent if no line shows the member back, if only its return is logged, or if the clock was set back in between. */
  readonly durationMs?: number
  /** When a failed member was removed or forced to leave. That is not a recovery, so it gives no duration. */
  readonly removedMs?: number
  /** Set instead of `removedMs` if the member returned afterwards. */
  readonly earlierRemoval?: { readonly ending: 'left' | 'removed'; readonly timeMs: number }
  /** The worst state that any observer logged. It is `left` only if nobody accused the member. */
  readonly worst: 'suspect' | 'dead' | 'left'
  /** Its accusers, or else those who logged its departure. */
  readonly reporters: readonly number[]
  readonly ending: Ending
  /** The member's own log refutes an accusation, whichever line ended the outage. */
  readonly hasRefuted: boolean
  /** How often the member started during it. */
  readonly restarts: number
  /** The member announced its departure, or an operator requested it. */
  readonly isPlanned: boolean
  /** The member is still held to be down when the logs end. */
  readonly isOngoing: boolean
  /** Indexes into the incident's events, in order. */
  readonly evidence: readonly number[]
}

/** The length by which outages are sorted. An ongoing one is the longest, and one without an end gets its minimum. */
export const lengthOf = ({ isOngoing, durationMs, startMs, lastMs, removedMs = lastMs }: Outage): number =>
  isOngoing ? Number.MAX_SAFE_INTEGER : (durationMs ?? removedMs - startMs)

export const hasKnownLength = ({ durationMs, beganEarlier }: Outage): boolean =>
  durationMs !== undefined && !beganEarlier

/** Accusations of the old process still circulate for this long after a restart. */
const RESTART_LAG_MS = 10_000
/** Cassandra logs a member as down just before it logs why. */
const STOP_LAG_MS = 1000

export const isRecovery = ({ kind }: Pick<Indexed, 'kind'>): boolean => kind === 'live' || kind === 'started'

/** Returns the outages in order of their start. */
export function outagesOf(incident: Incident, events: readonly Indexed[] = indexEvents(incident)): Outage[] {
  const rules = rulesOf(incident, events)
  const outvoted = groupBy(
    events.filter(({ detail }) => detail === 'outvoted'),
    memberOf,
  )
  // In a name conflict the losing process quits. That is no outage, since the winner keeps the name.
  const isOutvoted = (step: Indexed): boolean =>
    step.kind === 'stopped' &&
    firstBetween(outvoted.get(memberOf(step)), step.timeMs - TOGETHER_MS, step.timeMs) !== undefined
  const steps = events.filter(
    (step) =>
      accuses(step) ||
      isRecovery(step) ||
      step.kind === 'removed' ||
      (rules.isDeparture(step) && !isOutvoted(step)),
  )
  const lastProcess = new Map<number | null, number>()
  for (const { subject, process } of events)
    if (process) lastProcess.set(subject, Math.max(process, lastProcess.get(subject) ?? 0))

  const timelines = [...groupBy(steps, memberOf).values()].flatMap((own) => [
    ...groupBy(own, ({ process }) => process).values(),
  ])
  return timelines
    .flatMap((timeline) => {
      const { subject, process = Infinity } = timeline[0] as Indexed
      const isReplaced = process < (lastProcess.get(subject) ?? 0)
      const drafts = cutIntoOutages(timeline, rules)
      return drafts.map((draft, index) =>
        finish(draft, drafts[index - 1]?.end, rules, draft === drafts.at(-1), isReplaced),
      )
    })
    .sort((a, b) => (a.evidence[0] as number) - (b.evidence[0] as number))
}

interface Draft {
  /** Its accusations and departures. */
  steps: Indexed[]
  end?: Indexed
  isPlanned: boolean
  /** By observer, the time of its last verdict. */
  readonly verdicts: Map<number, number>
  /** By observer, when it last logged a departure that it logs only once. */
  readonly leaves: Map<number, number>
  /** By observer, the line in which it takes its verdict back. */
  readonly retractions: Map<number, Indexed>
  /** The observers that have logged the member as back. */
  readonly recovered: Set<number>
}

const newDraft = (steps: Indexed[]): Draft => ({
  steps,
  isPlanned: false,
  verdicts: new Map(),
  leaves: new Map(),
  retractions: new Map(),
  recovered: new Set(),
})

/** Cuts the lines about one member at each recovery, whether it is logged or only implied. */
function cutIntoOutages(timeline: readonly Indexed[], rules: Rules): Draft[] {
  const retractionOf = retractionsIn(timeline, rules)
  const drafts: Draft[] = []
  for (const step of timeline) {
    const last = drafts.at(-1)
    if (isRecovery(step)) {
      if (last?.end) last.recovered.add(step.observer)
      else if (last && isEndedBy(last, step, rules)) drafts.splice(-1, 1, ...close(last, step))
      continue
    }
    if (step.kind === 'removed' && !rules.isDeparture(step)) {
      if (last && !last.end) last.steps.push(step)
      continue
    }
    const retraction = retractionOf.get(step)
    const isPart = last?.end ? isLate(last, step, retraction, rules) : last && continues(last, step, rules)
    if (!isPart) drafts.push(newDraft(last && rules.isVerdict(step) ? takeLateSuspicions(last, step) : []))
    const draft = drafts.at(-1) as Draft
    draft.steps.push(step)
    if (rules.isDeparture(step) && step.timeMs - (draft.steps[0] as Indexed).timeMs <= STOP_LAG_MS)
      draft.isPlanned = true
    if (rules.isVerdict(step)) draft.verdicts.set(step.observer, step.timeMs)
    if (rules.isLeaveLoggedOnce(step)) draft.leaves.set(step.observer, step.timeMs)
    if (retraction) draft.retractions.set(step.observer, retraction)
    if (rules.isRefutation(step)) draft.end ??= step
    if (draft.end && rules.isRefutation(draft.end) && outlasts(draft, draft.end, rules)) draft.end = undefined
  }
  return drafts
}

/** Whether the outage goes on after a refutation. An observer logs the return later, or would have logged one by now. */
function outlasts({ retractions, verdicts }: Draft, refutation: Indexed, rules: Rules): boolean {
  return (
    retractions.size > 0 ||
    [...verdicts].some(([observer, ms]) => rules.wouldLogReturn(observer, ms, refutation.timeMs))
  )
}

/** Maps each verdict to the line in which its observer sees the member back, unless the observer restarted in between. */
function retractionsIn(timeline: readonly Indexed[], rules: Rules): Map<Indexed, Indexed> {
  const retractions = new Map<Indexed, Indexed>()
  const next = new Map<number, { readonly recovery: Indexed; verdictMs?: number }>()
  for (const step of timeline.toReversed()) {
    const { observer, timeMs } = step
    if (isRecovery(step)) next.set(observer, { recovery: step })
    const later = next.get(observer)
    if (later === undefined || !rules.isVerdict(step)) continue
    const failsAgain = rules.isRepeat(observer, (later.verdictMs ?? timeMs) - timeMs)
    if (failsAgain || firstBetween(rules.startsOf(observer), timeMs + 1, later.recovery.timeMs)) continue
    if (rules.isLoggedOnce(step)) later.verdictMs = timeMs
    retractions.set(step, later.recovery)
  }
  return retractions
}

const quietMs = ({ steps }: Draft, { timeMs }: Indexed): number => timeMs - (steps.at(-1) as Indexed).timeMs

function isEndedBy(draft: Draft, recovery: Indexed, rules: Rules): boolean {
  const { observer, timeMs } = recovery
  if (draft.retractions.size > 0) return draft.retractions.has(observer)
  if (draft.verdicts.size > 0 || draft.isPlanned) return true
  // A starting observer, or a new Consul leader, logs a join for every member, even a suspect one. That is no recovery.
  // An observer that missed the gossip logs that join much later.
  const isNewcomer =
    rules.isIntroduction(recovery) ||
    (!isStart(recovery) && firstBetween(rules.startsOf(observer), timeMs - RESTART_LAG_MS, timeMs))
  return !isNewcomer && recovery.detail !== 'restated' && quietMs(draft, recovery) <= EPISODE_GAP_MS
}

/** Ends an outage. Observers that keep the member marked as down for much longer get a separate outage. */
function close(draft: Draft, end: Indexed): Draft[] {
  draft.end = end
  draft.recovered.add(end.observer)
  const late = [...draft.retractions.values()].filter(({ timeMs }) => timeMs - end.timeMs > EPISODE_GAP_MS)
  if (late.length === 0) return [draft]
  const holdouts = new Set(late.map(({ observer }) => observer))
  const theirs = newDraft(draft.steps.filter(({ observer }) => holdouts.has(observer)))
  theirs.end = late.reduce((a, b) => (b.event < a.event ? b : a))
  draft.steps = draft.steps.filter(({ observer }) => !holdouts.has(observer))
  return [theirs, draft]
}

/** Whether a line belongs to an outage that has no logged end so far. */
function continues(draft: Draft, step: Indexed, rules: Rules): boolean {
  const isRecent = quietMs(draft, step) <= EPISODE_GAP_MS
  const sinceLeaveMs = step.timeMs - (draft.leaves.get(step.observer) ?? Infinity)
  if (rules.isLeaveLoggedOnce(step) && rules.isRepeat(step.observer, sinceLeaveMs)) return false
  if (rules.isDeparture(step)) return isRecent || draft.isPlanned || draft.verdicts.size > 0
  if (draft.retractions.size > 0) return true
  if (draft.verdicts.size === 0) return isRecent
  // The line about a recovery may be missing, because Loki logs none and people filter logs. A second verdict from the
  // same observer means that the member recovered in between.
  const isRepeat = rules.isRepeat(
    step.observer,
    step.timeMs - (draft.verdicts.get(step.observer) ?? Infinity),
  )
  if (rules.impliesReturn(step)) return isRecent && !isRepeat
  return !(isRepeat && rules.isLoggedOnce(step))
}

/**
 * Whether a line after an outage's end still belongs to that outage, because news of the recovery takes time to spread.
 */
function isLate(draft: Draft, step: Indexed, retraction: Indexed | undefined, rules: Rules): boolean {
  const end = draft.end as Indexed
  const isVerdict = rules.isVerdict(step)
  // A suspicion after a logged return is a new outage. Between hosts, equal times do not show which came first.
  const isAfterReturn = draft.recovered.has(step.observer) || (isRecovery(end) && step.timeMs > end.timeMs)
  if (step.kind === 'suspect' && !isVerdict && isAfterReturn) return false
  const isChange = isVerdict || rules.isDeparture(step)
  // After an observer has logged the return, its next verdict starts a new outage. The exception is a verdict that it
  // takes back at once, which is stale gossip or another host's line in a merged file.
  const heldMs = (retraction?.timeMs ?? Infinity) - step.timeMs
  if (isChange && draft.recovered.has(step.observer) && heldMs > PROBE_LAG_MS) return false
  if (rules.isDeparture(step) && !draft.isPlanned) return false
  if (retraction && heldMs > EPISODE_GAP_MS && !rules.isRefutation(end)) return false
  const start = firstBetween(rules.startsOf(memberOf(step)), end.timeMs - PROBE_LAG_MS, step.timeMs)
  // A member comes back only by restarting or refuting. So this is the refutation that was missing, on another clock.
  if (rules.isRefutation(step) && lacksRefutation(draft, step, rules))
    return step.timeMs - end.timeMs <= TOGETHER_MS
  const lagMs = draft.isPlanned || (start && !isVerdict) ? RESTART_LAG_MS : PROBE_LAG_MS
  // If the member had to refute twice, a probe may have been under way at the second time too.
  const lastRefutation = step.kind === 'suspect' ? draft.steps.findLast(rules.isRefutation) : undefined
  return step.timeMs - Math.max(end.timeMs, lastRefutation?.timeMs ?? -Infinity) <= lagMs
}

/** Whether an outage has a line from the accuser that a refutation names, but neither a refutation nor a start. */
function lacksRefutation({ steps }: Draft, refutation: Indexed, rules: Rules): boolean {
  const starts = rules.startsOf(memberOf(refutation))
  return (
    steps.some(({ observer }) => observer === refutation.accuser) &&
    !steps.some(rules.isRefutation) &&
    !firstBetween(starts, (steps[0] as Indexed).timeMs, refutation.timeMs)
  )
}

/**
 * Removes and returns the suspicions after an outage's end. A verdict has followed them, so they begin the next outage.
 */
function takeLateSuspicions(draft: Draft, verdict: Indexed): Indexed[] {
  const { steps, end } = draft
  if (end === undefined || quietMs(draft, verdict) > TOGETHER_MS) return []
  const isEarlier = ({ kind, event }: Indexed): boolean => kind !== 'suspect' || event <= end.event
  return steps.splice(steps.findLastIndex(isEarlier) + 1)
}

/** Returns one line for each start of a member in a period. Several observers may log one start, each in several lines. */
function startsBetween(all: readonly Indexed[], fromMs: number, toMs: number): Indexed[] {
  const lines = all.slice(indexFrom(all, fromMs), indexFrom(all, toMs + 1))
  // An agent logs its own join exactly once for each start.
  const joins = lines.filter(({ kind }) => kind === 'live')
  const [counted, minGapMs] = joins.length > 0 ? [joins, 0] : [lines, RESTART_LAG_MS]
  const byObserver = [...groupBy(counted, ({ observer }) => observer).values()].map((own) =>
    own.filter(({ timeMs }, index) => timeMs - (own[index - 1]?.timeMs ?? -Infinity) > minGapMs),
  )
  return largest(byObserver, ({ length }) => length) ?? []
}

function removalBefore(end: Indexed, steps: readonly Indexed[]): Pick<Outage, 'earlierRemoval'> {
  for (const { kind, event, timeMs } of steps)
    if ((kind === 'left' || kind === 'removed') && event < end.event)
      return { earlierRemoval: { ending: kind, timeMs } }
  return {}
}

/** Turns a draft into an outage. `isReplaced` means that the pod was later started under a new name. */
function finish(
  draft: Draft,
  previousEnd: Indexed | undefined,
  rules: Rules,
  isLast: boolean,
  isReplaced: boolean,
): Outage {
  const { isPlanned, verdicts } = draft
  // A leave is a dead message from the member itself, so refuting that shows no accusation.
  const refutesLeave = (step: Indexed): boolean =>
    isPlanned && rules.isRefutation(step) && step.detail === 'declared-dead' && step.accuser === null
  const steps = draft.steps.filter((step, index) => index === 0 || !refutesLeave(step))
  const first = steps[0] as Indexed
  const member = memberOf(first)
  const accusations = steps.filter(accuses)
  const lastMs = (accusations.at(-1) ?? first).timeMs
  // Look for a start from slightly before the last accusation. Peers go on accusing the old process after a restart,
  // and the new process refutes such accusations as it joins.
  const fromMs = Math.min(first.timeMs, lastMs - (draft.end === first ? RESTART_LAG_MS : PROBE_LAG_MS))
  const toMs = (draft.end?.timeMs ?? lastMs) + PROBE_LAG_MS
  // A start that ended the previous outage must not count again.
  const usedMs = previousEnd && previousEnd.event < first.event ? previousEnd.timeMs : -Infinity
  const starts = startsBetween(
    rules.startsOf(member),
    isPlanned ? first.timeMs : Math.max(fromMs, usedMs + 1),
    toMs,
  )
  const [restart] = starts
  // If a failed member is only asked to leave (Akka's Leaving), it is still a member and still unreachable, so that is
  // no exit.
  const exit = steps.find((step) => !accuses(step) && (isPlanned || step.kind !== 'leaving'))
  const hasSuccessor = isReplaced && isLast && !draft.end
  const successor = hasSuccessor
    ? rules.startsOf(member).find(({ process }) => process === (first.process ?? 0) + 1)
    : undefined
  const isSeenStarting = successor !== undefined && successor.event > first.event
  const end = draft.end ?? (isSeenStarting ? successor : undefined)
  const removal = end || isPlanned ? undefined : exit

  let ending: Ending = 'unknown'
  if (restart || hasSuccessor) ending = 'restarted'
  else if (draft.end) ending = rules.isRefutation(draft.end) ? 'refuted' : 'came-back'
  else if (exit) ending = exit.kind === 'removed' ? 'removed' : 'left'
  const isDead = accusations.some(({ kind, detail }) => kind === 'dead' || detail === 'declared-dead')
  const isAccused = accusations.length > 0
  return {
    member,
    startMs: first.timeMs,
    ...(first.detail === 'already-dead' && { beganEarlier: true }),
    lastMs,
    durationMs: end && end !== first && end.detail !== 'time-unknown' ? end.timeMs - first.timeMs : undefined,
    removedMs: removal?.timeMs,
    ...(end && !isPlanned && removalBefore(end, steps)),
    worst: isDead ? 'dead' : isAccused ? 'suspect' : 'left',
    reporters: isAccused ? accusersIn(accusations) : distinct(steps.map(({ observer }) => observer)),
    ending,
    hasRefuted: steps.some(rules.isRefutation),
    restarts: Math.max(starts.length, Number(hasSuccessor)),
    isPlanned,
    isOngoing: isLast && ending === 'unknown' && (isDead || verdicts.size > 0),
    evidence: evidenceIn(
      steps.concat(
        end ?? [],
        starts.filter(({ event }) => event > first.event),
      ),
    ),
  }
}
