/** Finds a node that cannot reach the cluster by itself, because nobody is left to introduce it. */
import { range } from 'd3'
import { UNKNOWN } from '../../sim/core/members/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { Source } from '../presenters/presenter.ts'
import { startingSeeds, usesSeeds } from '../traced/seed-retries.ts'

/** Whether a running node has heard of nobody but its seed nodes, and they are all down. A script may call anyone. */
export function isStranded({ run, t }: Source, node: number): boolean {
  const { frame, schedule } = run
  if (!usesSeeds(run, t) || schedule.scenario.code || !isRunning(frame, node)) return false
  const seeds = startingSeeds(run, node, frame.tick)
  const knowsOther = range(frame.nodes).some(
    (other) =>
      other !== node && !seeds.includes(other) && frame.beliefs[node * frame.nodes + other] !== UNKNOWN,
  )
  return seeds.length > 0 && !knowsOther && seeds.every((seed) => frame.up[seed] !== 1)
}
