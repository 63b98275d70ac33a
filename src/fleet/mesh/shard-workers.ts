import type { Scenario } from '../../core/scenario.ts'
import type { FromShard, Thread, ToShard } from '../thread/wire.ts'
import { createDials } from './dials.ts'

/** What the conductor needs of a worker, be it a browser's or a terminal's. */
export interface ShardWorker extends Thread<FromShard, ToShard> {
  /** Hears of an exception that ended it; without a message, its script could not be had. */
  whenThrown(hear: (message: string | undefined) => void): void
  terminate(): void
}

/** The workers in which the shards run, and the channels between them. */
export interface ShardWorkers {
  isThere(shard: number): boolean
  /** All shards that have a worker. */
  there(): number[]
  /** Whether a shard's worker has ever said anything: one that has not may never have begun. */
  hasAnswered(shard: number): boolean
  /** Says something to a shard; to one that has no worker, nothing. */
  tell(shard: number, message: ToShard): void
  tellAll(message: ToShard): void
  /** Starts the worker of a shard that has none. */
  spawn(shard: number, scenario: Scenario): void
  /** Ends workers, and only then tells those that are left, which may be nobody. */
  terminate(shards: readonly number[]): void
  /** Hands one shard's end of a channel to the shard that it called, with what that is told next. */
  connect(from: number, to: number, end: MessagePort): void
}

export interface ShardWorkersOptions {
  /** How many there can be. */
  readonly shards: number
  /** Starts the worker of a shard. */
  launch(shard: number): ShardWorker
  /** A shard has said something. */
  heard(shard: number, event: MessageEvent<FromShard>): void
  /** A worker has thrown an exception, which ended it; without a message, its script could not be had. */
  threw(shard: number, message: string | undefined): void
}

/** No worker yet. */
export function createShardWorkers({ shards, launch, heard, threw }: ShardWorkersOptions): ShardWorkers {
  const workers: (ShardWorker | null)[] = Array.from({ length: shards }, () => null)
  const answered = new Set<number>()
  /** By shard that is not there: who called it meanwhile, and holds a channel that leads nowhere. */
  const inVain = new Map<number, number[]>()

  const dials = createDials((shard, message, ends) =>
    ends ? workers[shard]?.postMessage(message, ends) : workers[shard]?.postMessage(message),
  )
  const { tell } = dials

  return {
    isThere: (shard) => Boolean(workers[shard]),
    there: () => [...workers.keys()].filter((shard) => workers[shard]),
    hasAnswered: (shard) => answered.has(shard),
    tell,
    tellAll(message) {
      for (let shard = 0; shard < shards; shard++) tell(shard, message)
    },
    spawn(shard, scenario) {
      const worker = launch(shard)
      workers[shard] = worker
      // What a worker that has ended said before may come in later, when another has its place.
      const isThere = (): boolean => workers[shard] === worker
      worker.onmessage = (event: MessageEvent<FromShard>) => {
        if (!isThere()) return
        answered.add(shard)
        heard(shard, event)
      }
      worker.whenThrown((message) => {
        if (isThere()) threw(shard, message)
      })
      tell(shard, { type: 'begin', scenario, shards })
      for (const peer of inVain.get(shard) ?? []) tell(peer, { type: 'hangup', peer: shard })
      inVain.delete(shard)
    },
    terminate(ending) {
      // Channels that were dialled reach their peers while both workers still run.
      dials.flush()
      const ended = ending.filter((shard) => workers[shard])
      for (const shard of ended) {
        workers[shard]?.terminate()
        answered.delete(shard)
        workers[shard] = null
      }
      for (let peer = 0; peer < shards; peer++)
        for (const shard of ended) tell(peer, { type: 'hangup', peer: shard })
    },
    connect(from, to, end) {
      // Nobody answers where no worker is; what is posted there is lost, as the conductor has counted it.
      if (workers[to]) dials.add(from, to, end)
      else {
        end.close()
        inVain.set(to, [...(inVain.get(to) ?? []), from])
      }
    },
  }
}
