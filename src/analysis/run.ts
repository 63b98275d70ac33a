/** Runs a scenario and summarises it: digest, message counts, failures and false positives. */

import { absentNodes } from '../sim/core/actions/schedule.ts'
import { UNKNOWN } from '../sim/core/members/belief.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import { type Digest, digestHex, EMPTY_DIGEST, RULES_EDITION } from '../sim/core/records/digest.ts'
import { REASONS } from '../sim/core/records/event.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { clockAt, roundOf, type TimeBase } from '../sim/core/time/clock.ts'
import type { Crash } from '../sim/engine/engine.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import type { Chunk } from '../sim/engine/traced/trace-writer.ts'
import { emptyFrame, type Frame, isRunning } from '../sim/trace/frame.ts'
import type { ClusterEvent, Staged } from '../sim/trace/queries/cluster-event.ts'
import {
  DETECTION_STAGES,
  type DetectionStage,
  type EventLogState,
  readClusterEvents,
  tallyOf,
} from '../sim/trace/queries/event-log.ts'
import { startFailureRecord } from '../sim/trace/queries/failure-record.ts'
import { type EventListener, readEvents } from '../sim/trace/reader.ts'
import type { OnProgress } from './progress.ts'

/** Sequence numbers are below 2^32. */
const TWO_32 = 4294967296

/** The summary of a run. Every message was delivered, was dropped or is still in flight. */
export interface RunReport {
  /** The rules edition. Digests are comparable only within one edition. */
  readonly rules: number
  readonly protocol: string
  readonly nodes: number
  readonly seed: number
  /** Every parameter, including those that the scenario left out. */
  readonly params: Params
  readonly rounds: number
  readonly digest: string
  /** The number of messages sent, including duplicates. */
  readonly messages: number
  readonly delivered: number
  readonly dropped: number
  readonly inFlight: number
  readonly killed: readonly DeathReport[]
  /** How often a running or paused member was given up: the playground's figure. */
  readonly falsePositives: number
  /** How often a running member was suspected or presumed dead. */
  readonly falseAlarms: number
  /** The errors in the scenario's script that crashed a node, earliest first. Absent if there are none. */
  readonly scriptErrors?: readonly {
    readonly node: number
    readonly round: number
    /** Null if a built-in node failed on a message from a scripted one. */
    readonly line: number | null
    readonly message: string
  }[]
}

/**
 * A failure and its detection, in rounds. Null if a stage was not reached before the run ended or the node
 * restarted.
 */
export interface DeathReport {
  readonly node: number
  readonly reason: string
  readonly killedRound: number
  /** When every running node that knew it had given it up. */
  readonly allDetectedRound: number | null
  /** How long that took: the playground's figure. */
  readonly detectionMs: number | null
  readonly firstSuspicionRound: number | null
  readonly allSuspicionRound: number | null
  readonly firstDeadRound: number | null
  readonly allDeadRound: number | null
  readonly restartedRound: number | null
  /** The same as `firstSuspicionRound`. */
  readonly firstStaleRound: number | null
  /** The same as `allSuspicionRound`. */
  readonly lastStaleRound: number | null
}

/** Creates a reporter that reads a trace chunk by chunk and summarises it. */
export function createReporter(scenario: Scenario) {
  const { protocol, nodes, seed, params } = scenario
  const absent = absentNodes(scenario.actions, LOCAL_REGISTRY.faults)
  const watch = createDeathWatch(emptyFrame(nodes, 0, absent))
  const record = startFailureRecord(nodes, absent)
  const counts = { messages: 0, delivered: 0, dropped: 0 }
  const inFlight = new Set<number>()
  let digest: Digest = EMPTY_DIGEST
  /** False positives on running members that the observer never believed live. The event log has no alarm for them. */
  let firstSightAlarms = 0
  const listenerFor = (round: number): EventListener => {
    const listener = record.listenerFor(round)
    return {
      ...listener,
      judge(tick, observer, member, from, to, at) {
        const before = record.falsePositives.givenUp
        listener.judge(tick, observer, member, from, to, at)
        if (from === UNKNOWN && isRunning(record.frame, member))
          firstSightAlarms += record.falsePositives.givenUp - before
      },
    }
  }
  return {
    read(chunks: readonly Chunk[]): void {
      for (const chunk of chunks) {
        count(chunk.words, counts, inFlight)
        watch.read(chunk.words)
        readEvents(chunk.words, listenerFor(chunk.round))
        digest = chunk.digest
      }
    },
    report: (rounds: number): RunReport => ({
      rules: RULES_EDITION,
      protocol,
      nodes,
      seed,
      params,
      rounds,
      digest: digestHex(digest),
      ...counts,
      inFlight: inFlight.size,
      killed: watch.deaths.map((death) =>
        reportDeath(death, record.detectionOf(death.node, death.tick).allDetected, params),
      ),
      falsePositives: record.falsePositives.givenUp,
      falseAlarms: watch.falseAlarms + firstSightAlarms,
    }),
  }
}

/** Counts the messages of one round and updates the set of those in flight. */
function count(
  words: Uint32Array,
  counts: { messages: number; delivered: number; dropped: number },
  inFlight: Set<number>,
): void {
  const start = (from: number, seq: number): void => {
    counts.messages++
    inFlight.add(from * TWO_32 + seq)
  }
  const end = (from: number, seq: number): void => {
    inFlight.delete(from * TWO_32 + seq)
  }
  readEvents(words, {
    send: (_tick, from, seq) => start(from, seq),
    copied: (_tick, from, seq) => start(from, seq),
    deliver(_tick, from, seq) {
      counts.delivered++
      end(from, seq)
    },
    drop(_tick, from, seq) {
      counts.dropped++
      end(from, seq)
    },
  })
}

export function reportDeath(death: Death, detectedTick: number | null, timeBase: TimeBase): DeathReport {
  const round = (tick: number): number | null => (tick < 0 ? null : roundOf(tick, timeBase))
  return {
    node: death.node,
    reason: death.reason,
    killedRound: roundOf(death.tick, timeBase),
    allDetectedRound: round(detectedTick ?? -1),
    detectionMs:
      detectedTick === null ? null : clockAt(detectedTick, timeBase) - clockAt(death.tick, timeBase),
    firstSuspicionRound: round(death.firstSuspicionTick),
    allSuspicionRound: round(death.allSuspicionTick),
    firstDeadRound: round(death.firstDeadTick),
    allDeadRound: round(death.allDeadTick),
    restartedRound: round(death.restartTick),
    firstStaleRound: round(death.firstSuspicionTick),
    lastStaleRound: round(death.allSuspicionTick),
  }
}

interface RunOptions {
  readonly registry?: EngineRegistry
  readonly onProgress?: OnProgress
  /** Adds the crashes that a script caused to the report. Their wording is the caller's. */
  addCrashes?(report: RunReport, crashes: readonly Crash[], scenario: Scenario): RunReport
}

/** Runs a scenario on this thread and reports on it. */
export function runScenario(
  scenario: Scenario,
  rounds: number,
  { registry = LOCAL_REGISTRY, onProgress, addCrashes }: RunOptions = {},
): RunReport {
  const engine = createLocalEngine({ scenario, registry })
  const { read, report } = createReporter(scenario)
  for (let round = 1; round <= rounds; round++) {
    read(engine.run(round * scenario.params.ticksPerRound))
    onProgress?.(round, rounds)
  }
  return addCrashes?.(report(rounds), engine.crashes, scenario) ?? report(rounds)
}

// Collects the failures of a run from its events: when each was suspected and removed.

/** A process that stopped, and when the others detected it. A tick is −1 if the stage was not reached. */
export interface Death {
  readonly node: number
  readonly reason: string
  readonly tick: number
  /** When the first and the last running node suspected it. */
  firstSuspicionTick: number
  allSuspicionTick: number
  /** When the first and the last running node declared it dead or removed it. */
  firstDeadTick: number
  allDeadTick: number
  /** When it was restarted. */
  restartTick: number
}

/** Returns a failure that nobody has detected yet. */
export function newDeath({ node, reason, tick }: ClusterEvent & { readonly kind: 'down' }): Death {
  const never = { firstSuspicionTick: -1, allSuspicionTick: -1, firstDeadTick: -1, allDeadTick: -1 }
  return { node, reason: REASONS[reason] as string, tick, ...never, restartTick: -1 }
}

export interface DeathWatch {
  readonly deaths: readonly Death[]
  /** How often a running node went from live to suspected in the list of another running node. */
  readonly falseAlarms: number
  /** Reads the events of the next round. */
  read(words: Uint32Array): void
}

/** Creates a watch that tracks failures from the given frame onwards. */
export function createDeathWatch(first: Frame): DeathWatch {
  const state: EventLogState = { items: [], tally: tallyOf(first, []) }
  const open = new Map<number, Death>()
  const deaths: Death[] = []
  let falseAlarms = 0

  const record = (item: ClusterEvent): void => {
    if (item.kind === 'agreed') return
    const death = open.get(item.node)
    if (item.kind === 'false-alarm') falseAlarms++
    else if (item.kind === 'down') {
      const begun = newDeath(item)
      recordStages(begun, item)
      open.set(item.node, begun)
      deaths.push(begun)
    } else if (death === undefined) return
    else if (item.kind === 'up') {
      death.restartTick = item.tick
      open.delete(item.node)
      // A process restarted within the same tick was never down.
      if (death.tick === item.tick) deaths.splice(deaths.lastIndexOf(death), 1)
    } else if ('stages' in item) recordStages(death, item)
  }

  return {
    deaths,
    get falseAlarms() {
      return falseAlarms
    },
    read(words) {
      readClusterEvents(state, words)
      for (const item of state.items) record(item)
      state.items.length = 0
    },
  }
}

const TICKS: Readonly<
  Record<DetectionStage, 'firstSuspicionTick' | 'allSuspicionTick' | 'firstDeadTick' | 'allDeadTick'>
> = {
  'first-noticed': 'firstSuspicionTick',
  'all-noticed': 'allSuspicionTick',
  declared: 'firstDeadTick',
  'all-declared': 'allDeadTick',
}

/** Records the tick at which each detection stage was first reached. */
function recordStages(death: Death, { tick, stages }: Staged & { readonly tick: number }): void {
  DETECTION_STAGES.forEach((stage, at) => {
    const name = TICKS[stage]
    if ((stages & (1 << at)) !== 0 && death[name] < 0) death[name] = tick
  })
}
