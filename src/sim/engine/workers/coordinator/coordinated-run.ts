/** A run whose nodes live in workers: advances it, forks it and recovers from lost workers. */

import { type Scenario, withAction } from '../../../core/scenario.ts'
import { scenarioDeclaration } from '../../../core/user-code/custom-protocol.ts'
import { unpackDiagnostic } from '../../../core/user-code/diagnostic.ts'
import type { Crash, Engine } from '../../engine.ts'
import { isHeavy } from '../../message-load.ts'
import { budgetFor, canReplyIn, declaredKindsIn } from '../../node/select-protocol.ts'
import type { EngineRegistry } from '../../registry.ts'
import type { TickWindow } from '../../tick-window.ts'
import { CHECKPOINT_ROUNDS, type Checkpoint, createCheckpoints } from '../../traced/checkpoint.ts'
import { type Coordinator, type CoordinatorSnapshot, createCoordinator } from '../../traced/coordinator.ts'
import { createInspector, replayFinalStates, replayRounds, replayToCheckpoint } from '../../traced/replay.ts'
import type { Chunk } from '../../traced/trace-writer.ts'
import { createMesh, type MeshOptions } from './mesh.ts'
import type { NodeLoss } from './supervisor.ts'

export interface CoordinatedRunOptions extends Omit<MeshOptions, 'crashed'> {
  readonly registry: EngineRegistry
  crashed(crash: Crash): void
}

/** Creates a run at tick 0; workers start on demand. Only one call may be pending at a time. */
export function createCoordinatedRun({ registry, crashed, ...options }: CoordinatedRunOptions): Engine {
  let { scenario } = options
  const { ticksPerRound } = scenario.params
  const coordinate = (next: Scenario, from?: CoordinatorSnapshot): Coordinator => {
    const canReply = canReplyIn(next, registry)
    const limitBytes = budgetFor(next, registry)?.limitBytes
    return createCoordinator({
      scenario: next,
      faults: registry.faults,
      canReply,
      persistsState: scenarioDeclaration(next, registry).persistsState,
      declaredKinds: declaredKindsIn(next, registry),
      limitBytes,
      defersWrite: true,
      from,
    })
  }
  let coordinator = coordinate(scenario)
  /** The end of the last window sent to the nodes. */
  let windowEnd = 0
  const checkpoints = createCheckpoints(scenario.nodes)
  const inspect = createInspector(registry, checkpoints)
  const mesh = createMesh({ ...options, crashed: recordCrashes })

  /** Adds unscheduled crashes to the scenario. */
  function recordCrashes(lost: readonly NodeLoss[]): void {
    const tick = coordinator.now
    const crashes = lost.map((loss) => crashOf(loss, tick))
    // Add all of them before replaying, or a node that threw would throw again.
    scenario = crashes.reduce(withCrash, scenario)
    const until = Math.max(windowEnd, tick + 1)
    const memories = replayFinalStates(scenario, registry, checkpoints.nearest(tick), until)
    const nodes = lost.flatMap((loss) => loss.nodes)
    for (const node of nodes) mesh.remember(node, memories[node] ?? null)
    coordinator.markCrashed(nodes)
    // Messages share their strings until they cross threads, so the sender cannot see that they will not fit.
    if (crashes.some(({ message, recurs }) => !recurs && message.includes('out of memory')))
      coordinator.markExhausted()
    crashes.forEach(crashed)
  }

  async function checkpoint(): Promise<Checkpoint> {
    const snapshot = coordinator.snapshot()
    const states = await mesh.snapshots()
    const hosts = snapshot.nodes.map((_, node) => states.get(node) ?? null)
    return { coordinator: snapshot, hosts, memories: [...mesh.memories] }
  }

  function withGuard(window: TickWindow): TickWindow {
    if (!window.load) return window
    // Shards that run in parallel cannot see what the others send.
    const guardedThreads = isHeavy(window) ? 1 : options.shards
    return { ...window, load: { ...window.load, guardedThreads } }
  }

  /** Settles all ticks before `tick`, window by window. */
  async function settle(tick: number, inBackground: boolean, isGuarded: boolean): Promise<void> {
    for (let window = coordinator.plan(tick); window !== null; window = coordinator.plan(tick)) {
      windowEnd = window.until
      const running = mesh.settle(isGuarded ? withGuard(window) : window, inBackground)
      // Write the previous window while the nodes run this one.
      coordinator.write()
      coordinator.settle(window, await running)
    }
  }

  /** Repeats the rounds before a storm in the mesh. Restoring them from one thread would take twice the memory. */
  async function resume(): Promise<void> {
    const rounds = Math.floor(coordinator.now / ticksPerRound)
    await engine.fork(scenario, 0)
    await engine.advance(rounds)
  }

  const engine: Engine = {
    async advance(round, inBackground = false, isGuarded = false) {
      if (coordinator.storm?.isPrecaution && !isGuarded) await resume()
      const chunks: Chunk[] = []
      while (coordinator.now < round * ticksPerRound && !coordinator.storm) {
        const settled = coordinator.now / ticksPerRound
        if (settled > 0 && settled % CHECKPOINT_ROUNDS === 0) checkpoints.add(await checkpoint())
        const nextCheckpoint = (Math.floor(settled / CHECKPOINT_ROUNDS) + 1) * CHECKPOINT_ROUNDS
        await settle(Math.min(round, nextCheckpoint) * ticksPerRound, inBackground, isGuarded)
        chunks.push(...coordinator.takeChunks())
      }
      // This frees the storm's messages. A fork starts new workers.
      if (coordinator.storm) mesh.terminate()
      return chunks
    },

    storm: async () => coordinator.storm,

    async replay(from, to) {
      return replayRounds(scenario, registry, checkpoints.nearest(from * ticksPerRound), from, to)
    },

    inspect: async (round) => inspect(scenario, round),

    async fork(next, tick) {
      const { storm } = coordinator
      let round = coordinator.now / ticksPerRound
      let from = coordinator.now > 0 && !storm ? coordinator.snapshot() : undefined
      if (tick < coordinator.now || storm) {
        round = Math.floor(Math.min(tick, coordinator.now) / ticksPerRound)
        const began = round * ticksPerRound
        const found = replayToCheckpoint(scenario, registry, checkpoints.nearest(began), round)
        checkpoints.cut(began - 1)
        await mesh.restore(found)
        from = found.coordinator
      }
      mesh.follow(next)
      scenario = next
      coordinator = coordinate(next, from)
      return round
    },

    dispose: mesh.terminate,
  }
  return engine
}

/** A crash caused by a script recurs on every run and needs no scheduled action. */
function crashOf(loss: NodeLoss, tick: number): Crash {
  return unpackDiagnostic(loss.message) === null ? { ...loss, tick } : { ...loss, tick, recurs: true }
}

/** Returns the scenario with the crash scheduled. */
function withCrash(scenario: Scenario, { nodes, tick, recurs }: Crash): Scenario {
  if (recurs) return scenario
  return nodes.reduce((next, node) => withAction(next, { at: tick, kind: 'crash', node }), scenario)
}
