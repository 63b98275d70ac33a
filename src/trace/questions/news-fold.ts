/** Reads the news off a trace, round by round. */
import { isDoubt, isGivenUp, LIVE } from '../../core/belief.ts'
import { NEVER } from '../../core/clock.ts'
import { verdictOn } from '../../core/truth.ts'
import { frameAt, perTrace } from '../derived.ts'
import { createFold } from '../fold.ts'
import { isRunning, truthOf } from '../frame.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { isLasting, type Judged, type News } from './news.ts'
import {
  type DoubtStage,
  type NewsTally,
  noteBelief,
  noteDown,
  noteFrozen,
  noteUp,
  STAGES,
  sharedBelief,
  stagesOf,
  tallyOf,
  updateAgreed,
} from './news-tally.ts'

/**
 * What happened in a trace as far as it is settled, in the order of the ticks. It has to be asked for once before the
 * first round is let go: what happened there can not be told later.
 */
export function newsOf(trace: Trace): readonly News[] {
  return newsFolds(trace).upTo(trace.rounds)?.items ?? []
}

/** The same events, with `tied` set where several observers were first to detect or declare a failure in one tick. */
export function withTies(trace: Trace, news: readonly News[]): readonly News[] {
  const ties = newsFolds(trace).upTo(trace.rounds)?.ties
  return news.map((item) => {
    const tied = ties?.get(item)
    return tied && tied.length > 1 ? { ...item, tied } : item
  })
}

/** How many news are kept. Where there are more, the oldest false alarms are dropped. */
const MOST_NEWS = 20_000

/** The news so far, and what has to be known to go on. */
export interface NewsState {
  items: News[]
  tally: NewsTally
  /** By event that names a first observer: all observers that reached the same belief in that tick. Omit to skip this. */
  readonly ties?: WeakMap<News, number[]>
}

const newsFolds = perTrace((trace) =>
  createFold<NewsState>(trace, {
    start: (first) =>
      first === 0
        ? {
            round: 0,
            late: false,
            state: { items: [], tally: tallyOf(trace.firstFrame(), []), ties: new WeakMap() },
          }
        : null,
    round(state, words) {
      readNews(state, words)
      if (state.items.length > MOST_NEWS)
        state.items = state.items.filter((item, i) => isLasting(item) || i > state.items.length / 2)
    },
    back(state, round) {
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

/** Reads what the next round says into the news and the tally. */
export function readNews({ items, tally, ties }: NewsState, words: Uint32Array): void {
  /** Who is judging, and when. */
  let step: { readonly tick: number; readonly observer: number } | null = null
  /** By node: the events of this round that name a first observer of its failure. */
  const firsts = new Map<number, (News & Judged)[]>()
  const noteFailureSeen = (judged: Judged): void => {
    const { tick, node, observer, to } = judged
    const known = firsts.get(node) ?? []
    for (const first of known) {
      const tied = first.tick === tick && first.to === to ? ties?.get(first) : undefined
      if (tied && !tied.includes(observer)) tied.push(observer)
    }
    const count = items.length
    tellStages(items, tally, node, tick, judged)
    const added = items[count]
    if (added?.kind === 'first-noticed' || (added?.kind === 'declared' && !added.wrongly)) {
      ties?.set(added, [observer])
      firsts.set(node, [...known, added])
    }
  }
  const tellAgreement = (tick: number): void => {
    const change = updateAgreed(tally)
    if (change === 'begun') items.push({ kind: 'agreed', tick, untilTick: NEVER })
    if (change === 'over') endAgreement(items, tick)
  }
  /** What a node judges at once is looked at as a whole: in between it may agree by chance. */
  const closeStep = (): void => {
    if (step !== null) tellAgreement(step.tick)
    step = null
  }
  /** A node does not answer any more, and does not notice anything: of others, all may have noticed now. */
  const silence = (tick: number, node: number, note: () => void, item: () => News): void => {
    closeStep()
    note()
    tally.told[node] = stagesOf(tally, node)
    items.push(item())
    tally.up.forEach((_, other) => {
      if (other !== node) tellStages(items, tally, other, tick, null)
    })
    tellAgreement(tick)
  }
  readEvents(words, {
    down: (tick, node, reason) =>
      silence(
        tick,
        node,
        () => noteDown(tally, node),
        () => ({ kind: 'down', tick, node, reason, stages: tally.told[node] as number }),
      ),
    up(tick, node) {
      closeStep()
      noteUp(tally, node)
      tally.told[node] = 0
      if (tick > 0) items.push({ kind: 'up', tick, node })
      // What it believes as it comes up belongs to this step.
      step = { tick, observer: node }
    },
    froze: (tick, node) =>
      silence(
        tick,
        node,
        () => noteFrozen(tally, node, true),
        () => ({ kind: 'froze', tick, node, stages: tally.told[node] as number }),
      ),
    goesOn(tick, node) {
      closeStep()
      noteFrozen(tally, node, false)
      tally.told[node] = 0
      items.push({ kind: 'goes-on', tick, node })
      tellAgreement(tick)
    },
    judge(tick, observer, node, from, to) {
      if (step?.tick !== tick || step.observer !== observer) closeStep()
      step ??= { tick, observer }
      noteBelief(tally, observer, node, from, to)
      // The beliefs of a node that does not run do not count, but one that is frozen as it starts has judged once.
      if (observer === node || !isRunning(tally, observer)) return
      const judged = { tick, node, observer, to }
      if (truthOf(tally, node) !== 'up') return noteFailureSeen(judged)
      if (from === LIVE && isDoubt(to)) items.push({ kind: 'false-alarm', ...judged })
      else if (isGivenUp(to) && !isGivenUp(from)) tellDeclared(items, tally, judged)
      if (isDoubt(from) && to === LIVE) {
        tally.told[node] = 0
        items.push({ kind: 'recovered', ...judged })
      }
    },
  })
  closeStep()
}

/** Notes in the last agreement that somebody is wrong again. */
function endAgreement(items: News[], untilTick: number): void {
  const at = items.findLastIndex(({ kind }) => kind === 'agreed')
  const last = items[at]
  if (last?.kind === 'agreed') items[at] = { ...last, untilTick }
}

const DECLARED = 1 << STAGES.indexOf('declared')

/** Tells the first who holds a node dead that runs and was only doubted so far. */
function tellDeclared(items: News[], { told }: NewsTally, judged: Judged): void {
  if (((told[judged.node] as number) & DECLARED) !== 0) return
  told[judged.node] = DECLARED
  items.push({ kind: 'declared', wrongly: true, stages: DECLARED, ...judged })
}

/**
 * Tells the stages that a node which is down or frozen has newly reached: by the judgement of one, or, when that is null,
 * because one who still believed it is silent now. Who gives it up at once has not doubted it before.
 */
function tellStages(
  items: News[],
  tally: NewsTally,
  node: number,
  tick: number,
  judged: Judged | null,
): void {
  const truth = truthOf(tally, node)
  if (truth === 'up') return
  const before = tally.told[node] as number
  const fresh = stagesOf(tally, node) & ~before
  if (fresh === 0) return
  const stages = before | fresh
  tally.told[node] = stages
  const isFresh = (stage: DoubtStage): boolean => (fresh & (1 << STAGES.indexOf(stage))) !== 0
  if (judged !== null) {
    const wrongly = verdictOn(truth, judged.to) === 'false-alarm'
    if (isFresh('first-noticed')) items.push({ kind: 'first-noticed', stages, ...judged })
    else if (isFresh('declared')) items.push({ kind: 'declared', wrongly, stages, ...judged })
  }
  const to = sharedBelief(tally, node)
  const byAll = { tick, node, stages, to, wrongly: to !== null && verdictOn(truth, to) === 'false-alarm' }
  if (isFresh('all-noticed')) items.push({ kind: 'all-noticed', ...byAll })
  else if (isFresh('all-declared')) items.push({ kind: 'all-declared', ...byAll })
}
