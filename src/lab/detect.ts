/** How long it takes until a death is noticed, what that costs, and how often it is noticed of somebody who lives. */
import { openDice } from '../core/dice.ts'
import type { Params } from '../core/parameter.ts'
import { good, type Result } from '../core/problem.ts'
import { detectsFailures, findProtocol, type NodeState, type Protocol } from '../core/protocol.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { fitsCrowd } from '../fleet/crowd/crowd-fleet.ts'
import { CROWD_REGISTRY, LOCAL_REGISTRY } from '../fleet/registry.ts'
import { MOST_COPIED } from './cluster.ts'
import { type CrowdReport, detectInCrowd } from './crowd-detection.ts'
import { type Detection, detectMany, warmUp } from './detection.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { measureQuiet, type Quiet } from './quiet.ts'
import { type Summary, summarize } from './statistics.ts'

/** All times in periods since the kill at a random moment; null is what never happened. */
export interface DetectReport {
  readonly protocol: string
  readonly nodes: number
  readonly trials: number
  readonly seed: number
  readonly params: Params
  readonly firstSuspicion: Summary | null
  readonly firstDead: Summary | null
  readonly allDead: Summary | null
  readonly allSuspicion: Summary | null
  /** In periods that began after the kill, as the SWIM paper counts: 1 is the first. */
  readonly firstDetection: Summary | null
  /**
   * In how many trials not all that had believed it live held it dead in the time that was allowed, or doubted it where
   * the protocol knows no death.
   */
  readonly unfinished: number
  /** Null among thousands, where one looks once a period: most are over by then. */
  readonly falseAlarmsPerNodeHour: number | null
  /** The same of those that were held dead, or removed: most who are suspected object in time. */
  readonly falseDeathsPerNodeHour: number | null
  readonly messagesPerNodePeriod: Quiet['messages']
  readonly bytesPerNodePeriod: Quiet['bytes']
}

/** Periods are cut finely, and a message takes a hundredth of one. */
export const NETWORK: Params = { ticksPerRound: 100, latencyMinTicks: 1, latencyMaxTicks: 1 }

/** So many trials start from one warm cluster, the next ones from another. */
const TRIALS_A_CLUSTER = 10

export interface DetectOptions {
  readonly protocol: Protocol<NodeState>
  readonly nodes: number
  readonly trials: number
  readonly seed: number
  /** How long a trial waits at most. */
  readonly rounds: number
  /** How long messages and false positives are counted while nobody dies. */
  readonly quietRounds: number
  /** In percent. */
  readonly loss: number
  /** Parameters of the protocol, not validated yet. */
  readonly params: Readonly<Record<string, unknown>>
}

/** Measures failure detection, with the engine that suits the size of the cluster. */
export function detect(
  options: DetectOptions,
  onProgress?: OnProgress,
): Result<DetectReport & { readonly loss: number }> {
  const { protocol, nodes, trials, seed, loss, params: given } = options
  const base = { protocol: protocol.name, nodes, seed }
  const isCrowd = nodes > MOST_COPIED && fitsCrowd(protocol.name)
  const params = { ...NETWORK, ...protocol.measured, ...(isCrowd && togetherIn(protocol)), ...given }
  const registry = isCrowd ? CROWD_REGISTRY : LOCAL_REGISTRY
  const scenario = readScenario({ ...base, params, actions: lossOf(loss) }, registry)
  if (!scenario.ok) return scenario
  if (isCrowd) {
    const { found, quiet } = detectInCrowd(scenario.value, options, onProgress)
    return good({ ...reportOf(scenario.value, trials, found, quiet), loss })
  }
  // The cluster forms with all of the protocol's mechanisms on, and before any message is lost.
  const before = readScenario({ ...base, params: { ...NETWORK, ...given } }, LOCAL_REGISTRY)
  if (!before.ok) return before
  return good({ ...measureDetection(scenario.value, before.value, options, onProgress), loss })
}

/** Measures over many trials; the cluster comes together under the scenario `before`. */
function measureDetection(
  scenario: Scenario,
  before: Scenario,
  { trials, rounds, quietRounds }: DetectOptions,
  onProgress?: OnProgress,
): DetectReport {
  const warm = warmUp(before)
  // Where nobody can be doubted, nobody is killed in vain.
  const detects = detectsFailures(findProtocol(scenario, LOCAL_REGISTRY))
  const runBlock = (block: number): Detection[] => {
    const first = block * TRIALS_A_CLUSTER
    const seed = openDice(before.seed, block, 0, 'block').next()
    const from = block === 0 ? warm : warmUp({ ...before, seed })
    return detectMany(scenario, from, Math.min(TRIALS_A_CLUSTER, trials - first), rounds, first)
  }
  const found = runTrials(detects ? Math.ceil(trials / TRIALS_A_CLUSTER) : 0, runBlock, onProgress).flat()
  return reportOf(scenario, trials, found, measureQuiet(scenario, warm, quietRounds))
}

function reportOf(
  { protocol, nodes, seed, params }: Scenario,
  trials: number,
  found: readonly Detection[],
  quiet: CrowdReport['quiet'] & Partial<Quiet>,
): DetectReport {
  return {
    protocol,
    nodes,
    trials,
    seed,
    params,
    firstSuspicion: sumUp(found, 'firstSuspicion'),
    firstDead: sumUp(found, 'firstDead'),
    allDead: sumUp(found, 'allDead'),
    allSuspicion: sumUp(found, 'allSuspicion'),
    firstDetection: sumUp(found, 'firstDetection'),
    unfinished: trials - found.filter(({ isOver }) => isOver).length,
    falseAlarmsPerNodeHour: quiet.falseAlarms ?? null,
    falseDeathsPerNodeHour: quiet.falseDeaths ?? null,
    messagesPerNodePeriod: quiet.messages,
    bytesPerNodePeriod: quiet.bytes,
  }
}

function sumUp(found: readonly Detection[], key: Exclude<keyof Detection, 'isOver'>): Summary | null {
  const values = found.flatMap((detection) => detection[key] ?? [])
  return values.length === 0 ? null : summarize(Float64Array.from(values))
}

/** Thousands that join one after another would have nothing else to tell for hundreds of periods. */
function togetherIn({ parameters }: Protocol<NodeState>): Params {
  return parameters.some(({ name }) => name === 'acquainted') ? { acquainted: true } : {}
}

/** The loss of so many messages in a hundred, from the beginning to the end. */
function lossOf(percent: number): readonly object[] {
  return percent === 0 ? [] : [{ at: 0, kind: 'loss', from: '', to: '', percent, forTicks: 0 }]
}
