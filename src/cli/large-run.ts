/** Runs a cluster that is too large for a trace, on the engine that the page uses for it. */

import type { OnProgress } from '../analysis/progress.ts'
import { type Death, newDeath, type RunReport, reportDeath } from '../analysis/run.ts'
import { withScriptErrors } from '../formats/script-errors.ts'
import { hasSparseLists, withLargeClusters } from '../session/samples/limits.ts'
import { scheduleOf } from '../sim/core/actions/schedule.ts'
import { isDeadOrRemoved, isFailed, isSuspectedOrFailed, UNKNOWN } from '../sim/core/members/belief.ts'
import { RULES_EDITION } from '../sim/core/records/digest.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { createLargeClusterEngine } from '../sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createListLimit, MAX_SYNC_ENTRIES } from '../sim/engine/workers/large-cluster/cluster-thread.ts'
import type { ClusterEvent } from '../sim/trace/queries/cluster-event.ts'
import { processEventsOf } from '../sim/trace/queries/process-events.ts'
import { CliError, EXIT_FAILURE } from './errors.ts'

/** Accepts what a trace can hold, and every large cluster that the page runs. */
export const RUN_REGISTRY = withLargeClusters(LOCAL_REGISTRY, { cores: 1, isPhone: false })

/** The keys that only a trace can give. */
const UNTRACED = {
  digest: null,
  delivered: null,
  dropped: null,
  inFlight: null,
  falsePositives: null,
  falseAlarms: null,
}

type LargeRunReport = Omit<RunReport, keyof typeof UNTRACED> & typeof UNTRACED

/** Reports as `runScenario` does, but reads the beliefs only at the end of each round and before a restart. */
export function runLargeScenario(
  scenario: Scenario,
  rounds: number,
  onProgress?: OnProgress,
): LargeRunReport {
  try {
    return sampleRounds(scenario, rounds, onProgress)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    const hint = hasSparseLists(scenario) ? 'Use fewer nodes, or set "acquainted".' : 'Use fewer nodes.'
    throw new CliError(
      `The member lists of ${scenario.nodes} nodes do not fit in memory. ${hint}`,
      EXIT_FAILURE,
    )
  }
}

function sampleRounds(scenario: Scenario, rounds: number, onProgress?: OnProgress): LargeRunReport {
  const { protocol, nodes, seed, params } = scenario
  const limit = createListLimit(params.ticksPerRound, MAX_SYNC_ENTRIES)
  let messages = 0
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY, (message) => {
    limit(message)
    messages++
  })
  const events = processEventsOf(scheduleOf(scenario, LOCAL_REGISTRY.faults)).values()
  const deaths: Death[] = []
  const open = new Map<number, Death>()
  const detectedTicks = new Map<Death, number>()
  const paused = new Set<number>()
  /** Runs up to a tick, and reads what the running nodes believe about some failures. */
  const observe = (tick: number, failures: Iterable<Death>): void => {
    engine.run(tick)
    const observers = engine.hosts.flatMap((host, node) => (host && !paused.has(node) ? [host] : []))
    for (const death of failures) {
      if (death.allDeadTick >= 0) continue
      const beliefs = observers.map((host) => host.summarize(death.node).belief)
      recordStages(death, beliefs, tick - 1)
      if (death.reason === 'left') continue
      const known = beliefs.filter((belief) => belief !== UNKNOWN)
      if (known.length > 0 && known.every(isFailed) && !detectedTicks.has(death))
        detectedTicks.set(death, tick - 1)
    }
  }
  const apply = (event: ClusterEvent): void => {
    if (event.kind === 'agreed') return
    const { node, tick } = event
    const death = open.get(node)
    if (event.kind === 'down') {
      const begun = newDeath(event)
      deaths.push(begun)
      open.set(node, begun)
    } else if (event.kind === 'up' && death) {
      observe(tick, [death])
      death.restartTick = tick
      open.delete(node)
    }
    if (event.kind === 'froze') paused.add(node)
    else paused.delete(node)
  }
  let next = events.next()
  for (let round = 1; round <= rounds; round++) {
    const end = round * params.ticksPerRound
    for (; !next.done && next.value.tick < end; next = events.next()) apply(next.value)
    observe(end, open.values())
    onProgress?.(round, rounds)
  }
  // A process restarted within the same tick was never down.
  const killed = deaths
    .filter(({ tick, restartTick }) => tick !== restartTick)
    .map((death) => ({ ...reportDeath(death, detectedTicks.get(death) ?? null, params), detectionMs: null }))
  const report: LargeRunReport = {
    rules: RULES_EDITION,
    protocol,
    nodes,
    seed,
    params,
    rounds,
    messages,
    killed,
    ...UNTRACED,
  }
  return withScriptErrors(report, engine.crashes ?? [], scenario)
}

/** Records the detection stages that the running nodes' beliefs have newly reached. */
function recordStages(death: Death, beliefs: readonly number[], tick: number): void {
  if (!beliefs.some(isSuspectedOrFailed)) return
  if (death.firstSuspicionTick < 0) death.firstSuspicionTick = tick
  if (death.allSuspicionTick < 0 && beliefs.every(isSuspectedOrFailed)) death.allSuspicionTick = tick
  if (death.firstDeadTick < 0 && beliefs.some(isDeadOrRemoved)) death.firstDeadTick = tick
  if (beliefs.every(isDeadOrRemoved)) death.allDeadTick = tick
}
