/**
 * The presenter for partial views (peer sampling). Each node lists a few members with their ages. The graph
 * links a node to the members in its view, and shades it by its in-degree.
 */

import { sum } from 'd3'
import { UNKNOWN } from '../../../sim/core/members/belief.ts'
import { viewSizeOf } from '../../../sim/core/members/holding.ts'
import { inDegreesOf, measureOverlay, partsOf, viewOf } from '../../../sim/trace/queries/overlay.ts'
import { NOT_LISTED } from '../../lists/member-lists.ts'
import { noteOf } from '../notes.ts'
import { LIMIT, type NodePair, OUTERMOST, type Presenter, type Source, type Topology } from '../presenter.ts'
import { startedFrame } from '../started-frame.ts'
import { ageChart, inDegreeChart } from './charts.ts'
import { retellExchange } from './exchange.ts'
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

  compared(frame) {
    const { deadLinks, inDegreeDeviation, clustering } = measureOverlay(frame)
    return { deadLinks, inDegreeDeviation, clustering }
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
