/**
 * Benchmarks a cluster of 10,000 against the baseline loop over the same arrays, alternating in one process.
 */
import { estimateMegabytes } from '../../../src/session/samples/limits.ts'
import { median } from '../statistics.ts'
import { formatTable, verdict } from '../table.ts'
import { openLargeCluster } from './open.ts'
import { measureSwimAlone, rowsOf, type SwimFigures } from './swim.ts'
import { startBaseline } from './threaded-baseline.ts'

export const NODES = 10_000
/** By then every node knows every other. */
const WARM_ROUNDS = 26
const SHARDS = [1, 2, 4]
/** The maximum ratio of a round's time to that of the fastest baseline loop. */
const BAR = 1.2
const MEMORY_BAR = 0.2
const MEGABYTE = 1_000_000
/** The target rounds per second. */
const PER_SECOND = { rumour: 20 } as const

export interface RoundFigures {
  readonly roundMs: number
  /** By thread count. */
  readonly bareMs: Readonly<Record<number, number>>
  readonly ratio: number
  readonly startMs: number
  readonly megabytes: number
  readonly saidMegabytes: number
  readonly rumoursPerSecond: number
  readonly swim: readonly SwimFigures[]
}

/** Runs the benchmark and prints the results. */
export async function benchRounds(repeats: number): Promise<RoundFigures> {
  const before = process.memoryUsage.rss()
  const startedMs = performance.now()
  const cluster = openLargeCluster(NODES, 'timestamps', { tFailMs: 60_000 })
  cluster.next()
  const startMs = performance.now() - startedMs
  for (let round = 1; round < WARM_ROUNDS; round++) cluster.next()
  const megabytes = (process.memoryUsage.rss() - before) / MEGABYTE

  const bare = SHARDS.map((shards) => ({
    shards,
    cluster: startBaseline(NODES, shards),
    times: [] as number[],
  }))
  const ours: number[] = []
  // The first iterations include JIT compilation and memory allocation.
  for (let repeat = -2; repeat < repeats; repeat++) {
    const times = [await timed(async () => cluster.next())]
    for (const each of bare) times.push(await timed(each.cluster.round))
    if (repeat < 0) continue
    ours.push(times[0] as number)
    for (const [i, each] of bare.entries()) each.times.push(times[i + 1] as number)
  }
  for (const each of bare) await each.cluster.end()

  const bareMs = Object.fromEntries(bare.map(({ shards, times }) => [shards, median(times)]))
  const roundMs = median(ours)
  const figures = {
    roundMs,
    bareMs,
    ratio: roundMs / Math.min(...Object.values(bareMs)),
    startMs,
    megabytes,
    saidMegabytes: estimateMegabytes(NODES, { protocol: 'timestamps', params: {} }),
    rumoursPerSecond: await rumours(),
    swim: ['paper', 'memberlist'].map((dialect) => measureSwimAlone(dialect, repeats)),
  }
  print(figures, repeats)
  return figures
}

/** Measures rounds per second while a rumour spreads through 10,000 nodes. */
async function rumours(): Promise<number> {
  const rounds = 30
  openLargeCluster(NODES, 'rumour', {}).next()
  const cluster = openLargeCluster(NODES, 'rumour', {})
  cluster.next()
  const ms = await timed(async () => {
    for (let round = 1; round < rounds; round++) cluster.next()
  })
  return (1000 * (rounds - 1)) / ms
}

async function timed(work: () => Promise<void>): Promise<number> {
  const beganMs = performance.now()
  await work()
  return performance.now() - beganMs
}

function print(figures: RoundFigures, repeats: number): void {
  const { roundMs, bareMs, ratio, startMs, megabytes, saidMegabytes, rumoursPerSecond } = figures
  const isAsEstimated = Math.abs(megabytes - saidMegabytes) <= MEMORY_BAR * saidMegabytes
  console.log(`\nA cluster of ${NODES} against the bare loop over the same arrays, medians of ${repeats}\n`)
  const rows = [
    ['a round, ms', roundMs.toFixed(0), ''],
    ...Object.entries(bareMs).map(([shards, ms]) => [`the bare loop in ${shards}, ms`, ms.toFixed(0), '']),
    [`ours against the fastest, bar ${BAR}`, ratio.toFixed(2), verdict(ratio <= BAR)],
    ['until the first round is over, ms', startMs.toFixed(0), ''],
    [`memory, MB (${saidMegabytes} estimated)`, megabytes.toFixed(0), verdict(isAsEstimated)],
    [
      'rounds a second with a rumour',
      rumoursPerSecond.toFixed(0),
      verdict(rumoursPerSecond >= PER_SECOND.rumour),
    ],
    ...figures.swim.flatMap(rowsOf),
  ]
  console.log(formatTable(rows))
}
