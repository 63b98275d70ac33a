import type { Replay, ReplayState } from '../../../../session/incident/replay.ts'
import { useStore } from '../../../../ui/hooks/use-store.ts'

export interface ReplayProps {
  readonly replay: Replay
}

export function useReplay<Part>(replay: Replay, select: (state: ReplayState) => Part): Part {
  return useStore(replay.store, select)
}
