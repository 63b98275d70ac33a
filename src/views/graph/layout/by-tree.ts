/**
 * The layout of the tree along which a followed update or a suspicion has spread. A spring joins each node to
 * the node that it got the update from. Nodes that do not have the update yet are placed on a circle around
 * the tree.
 */
import { forceCollide, forceLink, forceManyBody, forceRadial, forceX, forceY } from 'd3'
import { type Cluster, newsOf } from '../../../model/cluster.ts'
import type { NodePair } from '../../../model/presenters/presenter.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { polar, ringAngle } from './homes.ts'
import { type Body, createForces, type Layout, moveBody } from './layout.ts'
import { BOTH_ALIVE, type Link, MAX_FULLY_LINKED } from './links.ts'

/** The rest length of an edge, in layout units. The edge to the suspected member uses PROBE_LENGTH. */
const EDGE_LENGTH = 1.15
const PROBE_LENGTH = 3.2
/** The collision radius of the suspected member, in layout units. */
const SUSPECTED_RADIUS = 1.4
/** The ratio of width to height for a suspicion's tree. */
const SUSPICION_FLATNESS = 1.6
/**
 * The fraction of its parent's remaining angle that each new child gets. Earlier children get more, because
 * they tend to have larger subtrees.
 */
const CHILD_SHARE = 0.42

/** The range of angles, in radians, that is reserved for a node's subtree. */
interface Wedge {
  from: number
  readonly to: number
}

interface Tree {
  readonly origin: number
  /** Each [parent, child] comes after the pair that leads to its parent. */
  readonly edges: readonly NodePair[]
}

/**
 * Returns the tree's root and edges. For a suspicion, the root is the node whose probe failed, and the
 * suspected member is its child. A node that sent the suspicion without receiving it found out by itself, so
 * it becomes a child of the member.
 */
function treeOf(cluster: Cluster): Tree {
  const { spread, focus } = cluster
  if (spread) return { origin: spread.origin, edges: spread.infectionEdges ?? [] }
  const { deliveries, probe } = newsOf(cluster)
  const origin = probe[0]?.from ?? focus
  const edges: NodePair[] = []
  const reached = new Set([origin])
  const attach = (parent: number, node: number): void => {
    if (reached.has(node)) return
    reached.add(node)
    edges.push([parent, node])
    attachReceivers(node)
  }
  const attachReceivers = (node: number): void => {
    for (const { from, to } of deliveries) if (from === node) attach(node, to)
  }
  attach(origin, focus)
  attachReceivers(origin)
  for (const { from } of deliveries) if (!deliveries.some(({ to }) => to === from)) attach(focus, from)
  // Any remaining senders form cycles: for example, one node sent another the suspicion and got the verdict
  // back.
  for (const { from } of deliveries) attach(focus, from)
  return { origin, edges }
}

export function createTreeLayout(first: Cluster): Layout {
  const { size } = first
  const suspected = first.spread ? null : first.focus
  const minRadius = 0.9 * Math.sqrt(size)
  // A suspicion's tree is deeper than an update's, so it is squashed vertically to fit a wide stage.
  const flatness = suspected === null ? 1 : SUSPICION_FLATNESS
  const waitingAt = (node: number, radius: number): Point => {
    const { x, y } = polar(radius, ringAngle(node, size))
    return { x, y: y / flatness }
  }
  const { bodies, simulation, reheat, advance, hold } = createForces(
    first.order.map((node) => waitingAt(node, minRadius)),
  )
  // The suspected member needs extra space for its label and for the cross on the failed probe.
  const isSuspected = ({ node }: Body): boolean => node === suspected
  simulation.force(
    'collide',
    forceCollide<Body>((body) => (isSuspected(body) ? SUSPECTED_RADIUS : 0.5)),
  )
  let links: readonly Link[] = []
  let parents = new Map<number, number>()
  let key: string | null = null

  /**
   * Moves each newly infected node next to its parent. Returns a map from node to parent; the root maps to
   * itself.
   */
  const grow = (origin: number): Map<number, number> => {
    const next = new Map([[origin, origin]])
    const wedges = new Map<number, Wedge>([[origin, { from: 0, to: 2 * Math.PI }]])
    if (!parents.has(origin)) moveBody(bodies[origin] as Body, { x: 0, y: 0 })
    for (const { a: parent, b: node } of links) {
      const wedge = wedges.get(parent)
      if (!wedge || next.has(node)) continue
      const to = wedge.from + CHILD_SHARE * (wedge.to - wedge.from)
      const heading = (wedge.from + to) / 2
      wedges.set(node, { from: wedge.from, to })
      wedge.from = to
      next.set(node, parent)
      if (parents.get(node) === parent) continue
      const { x, y } = bodies[parent] as Body
      const step = polar(EDGE_LENGTH, heading)
      moveBody(bodies[node] as Body, { x: x + step.x, y: y + step.y })
    }
    return next
  }

  return {
    positions: bodies,
    // Node size is derived from the spacing. Report more for a large tree, so that the names fit inside the
    // nodes.
    spacing: size > MAX_FULLY_LINKED ? 1.25 : 1,
    transposes: flatness > 1,
    get links() {
      return links
    },
    advance,
    hold,
    outward(node) {
      const { x, y } = bodies[node] as Body
      const parent = bodies[parents.get(node) ?? -1] ?? { x: 0, y: 0 }
      return { x: x - parent.x, y: y - parent.y }
    },
    update(cluster) {
      const { origin, edges } = treeOf(cluster)
      if (key === `${origin} ${edges}`) return false
      key = `${origin} ${edges}`
      links = edges.map(([a, b]) => ({ a, b, states: BOTH_ALIVE }))
      parents = grow(origin)
      const isInTree = ({ node }: Body): boolean => parents.has(node)
      const reach = Math.max(...bodies.filter(isInTree).map(({ x, y }) => Math.hypot(x, y)))
      const radius = Math.max(minRadius, reach + 1.3)
      const springs = [...parents].flatMap(([target, source]) =>
        source === target
          ? []
          : [{ source, target, length: target === suspected ? PROBE_LENGTH : EDGE_LENGTH }],
      )
      const anchorOf = (body: Body): Point => (isInTree(body) ? { x: 0, y: 0 } : waitingAt(body.node, radius))
      const anchorStrength = (body: Body): number => {
        if (body.node === origin) return 0.3
        return isInTree(body) || flatness === 1 ? 0.015 : 0.5
      }
      // Move waiting nodes that the tree has outgrown straight to the new circle, or they would have to push
      // through it.
      for (const body of bodies)
        if (!isInTree(body) && Math.hypot(body.x, body.y) < reach) moveBody(body, anchorOf(body))
      simulation
        .force(
          'link',
          forceLink(springs)
            .distance(({ length }) => length)
            .strength(0.8),
        )
        .force(
          'charge',
          forceManyBody<Body>()
            .strength((body) => (isInTree(body) ? -0.16 : 0))
            .distanceMin(0.5)
            .distanceMax(4),
        )
        .force(
          'waiting',
          forceRadial<Body>(radius).strength((body) => (isInTree(body) || flatness > 1 ? 0 : 0.5)),
        )
        .force('x', forceX<Body>((body) => anchorOf(body).x).strength(anchorStrength))
        .force(
          'y',
          forceY<Body>((body) => anchorOf(body).y).strength((body) =>
            Math.min(0.5, flatness ** 2 * anchorStrength(body)),
          ),
        )
      reheat(0.8)
      return true
    },
  }
}
