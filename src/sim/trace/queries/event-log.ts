/**
 * Builds the event log from a trace, round by round: failures, their detection, false positives and
 * convergence.
 */
import {
  BELIEFS,
  isDeadOrRemoved,
  isSuspectedOrFailed,
  LIVE,
  REMOVED,
  UNKNOWN,
} from '../../core/members/belief.ts'
import { classifyBelief } from '../../core/members/truth.ts'
import { NEVER } from '../../core/time/clock.ts'
import { frameAt, perTrace } from '../derived.ts'
import { createFold } from '../fold.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { type ClusterEvent, isMajorEvent, type Judged } from './cluster-event.ts'
import { beliefCountsOf, type DetectionCounts, detectionFromCounts } from './detection.ts'

interface EventTally {
  readonly nodes: number
  readonly up: Uint8Array
  readonly frozen: Uint8Array
  readonly beliefs: Uint8Array
  /** By node, then by belief: how many other running nodes hold it. */
  readonly opinions: number[][]
  /** By node: a bit for each stage already reported. */
  readonly reported: Uint8Array
  /** The number of incorrect beliefs among running nodes. */
  wrong: number
  /** Whether the cluster has converged. */
  agreed: boolean
}

/** The stages of failure detection. Each is reported once per outage. */
export const DETECTION_STAGES = ['first-noticed', 'declared', 'all-noticed', 'all-declared'] as const

export type DetectionStage = (typeof DETECTION_STAGES)[number]

const REACHED: Readonly<Record<DetectionStage, (notice: DetectionCounts) => boolean>> = {
  'first-noticed': ({ detected }) => detected > 0,
  declared: ({ declaredDead }) => declaredDead > 0,
  'all-noticed': ({ detected, observers }) => detected > 0 && detected === observers,
  'all-declared': ({ declaredDead, observers }) => declaredDead > 0 && declaredDead === observers,
}

function stagesOf(tally: EventTally, node: number): number {
  return stagesReached(detectionFromCounts(tally.opinions[node] as number[], node, truthOf(tally, node)))
}

/** Returns a bit for each stage that a node has reached. */
export function stagesReached(notice: DetectionCounts): number {
  return DETECTION_STAGES.reduce((bits, stage, at) => bits + (REACHED[stage](notice) ? 1 << at : 0), 0)
}

/** Rebuilds the tally from a frame and the events before it. */
export function tallyOf(
  frame: Pick<Frame, 'up' | 'frozen' | 'beliefs'>,
  events: readonly ClusterEvent[],
): EventTally {
  const nodes = frame.up.length
  const tally: EventTally = {
    nodes,
    up: frame.up.slice(),
    frozen: frame.frozen.slice(),
    beliefs: frame.beliefs.slice(),
    opinions: [],
    reported: new Uint8Array(nodes),
    wrong: 0,
    agreed: false,
  }
  for (const item of events) restoreStages(tally, item)
  recount(tally)
  updateAgreed(tally)
  return tally
}

function restoreStages({ reported }: EventTally, item: ClusterEvent): void {
  if ('stages' in item) reported[item.node] = item.stages
  else if (item.kind !== 'agreed' && item.kind !== 'false-alarm') reported[item.node] = 0
}

/** Records that a process ended, and clears its beliefs. */
export function noteDown(tally: EventTally, node: number): void {
  const { nodes, up, frozen, beliefs } = tally
  up[node] = 0
  frozen[node] = 0
  beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
  recount(tally)
}

/** Records that a process started. */
function noteUp(tally: EventTally, node: number): void {
  tally.up[node] = 1
  recount(tally)
}

/** Records that a process was paused or resumed. */
export function noteFrozen(tally: EventTally, node: number, isFrozen: boolean): void {
  tally.frozen[node] = isFrozen ? 1 : 0
  recount(tally)
}

/** Records a change in an observer's belief about a node. */
export function noteBelief(
  tally: EventTally,
  observer: number,
  node: number,
  from: number,
  to: number,
): void {
  tally.beliefs[observer * tally.nodes + node] = to
  // A process that is paused as it starts reports its initial beliefs, which do not count yet.
  if (observer === node || !isRunning(tally, observer)) return
  const opinions = tally.opinions[node] as number[]
  opinions[from] = (opinions[from] as number) - 1
  opinions[to] = (opinions[to] as number) + 1
  tally.wrong += wrongCount(tally, node, to) - wrongCount(tally, node, from)
}

/** Updates `agreed`. Returns whether convergence began or ended, or null if nothing changed. */
export function updateAgreed(tally: EventTally): 'begun' | 'over' | null {
  const before = tally.agreed
  tally.agreed =
    tally.wrong === 0 && !tally.frozen.includes(1) && tally.up.some((_, node) => isRunning(tally, node))
  if (tally.agreed === before) return null
  return tally.agreed ? 'begun' : 'over'
}

/** Returns the belief that all other running nodes hold about a node, or null if they differ. */
export function sharedBelief({ opinions }: EventTally, node: number): number | null {
  const held = BELIEFS.flatMap((_, belief) => ((opinions[node]?.[belief] ?? 0) > 0 ? [belief] : []))
  return held.length === 1 ? (held[0] ?? null) : null
}

/** Returns 1 for an incorrect belief and 0 otherwise. */
function wrongCount(tally: EventTally, node: number, belief: number): number {
  const verdict = classifyBelief(truthOf(tally, node), belief)
  return verdict === 'right' || verdict === 'none' ? 0 : 1
}

function recount(tally: EventTally): void {
  const { nodes, opinions } = tally
  tally.wrong = 0
  for (let node = 0; node < nodes; node++) {
    const held = beliefCountsOf(tally, node)
    opinions[node] = held
    held.forEach((count, belief) => {
      tally.wrong += count * wrongCount(tally, node, belief)
    })
  }
}

/**
 * Returns the events of all settled rounds in tick order. Call it once before the first round is evicted, or
 * the log cannot be built.
 */
export function clusterEventsOf(trace: Trace): readonly ClusterEvent[] {
  return eventFolds(trace).upTo(trace.rounds)?.items ?? []
}

/**
 * The same events, with `tied` set where several observers were first to detect or declare a failure in one
 * tick.
 */
export function withTies(trace: Trace, events: readonly ClusterEvent[]): readonly ClusterEvent[] {
  const ties = eventFolds(trace).upTo(trace.rounds)?.ties
  return events.map((item) => {
    const tied = ties?.get(item)
    return tied && tied.length > 1 ? { ...item, tied } : item
  })
}

/**
 * Returns the events in which a node that is not running is believed alive again, if its entry had been removed, or if
 * that ends a convergence.
 */
export function revivalsOf(trace: Trace): readonly ClusterEvent[] {
  return eventFolds(trace).upTo(trace.rounds)?.revivals ?? []
}

/** Beyond this many events, the oldest false positives are dropped, except the very first. */
const MAX_EVENTS = 20_000

/** The events so far, and the state needed to continue. */
export interface EventLogState {
  items: ClusterEvent[]
  tally: EventTally
  /**
   * By event that names a first observer: all observers that reached the same belief in that tick. Omit to
   * skip this.
   */
  readonly ties?: WeakMap<ClusterEvent, number[]>
  /** Kept apart from `items`, which scripts and embedding pages receive. Omit to skip them. */
  revivals?: ClusterEvent[]
}

const eventFolds = perTrace((trace) =>
  createFold<EventLogState>(trace, {
    start: (first) =>
      first === 0
        ? {
            round: 0,
            late: false,
            state: { items: [], tally: tallyOf(trace.firstFrame(), []), ties: new WeakMap(), revivals: [] },
          }
        : null,
    round(state, words) {
      readClusterEvents(state, words)
      // Removed entries can keep coming back for ever.
      if (state.revivals && state.revivals.length > MAX_EVENTS) state.revivals.splice(1, MAX_EVENTS / 2)
      if (state.items.length <= MAX_EVENTS) return
      const first = state.items.find(({ kind }) => kind === 'false-alarm')
      state.items = state.items.filter(
        (item, i) => isMajorEvent(item) || item === first || i > state.items.length / 2,
      )
    },
    rewind(state, round) {
      const tick = round * trace.ticksPerRound
      state.items = state.items
        .filter((item) => item.tick < tick)
        .map((item) =>
          item.kind === 'agreed' && item.untilTick >= tick ? { ...item, untilTick: NEVER } : item,
        )
      state.revivals = state.revivals?.filter((item) => item.tick < tick)
      state.tally = tallyOf(frameAt(trace, tick), state.items)
    },
  }),
)

/** Folds the next round into the events and the tally. */
export function readClusterEvents({ items, tally, ties, revivals }: EventLogState, words: Uint32Array): void {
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
    resumed(tick, node) {
      closeStep()
      noteFrozen(tally, node, false)
      tally.reported[node] = 0
      items.push({ kind: 'resumed', tick, node })
      emitConvergence(tick)
    },
    judge(tick, observer, node, from, to) {
      if (step?.tick !== tick || step.observer !== observer) closeStep()
      step ??= { tick, observer }
      noteBelief(tally, observer, node, from, to)
      // Only running nodes count. A node that is paused as it starts still reports its initial beliefs.
      if (observer === node || !isRunning(tally, observer)) return
      const judged = { tick, node, observer, to }
      if (truthOf(tally, node) !== 'up') {
        if (to === LIVE && (from === REMOVED || tally.agreed))
          revivals?.push({ kind: 'recovered', ...judged, stopped: tally.up[node] === 1 ? 'paused' : 'down' })
        return noteFailureSeen(judged)
      }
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
  const isWronglyDeclared = (belief: number | null): boolean =>
    truth === 'frozen' && belief !== null && isDeadOrRemoved(belief)
  if (judged !== null) {
    const wrongly = isWronglyDeclared(judged.to)
    if (isFresh('first-noticed')) items.push({ kind: 'first-noticed', stages, ...judged })
    else if (isFresh('declared')) items.push({ kind: 'declared', wrongly, stages, ...judged })
  }
  const to = sharedBelief(tally, node)
  const byAll = { tick, node, stages, to, wrongly: isWronglyDeclared(to) }
  if (isFresh('all-noticed')) items.push({ kind: 'all-noticed', ...byAll })
  else if (isFresh('all-declared')) items.push({ kind: 'all-declared', ...byAll })
}
