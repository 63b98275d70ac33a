/** Starts and terminates the shard workers, and relays the ports of new channels between them. */
import type { Scenario } from '../../../core/scenario.ts'
import { withCallers } from '../shard/packing.ts'
import type { FromShard, Thread, ToShard } from '../thread-messages.ts'

/** The part of a browser or Node worker that the coordinator uses. */
export interface ShardWorker extends Thread<FromShard, ToShard> {
  /** Registers a listener for a fatal exception. No message means that the script failed to load. */
  onFatalError(listener: (message: string | undefined) => void): void
  terminate(): void
}

export interface ShardWorkers {
  isThere(shard: number): boolean
  /** All shards that have a worker. */
  running(): number[]
  /** Whether the worker has ever responded. If not, it may never have started. */
  hasAnswered(shard: number): boolean
  /** Posts a message to a shard. Does nothing if it has no worker. */
  post(shard: number, message: ToShard): void
  broadcast(message: ToShard): void
  /** Starts the worker of a shard that has none. */
  spawn(shard: number, scenario: Scenario): void
  /** Terminates workers, and only then notifies the remaining ones. */
  terminate(shards: readonly number[]): void
  /** Forwards the port of a new channel to its target shard, with that shard's next message. */
  connect(from: number, to: number, end: MessagePort): void
}

export interface ShardWorkersOptions {
  /** The number of shards. */
  readonly shards: number
  /** Starts the worker of a shard. */
  launch(shard: number): ShardWorker
  /** Called for each message from a shard. */
  heard(shard: number, event: MessageEvent<FromShard>): void
  /** Called for a fatal exception. No message means that the script failed to load. */
  threw(shard: number, message: string | undefined): void
}

export function createShardWorkers({
  shards,
  launch,
  heard: onMessage,
  threw: onError,
}: ShardWorkersOptions): ShardWorkers {
  const workers: (ShardWorker | null)[] = Array.from({ length: shards }, () => null)
  const answered = new Set<number>()
  /** By shard without a worker: the peers that connected to it meanwhile and hold a dead channel. */
  const deadChannels = new Map<number, number[]>()

  const dials = createPortRelay((shard, message, ends) =>
    ends ? workers[shard]?.postMessage(message, ends) : workers[shard]?.postMessage(message),
  )
  const { post } = dials

  return {
    isThere: (shard) => Boolean(workers[shard]),
    running: () => [...workers.keys()].filter((shard) => workers[shard]),
    hasAnswered: (shard) => answered.has(shard),
    post,
    broadcast(message) {
      for (let shard = 0; shard < shards; shard++) post(shard, message)
    },
    spawn(shard, scenario) {
      const worker = launch(shard)
      workers[shard] = worker
      // Messages from a terminated worker can still arrive after it has been replaced.
      const isThere = (): boolean => workers[shard] === worker
      worker.onmessage = (event: MessageEvent<FromShard>) => {
        if (!isThere()) return
        answered.add(shard)
        onMessage(shard, event)
      }
      worker.onFatalError((message) => {
        if (isThere()) onError(shard, message)
      })
      post(shard, { type: 'begin', scenario, shards })
      for (const peer of deadChannels.get(shard) ?? []) post(peer, { type: 'hangup', peer: shard })
      deadChannels.delete(shard)
    },
    terminate(ending) {
      // Deliver buffered ports while both workers still run.
      dials.flush()
      const ended = ending.filter((shard) => workers[shard])
      for (const shard of ended) {
        workers[shard]?.terminate()
        answered.delete(shard)
        workers[shard] = null
      }
      for (let peer = 0; peer < shards; peer++)
        for (const shard of ended) post(peer, { type: 'hangup', peer: shard })
    },
    connect(from, to, end) {
      // Without a worker, messages on the channel are lost, which matches the coordinator's count.
      if (workers[to]) dials.add(from, to, end)
      else {
        end.close()
        deadChannels.set(to, [...(deadChannels.get(to) ?? []), from])
      }
    },
  }
}

/**
 * Buffers the ports of new channels. In the first rounds every shard connects to every other, so a port
 * travels with the next work order instead of waking the worker on its own.
 */
export interface PortRelay {
  add(from: number, to: number, end: MessagePort): void
  /** Posts a message to a shard, with or after its buffered ports. */
  post(shard: number, message: ToShard): void
  /** Delivers all buffered ports. */
  flush(): void
}

/** `post` sends a message to a shard's worker. */
export function createPortRelay(
  post: (shard: number, message: ToShard, ends?: MessagePort[]) => void,
): PortRelay {
  const waiting = new Map<number, { readonly callers: number[]; readonly ends: MessagePort[] }>()
  const flush = (): void => {
    for (const [shard, { callers, ends }] of waiting) post(shard, { type: 'dialled', callers }, ends)
    waiting.clear()
  }
  return {
    flush,
    add(from, to, end) {
      const { callers = [], ends = [] } = waiting.get(to) ?? {}
      waiting.set(to, { callers: [...callers, from], ends: [...ends, end] })
    },
    post(shard, message) {
      const dialled = waiting.get(shard)
      if ('type' in message) {
        // A process that ends drains its channels first, and its peers need their ports to acknowledge.
        flush()
        post(shard, message)
      } else if (dialled) {
        waiting.delete(shard)
        post(shard, withCallers(message, dialled.callers), dialled.ends)
      } else post(shard, message)
    },
  }
}
