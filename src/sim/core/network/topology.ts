/**
 * Topologies: which nodes may choose each other as gossip partners. Links are two-way and fixed for the run.
 * They limit only the choice of partners; the network still carries a message between any two nodes.
 */

import { createRng, pickIndexes } from '../math/rng.ts'
import { type TopologyName, topologyNameOf } from '../parameters/cluster-parameters.ts'
import type { Params } from '../parameters/parameter.ts'

/** Neighbours are read by index, because a full graph of 10,000 nodes has too many to list. */
export interface Topology {
  degree(node: number): number
  /** The node's neighbours in ascending order, for `index` below its degree. */
  neighbour(node: number, index: number): number
}

interface Cluster {
  readonly nodes: number
  readonly seed: number
  readonly params: Params
}

const BUILDERS: Readonly<Record<TopologyName, (nodes: number, seed: number) => Topology>> = {
  full: (nodes) => ({
    degree: () => nodes - 1,
    neighbour: (node, index) => (index < node ? index : index + 1),
  }),
  ring: (nodes) => fromLists(nodes, (node) => [(node + nodes - 1) % nodes, (node + 1) % nodes]),
  line: (nodes) => fromLists(nodes, (node) => [node - 1, node + 1]),
  grid: (nodes) => fromLists(nodes, (node) => gridNeighbours(node, nodes)),
  'grid-random'(nodes, seed) {
    const partners = randomPartners(nodes, seed)
    return fromLists(nodes, (node) => [...gridNeighbours(node, nodes), partners[node] as number])
  },
  subnets,
}

/** Every node of a run asks for the same topology, so the last one is kept. */
let last: { readonly key: string; readonly topology: Topology } | undefined

/** Returns the scenario's topology, which is the full graph if its protocol declares none. */
export function topologyOf({ nodes, seed, params }: Cluster): Topology {
  const name = topologyNameOf(params)
  const key = `${name} ${nodes} ${seed}`
  if (last?.key !== key) last = { key, topology: BUILDERS[name](nodes, seed) }
  return last.topology
}

/** Lists a node's neighbours in ascending order. */
export function neighboursOf(topology: Topology, node: number): number[] {
  return Array.from({ length: topology.degree(node) }, (_, index) => topology.neighbour(node, index))
}

/** The grid is as square as possible and is filled row by row, so only its last row can be short. */
export function gridColumns(nodes: number): number {
  return Math.ceil(Math.sqrt(nodes))
}

/** The first node of the second subnet. It and the node before it are the gateways. */
export function secondSubnet(nodes: number): number {
  return Math.ceil(nodes / 2)
}

/** `near` may return duplicates, the node itself and numbers outside the cluster; they are dropped. */
function fromLists(nodes: number, near: (node: number) => readonly number[]): Topology {
  const lists = Array.from({ length: nodes }, (_, node) =>
    [...new Set(near(node))]
      .filter((other) => other >= 0 && other < nodes && other !== node)
      .sort((a, b) => a - b),
  )
  return {
    degree: (node) => lists[node]?.length ?? 0,
    neighbour: (node, index) => lists[node]?.[index] as number,
  }
}

function gridNeighbours(node: number, nodes: number): number[] {
  const columns = gridColumns(nodes)
  const column = node % columns
  return [node - columns, column > 0 ? node - 1 : -1, column < columns - 1 ? node + 1 : -1, node + columns]
}

/** Pairs up nodes that are not adjacent in the grid. The few that are left over get −1. */
function randomPartners(nodes: number, seed: number): Int32Array {
  const partners = new Int32Array(nodes).fill(-1)
  const waiting: number[] = []
  for (const node of pickIndexes(nodes, nodes, createRng(seed, 0, 0, 'topology'))) {
    const adjacent = gridNeighbours(node, nodes)
    const partner = waiting.find((other) => !adjacent.includes(other))
    if (partner === undefined) waiting.push(node)
    else {
      waiting.splice(waiting.indexOf(partner), 1)
      partners[node] = partner
      partners[partner] = node
    }
  }
  return partners
}

/** Two full graphs, joined by one link between their gateways. */
function subnets(nodes: number): Topology {
  const second = secondSubnet(nodes)
  // The gateways are consecutive, so every node's neighbours are a range without the node itself.
  const firstOf = (node: number): number => (node < second ? 0 : node === second ? second - 1 : second)
  const lastOf = (node: number): number =>
    node >= second ? nodes - 1 : node === second - 1 ? Math.min(second, nodes - 1) : second - 1
  return {
    degree: (node) => lastOf(node) - firstOf(node),
    neighbour(node, index) {
      const other = firstOf(node) + index
      return other < node ? other : other + 1
    },
  }
}
