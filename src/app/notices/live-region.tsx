/** The ARIA live region that announces the run's events. */

import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { useCluster } from '../../model/read.ts'
import { useEventFeed } from '../../model/simulated/event-feed.ts'
import type { SessionProps } from '../../session/session.ts'
import type { LogEvent } from '../../sim/trace/queries/event-groups.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'

/** Speech takes time, so events within this interval are announced together. */
const PAUSE_MS = 2500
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

/** Announces events to screen readers, a few at a time. */
export function LiveRegion({ run }: SessionProps) {
  const t = useMessages()
  useCluster(run)
  const feed = useEventFeed(run.simulation)
  const [text, setText] = useState('')
  const announced = useRef(0)
  const announcedAtMs = useRef(0)
  const count = feed?.items.length
  const announce = useEffectEvent(() => {
    if (feed === null) return
    const { items: events, lines, describe } = feed
    const fresh = lines(events.slice(announced.current)).toSorted(([a], [b]) => RANKS[a.kind] - RANKS[b.kind])
    announced.current = events.length
    announcedAtMs.current = performance.now()
    const sentences = fresh.slice(0, MAX_SENTENCES).map(describe)
    if (fresh.length > MAX_SENTENCES) sentences.push(t.eventLog.more(fresh.length - MAX_SENTENCES))
    setText(t.happened.joined(sentences))
  })
  useEffect(() => {
    if (count === undefined) return
    if (count <= announced.current) {
      announced.current = count
      return
    }
    const waitMs = Math.max(0, announcedAtMs.current + PAUSE_MS - performance.now())
    const timer = setTimeout(() => announce(), waitMs)
    return () => clearTimeout(timer)
  }, [count])
  return (
    <p className="unseen" aria-live="polite">
      <Names>{text}</Names>
    </p>
  )
}
