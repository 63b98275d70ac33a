/**
 * Measures an overlay: the graph in which each node links to the members of its partial view. As in Jelasity et al.
 * (2007), connectivity, clustering and path length ignore the links' direction. Only nodes that are up count.
 */

import { exp, ln } from '../../core/math/math.ts'
import { LIVE } from '../../core/members/belief.ts'
import type { Frame } from '../frame.ts'

export type OverlayState = Pick<Frame, 'nodes' | 'up' | 'beliefs'>

/** What is compared with a random graph. */
export interface OverlayShape {
  /** The share of the links that lead to a node that is down. */
  readonly deadShare: number
  /** By in-degree: how many nodes have it. */
  readonly inDegreeCounts: readonly number[]
  readonly inDegreeDeviation: number
  /** The share of a node's pairs of neighbours that are linked themselves, averaged over the nodes. */
  readonly clustering: number
  /** The mean number of hops between two nodes that can reach each other; null if none can. */
  readonly pathLength: number | null
}

export interface Overlay extends OverlayShape {
  /** The sizes of the parts that have no link between them, largest first. A connected overlay has one. */
  readonly parts: readonly number[]
  readonly links: number
  readonly deadLinks: number
  readonly random: RandomGraph
}

/**
 * The expected values if each node had drawn the overlay's mean number of live links at random. Its links to dead
 * nodes are those of a sample of all members, from which none is ever dropped.
 */
interface RandomGraph extends OverlayShape {
  /** Whether it is almost surely connected. */
  readonly isConnected: boolean
}

/** Returns the members of a node's view, in the order of their names. */
export function viewOf({ nodes, beliefs }: Pick<Frame, 'nodes' | 'beliefs'>, node: number): number[] {
  const view: number[] = []
  for (let member = 0; member < nodes; member++)
    if (member !== node && beliefs[node * nodes + member] === LIVE) view.push(member)
  return view
}

/** By node, up or not: how many views hold it. A node that is down has no view. */
export function inDegreesOf(state: Pick<Frame, 'nodes' | 'beliefs'>): number[] {
  const degrees = new Array<number>(state.nodes).fill(0)
  for (let node = 0; node < state.nodes; node++)
    for (const member of viewOf(state, node)) degrees[member] = (degrees[member] as number) + 1
  return degrees
}

/** Returns the groups of nodes that are up and have no link between them, largest first. */
export function partsOf(state: OverlayState): number[][] {
  const alive = aliveIn(state)
  return connectedComponents(alive, neighboursOf(state, alive)).sort((a, b) => b.length - a.length)
}

/** Groups the nodes that links join, in the order of each group's first node. Links to other nodes are ignored. */
export function connectedComponents(
  nodes: readonly number[],
  neighbours: readonly (Iterable<number> | undefined)[],
): number[][] {
  const unseen = new Set(nodes)
  const parts: number[][] = []
  for (const start of unseen) {
    const part = [start]
    unseen.delete(start)
    for (const node of part)
      for (const next of neighbours[node] ?? []) if (unseen.delete(next)) part.push(next)
    parts.push(part)
  }
  return parts
}

function aliveIn({ up }: OverlayState): number[] {
  return [...up.keys()].filter((node) => up[node] === 1)
}

/** `members` counts the nodes that have ever joined. */
export function measureOverlay(state: OverlayState, members = state.nodes): Overlay {
  const alive = aliveIn(state)
  const allDegrees = inDegreesOf(state)
  const degrees = alive.map((node) => allDegrees[node] as number)
  const links = sum(allDegrees)
  const deadLinks = links - sum(degrees)
  const meanDegree = mean(degrees)
  const inDegreeCounts = new Array<number>(Math.max(0, ...degrees) + 1).fill(0)
  for (const degree of degrees) inDegreeCounts[degree] = (inDegreeCounts[degree] as number) + 1
  const neighbours = neighboursOf(state, alive)
  return {
    links,
    deadLinks,
    deadShare: links === 0 ? 0 : deadLinks / links,
    inDegreeCounts,
    inDegreeDeviation: Math.sqrt(
      mean(degrees.map((degree) => (degree - meanDegree) * (degree - meanDegree))),
    ),
    clustering: mean(alive.map((node) => clusteringAt(node, neighbours))),
    parts: partsOf(state).map(({ length }) => length),
    pathLength: meanPathLength(alive, neighbours),
    random: randomGraph(alive.length, meanDegree, members, deadLinks > 0),
  }
}

/** By node: the nodes that are up and linked to it in either direction. */
type Neighbours = readonly (readonly number[])[]

function neighboursOf(state: OverlayState, alive: readonly number[]): Neighbours {
  const sets = Array.from({ length: state.nodes }, () => new Set<number>())
  for (const node of alive)
    for (const member of viewOf(state, node)) {
      if (state.up[member] !== 1) continue
      sets[node]?.add(member)
      sets[member]?.add(node)
    }
  return sets.map((set) => [...set])
}

function clusteringAt(node: number, neighbours: Neighbours): number {
  const own = neighbours[node] as readonly number[]
  if (own.length < 2) return 0
  const isNeighbour = new Uint8Array(neighbours.length)
  for (const other of own) isNeighbour[other] = 1
  let linked = 0
  for (const other of own) for (const third of neighbours[other] ?? []) linked += isNeighbour[third] as number
  return linked / (own.length * (own.length - 1))
}

/** Runs a breadth-first search from every node. */
function meanPathLength(alive: readonly number[], neighbours: Neighbours): number | null {
  let totalHops = 0
  let pairs = 0
  for (const start of alive) {
    const hops = new Int32Array(neighbours.length).fill(-1)
    hops[start] = 0
    const reached = [start]
    for (const node of reached) {
      if (reached.length === alive.length) break
      for (const next of neighbours[node] ?? []) {
        if (hops[next] !== -1) continue
        hops[next] = (hops[node] as number) + 1
        totalHops += hops[next]
        reached.push(next)
      }
    }
    pairs += reached.length - 1
  }
  return pairs === 0 ? null : totalHops / pairs
}

function randomGraph(nodes: number, degree: number, members: number, hasDeadLinks: boolean): RandomGraph {
  const others = Math.max(0, nodes - 1)
  const chance = others === 0 ? 0 : degree / others
  const eitherWay = 1 - (1 - chance) * (1 - chance)
  // Two links per node are enough (Fenner and Frieze 1982), but by chance all of a node's links may be dead.
  const isolated = hasDeadLinks ? nodes * (binomial(others, eitherWay)[0] as number) : 0
  return {
    isConnected: degree >= Math.min(2, others) && isolated < 0.05,
    deadShare: members < 2 || nodes === 0 ? 0 : (members - nodes) / (members - 1),
    inDegreeCounts: binomial(others, chance).map((share) => share * nodes),
    inDegreeDeviation: Math.sqrt(degree * (1 - chance)),
    clustering: nodes < 3 ? 0 : eitherWay,
    pathLength: randomPathLength(others, eitherWay),
  }
}

/** By number of successes: its probability. */
function binomial(trials: number, chance: number): number[] {
  let shares = [1]
  for (let trial = 0; trial < trials; trial++) {
    const before = shares
    shares = [...before, 0].map((share, count) => share * (1 - chance) + (before[count - 1] ?? 0) * chance)
  }
  return shares
}

/** Follows the expected size of each layer of a breadth-first search, which is a close estimate. */
function randomPathLength(others: number, linkChance: number): number | null {
  if (linkChance === 0) return null
  if (linkChance === 1) return 1
  let unreached = others
  let layer = 1
  let totalHops = 0
  for (let hops = 1; hops <= others; hops++) {
    layer = unreached * (1 - exp(layer * ln(1 - linkChance)))
    unreached -= layer
    totalHops += hops * layer
  }
  return totalHops / (others - unreached)
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function mean(values: readonly number[]): number {
  return values.length === 0 ? 0 : sum(values) / values.length
}
