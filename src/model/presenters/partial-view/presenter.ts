/**
 * The presenter for partial views (peer sampling). Each node lists a few members with their ages. The graph
 * links a node to the members in its view, and shades it by its in-degree.
 */

import { max, range, sum } from 'd3'
import { lookUpLabel } from '../../../locales/label.ts'
import { LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { viewSizeOf } from '../../../sim/core/members/holding.ts'
import { nodesUp } from '../../../sim/trace/queries/node-tables.ts'
import { inDegreesOf, measureOverlay, partsOf, viewOf } from '../../../sim/trace/queries/overlay.ts'
import type { Point } from '../../../ui/chart/series.tsx'
import { type MemberLists, type Merge, NOT_LISTED } from '../../lists/member-lists.ts'
import type { ProtocolChart } from '../chart.ts'
import { noteOf } from '../notes.ts'
import { LIMIT, type NodePair, OUTERMOST, type Presenter, type Source, type Topology } from '../presenter.ts'
import { startedFrame } from '../started-frame.ts'
import { OverlaySummary } from './summary.tsx'

function startingShapeOf({ run: { protocol, schedule } }: Source): Topology['shape'] {
  const shape = protocol.holds.kind === 'partial-view' && protocol.holds.startsAs?.(schedule.scenario.params)
  return shape === 'ring' || shape === 'star' ? shape : 'mesh'
}

/** Returns the maximum size of a view: the configured size, capped at the number of other nodes. */
function capacityOf({ run, frame }: Source): number {
  return Math.min(viewSizeOf(run.protocol, run.schedule.scenario.params) ?? 0, frame.nodes - 1)
}

function holds({ frame }: Source, node: number, member: number): boolean {
  return frame.beliefs[node * frame.nodes + member] !== UNKNOWN
}

export const partialView: Partial<Presenter> = {
  Summary: OverlaySummary,
  retell: retellExchange,
  frameOf: startedFrame,
  charts: (source) => [ageChart(source), inDegreeChart(source)],

  compared({ frame, t: { race, format } }) {
    const { deadLinks, inDegreeDeviation, clustering } = measureOverlay(frame)
    return [
      [race.rows.deadLinks, format.number(deadLinks)],
      [race.rows.inDegreeDeviation, format.tenths(inDegreeDeviation)],
      [race.rows.clustering, format.hundredths(clustering)],
    ]
  },

  columns(source) {
    const { run, frame, t } = source
    const ageOf = (node: number, member: number): number | null =>
      holds(source, node, member) ? noteOf({ run, frame }, 'ages', node, member) : null
    return {
      headings: { value: t.lists.stamps.age, detail: null, state: '' },
      capacity: capacityOf(source),
      title: t.overlay.viewOf,
      inWords: ({ value }) => value,
      isNew: (receiver, { member, stamp: age }) =>
        member !== receiver && age < (ageOf(receiver, member) ?? Number.POSITIVE_INFINITY),
      cells(node, member) {
        const value = String(ageOf(node, member) ?? NOT_LISTED)
        return { value, brief: value }
      },
    }
  },

  metric(source) {
    const { frame, t } = source
    let degrees: readonly number[] | undefined
    const degreeOf = (node: number): number => {
      degrees ??= inDegreesOf(frame)
      return degrees[node] ?? 0
    }
    // When all views are full, the mean in-degree equals the view size, so that is the middle of the scale.
    // It is at least 1, to avoid dividing by zero in a cluster of one node.
    const mean = Math.max(1, capacityOf(source))
    const share = (node: number): number => Math.min(1, degreeOf(node) / (2 * mean))
    const distanceAt = (degree: number): number => Math.max(0.15, LIMIT * (1.1 - degree / (2 * mean)))
    return {
      name: t.overlay.metric,
      title: t.overlay.inDegreeOf,
      centre: null,
      shade: (node) => share(node) ** 1.5,
      text: (node) => t.format.number(degreeOf(node)),
      distance: (node) => Math.min(OUTERMOST, distanceAt(degreeOf(node))),
      step: LIMIT / (2 * mean),
      circles: [{ distance: distanceAt(mean), label: t.overlay.heldBy(mean) }],
      zones: [],
      shadeKey: t.overlay.shadeKey,
      distanceKey: t.overlay.distanceKey,
    }
  },

  topology(source) {
    const { frame } = source
    const pairsFrom = (node: number): NodePair[] => viewOf(frame, node).map((member) => [node, member])
    return {
      style: 'overlay',
      shape: startingShapeOf(source),
      pairs: () => [...frame.up.keys()].flatMap(pairsFrom),
      parts: () => partsOf(frame),
      knowsAddress: (node, member) => holds(source, node, member),
    }
  },

  describeStatus({ frame, t }) {
    const { length: parts } = partsOf(frame)
    if (parts === 0) return t.views.nobody
    const degrees = inDegreesOf(frame)
    const alive = degrees.filter((_, node) => frame.up[node] === 1)
    const deadLinks = sum(degrees) - sum(alive)
    const links = deadLinks > 0 ? t.overlay.deadLinks(deadLinks, sum(degrees)) : null
    if (parts > 1) return t.overlay.split(parts, links)
    if (links && alive.length > 1) return t.overlay.stillConnected(alive.length, links)
    return links ?? t.overlay.inDegrees(Math.min(...alive), Math.max(...alive))
  },
}

/** A bar covers x to x + 1, so this centres it on its number. */
const centred = (points: readonly Point[]): Point[] => points.map(({ x, y }) => ({ x: x - 0.5, y }))

function ageChart(source: Source): ProtocolChart {
  const { frame } = source
  const t = source.t.overlay.ages
  const live: number[] = []
  const dead: number[] = []
  for (const node of nodesUp(frame))
    for (const member of viewOf(frame, node)) {
      const age = noteOf(source, 'ages', node, member)
      const ages = frame.up[member] === 1 ? live : dead
      if (age !== null) ages.push(age)
    }
  const oldest = max([...live, ...dead]) ?? 0
  const allAges = range(oldest + 1)
  const counted = (ages: readonly number[]): Point[] =>
    allAges.map((x) => ({ x, y: ages.filter((age) => age === x).length }))
  const [ofLive, ofDead] = [counted(live), counted(dead)]
  const crosses = ofDead.filter(({ y }) => y > 0)
  return {
    name: 'entry-ages',
    heading: t.heading,
    summary: t.summary(dead.length, live.length + dead.length, oldest),
    xTitle: t.axis,
    yTitle: t.entries,
    series: [
      { name: t.live, mark: 'bars', color: 'past', points: centred(counted([...live, ...dead])) },
      { mark: 'bars', color: 'alarm', points: centred(ofDead) },
      {
        name: dead.length > 0 ? t.dead : undefined,
        mark: 'dots',
        marker: 'cross',
        color: 'alarm',
        points: crosses,
      },
    ],
    columns: [
      { name: t.live, points: ofLive },
      { name: t.dead, points: ofDead },
    ],
  }
}

function inDegreeChart({ run, frame, t: { overlay: t } }: Source): ProtocolChart {
  const { inDegreeCounts, inDegreeDeviation } = measureOverlay(frame)
  const { policy } = run.schedule.scenario.params
  const points = inDegreeCounts.map((y, x) => ({ x, y }))
  return {
    name: 'in-degree',
    heading: t.nodesByInDegree,
    summary: t.deviationNow(inDegreeDeviation, lookUpLabel(t.policyEffects, String(policy))),
    xTitle: t.inDegree,
    yTitle: t.nodes,
    series: [{ mark: 'bars', color: 'follow', points: centred(points) }],
    columns: [{ name: t.nodes, points }],
  }
}

/**
 * Adapts a merge for peer sampling. It labels each entry of the receiver's view as added, kept or dropped as
 * a result of the entries that the message offered.
 */
function retellExchange(merge: Merge, { t: { overlay } }: Source): Merge {
  const { flight, kind, before, merged, isLost } = merge
  const { from, to } = flight
  const holds = (lists: MemberLists, node: number, member: number): boolean =>
    lists.row(node, member).belief === LIVE
  const isOffered = (member: number): boolean => merge.rows?.some((row) => row.member === member) ?? false
  const wasHeld = (member: number): boolean => holds(before, to, member)
  const isHeld = (member: number): boolean => holds(merged, to, member)
  const members = merged.members.filter((member) => isOffered(member) || wasHeld(member) || isHeld(member))
  const added = members.filter((member) => isHeld(member) && !wasHeld(member))
  // Offered entries count too, because the receiver may drop one immediately without ever holding it.
  const isCandidate = (member: number): boolean =>
    wasHeld(member) || (!isLost && isOffered(member) && member !== to)
  const dropped = members.filter((member) => isCandidate(member) && !isHeld(member))

  const fateOf = (member: number): string => {
    if (added.includes(member)) return overlay.fates.added
    if (dropped.includes(member)) return overlay.fates.dropped
    return isHeld(member) && !isLost ? overlay.fates.kept : ''
  }
  const withFates = (lists: MemberLists, fate: (member: number) => string): MemberLists => ({
    ...lists,
    members,
    capacity: members.length,
    wholeList: () => ({ members }),
    headings: { ...lists.headings, state: overlay.fates.heading },
    row: (node, member) => ({ ...lists.row(node, member), state: fate(member) }),
  })
  const after = withFates(merged, fateOf)
  // An offered entry counts as taken if it adds a member, or if it replaces an older entry for the same
  // member.
  const rows = merge.rows?.map((row) => ({ ...row, isNew: row.isNew && isHeld(row.member) })) ?? null
  const isRefreshed = (member: number): boolean =>
    !isLost && (rows?.some((row) => row.member === member && row.isNew) ?? false)
  const taken = members.filter((member) => added.includes(member) || isRefreshed(member))
  const changed = [...taken, ...dropped]
  const isAllKnown = rows !== null && !merge.isScripted && added.length + dropped.length === 0
  return {
    ...merge,
    rows,
    before: withFates(before, () => ''),
    merged: after,
    changed: taken,
    changes: (node, member) =>
      node === to && changed.includes(member) ? { ...before.row(to, member), state: fateOf(member) } : null,
    caption: isAllKnown ? overlay.known(from, to, kind) : overlay.merged(from, to, kind, added, dropped),
  }
}
