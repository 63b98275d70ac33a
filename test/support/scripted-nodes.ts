/** Scripted nodes that act at given ticks and record every call they receive. */

import type { Declaration, Env, NodeState, Outgoing, Protocol } from '../../src/sim/core/protocol.ts'
import { REASONS } from '../../src/sim/core/records/event.ts'
import { NEVER } from '../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { timestampsDeclaration } from '../../src/sim/protocols/timestamps.ts'
import { hear, scenarioOf } from './play.ts'

interface ScriptedState extends NodeState {
  /** How often it woke, according to its own state. */
  woke: number
}

/** A scene with three nodes and a latency of two ticks. */
export interface Scene {
  /** The ticks of n0's timers. */
  readonly wakes?: readonly number[]
  /** When n1 sends to n0, and when n0 sends to n2. */
  readonly sends?: readonly number[]
  readonly says?: readonly number[]
  readonly transport?: Outgoing['transport']
  /** n0 exits this many ticks after it first woke. */
  readonly quits?: number
  /** Whether the scenario declares the nodes as scripted. */
  readonly hasText?: boolean
  readonly actions?: readonly object[]
  readonly params?: object
  readonly protocol?: Partial<Protocol<ScriptedState>>
}

/** Creates an action that targets n0. */
export const at = (tick: number, kind: string, more: object = {}) => ({ at: tick, kind, node: 0, ...more })

/** Returns what an engine needs to run a scene, and the calls that n0 receives. */
export function stage(scene: Scene) {
  const { wakes = [], sends = [], says = [], transport, quits, actions = [], params } = scene
  const calls: (Env & { readonly does: string })[] = []
  const timers = [[...wakes, ...says], sends]
  const note = (does: string, env: Env): readonly Outgoing[] => {
    if (env.nodeIndex === 0) calls.push({ ...env, does })
    return []
  }
  const planFrom = (first: number, { nodeIndex }: Env): NodeState => {
    const wakeTick = Math.min(NEVER, ...(timers[nodeIndex] ?? []).filter((tick) => tick >= first))
    return { wakeTick, sendTick: wakeTick }
  }
  const protocol: Protocol<ScriptedState> = {
    ...(timestampsDeclaration as Declaration),
    canReply: () => false,
    start(env) {
      note('starts', env)
      return { ...planFrom(env.tick, env), woke: 0 }
    },
    onTick(state, env) {
      const { nodeIndex, tick } = env
      note('wakes', env)
      Object.assign(state, planFrom(tick + 1, env), { woke: state.woke + 1 })
      if (nodeIndex === 0 && quits) state.quitTick ??= tick + quits
      const message = { to: nodeIndex === 0 ? 2 : 0, kind: 0, body: [0, 0, 0], bytes: 8, transport }
      return [says, sends][nodeIndex]?.includes(tick) ? [message] : []
    },
    onMessage: (_, { seq }, env) => note(`reads #${seq}`, env),
    elapse: (_, env) => note('rests', env),
    onLeave: (_, env) => note('leaves', env),
    onJoin: (_, through, env) => note(`joins n${through}`, env),
    onRemove: (_, member, env) => note(`removes n${member}`, env),
    members: (_, { self, tick }) => ({ stamps: Float64Array.of(self, tick, 0), beliefs: new Uint8Array(3) }),
    ...scene.protocol,
  }
  const later = () => calls.filter(({ tick, does }) => tick > 0 || does !== 'starts')
  const describeCalls = (some: typeof calls): string =>
    some.map(({ tick, does }) => `${tick} ${does}`).join(', ')
  return {
    scenario: scenarioOf({
      nodes: 3,
      ...(scene.hasText && { code: { text: 'function start() {}' } }),
      actions,
      params: { latencyMinTicks: 2, latencyMaxTicks: 2, ...params },
    }),
    registry: { ...LOCAL_REGISTRY, protocols: [protocol], compile: () => protocol as never },
    protocol,
    calls,
    /** All calls except the start at tick 0, and the calls in which it acted. */
    diary: () => describeCalls(later()),
    deeds: () => describeCalls(later().filter(({ does }) => does !== 'rests')),
  }
}

/**
 * Runs a scene for thirty ticks. `fates` is what the trace records about processes and messages after the
 * start.
 */
export function act(scene: Scene) {
  const staged = stage(scene)
  const engine = createLocalEngine(staged)
  const fates: string[] = []
  hear(engine.run(30), {
    up: (tick, node) => tick > 0 && fates.push(`${tick} n${node} up`),
    down: (tick, node, reason) => fates.push(`${tick} n${node} ${REASONS[reason]}`),
    froze: (tick, node) => fates.push(`${tick} n${node} stops`),
    resumed: (tick, node) => fates.push(`${tick} n${node} resumes`),
    drop: (tick, _, seq) => fates.push(`${tick} #${seq} lost`),
    moved: (tick, _, seq) => fates.push(`${tick} #${seq} moved`),
    garbled: (tick, _, seq) => fates.push(`${tick} #${seq} garbled`),
    copied: (tick) => fates.push(`${tick} copied`),
  })
  return { ...staged, engine, fates: fates.join(', ') }
}
