/** A run whose nodes live in workers: advances it, forks it and recovers from lost workers. */
import { unpackComplaint } from '../../core/complaint.ts'
import { type Scenario, withAction } from '../../core/scenario.ts'
import { answersIn } from '../behaviour.ts'
import { CHECKPOINT_ROUNDS, type Checkpoint, createCheckpoints } from '../checkpoint.ts'
import { type Conductor, type ConductorSnapshot, createConductor } from '../conductor/conductor.ts'
import type { Chunk } from '../conductor/ledger.ts'
import type { Crash, Fleet } from '../fleet.ts'
import { createInspector } from '../inspector.ts'
import { recallCheckpoint, recallMemories, recallRounds } from '../recall.ts'
import type { FleetRegistry } from '../registry.ts'
import type { NodeLoss } from './losses.ts'
import { createMesh, type MeshOptions } from './mesh.ts'

export type ConductedRun = Omit<Fleet, 'dispose'>

export interface ConductedRunOptions extends Omit<MeshOptions, 'crashed'> {
  readonly registry: FleetRegistry
  crashed(crash: Crash): void
}

/** Creates a run at tick 0; workers start on demand. Only one call may be pending at a time. */
export function createConductedRun({ registry, crashed, ...options }: ConductedRunOptions): ConductedRun {
  let { scenario } = options
  const { ticksPerRound } = scenario.params
  const coordinate = (next: Scenario, from?: ConductorSnapshot): Conductor => {
    const answers = answersIn(next, registry)
    return createConductor({ scenario: next, faults: registry.faults, answers, defersWrite: true, from })
  }
  let conductor = coordinate(scenario)
  /** The end of the last window sent to the nodes. */
  let windowEnd = 0
  const checkpoints = createCheckpoints(scenario.nodes)
  const inspect = createInspector(registry, checkpoints)
  const mesh = createMesh({ ...options, crashed: recordCrashes })

  /** Adds unscheduled crashes to the scenario. */
  function recordCrashes(lost: readonly NodeLoss[]): void {
    const tick = conductor.now
    const crashes = lost.map((loss) => crashOf(loss, tick))
    // Add all of them before replaying, or a node that threw would throw again.
    scenario = crashes.reduce(withCrash, scenario)
    const until = Math.max(windowEnd, tick + 1)
    const memories = recallMemories(scenario, registry, checkpoints.nearest(tick), until)
    const nodes = lost.flatMap((loss) => loss.nodes)
    for (const node of nodes) mesh.remember(node, memories[node] ?? null)
    conductor.markCrashed(nodes)
    crashes.forEach(crashed)
  }

  async function checkpoint(): Promise<Checkpoint> {
    const snapshot = conductor.snapshot()
    const states = await mesh.snapshots()
    const hosts = snapshot.nodes.map((_, node) => states.get(node) ?? null)
    return { conductor: snapshot, hosts, memories: [...mesh.memories] }
  }

  /** Settles all ticks before `tick`, window by window. */
  async function settle(tick: number, calmly: boolean): Promise<void> {
    for (let window = conductor.plan(tick); window !== null; window = conductor.plan(tick)) {
      windowEnd = window.until
      const reports = mesh.settle(window, calmly)
      // Write the previous window while the nodes run this one.
      conductor.write()
      conductor.settle(window, await reports)
    }
  }

  return {
    async advance(round, calmly = false) {
      const chunks: Chunk[] = []
      while (conductor.now < round * ticksPerRound) {
        const settled = conductor.now / ticksPerRound
        if (settled > 0 && settled % CHECKPOINT_ROUNDS === 0) checkpoints.add(await checkpoint())
        const nextCheckpoint = (Math.floor(settled / CHECKPOINT_ROUNDS) + 1) * CHECKPOINT_ROUNDS
        await settle(Math.min(round, nextCheckpoint) * ticksPerRound, calmly)
        chunks.push(...conductor.takeChunks())
      }
      return chunks
    },

    async recall(from, to) {
      return recallRounds(scenario, registry, checkpoints.nearest(from * ticksPerRound), from, to)
    },

    inspect: async (round) => inspect(scenario, round),

    async fork(next, tick) {
      let round = conductor.now / ticksPerRound
      let from = conductor.now > 0 ? conductor.snapshot() : undefined
      if (tick < conductor.now) {
        round = Math.floor(tick / ticksPerRound)
        const began = round * ticksPerRound
        const found = recallCheckpoint(scenario, registry, checkpoints.nearest(began), round)
        checkpoints.cut(began - 1)
        await mesh.restore(found)
        from = found.conductor
      }
      mesh.follow(next)
      scenario = next
      conductor = coordinate(next, from)
      return round
    },
  }
}

/** A crash caused by a script recurs on every run and needs no scheduled action. */
function crashOf(loss: NodeLoss, tick: number): Crash {
  return unpackComplaint(loss.message) === null ? { ...loss, tick } : { ...loss, tick, recurs: true }
}

/** Returns the scenario with the crash scheduled. */
function withCrash(scenario: Scenario, { nodes, tick, recurs }: Crash): Scenario {
  if (recurs) return scenario
  return nodes.reduce((next, node) => withAction(next, { at: tick, kind: 'crash', node }), scenario)
}
