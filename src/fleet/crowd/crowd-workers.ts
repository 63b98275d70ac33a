import type { Manner, SpreadTheory } from '../../core/theory.ts'
import type { Thread } from '../thread/wire.ts'
import type { Column } from './column.ts'
import { connect } from './crowd-mesh.ts'
import type { CrowdAnswer, CrowdOrder, MemoryRefusal, TheoryOrder, ToCrowd } from './crowd-thread.ts'
import { joinColumns } from './whole-column.ts'

/** One of so many workers has ended unasked, as it does when memory does not suffice. */
export interface LostShard {
  readonly shard: number
  readonly shards: number
  /** What it said, if anything. */
  readonly thrown?: string
}

/** The workers of a crowd, asked as one. One order is given at a time. */
export interface CrowdWorkers {
  /** When one of them is lost or refuses, all are ended, and that is the answer from then on. */
  run(order: CrowdOrder): Promise<Column | MemoryRefusal | LostShard>
  /** How news should spread among so many, or null if the worker is lost; one that reckons runs nobody. */
  reckon(nodes: number, manner: Manner): Promise<SpreadTheory | null>
  dispose(): void
}

/** A thread in which `runCrowd` listens. */
export interface CrowdWorker extends Thread<CrowdAnswer, ToCrowd> {
  onerror: ((event: ErrorEvent) => void) | null
  terminate(): void
}

/** Launches and connects them. More than one can run only what `isLean`. */
export function createCrowdWorkers(shards: number, launch: (shard: number) => CrowdWorker): CrowdWorkers {
  let end: MemoryRefusal | LostShard | null = null
  let tellEnd = (_: MemoryRefusal | LostShard): void => undefined
  const dispose = (): void => {
    for (const worker of workers) worker.terminate()
  }
  /** The others would wait for that one for ever, and keep their memory. */
  const giveUp = (reason: MemoryRefusal | LostShard): void => {
    end ??= reason
    dispose()
    tellEnd(end)
  }
  const workers = connect(shards).map((ports, shard) => {
    const worker = launch(shard)
    worker.onerror = (event) => {
      event.preventDefault()
      giveUp({ shard, shards, thrown: event.message })
    }
    if (shards > 1)
      worker.postMessage(
        { ports },
        ports.filter((port) => port !== null),
      )
    return worker
  })
  const ask = <Answer extends Column | SpreadTheory>(order: CrowdOrder | TheoryOrder) =>
    new Promise<Answer[] | MemoryRefusal | LostShard>((resolve) => {
      if (end) return resolve(end)
      tellEnd = resolve
      const answers: Answer[] = []
      let silent = shards
      for (const [shard, worker] of workers.entries()) {
        worker.onmessage = ({ data }) => {
          if ('fits' in data) return giveUp(data)
          if ('thrown' in data) return giveUp({ shard, shards, ...data })
          answers[shard] = data as Answer
          if (--silent === 0) resolve(answers)
        }
        worker.postMessage(order)
      }
    })
  return {
    dispose,
    async run(order) {
      const told = await ask<Column>(order)
      return Array.isArray(told) ? joinColumns(told) : told
    },
    async reckon(nodes, manner) {
      const told = await ask<SpreadTheory>({ nodes, manner })
      return (Array.isArray(told) && told[0]) || null
    },
  }
}
