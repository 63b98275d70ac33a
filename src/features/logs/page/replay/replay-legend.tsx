/** The legend of an incident, whose signs differ from those of a simulated run. */

import type { Messages } from '../../../../locales/index.ts'
import type { Accusation, ActualState, Cluster } from '../../../../model/cluster.ts'
import { reportOf } from '../../../../model/logged/cluster.ts'
import { useCluster } from '../../../../model/read.ts'
import type { Replay } from '../../../../session/incident/replay.ts'
import type { SessionProps } from '../../../../session/session.ts'
import { DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../../../sim/core/members/belief.ts'
import { perObject } from '../../../../sim/core/per-object.ts'
import type { Shape } from '../../../../ui/draw/shape.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { accusationArrow } from '../../../../views/graph/layers/accusations.ts'
import { addIdleBody } from '../../../../views/graph/layers/body.ts'
import type { LegendItem } from '../../../../views/legend/item.ts'
import { LegendRow } from '../../../../views/legend/legend.tsx'
import { drawn, type LegendSymbol } from '../../../../views/legend/symbols.ts'
import { heatMapSymbol, pairMarks } from '../../../../views/matrix/legend-items.ts'
import { shownView, supportedViews } from '../../../../views/registry.ts'
import { spanShapes } from '../../../../views/space-time/spans.ts'
import type { ReplayProps } from './use-replay.ts'

export function ReplayLegend({ run, replay }: SessionProps & ReplayProps) {
  const cluster = useCluster(run)
  const viewState = supportedViews(run)
  const entries = loggedLegend(replay, cluster, [shownView(viewState).name, viewState.beside], useMessages())
  return <LegendRow run={run} entries={entries} />
}

type Item = readonly [text: string, sign: LegendSymbol] | false

/** Returns the items for the named views, the main one first. */
function loggedLegend(
  replay: Replay,
  cluster: Cluster | null,
  views: readonly (string | null)[],
  t: Messages,
): LegendItem[] {
  const { beliefs, states, legend } = t.replay
  const kinds = kindsIn(replay)
  const hasGraph = views.includes('graph')
  const isOnlyMatrix = views.includes('matrix') && !hasGraph && !views.includes('space-time')
  const cells = isOnlyMatrix && cluster ? pairMarks(cluster) : null
  const symbol = views[0] === 'matrix' ? heatMapSymbol : strokeSymbol
  const beliefItem = (belief: number, text: string, isLogged = true): Item =>
    (cells?.has(belief) ?? isLogged) && [text, symbol(belief)]
  const items: Item[] = [
    beliefItem(LIVE, beliefs.live),
    beliefItem(SUSPECT, beliefs.suspect, kinds.has('suspect')),
    beliefItem(DEAD, beliefs.dead, kinds.has('dead')),
    beliefItem(REMOVED, legend.gone, kinds.has('left') || kinds.has('removed')),
    beliefItem(UNKNOWN, beliefs.unknown),
    hasGraph && [legend.log, bodySymbol('logged')],
    hasGraph && replay.frame.observers.length < replay.order.length && [legend.noLog, bodySymbol('unknown')],
    hasGraph && kinds.has('paused') && [states.paused, bodySymbol('paused')],
    hasGraph && kinds.has('stopped') && [states.stopped, bodySymbol('left')],
    hasGraph && [legend.arrow, arrowSymbol('suspect')],
    hasGraph && kinds.has('signal') && [legend.signal, arrowSymbol('signal')],
    views.includes('space-time') && [legend.signal, signalSymbol],
    replay.axis.afterGaps.length > 0 && [legend.gap, gapSymbol],
  ]
  // Two views can have a symbol each for one text.
  return items.filter((item) => item !== false).map(([text, sign], at) => ({ name: String(at), text, sign }))
}

/** Returns the kinds of events in the logs, and of the arrows that they draw. */
const kindsIn = perObject(
  ({ incident }: Replay): ReadonlySet<string> =>
    new Set(incident.events.flatMap((event) => [event.kind, reportOf(event)?.kind ?? event.kind])),
)

function strokeSymbol(belief: number): LegendSymbol {
  return ({ x, y }) => spanShapes(belief, [x - 8, y, x + 8, y])
}

function bodySymbol(state: Exclude<ActualState, 'running'>): LegendSymbol {
  return (centre) => {
    const shapes: Shape[] = []
    addIdleBody(shapes, centre, 7.25, state)
    return shapes
  }
}

function arrowSymbol(kind: Accusation['kind']): LegendSymbol {
  return ({ x, y }) => accusationArrow({ kind, isCurrent: false }, { x: x - 8, y }, { x: x + 8, y }, 0)
}

const signalSymbol: LegendSymbol = ({ x, y }) => [
  {
    shape: 'triangles',
    points: [x, y + 3, x - 4, y - 4, x + 4, y - 4],
    ink: 'soft',
    opacity: 1,
    hollow: false,
  },
]

const gapSymbol = drawn((pen) => pen.strokes([-4, 7, 0, -7, 0, 7, 4, -7], 'soft', 1.25))
