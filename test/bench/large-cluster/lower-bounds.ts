/**
 * Compares rounds of a large cluster with loops that do only a round's unavoidable work. It measures CPU time
 * and alternates between the two in one process, so that the ratios hold on a busy machine.
 */
import { createRng } from '../../../src/sim/core/math/rng.ts'
import { createListMemory, createListOps } from '../../../src/sim/engine/fast/wasm-lists.ts'
import { PAGE } from '../../../src/sim/protocols/compact/lists.ts'
import type { SwimBody } from '../../../src/sim/protocols/swim/messages.ts'
import { median } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'
import { openLargeCluster } from './open.ts'

/** By then every node knows every other. */
const WARM_ROUNDS = 26
/** The target for a round of timestamps, as a multiple of the merge loop. */
const MAX_RATIO = 2
/** The rounds after a partition until the nodes' broadcast queues are full. */
const FILLING_ROUNDS = 4

/** Times a round of timestamps against the bare SIMD loop that merges one list per node. */
export function benchMergeLoop(nodes: number, repeats: number) {
  const cluster = openLargeCluster(nodes, 'timestamps', { tFailMs: 60_000 })
  for (let round = 0; round < WARM_ROUNDS; round++) cluster.next()
  const { merge, copyAndMerge } = createBareLoops(nodes)
  const timings = Array.from({ length: repeats }, () => ({
    round: cpuMs(cluster.next),
    merge: cpuMs(merge),
    copyAndMerge: cpuMs(copyAndMerge),
  }))
  const figures = {
    roundMs: median(timings.map((timing) => timing.round)),
    mergeMs: median(timings.map((timing) => timing.merge)),
    copyAndMergeMs: median(timings.map((timing) => timing.copyAndMerge)),
  }
  const { roundMs, mergeMs, copyAndMergeMs } = figures
  const ratio = roundMs / mergeMs
  console.log(`\nTimestamps with ${nodes} nodes against the bare SIMD loops, CPU ms, medians of ${repeats}\n`)
  console.log(
    formatTable([
      ['', 'ms', 'a round is', ''],
      ['a round', roundMs.toFixed(0), '', ''],
      [`merge, target ${MAX_RATIO}`, mergeMs.toFixed(0), ratio.toFixed(2), verdict(ratio <= MAX_RATIO)],
      ['copy and merge', copyAndMergeMs.toFixed(0), (roundMs / copyAndMergeMs).toFixed(2), ''],
    ]),
  )
  return { ...figures, ratio }
}

/**
 * Returns two loops over the engine's SIMD routines, with no protocol, clock or network. One merges a random
 * node's list into each node's. The other first copies every list, as sending it does.
 */
function createBareLoops(nodes: number) {
  const length = 16 * Math.ceil(nodes / 8)
  const memory = createListMemory(Math.ceil(((2 * nodes + 1) * length) / PAGE))
  // Untouched pages would all be the same page of zeros, which stays in the cache.
  new Uint16Array(memory.buffer).fill(1)
  const ops = createListOps(memory)
  const [lists, copies, bounds] = [0, nodes * length, 2 * nodes * length]
  const rng = createRng(1, 0, 0, 'sender')
  const mergeFrom = (senders: number): void => {
    for (let node = 0; node < nodes; node++)
      ops.merge(lists + node * length, senders + rng.below(nodes) * length, bounds, length)
  }
  return {
    merge: () => mergeFrom(lists),
    copyAndMerge() {
      for (let node = 0; node < nodes; node++)
        ops.copy(lists + node * length, copies + node * length, bounds, length)
      mergeFrom(copies)
    },
  }
}

/**
 * Times rounds of memberlist, partitioned into halves, against a loop that only looks up the subject of each
 * delivered update in the receiver's list.
 */
export function benchHalves(nodes: number, repeats: number) {
  const partition = { at: 0, kind: 'partition', members: `0-${nodes / 2 - 1}` }
  let [messages, updates] = [0, 0]
  const params = { dialect: 'memberlist', acquainted: true }
  const cluster = openLargeCluster(nodes, 'swim', params, [partition], ({ body }, isLost) => {
    if (isLost) return
    messages++
    updates += (body as SwimBody).updates.length
  })
  for (let round = 0; round < FILLING_ROUNDS; round++) cluster.next()
  const lists = new Uint16Array(nodes * nodes).fill(1)
  const rounds = Array.from({ length: repeats }, () => {
    ;[messages, updates] = [0, 0]
    const roundMs = cpuMs(cluster.next)
    return { messages, updates, roundMs, lookUpMs: cpuMs(() => lookUp(lists, nodes, messages, updates)) }
  })
  console.log(`\nmemberlist with ${nodes} nodes in halves against a bare look-up per update, CPU ms\n`)
  console.log(
    formatTable([
      ['round', 'messages', 'updates', 'ms', 'look-ups, ms', 'ratio'],
      ...rounds.map(({ messages, updates, roundMs, lookUpMs }, i) =>
        [FILLING_ROUNDS + i + 1, messages, updates, roundMs, lookUpMs, roundMs / lookUpMs].map((figure) =>
          figure.toFixed(0),
        ),
      ),
    ]),
  )
  return { rounds, megabytes: process.memoryUsage.rss() / 1_000_000 }
}

/** Reads one random entry of the receiver's list per update. Returns their sum, so that the reads count. */
function lookUp(lists: Uint16Array, nodes: number, messages: number, updates: number): number {
  const rng = createRng(1, 0, 0, 'subject')
  const subjects = Uint16Array.from({ length: 65_536 }, () => rng.below(nodes))
  let sum = 0
  for (let message = 0, update = 0; message < messages; message++) {
    const row = (message % nodes) * nodes
    for (; update * messages < (message + 1) * updates; update++)
      sum += lists[row + (subjects[update % subjects.length] as number)] as number
  }
  return sum
}

/** The process's CPU time, which includes the garbage collector's threads. */
function cpuMs(work: () => unknown): number {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}
