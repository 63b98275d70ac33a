/**
 * The timeline's time axis, for any kind of recording. Positions are in the units of `run.controls`: ticks
 * for a simulated run, and ms along the shortened time axis for real logs.
 */

import { useState } from 'react'
import type { Messages } from '../locales/index.ts'
import type { Replay } from '../session/incident/replay.ts'
import type { Run, SessionHandle } from '../session/session.ts'
import { observerOf } from '../session/view-as.ts'
import { clockAt, roundOf } from '../sim/core/time/clock.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useMessages } from '../ui/messages.ts'
import { lastValue } from './last-value.ts'
import { axisLabels } from './logged/axis.ts'
import { loggedClock } from './logged/text.ts'
import { shownTickOf } from './read.ts'
import { runTimeBase } from './simulated/actual-state.ts'
import { furthestTickShown } from './simulated/seen-events.ts'
import { type AxisLabel, roundLabels, timelineSpan } from './time-scale.ts'
import { useLive } from './use-run.ts'

interface Track {
  /** The position at the right end of the timeline. */
  readonly span: number
  /** The slider's accessible name. */
  readonly label: string
  /** The position at which a challenge's goal is reached, or will be if nothing changes. */
  readonly goal: number | null
  /** Whether it has lanes of scheduled actions. View as has none, so that revealing the truth does not resize the stage. */
  readonly hasActions: boolean
  /** Describes a position in words. Defaults to the cursor's position. */
  describe(position?: number): string
  axis(width: number): readonly AxisLabel[]
}

export interface TrackProps {
  readonly track: Track
  readonly width: number
}

/** Returns the same object while the axis is unchanged, so that what is drawn along it need not render again. */
export function useTrack(run: SessionHandle): Track {
  const t = useMessages()
  const { replay, simulation } = useLive(run)
  const rounds = simulation ? roundsToShow(simulation) : 0
  const [cached] = useState(lastValue<Track>)
  return cached([useStore(run.store), useStore(run.viewState), t, rounds], () =>
    replay ? loggedTrack(replay, t) : simulatedTrack(simulation, t, rounds),
  )
}

export function simulatedTrack(run: Run, { transport, time }: Messages, spanRounds: number): Track {
  const timeBase = runTimeBase(run)
  return {
    span: spanRounds * timeBase.ticksPerRound,
    label: transport.position,
    goal: run.viewState.get().goal,
    hasActions: run.schedule.activeFaults.length > 0 && observerOf(run) === null,
    describe: (tick = shownTickOf(run)) =>
      transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase)),
    axis: (width) => roundLabels(spanRounds, width, (round) => time.axisLabel(round, timeBase.roundMs)),
  }
}

/** The timeline is extended to show a scheduled action if the action is within this many timeline lengths. */
const SCHEDULE_LOOKAHEAD = 3

function roundsToShow(run: Run): number {
  const { ticksPerRound } = run.trace
  const horizon = Math.ceil(furthestTickShown(run) / ticksPerRound)
  const faults = observerOf(run) === null ? run.schedule.activeFaults : []
  const actions = faults.flatMap(({ from, until }) => [from, until])
  const scheduled = [run.viewState.get().goal ?? 0, ...actions]
    .map((tick) => tick / ticksPerRound)
    .filter((round) => round < timelineSpan(horizon) * SCHEDULE_LOOKAHEAD)
  return timelineSpan(Math.max(horizon, ...scheduled))
}

function loggedTrack(replay: Replay, t: Messages): Track {
  const { axis, incident, store } = replay
  return {
    span: replay.end,
    label: t.replay.transport.position,
    goal: null,
    hasActions: false,
    describe(position) {
      const { date, time } = loggedClock(replay, axis.timeAt(position ?? replay.position))
      // Several events can share a time, so the cursor's event count is read from the store and not from its
      // position.
      const count = position === undefined ? store.get().count : axis.countAt(position)
      const { positionOf, zone } = t.replay.transport
      return positionOf(`${date} ${time} ${zone(incident.unzoned)}`.trim(), count, incident.events.length)
    },
    axis: (width) => axisLabels(replay, width),
  }
}
