/** The matrix view: the member lists, stacked. It has a row per observer and a column per member. */

import { useContext, useEffect, useRef, useState } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import { type Cluster, isDown, markedMember } from '../../model/cluster.ts'
import { ComparedRunContext } from '../../model/compared-run.ts'
import { type Pairs, readPairs } from '../../model/pairs.ts'
import { readWholeCluster, useCluster } from '../../model/read.ts'
import { useLive } from '../../model/use-run.ts'
import { areSame } from '../../session/equality.ts'
import type { Run, Session, SessionProps } from '../../session/session.ts'
import type { Pair } from '../../session/view-state.ts'
import { clamp, type Point } from '../../ui/draw/geometry.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePainter, useVisible } from '../../ui/painters.ts'
import { WholeWords } from '../../ui/whole-words.tsx'
import { type TooltipAnchor, ViewTooltip } from '../canvas/tooltip.tsx'
import { usePictureSource } from '../canvas/use-picture-source.ts'
import { useSurface } from '../canvas/use-surface.ts'
import { ViewTools } from '../caption/view-tools.tsx'
import { useViewOptions } from '../compare/linked-views.ts'
import { marksOf } from '../graph/marks.ts'
import { pairAt, positionOf, SORTS, sortAxes } from './axes.ts'
import { blockPicture } from './blocks.ts'
import {
  boxOf,
  type CellPosition,
  cellAt,
  FIRST_CELL,
  fittedLayout,
  type Grid,
  scrollingLayout,
} from './geometry.ts'
import { actorsOf, topicCell } from './input.ts'
import { MatrixGrid } from './matrix-grid.tsx'
import { type MatrixPicture, matrixScene, paintMatrix } from './picture.ts'
import { pairPicture } from './scene.ts'
import './matrix.css'

export function MatrixView({ run: handle }: SessionProps) {
  const run = useLive(handle)
  const cluster = useCluster(run, readWholeCluster)
  const compared = useContext(ComparedRunContext)
  // The other run of a comparison may reach the cursor later.
  const live = useLive(compared?.run ?? run)
  const other = compared ? (live as Run) : undefined
  const pairs = readPairs(run, cluster, useMessages(), other)
  return pairs && <Matrix run={run} other={other} cluster={cluster} pairs={pairs} />
}

interface Props {
  readonly run: Session
  readonly other: Run | undefined
  /** Null while a large cluster's round is being computed. */
  readonly cluster: Cluster | null
  readonly pairs: Pairs
}

function Matrix({ run, other, cluster, pairs }: Props) {
  const t = useMessages()
  const visible = useVisible()
  const coarse = useMedia('(pointer: coarse)')
  const options = useViewOptions()
  const { entries, blocks } = pairs
  const sorts = SORTS.filter((each) => each !== 'age' || entries?.hasAges)
  const sort = useStore(options, (all) => (sorts.includes(all.sort) ? all.sort : 'id'))
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const scroller = useRef<HTMLDivElement>(null)
  const surface = useSurface(stage)
  // These are pairs rather than positions, so that they stay with their nodes when the order changes.
  const [reached, setReached] = useState<Pair | null>(null)
  const [hovered, setHovered] = useState<Pair | null>(null)
  const [magnified, setMagnified] = useState<Pair | null>(null)
  const [hasFocus, setHasFocus] = useState(false)
  const [scroll, setScroll] = useState<Point>({ x: 0, y: 0 })

  const arrange = (cluster: Cluster | null, pairs: Pairs) => {
    const axes = sortAxes(pairs, sort, (node) => cluster !== null && isDown(cluster, node))
    const cursor = positionOf(axes, reached) ?? pairs.blocks?.initial ?? FIRST_CELL
    const active = positionOf(axes, hovered) ?? (hasFocus ? cursor : null)
    const described = active ? pairAt(axes, active) : pairs.entries?.selected
    if (!surface || !visible) return { axes, cursor, active, described }
    if (pairs.blocks) {
      const picture = blockPicture(pairs.blocks, pairs.hidden, surface, t.largeCluster.blocks)
      return { axes, cursor, active, described, layout: picture, draw: () => picture }
    }
    if (!cluster) return { axes, cursor, active, described }
    const viewport = { ...surface, textScale: surface.palette.textScale, coarse }
    const dimensions = { rows: axes.rows.length, columns: axes.columns.length }
    const picked = positionOf(axes, magnified ?? described)
    const around = picked ?? positionOf(axes, topicCell(cluster)) ?? FIRST_CELL
    const layout = cluster.hasShortNames
      ? fittedLayout(dimensions, viewport, around, picked !== null)
      : scrollingLayout(axes.columns.map(cluster.name), axes.rows.length, viewport, scroll)
    const draw = () =>
      pairPicture({ cluster, pairs, axes, layout, t, active, isFocused: hasFocus && !hovered })
    return { axes, cursor, active, described, layout, draw }
  }
  const { axes, cursor, active, described, layout } = arrange(cluster, pairs)
  const hasMatrixNumbers = Boolean(layout?.grid.entryScale)
  useEffect(() => marksOf(run).set({ hasMatrixNumbers }), [run, hasMatrixNumbers])
  const lead = entries && hasMatrixNumbers ? entries.numbersLead : pairs.lead
  const cursorPair = pairAt(axes, cursor)

  // Renders are throttled and would skip rounds, so the canvas reads the cluster for itself.
  const painted = useRef<{ sources: unknown[]; picture: MatrixPicture; cluster: Cluster | null }>(null)
  usePainter(() => {
    const now = readWholeCluster(run, t)
    const moments = [now?.moment, other && readWholeCluster(other, t)?.moment, blocks?.sample].flat()
    const marked = [
      run.viewState.get(),
      now?.selected,
      now?.step?.position,
      hovered,
      reached,
      magnified,
      hasFocus,
    ]
    const sources = [...moments, ...marked, sort, scroll, coarse, surface, t]
    if (areSame(sources, painted.current?.sources ?? [])) return
    const pairs = readPairs(run, now, t, other)
    const picture = pairs && arrange(now, pairs).draw?.()
    if (!canvas.current || !picture || !surface) return
    paintMatrix(canvas.current, picture, surface)
    painted.current = { sources, picture, cluster: now }
  })
  usePictureSource(canvas, () => {
    if (!painted.current || !surface) return null
    const { picture, cluster } = painted.current
    const caption = [cluster?.caption().text, lead].filter(Boolean).join(t.steps.space)
    return { scene: matrixScene(picture), palette: surface.palette, size: surface, caption }
  })

  const selectBlock = blocks?.select
  useEffect(() => {
    if (!visible || !selectBlock) return
    selectBlock({ row: cursor.row, column: cursor.column })
    return () => selectBlock(null)
  }, [visible, selectBlock, cursor.row, cursor.column])

  // A matrix that scrolls follows the marked member, and the writer of each event unless a member is selected.
  const markedColumn = axes.columns.indexOf((cluster && markedMember(cluster)) ?? -1)
  const markedRow = cluster?.selected === null ? axes.rows.indexOf(cluster.event?.observer ?? -1) : -1
  const { x = 0, y = 0 } = layout?.grid ?? {}
  const cell = layout?.grid.cell.height ?? 0
  useEffect(() => {
    reveal(scroller.current, { x, y, cell }, { row: markedRow, column: markedColumn })
  }, [x, y, cell, markedRow, markedColumn])

  const move = (position: CellPosition): void => {
    setHovered(null)
    setReached(pairAt(axes, position))
    setMagnified(pairAt(axes, position))
    reveal(scroller.current, { x, y, cell }, position)
  }
  const point = (at: Point | null, isClick: boolean): void => {
    const inLens = at && layout?.lens && cellAt(layout.lens, at)
    const position = inLens ?? (at && layout && cellAt(layout.grid, at))
    if (!position) {
      // The lens returns to the step once the pointer has left.
      if (!at) setMagnified(null)
      setHovered(null)
      return
    }
    const pair = pairAt(axes, position)
    // A repaint is spared while the pointer stays in a cell or only passes over blocks.
    const isNew = pair.observer !== hovered?.observer || pair.subject !== hovered.subject
    if (isNew && !blocks) setHovered(pair)
    // The lens stays put while the pointer is inside it.
    if (isNew && !blocks && !inLens) setMagnified(pair)
    if (!isClick) return
    setReached(pair)
    pairs.toggle(pair)
  }

  return (
    <div className="matrix" data-step-nodes={cluster?.step ? actorsOf(cluster.step).join(' ') : undefined}>
      <p className="matrix-caption">
        <WholeWords>{described ? pairs.describe(described) : lead}</WholeWords>
      </p>
      {entries && (
        <ViewTools run={run} menuLabel={t.matrix.sort}>
          <fieldset className="arrange">
            <legend>{t.matrix.sort}</legend>
            {sorts.map((each) => (
              <button
                key={each}
                type="button"
                className="quiet"
                aria-pressed={each === sort}
                onClick={() => options.set({ sort: each })}
              >
                {t.matrix.sorts[each]}
              </button>
            ))}
          </fieldset>
        </ViewTools>
      )}
      <div className="matrix-stage" ref={stage}>
        <canvas ref={canvas} />
        <MatrixGrid
          ref={scroller}
          axes={axes}
          extent={layout?.extent ?? undefined}
          cursor={cursor}
          rowName={(cluster?.fullName ?? nodeName)(cursorPair.observer)}
          text={pairs.describe(cursorPair)}
          isSelected={pairs.isSelected(cursorPair)}
          onMove={move}
          onSelect={() => pairs.toggle(cursorPair)}
          onFocus={setHasFocus}
          onPoint={point}
          onScroll={setScroll}
        />
        {entries && active && layout && (
          <ViewTooltip {...anchorOf(layout.grid, active)}>
            {entries.describeBriefly(pairAt(axes, active))}
          </ViewTooltip>
        )}
      </div>
    </div>
  )
}

/** Scrolls as little as possible to show a cell. A row or a column of -1 leaves that axis alone. */
function reveal(
  box: HTMLElement | null,
  grid: Point & { readonly cell: number },
  { row, column }: CellPosition,
): void {
  const { x, y, cell } = grid
  if (!box) return
  if (column >= 0)
    box.scrollLeft = clamp(box.scrollLeft, x + (column + 1) * cell - box.clientWidth, column * cell)
  if (row >= 0) box.scrollTop = clamp(box.scrollTop, y + (row + 1) * cell - box.clientHeight, row * cell)
}

function anchorOf(grid: Grid, position: CellPosition): TooltipAnchor {
  const { x, y, width, height } = boxOf(grid, position)
  return { x: x + width / 2, top: y, bottom: y + height }
}
