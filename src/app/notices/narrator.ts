/** Decides what a screen reader is told about a run, given what it has been told already. */

import type { Messages } from '../../locales/index.ts'
import type { Cluster } from '../../model/cluster.ts'
import { readMemberLists } from '../../model/lists/rows.ts'
import { readCluster, shownTickOf } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { describeFailedSearch, stepAtCursor } from '../../model/simulated/current-step.ts'
import type { EventFeed } from '../../model/simulated/event-feed.ts'
import { ringedNodeOf } from '../../model/simulated/ringed-node.ts'
import { readWhy } from '../../model/why/sentences.ts'
import type { PlayerState } from '../../session/player/player-state.ts'
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { observerOf } from '../../session/view-as.ts'
import { clockAt, roundOf } from '../../sim/core/time/clock.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { NO_PROMPT, type Prompt } from '../page.ts'

/** The tick at which the cursor comes to rest, or the direction of playback. */
export function motionOf({ playing, backward, cursorTick }: PlayerState): number | 'forward' | 'backward' {
  if (!playing) return cursorTick
  return backward ? 'backward' : 'forward'
}

/** What the page's text shows. During playback, the run itself is a little ahead. */
interface Shown {
  readonly feed: EventFeed
  readonly tick: number
  readonly prompt: Prompt
  readonly t: Messages
}

/** Creates a function that returns what is new since its last call, which may be nothing. */
export function createNarrator(run: Run): (shown: Shown) => string {
  let last = { motion: motionOf(run.player.store.get()), tick: 0, prompt: NO_PROMPT }
  let lastReport = run.player.store.get().report
  const explain = createExplainer(run)
  const tellAsObserver = createObserverNarrator()
  return ({ feed, tick, prompt, t }) => {
    const motion = motionOf(run.player.store.get())
    const hasStepped = motion !== last.motion && typeof motion === 'number'
    const isNewPrompt = prompt.text !== last.prompt.text
    const isRepeated = prompt.repeats > last.prompt.repeats
    // A rerun changes the events before the cursor, but they are not new. Those passed again after a step back are.
    const passed = withoutImplied(feed.items.filter((item) => item.tick >= last.tick && item.tick < tick))
    if (prompt.narrate) {
      last = { motion, tick, prompt }
      lastReport = run.player.store.get().report
      return describeEvents(feed, passed.filter(isFault), t)
    }
    const sentences: string[] = []
    if (motion !== last.motion)
      sentences.push(typeof motion === 'number' ? describePosition(run, t) : t.transport.playing[motion])
    const isViewedAs = observerOf(run) !== null
    if (isViewedAs) {
      const observed = readCluster(run, t)
      if (observed) sentences.push(tellAsObserver(observed, hasStepped))
    } else if (!isNewPrompt || !prompt.isNarration) {
      const events = hasStepped ? passed.filter((event) => !isInCaption(run, event)) : passed
      sentences.push(describeEvents(feed, events, t))
      if (hasStepped) sentences.push(readCluster(run, t)?.caption().text ?? '', explain(t))
    }
    const { report } = run.player.store.get()
    if (!isViewedAs && !hasStepped && report !== lastReport)
      sentences.push(describeFailedSearch(run, t) ?? '')
    lastReport = report
    if (isNewPrompt || isRepeated) sentences.push(prompt.text)
    if (isNewPrompt || isRepeated || prompt.action !== last.prompt.action) sentences.push(prompt.action)
    last = { motion, tick, prompt }
    return sentences.filter(Boolean).join(' ')
  }
}

/**
 * Creates a function that returns those lines of View as's caption that are new, and the first also after a step. During
 * playback it returns '' until the observer changes a belief.
 */
function createObserverNarrator(): (cluster: Cluster, hasStepped: boolean) => string {
  let last = { beliefs: '', text: '', hint: '' }
  return ({ order, focus, belief, motion, caption, viewpoint }, hasStepped) => {
    const beliefs = order.map((member) => belief(focus, member)).join()
    if (motion === 'playing' && beliefs === last.beliefs) return ''
    const [text, hint] = [caption().text, viewpoint?.hint() ?? '']
    const lines = [(hasStepped || text !== last.text) && text, hint !== last.hint && hint]
    last = { beliefs, text, hint }
    return lines.filter(Boolean).join(' ')
  }
}

/** Creates a function that returns the side panel's explanation of a node's belief, or '' if that has not changed. */
function createExplainer(run: Run): (t: Messages) => string {
  let lastPath = ''
  return (t) => {
    // In a lesson no node is explained, because that could give the answer away.
    const { explained } = ringedNodeOf(run.viewState).get()
    if (explained === null) {
      lastPath = ''
      return ''
    }
    const { heading, sentences } = readWhy(run, readMemberLists(run, t), explained, topicOf(run).member, t)
    // Ignore the sentence about the present, because its countdown changes with every step.
    const past = sentences.filter(({ time }) => time !== null)
    const path = JSON.stringify([heading, past.map(({ time, text }) => [time, text])])
    if (path === lastPath) return ''
    lastPath = path
    return [t.happened.joined([heading]), ...sentences.map(({ text }) => text)].join(' ')
  }
}

export function describePosition(run: Run, t: Messages): string {
  const timeBase = runTimeBase(run)
  const tick = shownTickOf(run)
  return t.happened.joined([t.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))])
}

const MAX_SENTENCES = 3

/** Priority when there are too many events to announce: failures first, false positives last. */
const RANKS: Readonly<Record<LogEvent['kind'], number>> = {
  down: 0,
  up: 1,
  'all-noticed': 2,
  'first-noticed': 3,
  declared: 3,
  'all-declared': 2,
  'false-alarm': 4,
  refuted: 5,
  recovered: 5,
  froze: 1,
  resumed: 1,
  agreed: 2,
  'fault-begun': 1,
  'fault-over': 1,
}

/** Whether an event was done to the cluster, as opposed to what the nodes make of it. */
function isFault({ kind }: LogEvent): boolean {
  return RANKS[kind] <= RANKS.up
}

/** A detection is heard once: one by all implies that some node was first, and that the beliefs are now correct. */
function withoutImplied(events: readonly LogEvent[]): readonly LogEvent[] {
  const byAll = events.filter((event) => event.kind === 'all-noticed' || event.kind === 'all-declared')
  const follows = (kind: LogEvent['kind'], node: number, tick: number): boolean =>
    byAll.some((all) => all.kind === kind && 'node' in all && all.node === node && all.tick >= tick)
  return events.filter((event) => {
    if (event.kind === 'agreed') return !byAll.some(({ tick }) => tick === event.tick)
    if (event.kind === 'first-noticed') return !follows('all-noticed', event.node, event.tick)
    if (event.kind === 'declared') return event.wrongly || !follows('all-declared', event.node, event.tick)
    return true
  })
}

/** Whether an event is a detection that the caption reports too. */
function isInCaption(run: Run, event: LogEvent): boolean {
  const isFirst = event.kind === 'first-noticed' || (event.kind === 'declared' && !event.wrongly)
  if (!isFirst && event.kind !== 'all-noticed' && event.kind !== 'all-declared') return false
  const { node } = event
  const topic = topicOf(run)
  if (topic.kind === 'update') return false
  const step = stepAtCursor(run)
  if (!step) return topic.kind === 'member' && topic.member === node && !isRunning(run.frame, node)
  return step.happenings.some(
    ({ tick, changes }) => tick === event.tick && changes.some(({ member }) => member === node),
  )
}

/** Describes the most important events in one sentence, which is empty if there are none. */
function describeEvents({ lines, describe }: EventFeed, events: readonly LogEvent[], t: Messages): string {
  const ranked = lines(events).toSorted(([a], [b]) => RANKS[a.kind] - RANKS[b.kind])
  const clauses = ranked.slice(0, MAX_SENTENCES).map(describe)
  if (ranked.length > MAX_SENTENCES) clauses.push(t.eventLog.more(ranked.length - MAX_SENTENCES))
  return clauses.length > 0 ? t.happened.joined(clauses) : ''
}
