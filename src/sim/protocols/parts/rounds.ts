/** For protocols that have no timer but the round. */
import type { Env, NodeState } from '../../core/protocol.ts'

export interface RoundState extends NodeState {
  /** The tick of the node's next round. */
  roundTick: number
}

export function firstRound({ nextRoundTick }: Env): RoundState {
  return { roundTick: nextRoundTick, wakeTick: nextRoundTick, sendTick: nextRoundTick }
}

/** Schedules the next round, and returns whether one begins now. Other things can wake a node too. */
export function beginsRound(state: RoundState, env: Env): boolean {
  const begins = env.tick >= state.roundTick
  if (begins) state.roundTick = env.nextRoundTick
  state.wakeTick = state.roundTick
  state.sendTick = state.roundTick
  return begins
}
