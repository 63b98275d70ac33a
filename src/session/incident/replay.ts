/**
 * The third kind of recording: an incident, with its cursor and selection. Nothing is computed, so every move
 * is immediate. Its members are not the scenario's nodes, so it shares no position or index with the run.
 */
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import type { Controls } from '../player/controls.ts'
import { createStore, type Watched } from '../store.ts'
import { createLoggedFrame, type LoggedFrame, type LoggedState } from './logged-frame.ts'
import { shortenNames } from './short-names.ts'
import { createTimeAxis, type TimeAxis } from './time-axis.ts'

export interface ReplayState {
  /** The number of events that have happened. The last of them is the current event. */
  readonly count: number
  /** The cursor's position on the time axis. */
  readonly position: number
  readonly playing: boolean
  readonly backward: boolean
  readonly speed: number
  readonly selected: number | null
  /** What the side panel shows. */
  readonly panel: 'findings' | 'events'
}

/** Its positions are on the time axis, its steps are events, and its speeds are multiples of real time. */
export interface Replay extends Controls {
  readonly incident: Incident
  readonly store: Watched<ReplayState>
  readonly axis: TimeAxis
  /** The frame at the cursor. It is mutated in place. */
  readonly frame: LoggedFrame
  /** By member: a label that is short and unique. */
  readonly shortNames: readonly string[]
  /** The members, sorted by label. */
  readonly order: readonly number[]
  /** The members whose logs state their actual state at the cursor. */
  readonly states: ReadonlyMap<number, LoggedState>
  /** The wall-clock time at the cursor. */
  readonly timeMs: number
  /** The last event that has happened. */
  readonly current: LoggedEvent | null
  /** The selected member, or else the one that the current event is about. */
  readonly focus: number | null
  /** Moves to just after the event at an index; -1 is the start. */
  showEvent(index: number): void
  seekTime(timeMs: number): void
  select(member: number | null): void
  showPanel(panel: ReplayState['panel']): void
  draw(elapsedMs: number): void
}

const SPEEDS: readonly number[] = [0.25, 1, 4, 16, 64, 256, 1024, 4096]

/** The first speed is the slowest, from real time up, that plays everything in this time. */
const WHOLE_REPLAY_MS = 60_000
/** After a longer gap, as in a hidden tab, playback continues where it was. */
const MAX_FRAME_MS = 100

/**
 * Opens an incident at its first accusation, or at its first event if it has none. A corrected incident opens
 * where its earlier version was left.
 */
export function createReplay(incident: Incident, corrected: Replay | null = null): Replay {
  const { members, events } = incident
  const axis = createTimeAxis(events)
  const frame = createLoggedFrame(incident)
  const fitting = SPEEDS.find((speed) => speed >= 1 && axis.length / speed <= WHOLE_REPLAY_MS)
  const store = createStore<ReplayState>({
    count: 0,
    position: 0,
    playing: false,
    backward: false,
    speed: fitting ?? Math.max(...SPEEDS),
    selected: null,
    panel: 'findings',
  })
  const move = (count: number, position: number, playing = false): void => {
    frame.seek(count)
    store.set({ count, position, playing })
  }
  const seek = (to: number, playing?: boolean): void => {
    const position = Math.min(Math.max(to, 0), axis.length)
    move(axis.countAt(position), position, playing)
  }
  const showEvent = (index: number): void => {
    const count = Math.min(Math.max(index + 1, 0), events.length)
    move(count, axis.positions[count - 1] ?? 0)
  }
  const shortNames = shortenNames(members.map(({ name }) => name))
  const { compare } = new Intl.Collator('en', { numeric: true })
  let cached: { readonly at: ReplayState; readonly states: Replay['states'] } | null = null
  const replay: Replay = {
    incident,
    store,
    axis,
    frame,
    shortNames,
    order: [...members.keys()].sort((a, b) => compare(shortNames[a] as string, shortNames[b] as string)),
    speeds: SPEEDS,
    end: axis.length,
    get speed() {
      return store.get().speed
    },
    get position() {
      return store.get().position
    },
    get states() {
      if (cached?.at !== store.get()) cached = { at: store.get(), states: frame.statesAt(replay.timeMs) }
      return cached.states
    },
    get timeMs() {
      return axis.timeAt(store.get().position)
    },
    get current() {
      return events[store.get().count - 1] ?? null
    },
    get focus() {
      return store.get().selected ?? replay.current?.subject ?? replay.current?.observer ?? null
    },
    showEvent,
    step(by) {
      const { count, position } = store.get()
      // From between two events, the first step back returns to the current one.
      const isPast = by < 0 && position > (axis.positions[count - 1] ?? 0)
      const from = isPast ? count : count - 1
      if (by < 0 || count < events.length) showEvent(from + by)
    },
    skip: (direction) => replay.step(direction),
    seek: (position) => seek(position),
    seekTime: (timeMs) => seek(axis.positionAt(timeMs)),
    play(backward = false) {
      // At the end, play again from the start.
      if (!backward && store.get().position >= axis.length) seek(0)
      store.set({ playing: true, backward })
    },
    pause: () => store.set({ playing: false }),
    setSpeed: (speed) => store.set({ speed }),
    select: (member) => store.set({ selected: member !== null && member in members ? member : null }),
    showPanel: (panel) => store.set({ panel }),
    get isAnimating() {
      return store.get().playing
    },
    get isMoving() {
      return store.get().playing
    },
    draw(elapsedMs) {
      const { playing, backward, speed, position } = store.get()
      if (!playing) return
      const next = position + Math.min(elapsedMs, MAX_FRAME_MS) * (backward ? -speed : speed)
      seek(next, backward ? next > 0 : next < axis.length)
    },
  }

  // Logs start with joins, of which a large cluster has thousands.
  const accusation = events.findIndex(
    ({ kind }) => kind === 'suspect' || kind === 'dead' || kind === 'accused',
  )
  if (corrected === null) showEvent(Math.max(accusation, 0))
  else {
    // A correction may shift times and renumber members, but lines and names stay.
    const { selected, speed, panel } = corrected.store.get()
    const name = selected === null ? null : corrected.incident.members[selected]?.name
    const at = corrected.current?.line
    const same = events.findIndex(({ line }) => at && line?.number === at.number && line.file === at.file)
    store.set({ speed, panel })
    replay.select(members.findIndex((member) => member.name === name))
    if (same >= 0) showEvent(same)
    else replay.seekTime(corrected.timeMs)
  }
  return replay
}
