import { QUIT } from '../../src/sim/core/records/event.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { hear, play } from './play.ts'

/** Returns the processes that exited by themselves, and when. */
export function exitsOf(scenario: Scenario, rounds: number): readonly { node: number; tick: number }[] {
  const ends: { node: number; tick: number }[] = []
  hear(play(scenario, rounds), {
    down(tick, node, reason) {
      if (reason === QUIT) ends.push({ node, tick })
    },
  })
  return ends
}
