// biome-ignore-all lint/a11y/useSemanticElements: a table of all cells would be too large, and could not be painted.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps the focus and uses aria-activedescendant.
/** Keyboard, pointer and screen reader access to the canvas matrix. */
import type { KeyboardEvent, PointerEvent, Ref } from 'react'
import { clamp, type Point, type Size } from '../../ui/draw/geometry.ts'
import { useMessages } from '../../ui/messages.ts'
import { type Axes, pairAt } from './axes.ts'
import type { CellPosition } from './geometry.ts'

interface Props {
  readonly ref: Ref<HTMLDivElement>
  readonly axes: Axes
  /** The size of a matrix that scrolls. The canvas beneath stays in place and paints the part in view. */
  readonly extent: Size | undefined
  /** The keyboard's cell: its position, its observer's name and its description. */
  readonly cursor: CellPosition
  readonly rowName: string
  readonly text: string
  readonly isSelected: boolean
  onMove(position: CellPosition): void
  onSelect(): void
  onFocus(hasFocus: boolean): void
  /** Reports the pointer's position on the canvas, or null when it leaves. */
  onPoint(at: Point | null, isClick: boolean): void
  onScroll(offset: Point): void
}

/** With Control, Home and End also go to the first or the last row. */
const MOVES: Readonly<Record<string, (from: CellPosition, control: boolean) => CellPosition>> = {
  ArrowLeft: ({ row, column }) => ({ row, column: column - 1 }),
  ArrowRight: ({ row, column }) => ({ row, column: column + 1 }),
  ArrowUp: ({ row, column }) => ({ row: row - 1, column }),
  ArrowDown: ({ row, column }) => ({ row: row + 1, column }),
  Home: ({ row }, control) => ({ row: control ? 0 : row, column: 0 }),
  End: ({ row }, control) => ({ row: control ? Infinity : row, column: Infinity }),
}

/**
 * An ARIA grid over the canvas. Only the active cell and its row are in the DOM, because there can be 65,536
 * cells.
 */
export function MatrixGrid({ ref, axes, cursor, ...props }: Props) {
  const { matrix } = useMessages()
  const { rows, columns } = axes
  const { observer, subject } = pairAt(axes, cursor)
  const id = `cell-${observer}-${subject}`
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.metaKey) return
    const next = MOVES[event.key]?.(cursor, event.ctrlKey)
    if (next)
      props.onMove({
        row: clamp(next.row, 0, rows.length - 1),
        column: clamp(next.column, 0, columns.length - 1),
      })
    else if (event.key === 'Enter' || event.key === ' ') props.onSelect()
    else return
    event.preventDefault()
  }
  const point = ({ currentTarget, clientX, clientY }: PointerEvent<HTMLElement>, isClick: boolean): void => {
    const { left, top } = currentTarget.getBoundingClientRect()
    const at = { x: clientX - left, y: clientY - top }
    const isOnScrollbar = at.x >= currentTarget.clientWidth || at.y >= currentTarget.clientHeight
    props.onPoint(isOnScrollbar ? null : at, isClick)
  }
  return (
    <div
      ref={ref}
      className="matrix-grid"
      data-walked
      role="grid"
      tabIndex={0}
      aria-label={matrix.label}
      aria-rowcount={rows.length}
      aria-colcount={columns.length + 1}
      aria-activedescendant={id}
      onKeyDown={onKeyDown}
      onFocus={() => props.onFocus(true)}
      onBlur={() => props.onFocus(false)}
      onPointerMove={(event) => point(event, false)}
      onPointerLeave={() => props.onPoint(null, false)}
      onPointerUp={(event) => point(event, true)}
      onScroll={({ currentTarget }) =>
        props.onScroll({ x: currentTarget.scrollLeft, y: currentTarget.scrollTop })
      }
    >
      <div style={props.extent} />
      <div role="row" className="unseen" aria-rowindex={cursor.row + 1}>
        <span role="rowheader" aria-colindex={1}>
          {props.rowName}
        </span>
        <span
          role="gridcell"
          id={id}
          key={id}
          aria-colindex={cursor.column + 2}
          aria-selected={props.isSelected}
        >
          {props.text}
        </span>
      </div>
    </div>
  )
}
