/** Persists results across a reload, in the command's format of one line per block. */

import type { BlockResult } from '../../experiments/sweep/block.ts'
import {
  formatBlockLine,
  formatPlanLine,
  type Results,
  readResults,
} from '../../experiments/sweep/results.ts'
import { readTabValue, writeTabValue } from '../../session/storage/storage.ts'
import type { Registry } from '../../sim/core/scenario.ts'

const KEY = 'gossip-playground-measured'

/** Stores a plan's results in sessionStorage if possible; null removes them. */
export function storeResults(
  measured: { readonly text: string; readonly found: readonly BlockResult[] } | null,
): void {
  // Results too large to store can be measured again: the plan gives the same numbers.
  writeTabValue(KEY, measured && formatPlanLine(measured.text) + measured.found.map(formatBlockLine).join(''))
}

/** Returns the stored results; null if there are none or they are unreadable. */
export function readStoredResults(registry: Registry): Results | null {
  const stored = readTabValue(KEY)
  const results = stored === null ? null : readResults(stored, registry)
  return results?.ok ? results.value : null
}
