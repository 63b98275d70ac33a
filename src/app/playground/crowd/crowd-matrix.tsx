/** A large cluster's belief matrix: all pairs aggregated into blocks, and one block pair by pair. */
import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { type BlockPosition, blockSide, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import { BELIEFS, LIVE, UNKNOWN } from '../../../sim/core/belief.ts'
import { clearCanvas, paintScene } from '../../../ui/draw/canvas.ts'
import { readPalette } from '../../../ui/draw/palette.ts'
import { type CanvasRenderer, useCanvasHost } from '../../../ui/draw/use-canvas-host.ts'
import { useMessages } from '../../../ui/messages.ts'
import { SquareLegend, useSquareLabel } from './crowd-legend.tsx'
import { beliefsOfProtocol } from './display-mode.ts'
import { NodeInput } from './node-input.tsx'
import { type Cells, cellsOfPairs, liveShare, paintCells } from './paint-blocks.ts'
import './crowd-panel.css'

interface Props {
  readonly protocol: string
  readonly now: RoundSample
}

/** Shows all pairs aggregated into blocks, and one block pair by pair. */
export function CrowdMatrix({ protocol, now }: Props) {
  const { crowd: words, beliefs, format } = useMessages()
  const inWords = useSquareLabel()
  const [{ observer, member }, setPair] = useState({ observer: 0, member: now.member })
  const nodes = now.up.length
  const side = blockSide(nodes)
  const [row, column] = [observer, member].map((node) => Math.floor(node / side)) as [number, number]
  useEffect(() => crowd.selectBlock({ row, column }), [row, column])
  useEffect(() => () => crowd.selectBlock(null), [])
  const { blocks } = now
  const pairs = useMemo(() => blocks && cellsOfPairs(blocks), [blocks])
  if (!blocks || !pairs) return <p className="hint">{words.blocks.unknown}</p>
  const kinds = [...new Set([LIVE, ...beliefsOfProtocol(protocol), UNKNOWN])]
  const { place } = blocks
  const everybody = [0, nodes - 1] as const
  const range = (block: number): readonly [number, number] => [
    block * side,
    Math.min(nodes, (block + 1) * side) - 1,
  ]
  const entries = BELIEFS.flatMap((belief, kind) => {
    const count = blocks.pairs.reduce((sum, each) => sum + (each === kind ? 1 : 0), 0)
    return count > 0 ? [`${format.number(count)} ${beliefs[belief]}`] : []
  })
  const all = words.blocks.all(format.percent(liveShare(blocks)))
  const close = words.blocks.close(range(place.row), range(place.column), format.list(entries))
  return (
    <div className="crowd-matrix">
      <p className="hint">{words.blocks.lead(side, blocks.asked)}</p>
      <figure>
        <BlockPicture
          cells={blocks}
          rows={everybody}
          columns={everybody}
          label={all}
          marked={place}
          choose={({ row, column }) => setPair({ observer: row * side, member: column * side })}
        />
        <figcaption>{all}</figcaption>
      </figure>
      <figure>
        <BlockPicture cells={pairs} rows={range(place.row)} columns={range(place.column)} label={close} />
        <figcaption>{close}</figcaption>
      </figure>
      <div className="crowd-tools">
        <NodeInput
          label={words.blocks.observer}
          nodes={nodes}
          value={observer}
          choose={(observer) => setPair({ observer, member })}
        />
        <NodeInput
          label={words.blocks.member}
          nodes={nodes}
          value={member}
          choose={(member) => setPair({ observer, member })}
        />
      </div>
      <SquareLegend signs={kinds.map((belief) => [belief, inWords(belief)])} />
    </div>
  )
}

interface BlockPictureProps {
  readonly cells: Cells
  /** The node ranges along the axes. */
  readonly rows: AxisRange
  readonly columns: AxisRange
  /** The text alternative. */
  readonly label: string
  /** The highlighted cell. */
  readonly marked?: BlockPosition
  choose?(place: BlockPosition): void
}

/** Draws a belief matrix as a square of cells. The inputs next to it select a cell by keyboard. */
function BlockPicture({ cells, rows, columns, label, marked, choose }: BlockPictureProps) {
  const stage = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const [{ side, density, theme }, setStaged] = useState({ side: 1, density: 1, theme: 0 })
  const staged = useRef<CanvasRenderer>({
    resize: ({ width }, density) => setStaged((old) => ({ ...old, side: width, density })),
    repaintTheme: () => setStaged((old) => ({ ...old, theme: old.theme + 1 })),
  })
  useCanvasHost(stage, staged)
  const { across } = cells
  const cell = Math.max(1, Math.floor((side * density) / across))
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colours depend on the theme.
  useEffect(() => {
    const context = canvas.current?.getContext('2d')
    if (!context) return
    context.canvas.width = across * cell
    context.canvas.height = across * cell
    clearCanvas(context)
    const palette = readPalette(context.canvas)
    paintCells(context, cells, palette, density)
    if (!marked) return
    const around = { x: marked.column * cell, y: marked.row * cell, width: cell, height: cell }
    const frame = { shape: 'rect', ...around, fill: null, opacity: 1 } as const
    const marks = [
      { ...frame, ink: 'paper', line: 6 * density } as const,
      { ...frame, ink: 'ink', line: 2.5 * density } as const,
    ]
    paintScene(context, marks, palette, 1)
  }, [cells, marked, across, cell, density, theme])
  const click = ({ nativeEvent }: MouseEvent): void => {
    const at = (offset: number): number =>
      Math.min(across - 1, Math.max(0, Math.floor((offset * density) / cell)))
    choose?.({ row: at(nativeEvent.offsetY), column: at(nativeEvent.offsetX) })
  }
  const width = (across * cell) / density
  return (
    <MatrixAxes rows={rows} columns={columns} width={width}>
      <div className="crowd-blocks" ref={stage}>
        <canvas
          ref={canvas}
          role="img"
          aria-label={label}
          style={{ width }}
          {...(choose && { onClick: click })}
        />
      </div>
    </MatrixAxes>
  )
}

/** The first and last node along an axis. */
type AxisRange = readonly [number, number]

interface MatrixAxesProps {
  readonly rows: AxisRange
  readonly columns: AxisRange
  /** The painted width of the square. Its container may be slightly wider. */
  readonly width: number
  /** The square. */
  readonly children: ReactNode
}

/**
 * Labels the observer and member axes. They are hidden from screen readers, since the picture's label covers
 * them.
 */
function MatrixAxes({ rows, columns, width, children }: MatrixAxesProps) {
  const { blocks } = useMessages().crowd
  const axis = ([first, last]: AxisRange, what: string) => (
    <>
      <span>{nodeName(first)}</span>
      <b>{what}</b>
      <span>{nodeName(last)}</span>
    </>
  )
  return (
    <div className="matrix-axes">
      <span className="across" style={{ width }} aria-hidden>
        {axis(columns, blocks.ofWhom)}
      </span>
      <span className="down" aria-hidden>
        {axis(rows, blocks.whoBelieves)}
      </span>
      {children}
    </div>
  )
}
