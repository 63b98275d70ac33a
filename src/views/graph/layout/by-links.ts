/**
 * The layout by links. Each link is a spring: as long as the distance between its nodes' seats while its entries
 * are fresh, and longer the weaker they get. So nodes move when lists change, and never because of a fault itself.
 */
import { forceCollide, forceLink, forceX, forceY, mean } from 'd3'
import { distance, type Point } from '../../../ui/draw/geometry.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { groupsOf } from './groups.ts'
import { type Body, createForces, type Layout, moveBody } from './layout.ts'
import { type Link, linksOf, MAX_FULLY_LINKED } from './links.ts'
import { type Group, type Seating, seatGroups } from './seats.ts'

/** Two running nodes that have not heard of each other keep about this much of a bond's closeness. */
const UNACQUAINTED_BOND = 0.72
/** The share of the gap between two groups that firm links would close. */
const LEANING = 0.9
/** The layout is at rest until the bonds of some node have changed by this much on average. */
const DEAD_BAND = 0.06
/** A sample of links is noisier than all of them. */
const SAMPLED_DEAD_BAND = 0.2
/** A crowd has no exact seats to find, so it comes to rest sooner. */
const CROWD_TICKS = 60

export function createLinkLayout(first: Cluster): Layout {
  const isMesh = first.wiring.shape === 'mesh'
  /** A large mesh is a crowd without fixed seats, in which a node only keeps to its group. */
  const isCrowd = isMesh && first.size > MAX_FULLY_LINKED
  const isSampled = first.size > MAX_FULLY_LINKED
  let seating = seatGroups(first, [first.order])
  let links: readonly Link[] = []
  /** The bonds that the springs have, by pair. */
  let applied: ReadonlyMap<number, number> | null = null
  const { bodies, simulation, reheat, advance, hold } = createForces(
    seating.seats,
    isCrowd ? CROWD_TICKS : undefined,
  )
  simulation.force('collide', forceCollide(0.48).strength(0.8))
  const keyOf = ({ a, b }: Link): number => Math.min(a, b) * first.size + Math.max(a, b)

  const bondsOf = (cluster: Cluster): Map<number, number> => {
    const bonds = new Map<number, number>()
    for (const link of links) {
      const areRunning = cluster.state(link.a) === 'running' && cluster.state(link.b) === 'running'
      // A node that stops takes its entries with it, which must not loosen anything.
      const fallback = areRunning && !isCrowd ? UNACQUAINTED_BOND : (applied?.get(keyOf(link)) ?? 1)
      bonds.set(keyOf(link), link.bond ?? fallback)
    }
    return bonds
  }

  const hasChanged = (bonds: ReadonlyMap<number, number>): boolean => {
    const changes = meanByNode(links, first.size, (link) =>
      Math.abs((bonds.get(keyOf(link)) as number) - (applied?.get(keyOf(link)) ?? 1)),
    )
    return changes.some((change) => change > (isSampled ? SAMPLED_DEAD_BAND : DEAD_BAND))
  }

  const applyForces = (bonds: ReadonlyMap<number, number>): void => {
    const { seats, groupOf } = seating
    const inner = links.filter(({ a, b }) => groupOf[a] === groupOf[b])
    const slackOf = (link: Link): number => 1 - (bonds.get(keyOf(link)) as number)
    const slack = meanByNode(inner, first.size, slackOf)
    const restOf = (node: number): Point =>
      isCrowd ? (groupOf[node] as Group).centre : (seats[node] as Point)
    const lengthOf = (link: Link): number => {
      const group = groupOf[link.a] as Group
      const [a, b] = [restOf(link.a), restOf(link.b)]
      // What is left of the links between two groups keeps them from drifting all the way apart.
      if (group !== groupOf[link.b]) return distance(a, b) - LEANING * (1 - slackOf(link)) * seating.gap
      const near = isCrowd ? group.radius : distance(a, b)
      const far = isMesh
        ? Math.max(2 * group.radius + 0.4, group.radius + 1.5)
        : near + Math.max(0.8, 0.4 * near)
      return near + slackOf(link) * Math.max(0, far - near)
    }
    const springs = links
      .filter((link) => groupOf[link.a] === groupOf[link.b] || (link.bond ?? 0) > 0)
      .map((link) => ({ source: link.a, target: link.b, length: lengthOf(link) }))
    // The anchors keep a shape from turning. They give way where the springs have something to show.
    const grip = ({ node }: Body): number =>
      (isCrowd ? 0.12 : 0.25) * (1 - (slack[node] as number)) ** 6 + 0.004
    simulation
      .force(
        'link',
        forceLink(springs).distance(({ length }) => length),
      )
      .force('x', forceX<Body>(({ node }) => restOf(node).x).strength(grip))
      .force('y', forceY<Body>(({ node }) => restOf(node).y).strength(grip))
    // Collisions could trap two nodes in each other's seats, so the nodes start from their own. That also makes
    // the picture independent of its history; the stage glides from the old one to the new.
    if (!isCrowd) for (const body of bodies) moveBody(body, seats[body.node] as Point)
  }

  return {
    points: bodies,
    spacing: 1,
    transposes: true,
    get links() {
      return links
    },
    advance,
    hold,
    outward(node) {
      const { x, y } = bodies[node] as Body
      if (!isMesh) return awayFromNeighbours(node, links, bodies)
      const { centre, members } = seating.groupOf[node] as Group
      // The groups stand in a row, so below a lone node its last links do not run through its list.
      if (members.length === 1) return { x: 0, y: 1 }
      // A list that would face another group turns aside, and leaves the gap to the links.
      const facesOthers = (x - centre.x) * centre.x < 0
      return {
        x: (facesOthers ? 0.3 : 1) * (x - centre.x) + 0.02 * centre.x,
        y: y - centre.y + 0.02 * centre.y,
      }
    },
    update(cluster) {
      links = linksOf(cluster)
      const memberships = groupsOf(cluster, (a, b) => seating.groupOf[a] === seating.groupOf[b])
      const isRegrouped = !isSeatedAs(seating, memberships)
      const bonds = bondsOf(cluster)
      if (applied !== null && !isRegrouped && !hasChanged(bonds)) return false
      if (isRegrouped) {
        seating = seatGroups(cluster, memberships)
        if (isCrowd) for (const group of seating.groups) gather(group, bodies)
      }
      applyForces(bonds)
      applied = bonds
      reheat(1)
      return true
    },
  }
}

/** Logs can name thousands of members, which are too many for springs. They keep their seats. */
export function createSeatedLayout(cluster: Cluster): Layout {
  const { seats } = seatGroups(cluster, [cluster.order])
  const still = (): boolean => false
  const outward = (node: number): Point => seats[node] as Point
  return {
    points: seats,
    spacing: 1,
    links: [],
    transposes: true,
    outward,
    update: still,
    advance: still,
    hold: still,
  }
}

function awayFromNeighbours(node: number, links: readonly Link[], points: readonly Point[]): Point {
  const { x, y } = points[node] as Point
  const own = links.filter(({ a, b, bond }) => bond && (a === node || b === node))
  const others = own.map(({ a, b }) => points[a === node ? b : a] as Point)
  return { x: x - (mean(others, (other) => other.x) ?? 0), y: y - (mean(others, (other) => other.y) ?? 0) }
}

function meanByNode(links: readonly Link[], size: number, measure: (link: Link) => number): number[] {
  const sums = new Float64Array(size)
  const counts = new Uint16Array(size)
  for (const link of links) {
    const value = measure(link)
    for (const node of [link.a, link.b]) {
      sums[node] = (sums[node] as number) + value
      counts[node] = (counts[node] as number) + 1
    }
  }
  return Array.from(sums, (sum, node) => sum / Math.max(1, counts[node] as number))
}

function isSeatedAs({ groups, groupOf }: Seating, memberships: readonly (readonly number[])[]): boolean {
  const isOneGroup = (members: readonly number[]): boolean =>
    members.every((node) => groupOf[node] === groupOf[members[0] as number])
  return groups.length === memberships.length && memberships.every(isOneGroup)
}

/** Moves a group to its new centre in one piece, where it would otherwise have to push through another. */
function gather({ members, centre, radius }: Group, bodies: readonly Body[]): void {
  const own = members.map((node) => bodies[node] as Body)
  const from = { x: mean(own, ({ x }) => x) ?? 0, y: mean(own, ({ y }) => y) ?? 0 }
  const shrink = Math.min(1, (1.1 * radius) / Math.max(1e-6, ...own.map((body) => distance(body, from))))
  for (const body of own)
    moveBody(body, { x: centre.x + (body.x - from.x) * shrink, y: centre.y + (body.y - from.y) * shrink })
}
