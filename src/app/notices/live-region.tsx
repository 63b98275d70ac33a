/** The ARIA live region that announces the run's steps and events, and the side panel's prompt. */

import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { useEventFeed } from '../../model/simulated/event-feed.ts'
import { useLive, usePlayer, useViewState } from '../../model/use-run.ts'
import type { RunProps, SessionProps } from '../../session/session.ts'
import { Announcement } from '../../ui/announcement.tsx'
import { clamp } from '../../ui/draw/geometry.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { usePage } from '../page.ts'
import { withCurrentLines } from './current-events.ts'
import { createNarrator, motionOf } from './narrator.ts'

/** Speech takes time, so during playback the events within this interval are announced together. */
const PAUSE_MS = 2500
/** How often to check whether a step has ended. Steps that follow each other faster are announced as one. */
const POLL_MS = 150
/**
 * Orca drops a live region's text while it works through a changed page. A step changes each node's description, and a
 * pause or a new prompt redraws much of the page besides.
 */
const DELAY_MS = { perNode: 60, afterRedraw: 750, longest: 1500 }

/** Announces a step once, at its end, with its events and caption. During playback it leaves out the caption. */
export function LiveRegion({ run: handle }: RunProps) {
  const t = useMessages()
  const run = useLive(handle)
  const feed = useEventFeed(run)
  const [{ text, serial }, setAnnouncement] = useState({ text: '', serial: 0 })
  const narrate = useMemo(() => createNarrator(run), [run])
  const page = usePage()
  const prompt = useStore(page.prompt)
  const motion = usePlayer(run, motionOf)
  const report = usePlayer(run, (state) => state.report)
  const viewpoint = useViewState(
    run,
    ({ observer, hideTruth, selected }) => observer !== null && `${observer} ${hideTruth} ${selected}`,
  )
  const isPlaying = typeof motion !== 'number'
  // The feed and the prompt belong to this tick and scenario, which the run may have left.
  const { tick } = run.frame
  const { scenario } = run.store.get()
  const last = useRef({ motion, prompt, atMs: 0 })
  const changedAtMs = useRef(0)

  /** Says what is new, if the time has come. Returns whether there is nothing more to wait for. */
  const announce = useEffectEvent((): boolean => {
    const { status, wantedScenario } = run.store.get()
    const nowMs = performance.now()
    const mustWait = isPlaying
      ? motion === last.current.motion && nowMs < last.current.atMs + PAUSE_MS
      : run.player.isMoving || tick !== run.frame.tick || scenario !== wantedScenario
    if (mustWait || feed === null || status === 'starting' || page.layout.get().isPreparing) {
      changedAtMs.current = nowMs
      return false
    }
    const hasNewPrompt = prompt.text !== last.current.prompt.text
    const isRedrawn = hasNewPrompt || typeof last.current.motion !== 'number'
    const shortestMs = isRedrawn ? DELAY_MS.afterRedraw : 0
    const delayMs = clamp(DELAY_MS.perNode * scenario.nodes, shortestMs, DELAY_MS.longest)
    if (!isPlaying && nowMs < changedAtMs.current + delayMs) return false
    const compared = prompt.narrate?.(prompt.repeats > last.current.prompt.repeats)
    if (compared === null) return false
    const own = narrate({ feed: withCurrentLines(feed, tick), tick, prompt, t })
    const next = [compared, own].filter(Boolean).join(' ')
    last.current = { motion, prompt, atMs: next ? nowMs : last.current.atMs }
    if (next) setAnnouncement({ text: next, serial: serial + 1 })
    return !isPlaying
  })
  const eventsAtRest = isPlaying ? null : feed?.items.filter((item) => item.tick < tick).length
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new position, event or prompt starts the wait again.
  useEffect(() => {
    changedAtMs.current = performance.now()
    const timer = setInterval(() => announce() && clearInterval(timer), POLL_MS)
    return () => clearInterval(timer)
  }, [motion, eventsAtRest, prompt, report, viewpoint])
  // A region is read out when it reappears, so it is emptied when another page hides the playground.
  useEffect(() => () => setAnnouncement({ text: '', serial: 0 }), [])

  return (
    <p className="unseen" aria-live="polite" aria-atomic="true">
      <Announcement serial={serial}>
        <Names>{text}</Names>
      </Announcement>
    </p>
  )
}

/** An incident announces its own events, but only at rest, so Play would get no answer. */
export function ReplayLiveRegion({ run }: SessionProps) {
  const { transport } = useMessages()
  const playing = useStore(run.controls.store, (state) => state.playing)
  const backward = useStore(run.controls.store, (state) => state.backward)
  return (
    <p className="unseen" aria-live="polite">
      {playing && transport.playing[backward ? 'backward' : 'forward']}
    </p>
  )
}
