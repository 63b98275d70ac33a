import type { Replay, ReplayState } from '../../../session/incident/replay.ts'
import { useVisible } from '../../../ui/painters.ts'
import { useStore } from '../../../ui/use-store.ts'

export interface ReplayProps {
  readonly replay: Replay
}

export function useReplay<Part>(replay: Replay, select: (state: ReplayState) => Part): Part {
  return useStore(replay.store, select)
}

/**
 * Re-renders a visible component when the frame or the selection changes, but not for the time alone. Returns a
 * value that changes with them.
 */
export function useLoggedFrame(replay: Replay): unknown {
  const visible = useVisible()
  return useReplay(replay, ({ count, selected }) => visible && `${count} ${selected} ${[...replay.states]}`)
}
