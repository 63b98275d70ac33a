/** Peer sampling's picture and panel, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** A sentence names this many members, and counts more. */
const MAX_NAMED = 4

export const enOverlay = ({ number, plural, list, percent, tenths }: Format) => {
  const count = (amount: number, one: string, other: string): string =>
    `${number(amount)} ${plural(amount, one, other)}`
  const named = (members: readonly number[]): string => {
    if (members.length === 0) return 'nothing'
    return members.length > MAX_NAMED
      ? count(members.length, 'entry', 'entries')
      : list(members.map(nodeName))
  }
  return {
    viewOf: (node: number): string => `${nodeName(node)}’s partial view`,
    metric: 'in-degree',
    shadeKey: 'The more purple a node, the more views hold it.',
    sampled: 'Only some links are drawn.',
    inDegreeOf: (node: number): string => `${nodeName(node)}’s in-degree`,
    distanceKey: 'The further in a node, the more views hold it.',
    heldBy: (views: number): string => `in ${count(views, 'view', 'views')}`,
    link: 'arrow: to a member of its view',
    deadLink: 'link to a dead node',
    inDegrees: (least: number, most: number): string =>
      `Each running node is in ${least === most ? '' : `${number(least)} to `}${count(most, 'view', 'views')}.`,
    deadLinks: (dead: number, links: number): string =>
      `${number(dead)} of ${count(links, 'link', 'links')} (${percent(dead / links)}) still ${plural(dead, 'leads', 'lead')} to a dead node.`,
    split: (parts: number, links: string | null): string =>
      `The overlay has split into ${number(parts)} parts. ${links ?? 'No node knows a member of another part.'}`,
    stillConnected: (nodes: number, links: string): string =>
      `All ${number(nodes)} survivors are connected. ${links}`,
    knows: (node: number): string => `${nodeName(node)} knows`,
    deadMember: (member: number): string => `${nodeName(member)} dead`,
    ages: {
      heading: 'Ages of the entries',
      axis: 'age of the entry, in exchanges',
      live: 'for a running node',
      dead: 'for a dead node',
      entries: 'entries in all views',
      summary: (dead: number, all: number, oldest: number): string =>
        `Entries for dead nodes: ${number(dead)} of ${number(all)} (${percent(dead / Math.max(1, all))}). Highest age: ${number(oldest)} ${plural(oldest, 'exchange', 'exchanges')}.`,
    },
    nodesByInDegree: 'In-degrees',
    deviationNow: (deviation: number, cause: string): string =>
      `The standard deviation is now ${tenths(deviation)}. ${cause}`,
    policyEffects: {
      blind: 'Entries are copied, and dropped at random.',
      healer: 'Young entries are copied: both partners keep them.',
      swapper: 'Entries move: the sender drops what it has sent.',
    },
    fates: { heading: 'result', added: 'added', kept: 'kept', dropped: 'dropped' },
    known: (from: number, to: number, kind: string): string =>
      `${nodeName(to)} already knows everyone in ${nodeName(from)}’s ${kind}, and keeps the lower ages. Then every age goes up by one.`,
    merged: (
      from: number,
      to: number,
      kind: string,
      added: readonly number[],
      dropped: readonly number[],
    ): string =>
      `${nodeName(to)} merges ${nodeName(from)}’s ${kind}: it adds ${named(added)}, and drops ${named(dropped)}. Then every age goes up by one.`,
    heading: 'Overlay',
    thisRun: 'this run',
    randomGraph: 'random graph',
    connected: 'Connected',
    yes: 'yes',
    parts: (sizes: readonly number[]): string =>
      sizes.length === 1 ? 'yes' : `no: ${number(sizes.length)} parts`,
    deadShare: 'Links to dead nodes',
    deviation: 'In-degree, std. dev.',
    clustering: 'Clustering',
    pathLength: 'Mean path length',
    distribution: 'Distribution of the in-degree',
    inDegree: 'in-degree: views that hold a node',
    nodes: 'nodes',
    bar: (nodes: number, degree: number): string =>
      `${count(nodes, 'node is', 'nodes are')} in ${count(degree, 'view', 'views')}`,
  }
}
