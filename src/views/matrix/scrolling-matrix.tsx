/**
 * The matrix for long names, as real clusters have. They need the room that a lens would, so it scrolls under its
 * margins instead. Only members whose beliefs are known have a row.
 */
import './matrix.css'
import '../incident/views.css'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { paintScene } from '../../ui/draw/canvas.ts'
import { clamp, type Point } from '../../ui/draw/geometry.ts'
import { clearedContext, useSurface } from '../../ui/draw/use-surface.ts'
import { useMessages } from '../../ui/messages.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { CellPosition } from './geometry.ts'
import { MatrixGrid } from './matrix-grid.tsx'
import { columnLabels, layOutMatrix, markedMember, rowLabels, scrollingScene } from './scrolling-scene.ts'

export function ScrollingMatrix({ cluster }: { readonly cluster: Cluster }) {
  const t = useMessages()
  const { order, selected, event } = cluster
  const focus = markedMember(cluster)
  const rows = order.filter(cluster.observes)
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const surface = useSurface(stage)
  const [scroll, setScroll] = useState<Point>({ x: 0, y: 0 })
  const [reached, setReached] = useState<CellPosition>({ row: 0, column: 0 })
  const [hovered, setHovered] = useState<CellPosition | null>(null)
  const [isFocused, setFocused] = useState(false)
  const layout = surface && layOutMatrix(cluster, rows.length, surface)
  const cursor = {
    row: Math.min(reached.row, rows.length - 1),
    column: Math.min(reached.column, order.length - 1),
  }
  const active = hovered ?? (isFocused ? cursor : null)
  useLayoutEffect(() => {
    if (!canvas.current || !surface || !layout) return
    const { palette, scale } = surface
    const context = clearedContext(canvas.current, surface)
    const input = { cluster, rows, layout, area: surface, scroll, active }
    paintScene(context, [...scrollingScene(input), ...rowLabels(input)], palette, scale)
    // Column names run upwards.
    for (const { x, y, text, size, weight, ink } of columnLabels(input)) {
      context.setTransform(0, -scale, scale, 0, x * scale, y * scale)
      context.font = `${weight} ${size}px ${palette.font}`
      context.fillStyle = palette[ink]
      context.textAlign = 'start'
      context.fillText(text, 0, 0, layout.top - 8)
    }
  })

  const reveal = (row: number | null, column: number): void => {
    const box = stage.current
    if (!box || !layout) return
    const { cell, left, top } = layout
    box.scrollLeft = clamp(box.scrollLeft, left + (column + 1) * cell - box.clientWidth, column * cell)
    if (row !== null)
      box.scrollTop = clamp(box.scrollTop, top + (row + 1) * cell - box.clientHeight, row * cell)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: it follows the cursor, not the user's scrolling.
  useEffect(() => {
    if (focus !== null)
      reveal(event && selected === null ? rows.indexOf(event.observer) : null, order.indexOf(focus))
  }, [focus, selected === null && event, surface, cluster.recording])
  const pairAt = ({ row, column }: CellPosition) => ({
    observer: rows[row] ?? 0,
    subject: order[column] ?? 0,
  })
  const describe = (spot: CellPosition): string => cluster.describePair(pairAt(spot))
  const ask = (spot: CellPosition): void => {
    const { subject } = pairAt(spot)
    cluster.select(subject === selected ? null : subject)
  }
  const point = (at: Point | null, isClicked: boolean): void => {
    let spot: CellPosition | null = null
    if (at && layout && at.x - scroll.x >= layout.left && at.y - scroll.y >= layout.top) {
      const row = Math.floor((at.y - layout.top) / layout.cell)
      const column = Math.floor((at.x - layout.left) / layout.cell)
      if (row < rows.length && column < order.length) spot = { row, column }
    }
    if (spot?.row !== hovered?.row || spot?.column !== hovered?.column) setHovered(spot)
    if (!spot || !isClicked) return
    setReached(spot)
    ask(spot)
  }
  const size = layout && {
    width: layout.left + order.length * layout.cell + 2,
    height: layout.top + rows.length * layout.cell + 2,
  }
  return (
    <div className="matrix">
      <div className="matrix-head">
        <p className="matrix-caption logged-caption">
          {active ? describe(active) : t.replay.matrix.lead(order.length - rows.length)}
        </p>
      </div>
      <div className="matrix-stage logged-stage">
        <canvas ref={canvas} style={surface ? { width: surface.width, height: surface.height } : undefined} />
        <div
          className="logged-scroller"
          ref={stage}
          onScroll={({ currentTarget }) =>
            setScroll({ x: currentTarget.scrollLeft, y: currentTarget.scrollTop })
          }
        >
          <div style={size ?? undefined}>
            <MatrixGrid
              nodes={order.length}
              rows={rows.length}
              rowName={(cluster.fullName ?? cluster.name)(pairAt(cursor).observer)}
              spot={cursor}
              pair={pairAt(cursor)}
              text={describe(cursor)}
              asked={pairAt(cursor).subject === selected}
              move={(spot) => {
                setHovered(null)
                setReached(spot)
                reveal(spot.row, spot.column)
              }}
              ask={ask}
              focus={setFocused}
              point={point}
            />
          </div>
        </div>
      </div>
    </div>
  )
}
