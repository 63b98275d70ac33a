import { LIVE } from '../../src/sim/core/members/belief.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import type { Frame } from '../../src/sim/trace/frame.ts'
import { endTick, play, traceOf } from './play.ts'
import { some } from './some.ts'

/** A run that can be inspected at any round. */
export interface Watched {
  /** Returns the frame at the start of a round. The same object is reused. */
  at(round: number): Frame
  /** Returns the other running nodes' beliefs about a member at a round. There must be at least one. */
  opinionsOf(subject: number, round: number): readonly number[]
  /** Whether all other running nodes believe a member is alive. There must be at least one. */
  isLive(subject: number, round: number): boolean
}

/** Runs a scenario for inspection. */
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
