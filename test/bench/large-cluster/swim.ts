/**
 * Benchmarks SWIM with 10,000 converged nodes: idle rounds and one failure. `shards.ts` measures its memory.
 */
import { execFileSync } from 'node:child_process'
import { median } from '../statistics.ts'
import { verdict } from '../table.ts'
import { openLargeCluster } from './open.ts'

const WARM_ROUNDS = 5
/** The failure is detected in the first of these rounds, and known to all nodes in the last. */
const ROUNDS_OF_DEATH = 50
const TICKS_PER_ROUND = 20
/** With 10,000 nodes, each memberlist member exchanges full lists once during these rounds. */
const PUSH_PULL_ROUNDS = { from: 300, count: 30 }
const PER_SECOND = 5

export interface SwimFigures {
  readonly dialect: string
  readonly startMs: number
  /** For the median round, when idle and while a failure spreads. */
  readonly perSecond: number
  readonly perSecondAfterDeath: number
  readonly perSecondLater: number
  readonly slowestMs: number
}

/**
 * Measures one dialect in a separate process, using this program's `large-DIALECT` part, because this process
 * is still releasing memory from earlier measurements.
 */
export function measureSwimAlone(dialect: string, repeats: number): SwimFigures {
  const part = `large-${dialect}`
  const options = ['--only', part, '--repeats', String(repeats)]
  const output = execFileSync(process.execPath, [process.argv[1] ?? '', ...options], { encoding: 'utf8' })
  return JSON.parse(output.trim().split('\n').at(-1) ?? '')[part]
}

/** Measures one dialect. */
export function measureSwim(nodes: number, dialect: string, repeats: number): SwimFigures {
  const idleRounds = WARM_ROUNDS + 2 * repeats
  const death = { at: idleRounds * TICKS_PER_ROUND, kind: 'kill', node: 1 }
  const params = { dialect, acquainted: true, ticksPerRound: TICKS_PER_ROUND }
  const beganMs = performance.now()
  const cluster = openLargeCluster(nodes, 'swim', params, [death])
  cluster.next()
  const startMs = performance.now() - beganMs
  const idle = Array.from({ length: idleRounds - 1 }, () => timed(cluster.next)).slice(WARM_ROUNDS)
  const busy = Array.from({ length: ROUNDS_OF_DEATH }, () => timed(cluster.next))
  for (let round = idleRounds + ROUNDS_OF_DEATH; round < PUSH_PULL_ROUNDS.from; round++) cluster.next()
  const later = Array.from({ length: PUSH_PULL_ROUNDS.count }, () => timed(cluster.next))
  return {
    dialect,
    startMs,
    perSecond: 1000 / median(idle),
    perSecondAfterDeath: 1000 / median(busy),
    perSecondLater: 1000 / median(later),
    slowestMs: Math.max(...busy),
  }
}

/** Returns a dialect's table rows. */
export function rowsOf({ dialect, perSecondLater, ...figures }: SwimFigures): string[][] {
  const { startMs, perSecond, perSecondAfterDeath, slowestMs } = figures
  return [
    [`SWIM, ${dialect}: until the first round is over, ms`, startMs.toFixed(0), ''],
    ['rounds a second', perSecond.toFixed(1), verdict(perSecond >= PER_SECOND)],
    ['the same after a death', perSecondAfterDeath.toFixed(1), verdict(perSecondAfterDeath >= PER_SECOND)],
    [
      `the same from round ${PUSH_PULL_ROUNDS.from} on`,
      perSecondLater.toFixed(1),
      verdict(perSecondLater >= PER_SECOND),
    ],
    ['the slowest round after a death, ms', slowestMs.toFixed(0), ''],
  ]
}

function timed(work: () => void): number {
  const beganMs = performance.now()
  work()
  return performance.now() - beganMs
}
