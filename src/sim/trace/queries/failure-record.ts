/**
 * The record of outages and verdicts, behind everything that the page, the experiments and the command say about
 * failures. This file builds it; `outages.ts` and `verdicts.ts` query it.
 *
 * A run can have millions of false positives, so the record stores only their totals by round. Single verdicts are
 * decoded from the trace on demand, by the rule that counted them.
 */
import { isFailed, isSuspectedOrFailed, LIVE, SUSPECT, UNKNOWN } from '../../core/members/belief.ts'
import { LEFT, NOT_YET } from '../../core/records/event.ts'
import { frameAt, perTrace } from '../derived.ts'
import { type EventOffset, isOffsetBefore } from '../event-offset.ts'
import { createFold } from '../fold.ts'
import { isRunning } from '../frame.ts'
import { type EventListener, readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { type BeliefState, type DetectionCounts, detectionCountsOf, isDetectedByAll } from './detection.ts'

/** A crash is any end of a process but a graceful leave. A node is absent until it first joins. */
export type OutageKind = 'crash' | 'leave' | 'pause' | 'absence'

export type VerdictKind = 'detection' | 'false-positive' | 'out-of-date'

/** When an event happened, and where it is in the trace. */
export interface EventTime extends EventOffset {
  readonly tick: number
}

export interface BeliefChange extends EventTime {
  readonly observer: number
  readonly member: number
  /** Indexes into BELIEFS. */
  readonly from: number
  readonly to: number
}

interface Interval {
  readonly start: EventTime
  end: EventTime | null
}

/** An interval in which an observer holds a belief about a member. */
export interface BeliefInterval extends Interval {
  readonly observer: number
  readonly sinceTick: number
}

export interface RecordedOutage extends Interval {
  readonly node: number
  readonly kind: OutageKind
  /** While running observers at least suspected the node, and while they held a verdict on it. */
  noticed: BeliefInterval[]
  givenUp: BeliefInterval[]
  /** Set when all have given the node up, or else when the outage ends. The intervals are then final. */
  result: OutageResult | null
  /** When `reopenCrash` withdrew a result, and which. */
  withdrawn: { readonly moment: EventTime; readonly result: OutageResult } | null
}

interface OutageResult {
  readonly moment: EventTime
  readonly counts: DetectionCounts
}

export interface FalsePositives {
  /** How often a member that was running or paused was marked stale, declared dead or removed. */
  givenUp: number
  /** How often a running member was suspected. It can still refute that, so these are no false positives. */
  suspected: number
  first: BeliefChange | null
  latest: BeliefChange | null
}

export interface FailureRecord {
  /** The state after the last round read. */
  frame: BeliefState
  /** By node, oldest first. */
  outages: RecordedOutage[][]
  /** By member: the verdicts that were held after it had come back. */
  outOfDate: BeliefInterval[][]
  /** By round: the totals at its start. Empty if the first rounds were evicted before they were read. */
  readonly totals: FalsePositives[]
}

/** The start of an outage that was under way when the record began. */
export const BEFORE_RECORD: EventTime = { round: -1, at: 0, tick: -1 }

const NO_FALSE_POSITIVES: FalsePositives = { givenUp: 0, suspected: 0, first: null, latest: null }

/** Returns a record that reaches at least to a position; null if the rounds for that have been evicted. */
export function failureRecordOf(trace: Trace, position: number): FailureRecord | null {
  return records(trace).upTo(Math.floor(position / trace.ticksPerRound) + 1)
}

export function isOpenAt({ start, end }: Interval, offset: EventOffset): boolean {
  return isOffsetBefore(start, offset) && !(end && isOffsetBefore(end, offset))
}

/** Returns the outage that a node was in at an offset, if any. */
function outageOf(record: FailureRecord, node: number, offset: EventOffset): RecordedOutage | undefined {
  // Outages do not overlap, so the search can stop at the latest one that had begun.
  const latest = record.outages[node]?.findLast(({ start }) => isOffsetBefore(start, offset))
  return latest && isOpenAt(latest, offset) ? latest : undefined
}

/**
 * Returns the kind of verdict that a change of belief is. A suspicion is no verdict, and neither is the removal of a
 * member that was already given up.
 */
export function verdictKindOf(record: FailureRecord, change: BeliefChange): VerdictKind | null {
  const { observer, member, from, to } = change
  if (observer === member || isFailed(from) || !isFailed(to)) return null
  const outage = outageOf(record, member, change)
  if (outage && outage.kind !== 'pause') return 'detection'
  // The first that a newcomer hears of a restarted member may be the failure of its earlier process.
  const wasDown = ({ kind, start }: RecordedOutage): boolean =>
    (kind === 'crash' || kind === 'leave') && isOffsetBefore(start, change)
  return from === UNKNOWN && record.outages[member]?.some(wasDown) ? 'out-of-date' : 'false-positive'
}

export function addToTotals(record: FailureRecord, totals: FalsePositives, change: BeliefChange): void {
  const { observer, member, from, to } = change
  if (verdictKindOf(record, change) === 'false-positive') {
    totals.givenUp++
    totals.first ??= change
    totals.latest = change
  }
  const isSuspicion = from === LIVE && to === SUSPECT && observer !== member
  if (isSuspicion && !outageOf(record, member, change)) totals.suspected++
}

const records = perTrace((trace) => {
  const beliefsAt = (round: number): BeliefState => {
    const { nodes, up, frozen, beliefs } = frameAt(trace, round * trace.ticksPerRound)
    return { nodes, up: up.slice(), frozen: frozen.slice(), beliefs: beliefs.slice() }
  }
  return createFold<FailureRecord>(trace, {
    start(round) {
      const frame = beliefsAt(round)
      const { reason } = frameAt(trace, round * trace.ticksPerRound)
      const outages = Array.from(reason, (why, node) => {
        const kind = frame.up[node] === 1 ? 'pause' : kindOfExit(why)
        return isRunning(frame, node) ? [] : [newOutage(node, kind, BEFORE_RECORD)]
      })
      const totals = round === 0 ? [NO_FALSE_POSITIVES] : []
      return { round, late: round > 0, state: { frame, outages, outOfDate: outages.map(() => []), totals } }
    },
    round: readRound,
    rewind(record, round) {
      record.frame = beliefsAt(round)
      record.totals.splice(round + 1)
      record.outOfDate = record.outOfDate.map((intervals) => cutAt(intervals, round))
      record.outages = record.outages.map((outages) => cutAt(outages, round))
      for (const outage of record.outages.flat()) {
        outage.noticed = cutAt(outage.noticed, round)
        outage.givenUp = cutAt(outage.givenUp, round)
        if (outage.withdrawn && outage.withdrawn.moment.round >= round) {
          outage.result = outage.withdrawn.result
          outage.withdrawn = null
        }
        if (outage.result && outage.result.moment.round >= round) outage.result = null
      }
    },
  })
})

/** Returns the intervals as they were at the start of a round. */
function cutAt<One extends Interval>(intervals: readonly One[], round: number): One[] {
  return intervals
    .filter(({ start }) => start.round < round)
    .map((one) => (one.end && one.end.round >= round ? { ...one, end: null } : one))
}

function kindOfExit(reason: number): OutageKind {
  if (reason === NOT_YET) return 'absence'
  return reason === LEFT ? 'leave' : 'crash'
}

function newOutage(node: number, kind: OutageKind, start: EventTime): RecordedOutage {
  return { node, kind, start, end: null, noticed: [], givenUp: [], result: null, withdrawn: null }
}

function readRound(record: FailureRecord, words: Uint32Array, round: number): void {
  const totals = { ...(record.totals[round] ?? NO_FALSE_POSITIVES) }
  readEvents(words, createListener(record, totals, round))
  if (record.totals.length > 0) record.totals.push(totals)
}

type FailureListener = Required<Pick<EventListener, 'down' | 'froze' | 'up' | 'resumed' | 'judge'>>

/** Starts the record of a run that keeps no trace. It only knows the present, and cannot be rewound. */
export function startFailureRecord(nodes: number, absent: Iterable<number>) {
  const up = new Uint8Array(nodes).fill(1)
  for (const node of absent) up[node] = 0
  const frame = { nodes, up, frozen: new Uint8Array(nodes), beliefs: new Uint8Array(nodes * nodes) }
  const outages = Array.from(up, (isUp, node) => (isUp ? [] : [newOutage(node, 'absence', BEFORE_RECORD)]))
  const record: FailureRecord = { frame, outages, outOfDate: outages.map(() => []), totals: [] }
  const falsePositives = { ...NO_FALSE_POSITIVES }
  return {
    frame,
    falsePositives,
    listenerFor: (round: number) => createListener(record, falsePositives, round),
    /** Returns the ticks of the first verdict on a node that crashed in a tick and, once all hold one, of the last. */
    detectionOf(node: number, tick: number): { firstDetected: number | null; allDetected: number | null } {
      const outage = crashAt(outages[node] ?? [], tick)
      const ticks = (outage?.givenUp ?? [])
        .filter(({ end }) => end === null)
        .map(({ sinceTick }) => sinceTick)
      return {
        firstDetected: ticks.length > 0 ? Math.min(...ticks) : null,
        allDetected: outage?.result && isDetectedByAll(outage.result.counts) ? Math.max(...ticks) : null,
      }
    },
  }
}

/** Returns the last crash that began in a tick. A report asks for each of thousands, so this is a binary search. */
function crashAt(outages: readonly RecordedOutage[], tick: number): RecordedOutage | undefined {
  let [low, high] = [0, outages.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((outages[middle] as RecordedOutage).start.tick <= tick) low = middle + 1
    else high = middle
  }
  for (let at = low - 1; outages[at]?.start.tick === tick; at--)
    if (outages[at]?.kind === 'crash') return outages[at]
  return undefined
}

function createListener(record: FailureRecord, totals: FalsePositives, round: number): FailureListener {
  const { nodes, up, frozen, beliefs } = record.frame
  return {
    down(tick, node, reason, at) {
      const now = { round, at, tick }
      endOutage(record, node, now)
      up[node] = 0
      frozen[node] = 0
      beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
      for (let member = 0; member < nodes; member++) endOutOfDate(record, node, member, now)
      for (const verdict of recentOutOfDate(record, node)) verdict.end ??= now
      beginOutage(record, newOutage(node, kindOfExit(reason), now))
    },
    froze(tick, node, at) {
      if (frozen[node] === 1) return
      endOutage(record, node, { round, at, tick })
      frozen[node] = 1
      beginOutage(record, newOutage(node, 'pause', { round, at, tick }))
    },
    up(tick, node, at) {
      // A node that is paused as it starts is still out.
      if (frozen[node] === 0) endOutage(record, node, { round, at, tick })
      up[node] = 1
    },
    resumed(tick, node, at) {
      const now = { round, at, tick }
      endOutage(record, node, now)
      frozen[node] = 0
      for (let member = 0; member < nodes; member++) updateOutage(record, member, [node], now, true)
    },
    judge(tick, observer, member, from, to, at) {
      const change = { round, at, tick, observer, member, from, to }
      beliefs[observer * nodes + member] = to
      addToTotals(record, totals, change)
      if (from === UNKNOWN && verdictKindOf(record, change) === 'out-of-date')
        beginOutOfDate(record, observer, member, change)
      if (isFailed(from) && !isFailed(to)) endOutOfDate(record, observer, member, change)
      if (to === LIVE) reopenCrash(record, member, change)
      updateOutage(record, member, [observer], change)
    },
  }
}

function beginOutage(record: FailureRecord, outage: RecordedOutage): void {
  const { node, start } = outage
  record.outages[node]?.push(outage)
  updateOutage(record, node, record.frame.up.keys(), start)
  // The node no longer observes, which may complete the detection of others.
  for (let member = 0; member < record.frame.nodes; member++) updateOutage(record, member, [node], start)
}

function endOutage(record: FailureRecord, node: number, now: EventTime): void {
  const { frame } = record
  const outage = record.outages[node]?.at(-1)
  if (!outage || outage.end) return
  outage.end = now
  outage.result ??= { moment: now, counts: detectionCountsOf(frame, node) }
  if (outage.kind === 'pause') return
  for (let observer = 0; observer < frame.nodes; observer++)
    if (isFailed(frame.beliefs[observer * frame.nodes + node] as number))
      beginOutOfDate(record, observer, node, now)
}

/**
 * A crash counts as detected at once if all had given the node up before. But its last messages may still arrive and
 * bring its entry back, and then the crash has yet to be detected.
 */
function reopenCrash(record: FailureRecord, member: number, now: EventTime): void {
  const outage = record.outages[member]?.at(-1)
  if (outage?.kind !== 'crash' || outage.end || outage.result?.moment.tick !== outage.start.tick) return
  outage.withdrawn = { moment: now, result: outage.result }
  outage.result = null
  updateOutage(record, member, record.frame.up.keys(), now)
}

/** If a member's outage is still being detected, matches the observers' intervals to their current beliefs. */
function updateOutage(
  { frame, outages }: FailureRecord,
  member: number,
  observers: Iterable<number>,
  now: EventTime,
  isResuming = false,
): void {
  const outage = outages[member]?.at(-1)
  if (!outage || outage.result) return
  const update = (intervals: BeliefInterval[], observer: number, holds: boolean): void => {
    const last = intervals.findLast((one) => one.observer === observer)
    // What a node detected before its pause keeps the earlier tick.
    const sinceTick = isResuming && last ? last.sinceTick : now.tick
    if (holds && last?.end !== null) intervals.push({ observer, sinceTick, start: now, end: null })
    if (!holds && last) last.end ??= now
  }
  for (const observer of observers) {
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    update(outage.noticed, observer, isRunning(frame, observer) && isSuspectedOrFailed(belief))
    update(outage.givenUp, observer, isRunning(frame, observer) && isFailed(belief))
  }
  if (outage.givenUp.length === 0) return
  const counts = detectionCountsOf(frame, member)
  if (isDetectedByAll(counts)) outage.result = { moment: now, counts }
}

function beginOutOfDate(record: FailureRecord, observer: number, member: number, now: EventTime): void {
  record.outOfDate[member]?.push({ observer, sinceTick: now.tick, start: now, end: null })
}

function endOutOfDate(record: FailureRecord, observer: number, member: number, now: EventTime): void {
  const verdict = recentOutOfDate(record, member).findLast((one) => one.observer === observer)
  if (verdict) verdict.end ??= now
}

/** Returns the out-of-date verdicts on a member since it last went down, which ended all the earlier ones. */
function recentOutOfDate({ outages, outOfDate }: FailureRecord, member: number): BeliefInterval[] {
  const verdicts = outOfDate[member] ?? []
  if (verdicts.length === 0) return verdicts
  const down = outages[member]?.findLast(({ kind }) => kind !== 'pause')?.start ?? BEFORE_RECORD
  return verdicts.slice(verdicts.findLastIndex(({ start }) => isOffsetBefore(start, down)) + 1)
}
