/**
 * A run once more, on one thread and beside the page, up to one call of one node. Nothing was recorded for it: the cluster
 * is brought to the moment before the call, and whoever asked looks at the node as it is then.
 */
import type { Invocation } from '../../code/follow.ts'
import { type Listener, overhear } from '../../code/overhear.ts'
import type { Env } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { type Checkpoint, createCheckpoints } from '../checkpoint.ts'
import { createLocalFleet, type LocalFleet } from '../local.ts'
import type { FleetRegistry } from '../registry.ts'

/** A call as the trace knows it; the one that ended a node by `down`, with the tick at which the trace says so. */
export interface CallName {
  readonly kind: 'up' | 'wake' | 'deliver' | 'down'
  readonly node: number
  readonly tick: number
  /** Which message it reads; −1 where it reads none. */
  readonly from: number
  readonly seq: number
}

export interface Replay {
  /**
   * Shows a call right before it happens; false when the scenario never comes to it. Which call ends a node is known by what
   * comes of it: all that come into question are shown, and it is the last.
   */
  meet(name: CallName, look: Listener): boolean
  /**
   * Shows the calls after one, until `isIt` says so of one of them or a tick comes, and answers with that one's name. Those of
   * one tick come in the order in which this thread carries them out, which is not the trace's.
   */
  find(after: CallName, beforeTick: number, isIt: (...call: Parameters<Listener>) => boolean): CallName | null
}

/** So few rounds lie between two checkpoints that a step back is quick. */
const CHECKPOINT_ROUNDS = 16

/** A scenario at its start, which carries the text whose calls are met. */
export function createReplay(scenario: Scenario, { tell, ...registry }: FleetRegistry): Replay {
  const { ticksPerRound } = scenario.params
  const stride = CHECKPOINT_ROUNDS * ticksPerRound
  const checkpoints = createCheckpoints(scenario.nodes)
  let listener: Listener | null = null
  const hear: Listener = (call, state, env) => listener?.(call, state, env)
  const heard: FleetRegistry = {
    ...registry,
    ...(tell && { tell: (text, told) => overhear(tell(text, told), hear) }),
  }
  const open = (from?: Checkpoint): LocalFleet =>
    createLocalFleet({ scenario, registry: heard, records: false, from })

  let fleet = open()
  /** All before this tick has happened. */
  let now = 0
  const runTo = (tick: number): void => {
    while (now < tick) {
      if (now % stride === 0) checkpoints.add(fleet.checkpoint())
      const next = Math.min(tick, now - (now % stride) + stride)
      fleet.run(next)
      now = next
    }
  }
  const comeTo = (tick: number): void => {
    if (tick < now) {
      const near = checkpoints.nearest(tick)
      fleet = open(near)
      now = near?.conductor.now ?? 0
      checkpoints.cut(now - 1)
    }
    runTo(tick)
  }

  return {
    meet(name, look) {
      comeTo(name.tick)
      let isMet = false
      listener = (call, state, env) => {
        if ((isMet && name.kind !== 'down') || !isMeant(name, call, env)) return
        isMet = true
        look(call, state, env)
      }
      // Who is ended is counted as down from the start of some ticks, which all lie in one round.
      runTo(name.kind === 'down' ? name.tick + ticksPerRound - (name.tick % ticksPerRound) : name.tick + 1)
      listener = null
      return isMet
    },
    find(after, beforeTick, isIt) {
      comeTo(after.tick)
      let isAfter = false
      let found: CallName | null = null
      listener = (call, state, env) => {
        if (found !== null) return
        if (!isAfter && env.tick === after.tick) isAfter = isMeant(after, call, env)
        else if (isIt(call, state, env)) found = nameOf(call, env)
      }
      // Between two messages a node may run ahead of the others, if it is let.
      while (found === null && now < beforeTick) runTo(now + 1)
      listener = null
      return found
    },
  }
}

/** What the trace calls it. */
function nameOf(call: Invocation, { self: node, tick }: Env): CallName {
  if (call.does === 'message') {
    const { from, seq } = call.message
    return { kind: 'deliver', node, tick, from, seq }
  }
  const isStart = call.does === 'start' || call.does === 'resume'
  return { kind: isStart ? 'up' : 'wake', node, tick, from: -1, seq: -1 }
}

function isMeant(name: CallName, call: Invocation, env: Env): boolean {
  const { kind, node, tick, from, seq } = nameOf(call, env)
  if (name.kind === 'down') return name.node === node
  const isThen = name.node === node && name.tick === tick
  return isThen && name.kind === kind && name.from === from && name.seq === seq
}
