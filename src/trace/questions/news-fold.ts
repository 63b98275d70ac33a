/**
 * Builds the event log from a trace, round by round: failures, their detection, false positives and
 * convergence.
 */
import { isDeadOrRemoved, isSuspectedOrFailed, LIVE } from '../../core/belief.ts'
import { NEVER } from '../../core/clock.ts'
import { classifyBelief } from '../../core/truth.ts'
import { frameAt, perTrace } from '../derived.ts'
import { createFold } from '../fold.ts'
import { isRunning, truthOf } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { type ClusterEvent, isMajorEvent, type Judged } from './news.ts'
import {
  DETECTION_STAGES,
  type DetectionStage,
  type EventTally,
  noteBelief,
  noteDown,
  noteFrozen,
  noteUp,
  sharedBelief,
  stagesOf,
  tallyOf,
  updateAgreed,
} from './news-tally.ts'

/**
 * Returns the events of all settled rounds in tick order. Call it once before the first round is evicted, or
 * the log cannot be built.
 */
export function clusterEventsOf(trace: Trace): readonly ClusterEvent[] {
  return eventFolds(trace).upTo(trace.rounds)?.items ?? []
}

/** The same events, with `tied` set where several observers were first to detect or declare a failure in one tick. */
export function withTies(trace: Trace, events: readonly ClusterEvent[]): readonly ClusterEvent[] {
  const ties = eventFolds(trace).upTo(trace.rounds)?.ties
  return events.map((item) => {
    const tied = ties?.get(item)
    return tied && tied.length > 1 ? { ...item, tied } : item
  })
}

/** Beyond this many events, the oldest false positives are dropped. */
const MAX_EVENTS = 20_000

/** The events so far, and the state needed to continue. */
export interface EventLogState {
  items: ClusterEvent[]
  tally: EventTally
  /** By event that names a first observer: all observers that reached the same belief in that tick. Omit to skip this. */
  readonly ties?: WeakMap<ClusterEvent, number[]>
}

const eventFolds = perTrace((trace) =>
  createFold<EventLogState>(trace, {
    start: (first) =>
      first === 0
        ? {
            round: 0,
            late: false,
            state: { items: [], tally: tallyOf(trace.firstFrame(), []), ties: new WeakMap() },
          }
        : null,
    round(state, words) {
      readClusterEvents(state, words)
      if (state.items.length > MAX_EVENTS)
        state.items = state.items.filter((item, i) => isMajorEvent(item) || i > state.items.length / 2)
    },
    rewind(state, round) {
      const tick = round * trace.ticksPerRound
      state.items = state.items
        .filter((item) => item.tick < tick)
        .map((item) =>
          item.kind === 'agreed' && item.untilTick >= tick ? { ...item, untilTick: NEVER } : item,
        )
      state.tally = tallyOf(frameAt(trace, tick), state.items)
    },
  }),
)

/** Folds the next round into the events and the tally. */
export function readClusterEvents({ items, tally, ties }: EventLogState, words: Uint32Array): void {
  /** The step whose belief changes are being read. */
  let step: { readonly tick: number; readonly observer: number } | null = null
  /** By node: the events of this round that name a first observer of its failure. */
  const firsts = new Map<number, (ClusterEvent & Judged)[]>()
  const noteFailureSeen = (judged: Judged): void => {
    const { tick, node, observer, to } = judged
    const known = firsts.get(node) ?? []
    for (const first of known) {
      const tied = first.tick === tick && first.to === to ? ties?.get(first) : undefined
      if (tied && !tied.includes(observer)) tied.push(observer)
    }
    const count = items.length
    emitStages(items, tally, node, tick, judged)
    const added = items[count]
    if (added?.kind === 'first-noticed' || (added?.kind === 'declared' && !added.wrongly)) {
      ties?.set(added, [observer])
      firsts.set(node, [...known, added])
    }
  }
  const emitConvergence = (tick: number): void => {
    const change = updateAgreed(tally)
    if (change === 'begun') items.push({ kind: 'agreed', tick, untilTick: NEVER })
    if (change === 'over') endAgreement(items, tick)
  }
  /** Check convergence only after a whole step, since an intermediate state may agree by accident. */
  const closeStep = (): void => {
    if (step !== null) emitConvergence(step.tick)
    step = null
  }
  /**
   * A node goes down or is paused. It no longer counts as an observer, which may complete the detection of
   * others.
   */
  const recordOutage = (tick: number, node: number, note: () => void, item: () => ClusterEvent): void => {
    closeStep()
    note()
    tally.reported[node] = stagesOf(tally, node)
    items.push(item())
    tally.up.forEach((_, other) => {
      if (other !== node) emitStages(items, tally, other, tick, null)
    })
    emitConvergence(tick)
  }
  readEvents(words, {
    down: (tick, node, reason) =>
      recordOutage(
        tick,
        node,
        () => noteDown(tally, node),
        () => ({ kind: 'down', tick, node, reason, stages: tally.reported[node] as number }),
      ),
    up(tick, node) {
      closeStep()
      noteUp(tally, node)
      tally.reported[node] = 0
      if (tick > 0) items.push({ kind: 'up', tick, node })
      // Its initial beliefs belong to this step.
      step = { tick, observer: node }
    },
    froze: (tick, node) =>
      recordOutage(
        tick,
        node,
        () => noteFrozen(tally, node, true),
        () => ({ kind: 'froze', tick, node, stages: tally.reported[node] as number }),
      ),
    goesOn(tick, node) {
      closeStep()
      noteFrozen(tally, node, false)
      tally.reported[node] = 0
      items.push({ kind: 'goes-on', tick, node })
      emitConvergence(tick)
    },
    judge(tick, observer, node, from, to) {
      if (step?.tick !== tick || step.observer !== observer) closeStep()
      step ??= { tick, observer }
      noteBelief(tally, observer, node, from, to)
      // Only running nodes count. A node that is paused as it starts still reports its initial beliefs.
      if (observer === node || !isRunning(tally, observer)) return
      const judged = { tick, node, observer, to }
      if (truthOf(tally, node) !== 'up') return noteFailureSeen(judged)
      if (from === LIVE && isSuspectedOrFailed(to)) items.push({ kind: 'false-alarm', ...judged })
      else if (isDeadOrRemoved(to) && !isDeadOrRemoved(from)) emitFalseDeclaration(items, tally, judged)
      if (isSuspectedOrFailed(from) && to === LIVE) {
        tally.reported[node] = 0
        items.push({ kind: 'recovered', ...judged })
      }
    },
  })
  closeStep()
}

/** Ends the latest convergence event. */
function endAgreement(items: ClusterEvent[], untilTick: number): void {
  const at = items.findLastIndex(({ kind }) => kind === 'agreed')
  const last = items[at]
  if (last?.kind === 'agreed') items[at] = { ...last, untilTick }
}

const DECLARED = 1 << DETECTION_STAGES.indexOf('declared')

/** Emits the first declaration of a running, already suspected node as dead. */
function emitFalseDeclaration(items: ClusterEvent[], { reported }: EventTally, judged: Judged): void {
  if (((reported[judged.node] as number) & DECLARED) !== 0) return
  reported[judged.node] = DECLARED
  items.push({ kind: 'declared', wrongly: true, stages: DECLARED, ...judged })
}

/**
 * Emits the detection stages that a down or paused node has newly reached. `judged` is the belief change that
 * caused them, or null if an observer dropped out. A node declared dead outright yields only the
 * `first-noticed` event.
 */
function emitStages(
  items: ClusterEvent[],
  tally: EventTally,
  node: number,
  tick: number,
  judged: Judged | null,
): void {
  const truth = truthOf(tally, node)
  if (truth === 'up') return
  const before = tally.reported[node] as number
  const fresh = stagesOf(tally, node) & ~before
  if (fresh === 0) return
  const stages = before | fresh
  tally.reported[node] = stages
  const isFresh = (stage: DetectionStage): boolean => (fresh & (1 << DETECTION_STAGES.indexOf(stage))) !== 0
  if (judged !== null) {
    const wrongly = classifyBelief(truth, judged.to) === 'false-alarm'
    if (isFresh('first-noticed')) items.push({ kind: 'first-noticed', stages, ...judged })
    else if (isFresh('declared')) items.push({ kind: 'declared', wrongly, stages, ...judged })
  }
  const to = sharedBelief(tally, node)
  const byAll = {
    tick,
    node,
    stages,
    to,
    wrongly: to !== null && classifyBelief(truth, to) === 'false-alarm',
  }
  if (isFresh('all-noticed')) items.push({ kind: 'all-noticed', ...byAll })
  else if (isFresh('all-declared')) items.push({ kind: 'all-declared', ...byAll })
}
