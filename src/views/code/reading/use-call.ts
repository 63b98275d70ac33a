import { useRef } from 'react'
import type { Run } from '../../../run/run.ts'
import { type Call, callBefore, findCall, lastCall, nextCall } from '../../../trace/questions/calls.ts'
import { useLooks, usePlayer, useRun } from '../../use-run.ts'

export interface NearCalls {
  /** The last call that is over at the cursor, of the chosen node if there is one; null while the run plays. */
  readonly call: Call | null
  readonly isPlaying: boolean
  /** The call that comes after it, whichever node it is of; null when that was not computed yet. */
  readonly next: Call | null
  /** Brings the cursor to the next call, or to the last one when `way` is −1, and chooses its node. */
  go(way: -1 | 1): Promise<void>
  /** Brings it to a call that may not be computed yet, and to a step of that. */
  goTo(name: Omit<Call, 'position'>, step: number): Promise<void>
}

/** A cluster that is quiet for longer has nothing to show. */
const PATIENCE_ROUNDS = 50

/** The call at the cursor, and the way to others. */
export function useCall(run: Run): NearCalls {
  const isPlaying = usePlayer(run, ({ playing }) => playing)
  const cursorTick = usePlayer(run, ({ playing, cursorTick: tick }) => (playing ? null : tick))
  const selected = useLooks(run, (looks) => looks.selected)
  // What is settled later may be the next call, and another scenario has others.
  usePlayer(run, ({ playing, settledRounds }) => (playing ? null : settledRounds))
  useRun(run, ({ scenario }) => scenario)
  const call = cursorTick === null ? null : lastCall(run.trace, cursorTick, selected)
  const now = useRef(call)
  now.current = call

  const findNext = async (): Promise<Call | null> => {
    const from = now.current?.position ?? -1
    for (let rounds = 0; rounds < PATIENCE_ROUNDS; rounds++) {
      const found = nextCall(run.trace, from, null)
      if (found) return found
      await run.player.seek((run.trace.rounds + 1) * run.trace.ticksPerRound)
    }
    return null
  }
  const stand = async ({ position, node }: Call, step: number | null): Promise<void> => {
    await run.player.seek(position)
    run.looks.set({ selected: node, step: step === null ? null : { position, step } })
  }
  return {
    call,
    isPlaying,
    next: cursorTick === null ? null : nextCall(run.trace, call?.position ?? -1, null),
    async go(way) {
      const from = now.current
      const found = way > 0 ? await findNext() : from && callBefore(run.trace, from, null)
      if (found) await stand(found, null)
    },
    async goTo(name, step) {
      await run.player.seek(name.tick + 1)
      const found = findCall(run.trace, name)
      if (found) await stand(found, step)
    },
  }
}
