/** Measures a memberlist cluster that is cut in halves, which no command does. */

import { createRng } from '../../../src/sim/core/math/rng.ts'
import { DEAD, REMOVED, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { withPreset, withValue } from '../../../src/sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { emptyFrame, foldFrame } from '../../../src/sim/trace/frame.ts'

const PERIOD_TICKS = 20
const CUT_TICKS = 12 * PERIOD_TICKS
/** A younger cluster keeps up to 1.5 more members. */
const SETTLED_TICKS = 30 * PERIOD_TICKS
const REUNION_TICKS = 60 * PERIOD_TICKS
const UNLISTED: readonly number[] = [UNKNOWN, DEAD, REMOVED]

interface SplitFigures {
  /** How many members a node lists when the cut ends, as the mean of the runs and its standard error. */
  readonly listed: number
  readonly standardError: number
  /** The share of runs in which all list all a minute later. */
  readonly reunited: number
}

export function measureSplit(nodes: number, runs: number): SplitFigures {
  const found = Array.from({ length: runs }, (_, index) => runSplit(nodes, index + 1))
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / runs
  const listed = mean(found.map(({ atHeal }) => atHeal))
  const variance = mean(found.map(({ atHeal }) => (atHeal - listed) ** 2))
  const reunited = mean(found.map(({ later }) => Number(later === nodes)))
  return { listed, standardError: Math.sqrt(variance / (runs - 1)), reunited }
}

/** Returns the mean number of members that a node lists, when the cut ends and a minute later. */
function runSplit(nodes: number, seed: number): { atHeal: number; later: number } {
  // The result follows the cycle of the probe order, so the cut starts at any tick of four cycles.
  const at = SETTLED_TICKS + createRng(seed, 0, 0, 'cut').below(4 * (nodes - 1) * PERIOD_TICKS)
  const actions = [{ at, kind: 'partition', members: `0-${nodes / 2 - 1}`, forTicks: CUT_TICKS }]
  const lan = withPreset({ protocol: 'swim', nodes, seed, actions }, 'lan', LOCAL_REGISTRY)
  const scenario = readScenario(lan && withValue(lan, 'stagger', true), LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(`invalid scenario: ${scenario.error.code}`)
  const chunks = createLocalEngine({ scenario: scenario.value, registry: LOCAL_REGISTRY }).run(
    at + CUT_TICKS + REUNION_TICKS + PERIOD_TICKS,
  )
  const listedAt = (tick: number): number => {
    const frame = emptyFrame(nodes)
    for (const { round, words } of chunks)
      if (frame.tick < tick) foldFrame(frame, words, Math.min(tick, (round + 1) * PERIOD_TICKS))
    return frame.beliefs.filter((belief) => !UNLISTED.includes(belief)).length / nodes
  }
  return { atHeal: listedAt(at + CUT_TICKS), later: listedAt(at + CUT_TICKS + REUNION_TICKS) }
}
