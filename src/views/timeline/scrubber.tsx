/** The timeline's slider, which moves the cursor. */
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { Run } from '../../session/session.ts'
import { clockAt, roundOf } from '../../sim/core/clock.ts'
import { useMessages } from '../../ui/messages.ts'
import { addPainter } from '../../ui/painters.ts'
import { runTimeBase } from '../actual-state.ts'
import { useRefresh } from '../use-refresh.ts'
import type { TrackProps } from './timeline-marks.tsx'
import './timeline.css'

/** The cursor's slider. Drag it, or step a round at a time with the arrow keys. */
export function Scrubber({ run, spanRounds, width }: TrackProps) {
  useRefresh(run)
  const t = useMessages()
  const [seeker] = useState(() => createSeeker(run))
  const input = useRef<HTMLInputElement>(null)
  const past = useRef<HTMLDivElement>(null)
  const thumb = useRef<HTMLDivElement>(null)
  const { ticksPerRound } = run.trace
  const spanTicks = spanRounds * ticksPerRound

  useEffect(() => {
    let painted = Number.NaN
    return addPainter(() => {
      const fraction = Math.min(1, run.shownTick / spanTicks)
      if (fraction === painted || seeker.isBusy()) return
      painted = fraction
      if (past.current) past.current.style.transform = `scaleX(${fraction})`
      if (thumb.current) thumb.current.style.transform = `translateX(${fraction * width}px)`
      if (input.current) input.current.valueAsNumber = Math.floor(run.shownTick)
    })
  }, [run, seeker, spanTicks, width])

  const moveByKey = (event: KeyboardEvent): void => {
    const rounds = KEYS[event.key]
    if (rounds === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    void run.player.step(rounds)
  }
  const drag = (tick: number): void => {
    if (thumb.current) thumb.current.style.transform = `translateX(${(tick / spanTicks) * width}px)`
    seeker.seek(tick)
  }
  const timeBase = runTimeBase(run)
  const shown = run.frame.tick
  return (
    <div className="scrubber">
      <div className="track">
        <div
          className="settled"
          style={{ transform: `scaleX(${Math.min(1, run.trace.rounds / spanRounds)})` }}
        />
        <div className="past" ref={past} />
      </div>
      <input
        ref={input}
        type="range"
        min={0}
        max={spanTicks}
        step={1}
        defaultValue={0}
        aria-label={t.transport.position}
        aria-valuetext={t.transport.positionOf(roundOf(shown, timeBase), clockAt(shown, timeBase))}
        onKeyDown={moveByKey}
        onChange={(event) => drag(event.target.valueAsNumber)}
      />
      <div className="thumb" ref={thumb} aria-hidden="true" />
    </div>
  )
}

const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
}

/** Serialises seeks during a drag: runs one at a time, and keeps only the latest pending one. */
export interface Seeker {
  /** Whether a seek is in progress. */
  isBusy(): boolean
  seek(tick: number): void
}

function createSeeker(run: Run): Seeker {
  let pending: number | null = null
  let busy = false
  const drain = async (): Promise<void> => {
    busy = true
    try {
      while (pending !== null) {
        const tick = pending
        pending = null
        await run.player.seek(tick)
      }
    } finally {
      busy = false
    }
  }
  return {
    isBusy: () => busy,
    seek(tick) {
      pending = tick
      if (!busy) void drain()
    },
  }
}
