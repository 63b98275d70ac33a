/** The ARIA live region that announces the run's steps and events. */

import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { OpeningMessages } from '../../locales/index.ts'
import { readCluster } from '../../model/read.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { type EventFeed, useEventFeed } from '../../model/simulated/event-feed.ts'
import { useChanges, usePlayer } from '../../model/use-run.ts'
import type { Run, RunProps } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import type { LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { Announcement } from '../../ui/announcement.tsx'
import { useOpeningMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

/** Speech takes time, so during playback the events within this interval are announced together. */
const PAUSE_MS = 2500
/** How often to check whether a step has ended. Steps that follow each other faster are announced as one. */
const POLL_MS = 150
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
  recovered: 5,
  froze: 1,
  resumed: 1,
  agreed: 2,
  'fault-begun': 1,
  'fault-over': 1,
}

/** Announces a step once, at its end, with its events and caption. During playback it announces only events. */
export function LiveRegion({ run }: RunProps) {
  const t = useOpeningMessages()
  useChanges(run)
  const feed = useEventFeed(run)
  const [{ text, serial }, setAnnouncement] = useState({ text: '', serial: 0 })
  // Events that the cursor has stepped back over are announced again when it passes them.
  const { tick } = run.frame
  const passed = feed?.items.filter((item) => item.tick < tick) ?? []
  /** Where the cursor comes to rest; null during playback. */
  const restTick = usePlayer(run, ({ playing, cursorTick }) => (playing ? null : cursorTick))
  const last = useRef({ restTick, tick: 0, atMs: 0 })

  /** Says what is new, if the time has come. Returns whether there is nothing more to wait for. */
  const announce = useEffectEvent((): boolean => {
    const isPlaying = restTick === null
    const mustWait = isPlaying
      ? performance.now() < last.current.atMs + PAUSE_MS
      : run.player.isMoving || tick !== run.frame.tick
    if (mustWait || feed === null || run.store.get().status === 'starting') return false
    // A rerun changes the events before the cursor, but they are not news.
    const events = passed.filter((item) => item.tick >= last.current.tick)
    const sentences = describeEvents(feed, events, t)
    const hasStepped = !isPlaying && restTick !== last.current.restTick
    const next = hasStepped ? describeStep(run, sentences, t) : sentences
    last.current = { restTick, tick, atMs: next ? performance.now() : last.current.atMs }
    if (next) setAnnouncement({ text: next, serial: serial + 1 })
    return !isPlaying
  })
  const eventsAtRest = restTick === null ? null : passed.length
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new position or event starts the wait again.
  useEffect(() => {
    const timer = setInterval(() => announce() && clearInterval(timer), POLL_MS)
    return () => clearInterval(timer)
  }, [restTick, eventsAtRest])

  return (
    <p className="unseen" aria-live="polite" aria-atomic="true">
      <Announcement serial={serial}>
        <Names>{text}</Names>
      </Announcement>
    </p>
  )
}

/** Describes the most important events in one sentence, which is empty if there are none. */
function describeEvents(
  { lines, describe }: EventFeed,
  events: readonly LogEvent[],
  t: OpeningMessages,
): string {
  const ranked = lines(events).toSorted(([a], [b]) => RANKS[a.kind] - RANKS[b.kind])
  const clauses = ranked.slice(0, MAX_SENTENCES).map(describe)
  if (ranked.length > MAX_SENTENCES) clauses.push(t.eventLog.more(ranked.length - MAX_SENTENCES))
  return clauses.length > 0 ? t.happened.joined(clauses) : ''
}

function describeStep(run: Run, events: string, t: OpeningMessages): string {
  const timeBase = runTimeBase(run)
  const { tick } = run.frame
  const position = t.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))
  return [t.happened.joined([position]), events, readCluster(run, t)?.caption()].filter(Boolean).join(' ')
}
