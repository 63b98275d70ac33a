/** Lists the marks that the matrix shows, for its legend. */
import type { Messages } from '../../locales/index.ts'
import { type ActualState, type Cluster, isDown } from '../../model/cluster.ts'
import { readMemberLists } from '../../model/lists/rows.ts'
import { MUTED_DOWN } from '../../model/muted.ts'
import { readWholeCluster } from '../../model/read.ts'
import { beliefsShown } from '../../model/simulated/beliefs.ts'
import type { Run } from '../../session/session.ts'
import { COMPARE } from '../../session/view-state.ts'
import { beliefName, isFailed, LIVE, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type BeliefBlocks, BLOCK_KINDS } from '../../sim/core/records/round-sample.ts'
import { drawBeliefLabel } from '../beliefs/label.ts'
import { marksOf } from '../graph/marks.ts'
import type { LegendItem, LegendItems } from '../legend/item.ts'
import { drawn, LEGEND_SYMBOLS, type LegendSymbol, STATE_SYMBOLS, SYMBOL_SIZE } from '../legend/symbols.ts'
import { cellStyle, styleShapes } from './cell-style.ts'

/** A belief as an index into BELIEFS, a node's state in the margins, or a belief that is wrong. */
export type Mark = number | ActualState | 'wrong verdict' | 'wrong suspicion'

const STATES = [
  ['paused', 'frozen'],
  ['left', 'left'],
  ['absent', 'absent'],
] as const

/** While the cursor moves, marks are added to the caller's `seen` but not removed, so its legend does not flicker. */
export function matrixLegendItems(run: Run, t: Messages, seen = new Set<Mark>()): LegendItems {
  const cluster = readWholeCluster(run, t)
  if (cluster?.motion === 'still') seen.clear()
  for (const mark of marksShown(cluster)) seen.add(mark)
  const marks = new Set([...seen, ...comparedMarks(run)])
  const { stateText, drains } = readMemberLists(run, t)
  const { hasMatrixNumbers } = marksOf(run).get()
  const beliefItem = (belief: number): LegendItem => ({
    name: beliefName(belief),
    sign: hasMatrixNumbers ? numberSymbol(belief, drains) : heatMapSymbol(belief),
    text: stateText(belief),
    ...(belief !== UNKNOWN && { hides: true }),
  })
  const beliefs = beliefsShown(run.protocol)
  const absent = beliefs.filter((belief) => belief !== UNKNOWN && !marks.has(belief))
  return [
    ...beliefs.filter((belief) => marks.has(belief)).map(beliefItem),
    (marks.has('wrong verdict') || marks.has('wrong suspicion')) && {
      name: 'wrong',
      sign: labelSymbol(marks.has('wrong verdict') ? STALE : SUSPECT, true),
      text: t.verdicts.legend,
    },
    marks.has('killed') && { name: MUTED_DOWN, sign: LEGEND_SYMBOLS.killed, text: t.legend.states.down },
    ...STATES.filter(([state]) => marks.has(state)).map(([, key]) => ({
      name: `state ${key}`,
      sign: STATE_SYMBOLS[key],
      text: t.legend.states[key],
    })),
    ...absent.map((belief) => ({ ...beliefItem(belief), isInMenu: true as const })),
  ]
}

/** A comparison has one legend, which does not follow its second run. So it explains every belief that may occur. */
function comparedMarks({ viewState, protocol }: Run): readonly Mark[] {
  const isCompared = viewState.get().view === COMPARE
  return isCompared && detectsFailures(protocol) ? [...protocol.beliefs, 'wrong verdict'] : []
}

function marksShown(cluster: Cluster | null): Iterable<Mark> {
  if (cluster?.hasAllPairs) return pairMarks(cluster)
  return cluster?.overview?.blocks ? blockMarks(cluster, cluster.overview.blocks) : []
}

const wrongMark = (belief: number): Mark => (isFailed(belief) ? 'wrong verdict' : 'wrong suspicion')

/** Returns the marks of a matrix that has a cell for each pair. */
export function pairMarks(cluster: Cluster): ReadonlySet<Mark> {
  const { order, observes, lists } = cluster
  const marks = new Set<Mark>(order.map(cluster.state))
  for (const observer of order.filter((node) => observes(node) && !isDown(cluster, node)))
    for (const member of lists?.members ?? order) {
      if (member === observer) continue
      const belief = cluster.belief(observer, member)
      marks.add(belief)
      if (cluster.checkVerdict(observer, member, belief)) marks.add(wrongMark(belief))
    }
  return marks
}

/** Only the close-up of one block says which beliefs are wrong. */
function blockMarks(
  { checkVerdict }: Cluster,
  { counts, pairs, place, side }: BeliefBlocks,
): ReadonlySet<Mark> {
  const marks = new Set<Mark>()
  for (const [at, count] of counts.entries()) if (count > 0) marks.add(at % BLOCK_KINDS)
  for (const [at, belief] of pairs.entries()) {
    const [observer, member] = [place.row * side + Math.floor(at / side), place.column * side + (at % side)]
    marks.add(belief)
    if (checkVerdict(observer, member, belief)) marks.add(wrongMark(belief))
  }
  return marks
}

export function heatMapSymbol(belief: number): LegendSymbol {
  return ({ x, y }, scale) => {
    const size = SYMBOL_SIZE * scale
    return styleShapes(cellStyle(belief, 0), x - size / 2, y - size / 2, size)
  }
}

/** A belief in a matrix of numbers: a label, a dash, or a number with its bar if it counts down. */
function numberSymbol(belief: number, drains: boolean): LegendSymbol {
  if (belief !== LIVE && belief !== UNKNOWN) return labelSymbol(belief, false)
  const hasBar = belief === LIVE && drains
  return drawn((pen) => {
    if (hasBar) pen.rect({ x: -8, y: 3, width: 16, height: 4 }, { fill: 'bar', radius: 2 })
    pen.text(belief === LIVE ? '1' : '–', 0, hasBar ? -3 : 0, { size: 11, anchor: 'middle' })
  })
}

function labelSymbol(belief: number, isWrong: boolean): LegendSymbol {
  const label = { belief, texts: [], wrongTexts: isWrong ? [] : undefined, left: 0.6 }
  return drawn((pen) => drawBeliefLabel(pen, { x: -8, y: -6.5, width: 16, height: 13 }, label, 11))
}
