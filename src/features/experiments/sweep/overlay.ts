/** The measure of partial views: the overlay's shape once it has mixed, and after half of the nodes have died. */
import { pickSome } from '../../../sim/core/math/rng.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { withAction } from '../../../sim/core/scenario.ts'
import type { FastEngine } from '../../../sim/engine/fast/fast-engine.ts'
import { measureOverlay, type Overlay } from '../../../sim/trace/queries/overlay.ts'
import { type Measure, type SweepTrial, type TrialRunner, toMillionths } from './measure.ts'

/** By then the overlay no longer shows how it started. */
const MIXING_ROUNDS = 100
/** From the failures to the count of the links to dead nodes. */
const HEALING_ROUNDS = 10

const AT_LEAST_ONE = [1, Number.POSITIVE_INFINITY] as const

const hasPartialViews = ({ holds }: Declaration): boolean => holds.kind === 'partial-view'

export const overlay: Measure = {
  name: 'overlay',
  outcomes: {
    deadLinks: 'share',
    inDegreeSd: 'number',
    clustering: 'number',
    pathLength: 'number',
    parts: 'number',
    survivorParts: 'number',
    randomDeadLinks: 'share',
    randomInDegreeSd: 'number',
    randomClustering: 'number',
    randomPathLength: 'number',
    randomParts: 'number',
    randomSurvivorParts: 'number',
  },
  baselines: {
    deadLinks: 'randomDeadLinks',
    inDegreeSd: 'randomInDegreeSd',
    clustering: 'randomClustering',
    pathLength: 'randomPathLength',
    parts: 'randomParts',
    survivorParts: 'randomSurvivorParts',
  },
  ranges: {
    clustering: [0, 1],
    randomClustering: [0, 1],
    pathLength: AT_LEAST_ONE,
    randomPathLength: AT_LEAST_ONE,
    parts: AT_LEAST_ONE,
    survivorParts: AT_LEAST_ONE,
  },
  appliesTo: hasPartialViews,
  accepts: hasPartialViews,
  prepare(scenario, rng) {
    const tick = MIXING_ROUNDS * scenario.params.ticksPerRound
    const nodes = Array.from({ length: scenario.nodes }, (_, node) => node)
    let killed = scenario
    for (const node of pickSome(nodes, Math.floor(nodes.length / 2), rng))
      killed = withAction(killed, { at: tick, kind: 'kill', node })
    return { scenario: killed, tick, node: null }
  },
}

/** Runs a trial. The caller creates the engine, so that the page can load this file without the simulator. */
export function runOverlayTrial({ scenario, tick }: SweepTrial, engine: FastEngine): ReturnType<TrialRunner> {
  engine.run(tick)
  const mixed = overlayOf(engine)
  engine.run(tick + HEALING_ROUNDS * scenario.params.ticksPerRound)
  const survivors = overlayOf(engine)
  const values = {
    deadLinks: survivors.deadShare,
    inDegreeSd: mixed.inDegreeDeviation,
    clustering: mixed.clustering,
    pathLength: mixed.pathLength,
    parts: mixed.parts.length,
    survivorParts: survivors.parts.length,
    randomDeadLinks: survivors.random.deadShare,
    randomInDegreeSd: mixed.random.inDegreeDeviation,
    randomClustering: mixed.random.clustering,
    randomPathLength: mixed.random.pathLength,
    randomParts: mixed.random.isConnected ? 1 : null,
    randomSurvivorParts: survivors.random.isConnected ? 1 : null,
  }
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, toMillionths(value)]))
}

function overlayOf({ hosts }: FastEngine): Overlay {
  const nodes = hosts.length
  const beliefs = new Uint8Array(nodes * nodes)
  for (const [node, host] of hosts.entries()) if (host) beliefs.set(host.members().beliefs, node * nodes)
  return measureOverlay({ nodes, beliefs, up: Uint8Array.from(hosts, (host) => (host ? 1 : 0)) })
}
