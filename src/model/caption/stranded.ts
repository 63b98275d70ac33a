/** Finds a running node that cannot find the cluster, because its seed nodes are all down. */
import { range } from 'd3'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { LIVE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { DetectionCounts } from '../../sim/trace/queries/detection.ts'
import { recentFlights } from '../simulated/messages-in-flight.ts'
import { startingSeeds, usesSeeds } from '../traced/seed-retries.ts'

interface Stranded {
  readonly node: number
  readonly seeds: readonly number[]
  /** Whether it has never listed anyone else. Otherwise it has given the others up. */
  readonly knowsOnlySeeds: boolean
  /** Whether there are other running nodes. */
  readonly hasOthers: boolean
}

/** Returns the focus member if it is stranded, or else the first node that is. */
export function readStranded(run: Run, counts: DetectionCounts, t: Messages): Stranded | null {
  const { frame, protocol, schedule } = run
  // A script may find its partners in any way.
  if (!detectsFailures(protocol) || schedule.scenario.code || !frame.up.includes(0)) return null
  const nodes = range(frame.nodes)
  const running = nodes.filter((node) => isRunning(frame, node))
  const belief = (observer: number, member: number): number =>
    frame.beliefs[observer * frame.nodes + member] as number
  const stillCalls = (observer: number, member: number): boolean =>
    observer !== member && [LIVE, SUSPECT].includes(belief(observer, member))
  // A large cluster records only the beliefs about its focus member.
  const isAlone = (node: number): boolean =>
    run.samples
      ? node === counts.node && counts.believers + counts.suspicious === 0
      : !nodes.some((other) => stillCalls(node, other) || stillCalls(other, node))

  for (const node of running
    .filter(isAlone)
    .sort((a, b) => Number(b === counts.node) - Number(a === counts.node))) {
    const seeds = startingSeeds(run, node, frame.tick)
    if (seeds.length === 0 || seeds.some((seed) => frame.up[seed] === 1)) continue
    const knowsOnlySeeds = run.samples
      ? seeds.every((seed) => (frame.sinceTick[seed] as number) <= (frame.sinceTick[node] as number))
      : nodes.every((other) => other === node || seeds.includes(other) || belief(node, other) === UNKNOWN)
    if (run.samples && !knowsOnlySeeds) continue
    // The others may find a node that is a seed node itself, or may have called it already.
    const isSeed =
      node <= schedule.scenario.params.seeds &&
      running.some((other) => other !== node && startingSeeds(run, other, frame.tick).includes(node))
    if (isSeed || (!run.samples && recentFlights(run).some(({ to }) => to === node))) continue
    return usesSeeds(run, t) ? { node, seeds, knowsOnlySeeds, hasOthers: running.length > 1 } : null
  }
  return null
}
