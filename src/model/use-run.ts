/**
 * Hooks that subscribe a component to a run, and return what they subscribe to. Only here may the result of a
 * subscription be discarded (`scripts/lint/subscriptions.grit`).
 */

import { useState } from 'react'
import type { PlayerState } from '../session/player/player-state.ts'
import {
  type Live,
  type LiveProps,
  peek,
  type RunHandle,
  type Session,
  type SessionHandle,
} from '../session/session.ts'
import type { RunState } from '../session/state.ts'
import { observerOf } from '../session/view-as.ts'
import type { ViewState } from '../session/view-state.ts'
import type { FaultSchedule } from '../sim/core/actions/schedule.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useVisible } from '../ui/painters.ts'
import { lastValue } from './last-value.ts'
import { throttledChanges } from './throttle.ts'

export interface NodeProps extends LiveProps {
  readonly node: number
}

/**
 * Returns the run with its frame and recording. While the component is visible, it re-renders a few times a
 * second as the cursor moves, and once more as soon as the cursor stops. It may pass the result to its children.
 */
export function useLive<Handle extends SessionHandle>(run: Handle): Live<Handle> {
  const isVisible = useVisible()
  useStore(throttledChanges(peek(run)), (count) => (isVisible ? count : -1))
  return peek(run)
}

/** Selects from the frame or the recording, and re-renders as soon as that part changes. `select` runs on every frame. */
export function useLiveValue<Handle extends SessionHandle, Part>(
  run: Handle,
  select: (live: Live<Handle>) => Part,
): Part {
  return useStore(run.changes, () => select(peek(run)))
}

/** Like `useLive`, for a component that is too costly to follow playback: it re-renders when an item of `key` changes. */
export function useLiveOn<Handle extends SessionHandle>(
  run: Handle,
  key: (live: Live<Handle>) => readonly unknown[],
): Live<Handle> {
  const [cached] = useState(lastValue<object>)
  useLiveValue(run, (live) => cached(key(live), () => ({})))
  return peek(run)
}

/** Selects from the run's state. */
export function useRun<Part>(run: SessionHandle, select: (state: RunState, live: Session) => Part): Part {
  return useStore(run.store, (state) => select(state, peek(run)))
}

/** Re-renders when an incident is opened or closed, so that `simulation` and `replay` can be read from the result. */
export function useShown(run: SessionHandle): SessionHandle {
  useRun(run, (state) => state.replay)
  return run
}

/** Returns the schedule of the run's scenario. */
export function useSchedule(run: RunHandle): FaultSchedule {
  return useStore(run.store, () => peek(run).schedule)
}

/** Selects from the player's state: the cursor and playback. */
export function usePlayer<Part>(run: RunHandle, select: (state: PlayerState) => Part): Part {
  return useStore(run.player.store, select)
}

/** Selects from the view state. */
export function useViewState<Part>(run: SessionHandle, select: (viewState: ViewState) => Part): Part {
  return useStore(run.viewState, select)
}

/** Selects a value that depends on both the run's state and the view state. */
export function useShownValue<Part>(run: SessionHandle, select: (run: SessionHandle) => Part): Part {
  useStore(run.store, () => select(run))
  return useStore(run.viewState, () => select(run))
}

/** Whether the cluster is viewed as one node. That node's panel then takes the place of all others. */
export function useIsViewedAs(run: SessionHandle): boolean {
  return useShownValue(run, observerOf) !== null
}
