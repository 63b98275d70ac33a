/** The timeline's time axis, whichever recording it belongs to. Positions are those of `run.controls`. */
import type { OpeningMessages } from '../locales/index.ts'
import type { Replay } from '../session/incident/replay.ts'
import type { Run, Session } from '../session/session.ts'
import { clockAt, roundOf } from '../sim/core/clock.ts'
import { useOpeningMessages } from '../ui/messages.ts'
import { axisLabels } from './logged/axis.ts'
import { loggedClock } from './logged/text.ts'
import { useCluster } from './read.ts'
import { runTimeBase } from './simulated/actual-state.ts'
import { furthestTickShown } from './simulated/seen-events.ts'
import { type AxisLabel, roundLabels, timelineSpan } from './time-scale.ts'

interface Track {
  /** The position at the right end. */
  readonly span: number
  /** The slider's accessible name. */
  readonly label: string
  /** The position at which a challenge's goal is reached, or will be if nothing changes. */
  readonly goal: number | null
  /** Whether any actions are scheduled. */
  readonly hasActions: boolean
  /** A position in words; by default the cursor's. */
  describe(position?: number): string
  axis(width: number): readonly AxisLabel[]
}

export interface TrackProps {
  readonly track: Track
  readonly width: number
}

export function useTrack(run: Session): Track {
  useCluster(run)
  const t = useOpeningMessages()
  const { replay, simulation } = run
  return replay ? loggedTrack(replay, t) : simulatedTrack(simulation, t, roundsToShow(simulation))
}

export function simulatedTrack(run: Run, { transport, time }: OpeningMessages, spanRounds: number): Track {
  const timeBase = runTimeBase(run)
  return {
    span: spanRounds * timeBase.ticksPerRound,
    label: transport.position,
    goal: run.viewState.get().goal,
    hasActions: run.schedule.activeFaults.length > 0,
    describe: (tick = run.frame.tick) =>
      transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase)),
    axis: (width) => roundLabels(spanRounds, width, (round) => time.axisLabel(round, timeBase.roundMs)),
  }
}

/** Actions scheduled within this many timeline lengths extend the timeline. */
const SCHEDULE_LOOKAHEAD = 3

function roundsToShow(run: Run): number {
  const { ticksPerRound } = run.trace
  const horizon = Math.ceil(furthestTickShown(run) / ticksPerRound)
  const actions = run.schedule.activeFaults.flatMap(({ from, until }) => [from, until])
  const scheduled = [run.viewState.get().goal ?? 0, ...actions]
    .map((tick) => tick / ticksPerRound)
    .filter((round) => round < timelineSpan(horizon) * SCHEDULE_LOOKAHEAD)
  return timelineSpan(Math.max(horizon, ...scheduled))
}

function loggedTrack(replay: Replay, t: OpeningMessages): Track {
  const { axis, incident, store } = replay
  return {
    span: replay.end,
    label: t.replay.transport.position,
    goal: null,
    hasActions: false,
    describe(position) {
      const { date, time } = loggedClock(replay, axis.timeAt(position ?? replay.position))
      // The cursor can stand between events that were logged at the same time.
      const count = position === undefined ? store.get().count : axis.countAt(position)
      return t.replay.transport.positionOf(`${date} ${time}`.trim(), count, incident.events.length)
    },
    axis: (width) => axisLabels(replay, width),
  }
}
