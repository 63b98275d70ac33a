/** Charts what the partial views hold: how old their entries are, and how many of them each node has. */
import { max, range } from 'd3'
import { lookUpLabel } from '../../../locales/label.ts'
import { nodesUp } from '../../../sim/trace/queries/node-tables.ts'
import { measureOverlay, viewOf } from '../../../sim/trace/queries/overlay.ts'
import type { Point } from '../../../ui/chart/series.tsx'
import type { ProtocolChart } from '../chart.ts'
import { noteOf } from '../notes.ts'
import type { Source } from '../presenter.ts'

/** A bar covers x to x + 1, so this centres it on its number. */
const centred = (points: readonly Point[]): Point[] => points.map(({ x, y }) => ({ x: x - 0.5, y }))

export function ageChart(source: Source): ProtocolChart {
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

export function inDegreeChart({ run, frame, t: { overlay: t } }: Source): ProtocolChart {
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
