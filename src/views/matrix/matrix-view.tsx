/**
 * The belief matrix view: a row per observer, a column per member, and in each cell a belief and its stamp's
 * age.
 */

import { type RefObject, useCallback, useContext, useEffect, useId, useRef, useState } from 'react'
import type { Run, RunProps } from '../../session/session.ts'
import { type Pair, selectPair } from '../../session/view-state.ts'
import { registerPictureSource } from '../../ui/draw/picture-source.ts'
import { useCanvasHost } from '../../ui/draw/use-canvas-host.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePainter, useVisible } from '../../ui/painters.ts'
import { useStore } from '../../ui/use-store.ts'
import { describeBelief } from '../beliefs.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { useCluster } from '../cluster/read.ts'
import { ComparedRunContext } from '../compared-run.ts'
import { useViewOptionsStore } from '../linked-views.ts'
import { type TooltipAnchor, ViewTooltip } from '../tooltip.tsx'
import { useViewState } from '../use-run.ts'
import { BlockMatrix } from './block-matrix.tsx'
import { type CellPosition, cellAt, cellInLens, lensOver, type MatrixGeometry } from './geometry.ts'
import { type MatrixOptions, type MatrixSort, SORTS } from './input.ts'
import { MatrixGrid } from './matrix-grid.tsx'
import { createMatrixRenderer, type MatrixRenderer } from './renderer.ts'
import { ScrollingMatrix } from './scrolling-matrix.tsx'
import '../../ui/form.css'
import './matrix.css'

const FIRST: Pair = { observer: 0, subject: 0 }

/**
 * Shows what each observer (row) believes about each member (column). Without all pairs the cells are blocks of
 * sampled ones, and long names need a matrix that scrolls.
 */
export function MatrixView({ run }: RunProps) {
  const cluster = useCluster(run)
  if (!cluster?.hasAllPairs) return <BlockMatrix run={run} cluster={cluster} />
  if (!cluster.hasShortNames) return <ScrollingMatrix cluster={cluster} />
  // Remount when the number of nodes changes.
  return <FittedMatrix key={cluster.size} run={run} cluster={cluster} />
}

function FittedMatrix({ run, cluster }: RunProps & { readonly cluster: Cluster }) {
  const t = useMessages()
  const asked = useViewState(run, (viewState) => viewState.pair)
  const choices = useViewOptionsStore()
  const sort = useStore(choices, (all) => all.sort)
  const [cursor, setCursor] = useState(FIRST)
  const [hovered, setHovered] = useState<Pair | null>(null)
  const [lensAt, setLensAt] = useState<Pair | null>(null)
  const [focused, setFocused] = useState(false)
  const stage = useRef<HTMLDivElement>(null)
  const cells = useRef<HTMLCanvasElement>(null)
  const marks = useRef<HTMLCanvasElement>(null)
  const active = hovered ?? (focused ? cursor : null)
  const lensCentre = lensAt ?? active ?? asked
  const otherRun = useContext(ComparedRunContext)?.run ?? null
  const options = useRef<MatrixOptions>({ sort, active, lensCentre, focused, otherRun })
  options.current = { sort, active, lensCentre, focused: focused && hovered === null, otherRun }
  const matrix = useMatrix(run, { stage, cells, marks }, options)

  const pairAt = ({ row, column }: CellPosition): Pair => {
    const order = matrix.current?.order
    return { observer: order?.[row] ?? row, subject: order?.[column] ?? column }
  }
  const spotOf = ({ observer, subject }: Pair): CellPosition => {
    const order = matrix.current?.order
    return { row: order?.indexOf(observer) ?? observer, column: order?.indexOf(subject) ?? subject }
  }
  const togglePair = (pair: Pair): void => selectPair(run.viewState, isSame(pair, asked) ? null : pair)
  const point = (to: { readonly x: number; readonly y: number } | null, clicked: boolean): void => {
    const geometry = matrix.current?.geometry
    const lens = geometry && lensOver(geometry, lensCentre && spotOf(lensCentre))
    const inLens = to && lens && cellInLens(lens, to.x, to.y)
    const spot = inLens ?? (to && geometry && cellAt(geometry, to.x, to.y)) ?? null
    setHovered(spot && pairAt(spot))
    if (spot === null) return
    // The lens stays put while the pointer is inside it.
    if (!inLens) setLensAt(pairAt(spot))
    if (!clicked) return
    setCursor(pairAt(spot))
    togglePair(pairAt(spot))
  }
  const shown = active ?? asked
  const lead = cluster.lists?.ageMs ? t.matrix.leadAges : t.matrix.lead
  const anchor = active && matrix.current && cellAnchor(matrix.current.geometry, spotOf(active))
  return (
    <div className="matrix">
      <div className="matrix-head">
        <SortControl sort={sort} change={(next) => choices.set({ sort: next })} />
        <p className="matrix-caption">{shown ? cluster.describePair(shown) : lead}</p>
      </div>
      <div className="matrix-stage" ref={stage}>
        <canvas ref={cells} />
        <canvas ref={marks} />
        <MatrixGrid
          nodes={cluster.size}
          spot={spotOf(cursor)}
          pair={cursor}
          text={cluster.describePair(cursor)}
          asked={isSame(cursor, asked)}
          move={(spot) => {
            setHovered(null)
            setLensAt(pairAt(spot))
            setCursor(pairAt(spot))
          }}
          ask={(spot) => togglePair(pairAt(spot))}
          focus={setFocused}
          point={point}
        />
        {anchor && <ViewTooltip {...anchor}>{describeBelief(run, active, t)}</ViewTooltip>}
      </div>
    </div>
  )
}

function cellAnchor({ left, top, cell }: MatrixGeometry, { row, column }: CellPosition): TooltipAnchor {
  return { x: left + (column + 0.5) * cell, top: top + row * cell, bottom: top + (row + 1) * cell }
}

function isSame(a: Pair, b: Pair | null): boolean {
  return a.observer === b?.observer && a.subject === b.subject
}

interface SortControlProps {
  readonly sort: MatrixSort
  change(sort: MatrixSort): void
}

/** Selects the order of rows and columns. */
function SortControl({ sort, change }: SortControlProps) {
  const { matrix } = useMessages()
  const name = useId()
  return (
    <div className="matrix-sort" role="radiogroup" aria-label={matrix.sort}>
      <span className="word" aria-hidden="true">
        {matrix.sort}
      </span>
      <div className="choices">
        {SORTS.map((each) => (
          <label key={each}>
            <input type="radio" name={name} checked={sort === each} onChange={() => change(each)} />
            <span>{matrix.sorts[each]}</span>
          </label>
        ))}
      </div>
    </div>
  )
}

export interface MatrixElements {
  readonly stage: RefObject<HTMLDivElement | null>
  readonly cells: RefObject<HTMLCanvasElement | null>
  readonly marks: RefObject<HTMLCanvasElement | null>
}

/** Mounts a matrix renderer on the canvases, paints once per frame and tracks the container's size. */
function useMatrix(
  run: Run,
  { stage, cells, marks }: MatrixElements,
  options: RefObject<MatrixOptions>,
): RefObject<MatrixRenderer | null> {
  const matrix = useRef<MatrixRenderer | null>(null)
  const visible = useVisible()
  useEffect(() => {
    if (!cells.current || !marks.current) return
    matrix.current = createMatrixRenderer(run, cells.current, marks.current)
    return () => {
      matrix.current = null
    }
  }, [run, cells, marks])
  useCanvasHost(stage, matrix)
  useEffect(() => {
    if (!visible || !cells.current) return
    return registerPictureSource({ painted: () => matrix.current?.painted() ?? null, canvas: cells.current })
  }, [visible, cells])
  const paint = useCallback(() => {
    matrix.current?.paint(options.current)
  }, [options])
  usePainter(paint)
  return matrix
}
