/** One run whose nodes live in workers: it goes on, goes back, and copes with what was lost on the way. */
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

/** A run at its beginning, without a single worker. Only one thing may be asked of it at a time. */
export function createConductedRun({ registry, crashed, ...options }: ConductedRunOptions): ConductedRun {
  let { scenario } = options
  const { ticksPerRound } = scenario.params
  const conduct = (next: Scenario, from?: ConductorSnapshot): Conductor => {
    const answers = answersIn(next, registry)
    return createConductor({ scenario: next, faults: registry.faults, answers, writesLater: true, from })
  }
  let conductor = conduct(scenario)
  /** How far the nodes were told to run last. */
  let windowEnd = 0
  const checkpoints = createCheckpoints(scenario.nodes)
  const inspect = createInspector(registry, checkpoints)
  const mesh = createMesh({ ...options, crashed: noteCrashes })

  /** What nobody had planned has happened all the same: from now on it belongs to the scenario. */
  function noteCrashes(lost: readonly NodeLoss[]): void {
    const tick = conductor.now
    const crashes = lost.map((loss) => crashOf(loss, tick))
    // All of it, before anything is computed again: whoever threw an exception would throw it once more.
    scenario = crashes.reduce(withCrash, scenario)
    const until = Math.max(windowEnd, tick + 1)
    const memories = recallMemories(scenario, registry, checkpoints.nearest(tick), until)
    const nodes = lost.flatMap((loss) => loss.nodes)
    for (const node of nodes) mesh.remember(node, memories[node] ?? null)
    conductor.lose(nodes)
    crashes.forEach(crashed)
  }

  async function checkpoint(): Promise<Checkpoint> {
    const snapshot = conductor.snapshot()
    const states = await mesh.snapshots()
    const hosts = snapshot.nodes.map((_, node) => states.get(node) ?? null)
    return { conductor: snapshot, hosts, memories: [...mesh.memories] }
  }

  /** Settles all ticks before one, in as many windows as it takes. */
  async function settle(tick: number, calmly: boolean): Promise<void> {
    for (let window = conductor.plan(tick); window !== null; window = conductor.plan(tick)) {
      windowEnd = window.until
      const accounts = mesh.settle(window, calmly)
      // The last window is written down while the nodes run this one.
      conductor.write()
      conductor.settle(window, await accounts)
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
      conductor = conduct(next, from)
      return round
    },
  }
}

/** A text ends its node each time that it is run, and needs no scenario to say so. */
function crashOf(loss: NodeLoss, tick: number): Crash {
  return unpackComplaint(loss.message) === null ? { ...loss, tick } : { ...loss, tick, recurs: true }
}

/** The scenario as it has turned out to be. */
function withCrash(scenario: Scenario, { nodes, tick, recurs }: Crash): Scenario {
  if (recurs) return scenario
  return nodes.reduce((next, node) => withAction(next, { at: tick, kind: 'crash', node }), scenario)
}
