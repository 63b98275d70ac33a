/** Starts the experiment in the page's URL, unless it is already loaded. */
import type { Registry } from '../../core/scenario.ts'
import { blocksInCell } from '../../lab/sweep/block.ts'
import { readPlan } from '../../lab/sweep/plan.ts'
import { parseJson } from '../../run/share/link.ts'
import { measurement } from './measurement.ts'
import { planInUrl } from './plan-link.ts'

/** An untrusted plan may be too large for the page. The command can still run it. */
const MAX_BLOCKS = 20_000

/** Starts the plan in the URL. Returns false if it is invalid or too large. */
export function startLinkedExperiment(registry: Registry): boolean {
  const text = planInUrl()
  if (text === null || text === measurement.get().progress?.text) return true
  const raw = parseJson(text)
  const plan = readPlan(raw, registry)
  if (!plan.ok || plan.value.cells.length * blocksInCell(plan.value) > MAX_BLOCKS) return false
  measurement.start(JSON.stringify(raw), plan.value)
  return true
}
