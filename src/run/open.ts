/** Opens the page's run: what the address says, or the scenario a newcomer meets. */
import { type Registry, readScenario, type Scenario } from '../core/scenario.ts'
import { createRun, type RunOptions } from './create-run.ts'
import type { Run } from './run.ts'
import { isRunFragment, readFragment } from './share/link.ts'

/** Opens the run that a fragment describes; without one, or with one that is wrong, the opening one. */
export function openRun(fragment: string, options: Omit<RunOptions, 'scenario' | 'shared' | 'problem'>): Run {
  const { registry } = options
  const read = isRunFragment(fragment) ? readFragment(fragment, registry) : null
  if (read?.ok) return createRun({ ...options, scenario: read.value.scenario, shared: read.value })
  return createRun({ ...options, scenario: openingScenario(registry), problem: read?.problem ?? null })
}

/**
 * What a newcomer meets. Its nodes exchange their lists, so that two seconds without news are enough to tell the dead:
 * whoever kills one sees it noticed after eight rounds, and no false alarm. The defaults are the original system's, where
 * it takes twenty; they stay as they are, because links leave them out.
 * A fixed latency lets each round end with its replies delivered.
 */
const OPENING = { params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 } }

/** What the page shows when nobody says otherwise. */
function openingScenario(registry: Registry): Scenario {
  const read = readScenario(OPENING, registry)
  if (!read.ok) throw new Error('the opening scenario is no scenario')
  return read.value
}
