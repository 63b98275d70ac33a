import { type Registry, readScenario, type Scenario } from '../core/scenario.ts'
import { createRun, type RunOptions } from './create-run.ts'
import type { Run } from './run.ts'
import { isRunFragment, readFragment } from './share/link.ts'

/** Opens the run in a URL fragment, or the default scenario if the fragment is missing or invalid. */
export function openRun(fragment: string, options: Omit<RunOptions, 'scenario' | 'shared' | 'problem'>): Run {
  const { registry } = options
  const read = isRunFragment(fragment) ? readFragment(fragment, registry) : null
  if (read?.ok) return createRun({ ...options, scenario: read.value.scenario, shared: read.value })
  return createRun({ ...options, scenario: defaultScenario(registry), problem: read?.problem ?? null })
}

/**
 * The scenario for a first visit. With push-pull, a two-second timeout is enough: a killed node is detected
 * after eight rounds, without false positives. The parameters' defaults are the original system's, where it
 * takes twenty; they cannot change because links omit them. A fixed latency lets each round end with its
 * replies delivered.
 */
const DEFAULT_SCENARIO = {
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
}

function defaultScenario(registry: Registry): Scenario {
  const read = readScenario(DEFAULT_SCENARIO, registry)
  if (!read.ok) throw new Error('the opening scenario is no scenario')
  return read.value
}
