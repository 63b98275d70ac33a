/** The matrix view of a large cluster: all pairs in blocks, and beside them one block pair by pair. */

import { useEffect, useRef, useState } from 'react'
import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { RunProps } from '../../session/session.ts'
import { type BeliefBlocks, type BlockPosition, blockSide } from '../../sim/core/round-sample.ts'
import { paintScene } from '../../ui/draw/canvas.ts'
import { type Box, contains, type Point } from '../../ui/draw/geometry.ts'
import { createPen } from '../../ui/draw/pen.ts'
import { type PaintedScene, registerPictureSource } from '../../ui/draw/picture-source.ts'
import type { Scene, Shape } from '../../ui/draw/shape.ts'
import { clearedContext, type Surface, useSurface } from '../../ui/draw/use-surface.ts'
import { useMessages } from '../../ui/messages.ts'
import { useVisible } from '../../ui/painters.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { focusMember } from '../cluster/focus.ts'
import { describeBeliefCounts } from '../cluster/lists.ts'
import { mutedOf } from '../legend/visibility.ts'
import { useRun, useViewState } from '../use-run.ts'
import { cellShapes, cellsOfPairs, liveShare, paintCells } from './blocks.ts'
import { MatrixGrid } from './matrix-grid.tsx'
import './matrix.css'

export function BlockMatrix({ run, cluster }: RunProps & { readonly cluster: Cluster | null }) {
  const { blocks, selectBlock } = cluster?.overview ?? {}
  const t = useMessages()
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const muted = useViewState(run, (viewState) => viewState.muted)
  const visible = useVisible()
  const side = blockSide(nodes)
  const across = Math.ceil(nodes / side)
  const [picked, pick] = useState<BlockPosition | null>(null)
  // Until the user picks a block, show one with the focus member's column.
  const row = Math.min(picked?.row ?? 0, across - 1)
  const column = Math.min(picked?.column ?? Math.floor(focusMember(run) / side), across - 1)
  useEffect(() => {
    if (!visible) return
    selectBlock?.({ row, column })
    return () => selectBlock?.(null)
  }, [selectBlock, visible, row, column])

  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const surface = useSurface(stage)
  const caption = blocks ? describeBlocks(blocks, nodes, t) : t.largeCluster.blocks.sampling
  useEffect(() => {
    if (!canvas.current || !surface || !visible) return
    const { scale, palette } = surface
    const context = clearedContext(canvas.current, surface)
    if (!blocks) return
    const hidden = mutedOf(muted, []).beliefs
    const squares = [blocks, cellsOfPairs(blocks)].map((cells, index) => ({
      cells,
      hidden,
      box: squareBox(surface, index, cells.across),
    }))
    const axes = axisShapes(blocks, nodes, surface, t)
    for (const square of squares) paintCells(context, square, palette, scale)
    paintScene(context, axes, palette, scale)
    const painted = (): PaintedScene => ({
      scene: [...squares.flatMap(cellShapes), ...axes],
      palette,
      size: surface,
      caption,
    })
    return registerPictureSource({ painted, canvas: context.canvas })
  }, [blocks, nodes, surface, muted, t, caption, visible])

  const pickAt = (at: Point | null, isClick: boolean): void => {
    const box = surface && squareBox(surface, 0, across)
    if (!at || !isClick || !box || !contains(box, at)) return
    const indexAt = (offset: number): number => Math.floor((offset / box.width) * across)
    pick({ row: indexAt(at.y - box.y), column: indexAt(at.x - box.x) })
  }
  return (
    <div className="matrix blocks">
      <div className="matrix-head">
        <p className="matrix-caption">{caption}</p>
      </div>
      <div className="matrix-stage" ref={stage}>
        <canvas ref={canvas} />
        <MatrixGrid
          nodes={across}
          spot={{ row, column }}
          pair={{ observer: row * side, subject: column * side }}
          text={caption}
          asked
          move={pick}
          ask={pick}
          point={pickAt}
        />
      </div>
    </div>
  )
}

function rangeOf(block: number, side: number, nodes: number): readonly [string, string] {
  return [nodeName(block * side), nodeName(Math.min(nodes, (block + 1) * side) - 1)]
}

function describeBlocks(blocks: BeliefBlocks, nodes: number, t: Messages): string {
  const { side, place, pairs, asked } = blocks
  const { all, selected, sampled } = t.largeCluster.blocks
  const share = liveShare(blocks)
  const [observers, members] = [place.row, place.column].map((block) => rangeOf(block, side, nodes).join('–'))
  const block = selected(observers ?? '', members ?? '', describeBeliefCounts(pairs, t))
  return `${all(t.format.percent(share === 1 ? 1 : Math.min(0.99, share)))} ${block} ${sampled(side, asked)}`
}

/** Room for the labels, in units of the text scale. */
const LABELS = { left: 52, top: 44, right: 12, bottom: 8 }

/** Places the first or the second square, side by side or one above the other. */
function squareBox(surface: Surface, index: number, across: number): Box {
  const { scale: density, palette, ...size } = surface
  const scale = palette.textScale
  const isWide = size.width >= size.height
  const half = isWide ? { ...size, width: size.width / 2 } : { ...size, height: size.height / 2 }
  const room = Math.min(
    half.width - (LABELS.left + LABELS.right) * scale,
    half.height - (LABELS.top + LABELS.bottom) * scale,
  )
  const width = (across * Math.max(1, Math.floor((room * density) / across))) / density
  const spare = half.width - (LABELS.left + LABELS.right) * scale - width
  return {
    x: Math.round((isWide ? index * half.width : 0) + LABELS.left * scale + spare / 2),
    y: Math.round((isWide ? 0 : index * half.height) + LABELS.top * scale),
    width,
    height: width,
  }
}

/** Draws both squares' titles and node ranges, and the frame around the selected block. */
function axisShapes(blocks: BeliefBlocks, nodes: number, surface: Surface, t: Messages): Scene {
  const { side, across, place } = blocks
  const { overview, detail, observer, member } = t.largeCluster.blocks
  const scale = surface.palette.textScale
  const shapes: Shape[] = []
  const everyone = rangeOf(0, nodes, nodes)
  const label = (box: Box, title: string, rows: readonly string[], columns: readonly string[]): void => {
    const pen = createPen(shapes, box, scale)
    const length = box.width / scale
    const style = { size: 12, ink: 'soft' } as const
    pen.rect({ x: 0, y: 0, width: length, height: length }, { ink: 'line' })
    pen.text(title, length / 2, -30, {
      size: 13,
      bold: true,
      anchor: 'middle',
      maxWidth: length + LABELS.left,
    })
    pen.text(columns[0] ?? '', 0, -10, style)
    pen.text(member, length / 2, -10, { ...style, anchor: 'middle' })
    pen.text(columns[1] ?? '', length, -10, { ...style, anchor: 'end' })
    pen.text(rows[0] ?? '', -4, 7, { ...style, anchor: 'end' })
    pen.text(observer, -4, length / 2, { ...style, anchor: 'end', maxWidth: LABELS.left - 4 })
    pen.text(rows[1] ?? '', -4, length - 7, { ...style, anchor: 'end' })
  }
  const all = squareBox(surface, 0, across)
  label(all, overview, everyone, everyone)
  label(
    squareBox(surface, 1, side),
    detail,
    rangeOf(place.row, side, nodes),
    rangeOf(place.column, side, nodes),
  )
  const cell = all.width / across
  const frame = { x: place.column * cell - 1, y: place.row * cell - 1, width: cell + 2, height: cell + 2 }
  const pen = createPen(shapes, all, 1)
  pen.rect(frame, { ink: 'paper', line: 5 })
  pen.rect(frame, { ink: 'ink', line: 2 })
  return shapes
}
