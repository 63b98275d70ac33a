/**
 * The layout of a followed update's infection tree. A spring joins each node to
 * the one that sent it the update, so the graph grows into the infection tree. Nodes that do not have the update
 * yet wait on a circle around the tree.
 */
import { forceCollide, forceLink, forceManyBody, forceRadial, forceX, forceY } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { polar, ringAngle } from './homes.ts'
import { type Body, createForces, type Layout, moveBody } from './layout.ts'
import { BOTH_ALIVE, type Link, MAX_FULLY_LINKED } from './links.ts'

const BRANCH = 1.15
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

export function createTreeLayout(first: Cluster): Layout {
  const { size } = first
  const leastRadius = 0.9 * Math.sqrt(size)
  const waitingAt = (node: number, radius: number): Point => polar(radius, ringAngle(node, size))
  const { bodies, simulation, reheat, advance, hold } = createForces(
    first.order.map((node) => waitingAt(node, leastRadius)),
  )
  simulation.force('collide', forceCollide(0.5))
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
      const step = polar(BRANCH, heading)
      moveBody(bodies[node] as Body, { x: x + step.x, y: y + step.y })
    }
    return next
  }

  return {
    positions: bodies,
    // A large tree gives some of its arrows' length to the nodes, so that their names fit.
    spacing: size > MAX_FULLY_LINKED ? 1.25 : 1,
    transposes: false,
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
    update({ spread }) {
      const infectionEdges = spread?.infectionEdges ?? []
      if (!spread || key === `${spread.origin} ${infectionEdges}`) return false
      key = `${spread.origin} ${infectionEdges}`
      links = infectionEdges.map(([a, b]) => ({ a, b, states: BOTH_ALIVE }))
      parents = grow(spread.origin)
      const isInTree = ({ node }: Body): boolean => parents.has(node)
      const reach = Math.max(...bodies.filter(isInTree).map(({ x, y }) => Math.hypot(x, y)))
      const radius = Math.max(leastRadius, reach + 1.3)
      const springs = [...parents].flatMap(([target, source]) =>
        source === target ? [] : [{ source, target }],
      )
      const anchorOf = (body: Body): Point => (isInTree(body) ? { x: 0, y: 0 } : waitingAt(body.node, radius))
      const anchorStrength = (body: Body): number => (body.node === spread.origin ? 0.3 : 0.015)
      // Move waiting nodes that the tree has outgrown straight to the new circle, or they would have to push
      // through it.
      for (const body of bodies)
        if (!isInTree(body) && Math.hypot(body.x, body.y) < reach) moveBody(body, anchorOf(body))
      simulation
        .force('link', forceLink(springs).distance(BRANCH).strength(0.8))
        .force(
          'charge',
          forceManyBody<Body>()
            .strength((body) => (isInTree(body) ? -0.16 : 0))
            .distanceMin(0.5)
            .distanceMax(4),
        )
        .force(
          'waiting',
          forceRadial<Body>(radius).strength((body) => (isInTree(body) ? 0 : 0.5)),
        )
        .force('x', forceX<Body>((body) => anchorOf(body).x).strength(anchorStrength))
        .force('y', forceY<Body>((body) => anchorOf(body).y).strength(anchorStrength))
      reheat(0.8)
      return true
    },
  }
}
