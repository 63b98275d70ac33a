/** The workers of a mesh: how they are asked, what is heard from them, and what becomes of those that fall silent. */
import type { NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { shardName } from '../../core/shards.ts'
import type { FromShard } from '../thread/wire.ts'
import { type Answers, createAnswers } from './answers.ts'
import { createErrands } from './errands.ts'
import { createLifecycle, type Lifecycle } from './lifecycle.ts'
import { createLosses, type NodeLoss } from './losses.ts'
import type { Placement } from './placement.ts'
import { createShardWorkers, type ShardWorker, type ShardWorkers } from './shard-workers.ts'

export interface Crew {
  readonly workers: ShardWorkers
  readonly answers: Answers
  readonly lifecycle: Lifecycle
  /** Asks shards, as many at a time as the pace allows, and waits until each has answered or is lost. */
  ask(shards: Iterable<number>, say: (shard: number) => void): Promise<void>
  setPace(calmly: boolean): void
}

export interface CrewOptions {
  readonly scenario: Scenario
  /** In how many workers the nodes run: as many as there are nodes, or fewer. */
  readonly shards: number
  /** Starts a worker that runs `runShard`. */
  launch(name: string): ShardWorker
  readonly placement: Placement
  /** Hears what a process left behind. */
  remember(node: number, memory: NodeState | null): void
  /** Hears of all that were lost in one window, in the order of the nodes. */
  crashed(lost: readonly NodeLoss[]): void
}

const PATIENCE_MS = 15_000
/** Calmly, so few shards are asked at a time that the page's thread need not wait for its turn among them. */
const AT_ONCE_CALMLY = 2

/** Nobody has a worker yet. */
export function createCrew({ scenario, shards, launch, placement, remember, crashed }: CrewOptions): Crew {
  const answers = createAnswers(shards)
  const losses = createLosses(crashed)
  const nameOf = (shard: number): string => shardName(shard, scenario.nodes, shards)
  let atOnce = Number.POSITIVE_INFINITY

  const hear = (shard: number, event: MessageEvent<FromShard>): void => {
    const { data } = event
    if (data instanceof Uint32Array)
      answers.report(data).forEach((call, i) => {
        // A browser makes the list of ports when it is asked for it, and most reports bring none.
        workers.connect(shard, call.shard, event.ports[i] as MessagePort)
      })
    else if (data.type === 'rejected') lifecycle.lose(shard, data.message)
    else if (data.type === 'snapshots') answers.copy(data.hosts)
    else if (data.type === 'memories') for (const [node, memory] of data.memories) remember(node, memory)
    else if (data.type === 'threw') {
      // The others in its shard still have to report.
      lifecycle.loseOne(shard, data.node, data.message)
      return
    }
    errands.settle(shard)
  }
  /** A worker that never began is none that has crashed: there is no cluster to go on without it. */
  const giveUp = (shard: number): void => errands.fail(new Error(`${nameOf(shard)} did not start`))
  const workers = createShardWorkers({
    shards,
    launch: (shard) => launch(nameOf(shard)),
    heard: hear,
    threw: (shard, message) => (message === undefined ? giveUp(shard) : lifecycle.lose(shard, message)),
  })
  const errands = createErrands({
    patienceMs: PATIENCE_MS,
    isThere: workers.isThere,
    silent(silent) {
      const absent = silent.find((shard) => !workers.hasAnswered(shard))
      if (absent !== undefined) giveUp(absent)
      else for (const shard of silent) lifecycle.lose(shard, 'no answer')
    },
    over: losses.tell,
  })
  const ask: Crew['ask'] = (asked, say) => errands.ask([...asked], atOnce, say)
  const lifecycle = createLifecycle({ placement, workers, errands, losses, ask })
  return {
    workers,
    answers,
    lifecycle,
    ask,
    setPace(calmly) {
      atOnce = calmly ? AT_ONCE_CALMLY : Number.POSITIVE_INFINITY
    },
  }
}
