import { useRef } from 'react'
import type { Run } from '../../../run/run.ts'
import { type Call, callBefore, findCall, lastCall, nextCall } from '../../../trace/questions/calls.ts'
import { usePlayer, useRun, useViewState } from '../../use-run.ts'

export interface CallNavigation {
  /** The last call completed at the cursor, on the selected node if there is one. Null during playback. */
  readonly call: Call | null
  readonly isPlaying: boolean
  /** The next call on any node, or null if it has not been simulated yet. */
  readonly next: Call | null
  /** Moves the cursor to the next (1) or previous (−1) call and selects its node. */
  go(direction: -1 | 1): Promise<void>
  /** Moves the cursor to a step of a call, simulating up to it if necessary. */
  goTo(name: Omit<Call, 'position'>, step: number): Promise<void>
}

/** Stop searching for the next call after this many idle rounds. */
const MAX_SEARCH_ROUNDS = 50

/** Returns the call at the cursor and functions that move to other calls. */
export function useCall(run: Run): CallNavigation {
  const isPlaying = usePlayer(run, ({ playing }) => playing)
  const cursorTick = usePlayer(run, ({ playing, cursorTick: tick }) => (playing ? null : tick))
  const selected = useViewState(run, (viewState) => viewState.selected)
  // Re-render when more rounds settle or the scenario changes: either can change the next call.
  usePlayer(run, ({ playing, settledRounds }) => (playing ? null : settledRounds))
  useRun(run, ({ scenario }) => scenario)
  const call = cursorTick === null ? null : lastCall(run.trace, cursorTick, selected)
  const now = useRef(call)
  now.current = call

  const findNext = async (): Promise<Call | null> => {
    const from = now.current?.position ?? -1
    for (let rounds = 0; rounds < MAX_SEARCH_ROUNDS; rounds++) {
      const found = nextCall(run.trace, from, null)
      if (found) return found
      await run.player.seek((run.trace.rounds + 1) * run.trace.ticksPerRound)
    }
    return null
  }
  const seekTo = async ({ position, node }: Call, step: number | null): Promise<void> => {
    await run.player.seek(position)
    run.viewState.set({ selected: node, step: step === null ? null : { position, step } })
  }
  return {
    call,
    isPlaying,
    next: cursorTick === null ? null : nextCall(run.trace, call?.position ?? -1, null),
    async go(direction) {
      const from = now.current
      const found = direction > 0 ? await findNext() : from && callBefore(run.trace, from, null)
      if (found) await seekTo(found, null)
    },
    async goTo(name, step) {
      await run.player.seek(name.tick + 1)
      const found = findCall(run.trace, name)
      if (found) await seekTo(found, step)
    },
  }
}
