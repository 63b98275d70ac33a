import { type ReplayedCall, replayCall, watchLine } from '../../code/follow.ts'
import { scenarioDeclaration } from '../../core/own-protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { EngineRegistry } from '../registry.ts'
import { type CallId, createCallReplay } from './replay.ts'

/** Steps through the handler calls of a scripted run. */
export interface FollowedRun {
  /** Returns the lines that ran in a call, or null if no script code ran. */
  follow(call: CallId): ReplayedCall | null
  /**
   * Returns the next call in which a line (1-based) runs, or null if there is none within the search limit.
   */
  find(after: CallId, line: number): CallId | null
}

const MAX_SEARCH_ROUNDS = 100

/**
 * Runs a scenario with a script, whether or not the scenario carries it. The replay keeps its position, so
 * stepping to the next call is fast.
 */
export function followRun(scenario: Scenario, script: string, registry: EngineRegistry): FollowedRun {
  const base = scenarioDeclaration(scenario, registry)
  const coded = { ...scenario, code: { members: '', ...scenario.code, text: script } }
  const replay = createCallReplay(coded, registry)
  return {
    follow(name) {
      let followed: ReplayedCall | null = null
      replay.visit(name, (call, state, env) => {
        if (!followed?.complaint) followed = replayCall(script, base, call, structuredClone(state), env)
      })
      return followed
    },
    find(after, line) {
      const runs = watchLine(script, base, line)
      const beforeTick = after.tick + MAX_SEARCH_ROUNDS * scenario.params.ticksPerRound
      return replay.find(after, beforeTick, (call, state, env) => runs(call, structuredClone(state), env))
    },
  }
}
