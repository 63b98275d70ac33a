/**
 * A minimal baseline for pushing full lists among thousands of nodes: a few threads exchange packed blocks of
 * 16-bit rows and merge them by maximum. It has no protocol, clock, latency or staleness.
 */
import { type MessagePort, Worker } from 'node:worker_threads'

export interface Baseline {
  /** Runs one round on all threads. */
  round(): Promise<void>
  end(): Promise<void>
}

interface Part {
  readonly nodes: number
  readonly shards: number
  readonly shard: number
}

/** Starts the given number of nodes on the given number of threads. */
export function startBaseline(nodes: number, shards: number): Baseline {
  const workers = Array.from({ length: shards }, (_, shard) => {
    const workerData: Part = { nodes, shards, shard }
    return new Worker(`(${runShard})(require('node:worker_threads'))`, { eval: true, workerData })
  })
  for (const [shard, worker] of workers.entries())
    for (const other of workers.keys()) {
      if (other <= shard) continue
      const { port1, port2 } = new MessageChannel() as unknown as { port1: MessagePort; port2: MessagePort }
      worker.postMessage({ port: port1, to: other }, [port1])
      workers[other]?.postMessage({ port: port2, to: shard }, [port2])
    }
  const answered = (worker: Worker): Promise<void> =>
    new Promise((resolve) => worker.once('message', () => resolve()))
  return {
    async round() {
      const all = workers.map(answered)
      for (const worker of workers) worker.postMessage('round')
      await Promise.all(all)
    },
    async end() {
      for (const worker of workers) await worker.terminate()
    },
  }
}

/** Runs in its own worker, so it cannot use anything else in this file. */
function runShard({ workerData, parentPort }: typeof import('node:worker_threads')): void {
  const { nodes, shards, shard } = workerData as Part
  const firstOf = (part: number): number => Math.ceil((part * nodes) / shards)
  const first = firstOf(shard)
  const count = firstOf(shard + 1) - first
  const rows = new Uint16Array(count * nodes)
  const ports: MessagePort[] = []
  let seed = 1 + shard
  let blocks: Uint16Array[][] = []
  /** Returns a number below the limit from a linear congruential generator, which is random enough here. */
  const below = (limit: number): number => {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0
    return Math.floor((seed / 4294967296) * limit)
  }
  const merge = (mine: Uint16Array, theirs: Uint16Array): void => {
    for (let member = 0; member < mine.length; member++) {
      const number = theirs[member] as number
      if (number > (mine[member] as number)) mine[member] = number
    }
  }
  /** Each block holds its recipient, followed by the list. */
  const finish = (): void => {
    if (blocks.filter(Boolean).length < shards) return
    for (const block of blocks)
      for (const message of block) {
        const at = ((message[0] as number) - first) * nodes
        merge(rows.subarray(at, at + nodes), message.subarray(1))
      }
    blocks = []
    parentPort?.postMessage('done')
  }
  const round = (): void => {
    const messages: Uint16Array[][] = Array.from({ length: shards }, () => [])
    for (let node = 0; node < count; node++) {
      const row = rows.subarray(node * nodes, (node + 1) * nodes)
      row[first + node] = (row[first + node] as number) + 1
      const message = new Uint16Array(nodes + 1)
      const to = below(nodes)
      message[0] = to
      message.set(row, 1)
      messages[Math.floor((to * shards) / nodes)]?.push(message)
    }
    ports.forEach((port, other) => {
      const block = messages[other] ?? []
      port.postMessage(
        block,
        block.map(({ buffer }) => buffer as ArrayBuffer),
      )
    })
    blocks[shard] = messages[shard] ?? []
    finish()
  }
  parentPort?.on('message', (order: 'round' | { readonly port: MessagePort; readonly to: number }) => {
    if (order === 'round') return round()
    ports[order.to] = order.port
    order.port.on('message', (block: Uint16Array[]) => {
      blocks[order.to] = block
      finish()
    })
  })
}
