import { LIVE } from '../../src/sim/core/belief.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import type { Frame } from '../../src/sim/trace/frame.ts'
import { endTick, play, traceOf } from './play.ts'
import { some } from './some.ts'

/** A run that can be looked at at any round. */
export interface Watched {
  /** The frame after all that happened before a round; one object that changes. */
  at(round: number): Frame
  /** What the others that are up believe of a member at a round; there is one of them at least. */
  opinionsOf(subject: number, round: number): readonly number[]
  /** Whether all others that are up believe a member live; there is one of them at least. */
  isLive(subject: number, round: number): boolean
}

/** Plays a scenario, to be looked at. */
export function watch(scenario: Scenario, rounds: number): Watched {
  const { nodes } = scenario
  const trace = traceOf(scenario, play(scenario, rounds))
  const frame = trace.firstFrame()
  const at = (round: number): Frame => {
    trace.seek(frame, endTick(scenario, round))
    return frame
  }
  const opinionsOf = (subject: number, round: number): readonly number[] => {
    const { up, beliefs } = at(round)
    const others = Array.from(up.keys()).filter((node) => node !== subject && up[node] === 1)
    return some(others).map((observer) => beliefs[observer * nodes + subject] as number)
  }
  return {
    at,
    opinionsOf,
    isLive: (subject, round) => opinionsOf(subject, round).every((belief) => belief === LIVE),
  }
}
