/** Measures what the page's address says, unless that is there already. */
import type { Registry } from '../../core/scenario.ts'
import { blocksInCell } from '../../lab/sweep/block.ts'
import { readPlan } from '../../lab/sweep/plan.ts'
import { parseJson } from '../../run/share/link.ts'
import { measurement } from './measurement.ts'
import { planInAddress } from './plan-link.ts'

/** A stranger's plan may ask for more than a page can hold; a terminal takes it. */
const MOST_BLOCKS = 20_000

/** Starts the plan in the address; false when it cannot be measured here. */
export function measureLinked(registry: Registry): boolean {
  const text = planInAddress()
  if (text === null || text === measurement.get().progress?.text) return true
  const raw = parseJson(text)
  const plan = readPlan(raw, registry)
  if (!plan.ok || plan.value.cells.length * blocksInCell(plan.value) > MOST_BLOCKS) return false
  measurement.start(JSON.stringify(raw), plan.value)
  return true
}
