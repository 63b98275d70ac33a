import { type FollowedInvocation, followCall, watchLine } from '../../code/follow.ts'
import { declarationIn } from '../../core/own-protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { FleetRegistry } from '../registry.ts'
import { type CallName, createReplay } from './replay.ts'

/** The calls of a run whose nodes do what a text says. */
export interface FollowedRun {
  /** Follows a call; null when none of the text ran then. */
  follow(call: CallName): FollowedInvocation | null
  /** The next call after one in which a line runs, numbered from 1; null when it does not soon. */
  find(after: CallName, line: number): CallName | null
}

/** How far a line is looked for. */
const FURTHEST_ROUNDS = 100

/**
 * Runs a scenario by a text, which it may carry or not, to follow its calls. It goes on from where it was, so that the next call is
 * found at once.
 */
export function followRun(scenario: Scenario, text: string, registry: FleetRegistry): FollowedRun {
  const base = declarationIn(scenario, registry)
  const coded = { ...scenario, code: { members: '', ...scenario.code, text } }
  const replay = createReplay(coded, registry)
  return {
    follow(name) {
      let followed: FollowedInvocation | null = null
      replay.meet(name, (call, state, env) => {
        if (!followed?.complaint) followed = followCall(text, base, call, structuredClone(state), env)
      })
      return followed
    },
    find(after, line) {
      const runs = watchLine(text, base, line)
      const beforeTick = after.tick + FURTHEST_ROUNDS * scenario.params.ticksPerRound
      return replay.find(after, beforeTick, (call, state, env) => runs(call, structuredClone(state), env))
    },
  }
}
