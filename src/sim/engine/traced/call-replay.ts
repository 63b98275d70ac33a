/**
 * Replays a run on one thread up to a single handler call of one node, so that its script can be stepped line
 * by line. Nothing is recorded in advance: the node's state is read just before the call.
 */

import type { Env } from '../../core/protocol.ts'
import { type Scenario, withScript } from '../../core/scenario.ts'
import type { CallId } from '../../core/user-code/call-id.ts'
import { scriptDeclaration } from '../../core/user-code/custom-protocol.ts'
import { catchStorm } from '../../core/user-code/message-storm.ts'
import { type ExplainedCall, explainEntry } from '../../script/explain/explain-entry.ts'
import {
  type CallListener,
  type Invocation,
  interceptCalls,
  replayCall,
  watchLine,
} from '../../script/replay-call.ts'
import type { EngineRegistry } from '../registry.ts'
import { type Checkpoint, createCheckpoints } from './checkpoint.ts'
import { createLocalEngine, type LocalEngine } from './local-engine.ts'

export interface CallReplay {
  /**
   * Calls `inspect` just before the call happens; returns false if it never does. The call that crashes a
   * node is only known afterwards, so for `down` every candidate is reported and the last is the right one.
   */
  visit(name: CallId, inspect: CallListener): boolean
  /**
   * Returns the first call between `after` and `beforeTick` that satisfies `predicate`. Calls within a tick
   * are visited in execution order, which differs from trace order.
   */
  find(
    after: CallId,
    beforeTick: number,
    predicate: (...call: Parameters<CallListener>) => boolean,
  ): CallId | null
}

/** Checkpoints are frequent so that stepping back is fast. */
const CHECKPOINT_ROUNDS = 16

/** Creates a replay at tick 0. The scenario must carry the script. */
export function createCallReplay(scenario: Scenario, { compile, ...registry }: EngineRegistry): CallReplay {
  const { ticksPerRound } = scenario.params
  const stride = CHECKPOINT_ROUNDS * ticksPerRound
  const checkpoints = createCheckpoints(scenario.nodes)
  let listener: CallListener | null = null
  const notify: CallListener = (call, state, env) => listener?.(call, state, env)
  const observed: EngineRegistry = {
    ...registry,
    ...(compile && { compile: (text, declaration) => interceptCalls(compile(text, declaration), notify) }),
  }
  const open = (from?: Checkpoint): LocalEngine =>
    createLocalEngine({ scenario, registry: observed, records: false, from })

  let engine = open()
  /** All before this tick has happened. */
  let now = 0
  const runTo = (tick: number): void => {
    while (now < tick) {
      if (now % stride === 0) checkpoints.add(engine.checkpoint())
      const next = Math.min(tick, now - (now % stride) + stride)
      engine.run(next)
      now = next
    }
  }
  const seek = (tick: number): void => {
    if (tick < now) {
      const near = checkpoints.nearest(tick)
      engine = open(near)
      now = near?.coordinator.now ?? 0
      checkpoints.cut(now - 1)
    }
    runTo(tick)
  }

  return {
    visit(name, inspect) {
      seek(name.tick)
      let wasFound = false
      listener = (call, state, env) => {
        if ((wasFound && name.kind !== 'down') || !matches(name, call, env)) return
        wasFound = true
        inspect(call, state, env)
      }
      // A crash is dated to the start of its window, which lies within one round.
      runTo(name.kind === 'down' ? name.tick + ticksPerRound - (name.tick % ticksPerRound) : name.tick + 1)
      listener = null
      return wasFound
    },
    find(after, beforeTick, predicate) {
      seek(after.tick)
      let isAfter = false
      let found: CallId | null = null
      listener = (call, state, env) => {
        if (found !== null) return
        if (!isAfter && env.tick === after.tick) isAfter = matches(after, call, env)
        else if (predicate(call, state, env)) found = callIdOf(call, env)
      }
      // Advance one tick at a time, or a node could run ahead of the others between messages.
      catchStorm(() => {
        while (found === null && now < beforeTick) runTo(now + 1)
      })
      listener = null
      return found
    },
  }
}

/** Returns the call's identity in the trace. */
function callIdOf(call: Invocation, { self: node, tick }: Env): CallId {
  if (call.does === 'message') {
    const { from, seq } = call.message
    return { kind: 'deliver', node, tick, from, seq }
  }
  const isStart = call.does === 'start' || call.does === 'resume'
  return { kind: isStart ? 'up' : 'wake', node, tick, from: -1, seq: -1 }
}

function matches(name: CallId, call: Invocation, env: Env): boolean {
  const { kind, node, tick, from, seq } = callIdOf(call, env)
  if (name.kind === 'down') return name.node === node
  const isThen = name.node === node && name.tick === tick
  return isThen && name.kind === kind && name.from === from && name.seq === seq
}

/** Steps through the handler calls of a scripted run. */
export interface FollowedRun {
  /** Returns the lines that ran in a call, or null if no script code ran. Explains the entry of `member`. */
  follow(call: CallId, member?: number): ExplainedCall | null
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
  const coded = withScript(scenario, script)
  const base = scriptDeclaration(coded, registry)
  const replay = createCallReplay(coded, registry)
  return {
    follow(name, member) {
      let followed: ExplainedCall | null = null
      replay.visit(name, (call, state, env) => {
        if (followed?.diagnostic) return
        const copyState = () => structuredClone(state)
        followed = replayCall(script, base, structuredClone(call), copyState(), env)
        // A call that is cut short has no line to show for what happened later.
        if (member === undefined || name.kind === 'down' || !followed.isWhole) return
        followed = {
          ...followed,
          explanation: explainEntry({ text: script, base, call, env, copyState }, member),
        }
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
