/** The legend's entries for an incident, drawn with the views' own shapes. */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import type { Accusation, ActualState } from '../cluster/cluster.ts'
import { reportOf } from '../cluster/logged.ts'
import { accusationArrow } from '../graph/layers/accusations.ts'
import { addIdleBody } from '../graph/layers/body.ts'
import type { LegendSymbol } from '../legend/symbols.ts'
import { cellStyle, styleShapes } from '../matrix/cell-style.ts'
import { STROKES } from './lanes.ts'

type LegendItem = readonly [text: string, sign: LegendSymbol]

/** Returns the entries for the named views, the main one first. */
export function loggedLegend(replay: Replay, views: readonly (string | null)[], t: Messages): LegendItem[] {
  const { beliefs, states, legend } = t.replay
  const belief = views[0] === 'matrix' ? cellSymbol : strokeSymbol
  const kinds = new Set<string>(replay.incident.events.map(({ kind }) => kind))
  const hasSignals = replay.incident.events.some((event) => reportOf(event)?.kind === 'signal')
  const hasGraph = views.includes('graph')
  const items: (LegendItem | false)[] = [
    [beliefs.live, belief(LIVE)],
    [beliefs.suspect, belief(SUSPECT)],
    [beliefs.dead, belief(DEAD)],
    (kinds.has('left') || kinds.has('removed')) && [legend.gone, belief(REMOVED)],
    [beliefs.unknown, belief(UNKNOWN)],
    hasGraph && [legend.log, bodySymbol('logged')],
    hasGraph && replay.frame.observers.length < replay.order.length && [legend.noLog, bodySymbol('unknown')],
    hasGraph && kinds.has('paused') && [states.paused, bodySymbol('paused')],
    hasGraph && kinds.has('stopped') && [states.stopped, bodySymbol('left')],
    hasGraph && [legend.arrow, arrowSymbol('suspect')],
    hasGraph && hasSignals && [legend.signal, arrowSymbol('signal')],
    views.includes('space-time') && [legend.signal, signalSymbol],
    replay.axis.afterGaps.length > 0 && [legend.gap, gapSymbol],
  ]
  return items.filter((item) => item !== false)
}

function cellSymbol(belief: number): LegendSymbol {
  return ({ x, y }) => styleShapes(cellStyle(belief, 0), x - 8, y - 8, 16)
}

function strokeSymbol(belief: number): LegendSymbol {
  const [, ...strokes] = STROKES.find(([each]) => each === belief) ?? []
  return ({ x, y }) =>
    strokes.map(([ink, width, dash]) => ({
      shape: 'strokes',
      points: [x - 8, y, x + 8, y],
      ink,
      width,
      opacity: 1,
      dash,
    }))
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

const gapSymbol: LegendSymbol = ({ x, y }) => {
  const points = [x - 4, y + 7, x, y - 7, x, y + 7, x + 4, y - 7]
  return [{ shape: 'strokes', points, ink: 'soft', width: 1.25, opacity: 1, dash: [] }]
}
