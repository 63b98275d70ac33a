/** Counts traffic and false positives without recording a trace, and measures their steady-state rates. */
import { isDeadOrRemoved, isSuspectedOrFailed, LIVE, type Members, UNKNOWN } from '../sim/core/belief.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { NodeRecorder } from '../sim/engine/node/node-recorder.ts'
import type { Checkpoint } from '../sim/engine/traced/checkpoint.ts'
import { createUntracedEngine } from './cluster.ts'
import { rounded } from './statistics.ts'

/** Counts over a whole cluster. */
interface ClusterCounts {
  readonly sent: number
  readonly sentBytes: number
  readonly received: number
  readonly receivedBytes: number
  /** How often an observer changed a member from live to suspected or worse. */
  readonly alarms: number
  /** How often an observer declared a listed member dead or removed it. */
  readonly deaths: number
  /** How often a member became suspected by at least one node: the alarms that an operator sees. */
  readonly suspected: number
  /** How often a member became dead or removed for at least one node. */
  readonly declaredDead: number
}

export interface Counter {
  /** Returns a recorder that counts a node's events instead of tracing them. */
  recordOf(node: number): NodeRecorder
  /** Returns the counts since the last call and resets them. */
  take(): ClusterCounts
}

const ZERO_TALLY: ClusterCounts = {
  sent: 0,
  sentBytes: 0,
  received: 0,
  receivedBytes: 0,
  alarms: 0,
  deaths: 0,
  suspected: 0,
  declaredDead: 0,
}

/**
 * Creates a counter for a cluster. Received messages count only if they were sent at or after tick `since`.
 */
export function createCounter(nodes: number, since: number): Counter {
  let tally: { -readonly [Name in keyof ClusterCounts]: number } = { ...ZERO_TALLY }
  /** By member: how many nodes suspect it, and how many have declared it dead or removed it. */
  const suspecters = new Int32Array(nodes)
  const declarers = new Int32Array(nodes)

  const recordOf = (node: number): NodeRecorder => {
    const previous = new Uint8Array(nodes)
    const compare = ({ beliefs }: Members): void => {
      for (let subject = 0; subject < nodes; subject++) {
        const from = previous[subject] as number
        const to = beliefs[subject] as number
        if (from === to || subject === node) continue
        previous[subject] = to
        if (from === LIVE && isSuspectedOrFailed(to)) tally.alarms++
        if (from !== UNKNOWN && !isDeadOrRemoved(from) && isDeadOrRemoved(to)) tally.deaths++
        if (isSuspectedOrFailed(from) !== isSuspectedOrFailed(to))
          tally.suspected += adjustCount(suspecters, subject, isSuspectedOrFailed(to))
        if (isDeadOrRemoved(from) !== isDeadOrRemoved(to))
          tally.declaredDead += adjustCount(declarers, subject, isDeadOrRemoved(to))
      }
    }
    return {
      began: (_tick, members) => compare(members),
      woke: (_tick, members) => compare(members),
      read(_tick, { bytes, sentTick }, members) {
        compare(members)
        if (sentTick < since) return
        tally.received++
        tally.receivedBytes += bytes
      },
      sent({ bytes }) {
        tally.sent++
        tally.sentBytes += bytes
      },
      left: noop,
      take: () => NO_WORDS,
      restart(members) {
        // The beliefs held when counting starts are not changes.
        compare(members)
        tally = { ...ZERO_TALLY }
      },
    }
  }
  return {
    recordOf,
    take() {
      const taken = tally
      tally = { ...ZERO_TALLY }
      return taken
    },
  }
}

/** Increments or decrements a member's count. Returns 1 if it rose from zero, otherwise 0. */
function adjustCount(holding: Int32Array, subject: number, holds: boolean): number {
  const before = holding[subject] as number
  holding[subject] = before + (holds ? 1 : -1)
  return holds && before === 0 ? 1 : 0
}

const NO_WORDS = new Uint32Array(0)

function noop(): void {
  // A leave changes no count.
}

export interface SteadyState {
  /** The length of the measurement. */
  readonly rounds: number
  /** Changes from live to suspected or worse, per node and hour of virtual time. */
  readonly falseAlarms: number
  /** Changes from listed to dead or removed, per node and hour of virtual time. */
  readonly falseDeaths: number
  /** Per node and period. */
  readonly messages: { readonly sent: number; readonly received: number }
  readonly bytes: { readonly sent: number; readonly received: number }
}

const MS_PER_HOUR = 3_600_000

/** Runs a warmed-up cluster for `rounds` and returns its traffic and false positive rates. */
export function measureSteadyState(scenario: Scenario, warm: Checkpoint, rounds: number): SteadyState {
  const { nodes, params } = scenario
  const totals = watchQuiet(scenario, warm)(rounds)
  const periods = nodes * rounds
  const hours = (periods * params.roundMs) / MS_PER_HOUR
  return {
    rounds,
    falseAlarms: rounded(totals.alarms / hours),
    falseDeaths: rounded(totals.deaths / hours),
    messages: { sent: rounded(totals.sent / periods), received: rounded(totals.received / periods) },
    bytes: { sent: rounded(totals.sentBytes / periods), received: rounded(totals.receivedBytes / periods) },
  }
}

/**
 * Starts a cluster, optionally from a checkpoint. The returned function runs more rounds and returns their
 * counts.
 */
function watchQuiet(scenario: Scenario, from?: Checkpoint): (rounds: number) => ClusterCounts {
  const { nodes, params } = scenario
  let tick = from?.coordinator.now ?? 0
  // Messages already in flight are not counted.
  const { recordOf, take } = createCounter(nodes, tick)
  const cluster = createUntracedEngine({ scenario, recordOf, ...(from ? { from } : {}) })
  return (rounds) => {
    tick += rounds * params.ticksPerRound
    cluster.run(tick)
    return take()
  }
}
